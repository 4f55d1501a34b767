import { type KeyboardEvent, type ReactNode, useEffect, useRef, useState } from "react";
import { menuStrings } from "strings/menu";
import { IconButton } from "./button";
import { Icon, type IconName } from "./icon";
import { compactItems, foldRare, type MenuItem, type MenuItems } from "./menu-items";
import type { Placement } from "./placement";
import { type Anchor, Popover } from "./popover";
import { useStrings } from "./strings";

export type { MenuItem, MenuItems };

const forwardIcon = "M8 5l5 5-5 5";

interface MenuProps {
  label: string;
  at: Anchor;
  side?: Placement;
  /** Buttons in a row above the items. */
  head?: ReactNode;
  items: MenuItems;
  onClose(): void;
}

/** A menu beside an element or at the point of a press. On a phone it is a sheet from below. Render it to open it; arrows, Home, End and letters move in it. */
export function Menu({ label, at, side, head, items, onClose }: MenuProps) {
  const t = useStrings(menuStrings);
  const typed = useRef({ text: "", at: 0 });
  const list = useRef<HTMLDivElement>(null);
  /** Undefined until the person turns a page. */
  const [isUnfolded, setUnfolded] = useState<boolean>();
  const more: MenuItem = { id: "more", label: t.more, icon: "more", run: () => setUnfolded(true) };
  const back: MenuItem = { id: "back", label: t.back, icon: "back", run: () => setUnfolded(false) };
  const { common, folded } = foldRare(items, more);
  const shown = compactItems(isUnfolded ? [back, "separator", ...folded] : common);
  useEffect(() => {
    if (isUnfolded === undefined) return;
    list.current?.querySelector<HTMLElement>(isUnfolded ? "hr + button" : "[aria-haspopup]")?.focus();
  }, [isUnfolded]);
  const key = (event: KeyboardEvent<HTMLDivElement>) => {
    const buttons = [...event.currentTarget.querySelectorAll<HTMLElement>("button")];
    const now = buttons.findIndex((button) => button.matches(":focus"));
    const isSideways = /^Arrow(Left|Right)$/.test(event.key);
    const isForward = (event.key === "ArrowRight") === (document.dir !== "rtl");
    let next: number | undefined;
    if (event.key === "ArrowDown") next = (now + 1) % buttons.length;
    else if (event.key === "ArrowUp") next = (now <= 0 ? buttons.length : now) - 1;
    else if (isSideways && buttons[now]?.closest(".menu-head")) next = now + (isForward ? 1 : -1);
    else if (isSideways && (isForward ? buttons[now]?.hasAttribute("aria-haspopup") : isUnfolded))
      setUnfolded(isForward);
    else if (event.key === "Home") next = 0;
    else if (event.key === "End") next = buttons.length - 1;
    else if (event.key === "Tab") onClose();
    else if (event.key.length === 1 && event.key !== " " && !event.ctrlKey && !event.metaKey && !event.altKey) {
      const fresh = event.timeStamp - typed.current.at > 700;
      typed.current = { text: (fresh ? "" : typed.current.text) + event.key.toLowerCase(), at: event.timeStamp };
      next = buttons.findIndex((button) => button.textContent?.toLowerCase().startsWith(typed.current.text));
    }
    if (next === undefined) return;
    event.preventDefault();
    buttons[next]?.focus();
  };
  return (
    <Popover
      className="menu"
      role="menu"
      label={isUnfolded ? `${label}, ${t.more}` : label}
      at={at}
      side={side ?? "start"}
      onClose={onClose}
    >
      {/* biome-ignore lint/a11y/noStaticElementInteractions: it hears the keys of the items within */}
      <div ref={list} role="presentation" onKeyDown={key}>
        {head && !isUnfolded ? (
          <div className="menu-head">{head}</div>
        ) : (
          <div className="menu-title" aria-hidden="true" dir="auto">
            {label}
          </div>
        )}
        {shown.map((item, index) =>
          item === "separator" ? (
            // biome-ignore lint/suspicious/noArrayIndexKey: a separator has nothing else
            <hr key={index} />
          ) : (
            // biome-ignore lint/a11y/useAriaPropsSupportedByRole: aria-checked comes with the role that has it
            <button
              key={item.id ?? item.label}
              type="button"
              role={item.checked === undefined ? "menuitem" : "menuitemcheckbox"}
              aria-checked={item.checked}
              aria-haspopup={item === more ? "menu" : undefined}
              aria-disabled={item.disabled || undefined}
              className={item.danger ? "hard" : undefined}
              tabIndex={index === 0 ? 0 : -1}
              data-autofocus={index === 0 || undefined}
              onClick={(event) => {
                if (item.disabled) return;
                if (item !== more && item !== back) onClose();
                item.run(event);
              }}
            >
              {item.icon && <Icon name={item.icon} />}
              {item.label}
              {item.shortcut && <kbd>{item.shortcut}</kbd>}
              {item === more && (
                <span className="menu-arrow">
                  <Icon name={forwardIcon} />
                </span>
              )}
              {item.checked && (
                <span className="check">
                  <Icon name="check" />
                </span>
              )}
            </button>
          ),
        )}
      </div>
    </Popover>
  );
}

interface MenuButtonProps {
  label: string;
  icon?: IconName;
  side?: Placement;
  className?: string;
  /** Asked when the menu opens. */
  items(): MenuItems;
}

/** An icon that opens a menu. */
export function MenuButton({ label, icon = "more", side = "end", className, items }: MenuButtonProps) {
  const [at, setAt] = useState<Element>();
  return (
    <>
      <IconButton
        icon={icon}
        label={label}
        className={className}
        aria-haspopup="menu"
        aria-expanded={at !== undefined}
        onClick={(event) => setAt(at ? undefined : event.currentTarget)}
      />
      {at && <Menu label={label} at={at} side={side} items={items()} onClose={() => setAt(undefined)} />}
    </>
  );
}
