/**
 * Browser translation replaces text nodes with `<font>` elements, and React throws when it removes or moves such a node. This patch
 * tolerates that. A text that changes should have its own element, so that the update shows.
 */
export function patchDomForTranslation(): void {
  const { removeChild, insertBefore } = Node.prototype;
  /** Finds the node that replaced a text of this parent, if there can be no doubt. */
  const replacement = (parent: Node): Node | null => {
    const fonts = [...parent.childNodes].filter(({ nodeName }) => nodeName === "FONT");
    return fonts.length === 1 ? (fonts[0] ?? null) : null;
  };
  Node.prototype.removeChild = function <T extends Node>(this: Node, child: T): T {
    if (child.parentNode === this) return removeChild.call(this, child) as T;
    const other = child.parentNode ? null : replacement(this);
    if (other) removeChild.call(this, other);
    return child;
  };
  Node.prototype.insertBefore = function <T extends Node>(this: Node, node: T, before: Node | null): T {
    return insertBefore.call(this, node, before && before.parentNode !== this ? replacement(this) : before) as T;
  };
}
