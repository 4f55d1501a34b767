import { type KeyboardEvent, type ReactNode, useRef, useState } from "react";
import { IconButton } from "./button";
import { Icon, type IconName } from "./icon";
import type { Placement } from "./placement";
import { type Anchor, Popover } from "./popover";

export interface MenuItem {
  /** Tells items apart whose labels may be equal. */
  id?: string;
  label: string;
  icon?: IconName;
  /** As people read it: "Ctrl+E". The menu shows it; whoever owns the thing listens for it. */
  shortcut?: string;
  danger?: boolean;
  /** For a choice that is on or off. */
  checked?: boolean;
  disabled?: boolean;
  keepsOpen?: boolean;
  run(press: { readonly shiftKey: boolean }): void;
}

/** Items, and lines between groups of them; what is false is left out. */
export type MenuItems = readonly (MenuItem | "separator" | false | null | undefined)[];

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
  const typed = useRef({ text: "", at: 0 });
  const key = (event: KeyboardEvent<HTMLDivElement>) => {
    const buttons = [...event.currentTarget.querySelectorAll<HTMLElement>("button")];
    const now = buttons.findIndex((button) => button.matches(":focus"));
    let next: number | undefined;
    if (event.key === "ArrowDown") next = (now + 1) % buttons.length;
    else if (event.key === "ArrowUp") next = (now <= 0 ? buttons.length : now) - 1;
    else if (/^Arrow(Left|Right)$/.test(event.key) && buttons[now]?.closest(".menu-head"))
      next = now + ((event.key === "ArrowRight") === (document.dir !== "rtl") ? 1 : -1);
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
    <Popover className="menu" role="menu" label={label} at={at} side={side ?? "start"} onClose={onClose}>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: it hears the keys of the items within */}
      <div role="presentation" onKeyDown={key}>
        {head ? (
          <div className="menu-head">{head}</div>
        ) : (
          <div className="menu-title" aria-hidden="true" dir="auto">
            {label}
          </div>
        )}
        {compactItems(items).map((item, index) =>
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
              aria-disabled={item.disabled || undefined}
              className={item.danger ? "hard" : undefined}
              tabIndex={index === 0 ? 0 : -1}
              data-autofocus={index === 0 || undefined}
              onClick={(event) => {
                if (item.disabled) return;
                if (!item.keepsOpen) onClose();
                item.run(event);
              }}
            >
              {item.icon && <Icon name={item.icon} />}
              {item.label}
              {item.shortcut && <kbd>{item.shortcut}</kbd>}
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

/** Drops falsy items, and leading, trailing and repeated separators. */
export function compactItems(items: MenuItems): (MenuItem | "separator")[] {
  const kept: (MenuItem | "separator")[] = [];
  for (const item of items) {
    if (item && (item !== "separator" || (kept.length > 0 && kept.at(-1) !== "separator"))) kept.push(item);
  }
  if (kept.at(-1) === "separator") kept.pop();
  return kept;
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
