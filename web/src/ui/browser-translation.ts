/**
 * Lets React live with browsers that translate the page. They put `<font>` elements in the place of texts, and React breaks down when it takes out
 * or moves a text that is not where it was. Texts that change should have an element of their own: then the new text shows, too.
 */
export function liveWithTranslation(): void {
  const { removeChild, insertBefore } = Node.prototype;
  /** Finds the node that replaced a text of this parent, if there can be no doubt. */
  const standIn = (parent: Node): Node | null => {
    const fonts = [...parent.childNodes].filter(({ nodeName }) => nodeName === "FONT");
    return fonts.length === 1 ? (fonts[0] ?? null) : null;
  };
  Node.prototype.removeChild = function <T extends Node>(this: Node, child: T): T {
    if (child.parentNode === this) return removeChild.call(this, child) as T;
    const other = child.parentNode ? null : standIn(this);
    if (other) removeChild.call(this, other);
    return child;
  };
  Node.prototype.insertBefore = function <T extends Node>(this: Node, node: T, before: Node | null): T {
    return insertBefore.call(this, node, before && before.parentNode !== this ? standIn(this) : before) as T;
  };
}
