import type { MouseEvent } from "react";
import { emit } from "../../core/event-bus";
import type { Id } from "../../core/model/types";
import { showOverlay } from "../../core/overlays";
import { contextMenu } from "../../ui/press";

export const userMenuProps = (user: Id, guild?: Id) =>
  contextMenu((at) => showOverlay({ type: "person-menu", user, guild, at }));

/** Handlers that open a user's card on a click, and their menu on a right click or long press. Shift and a click mention them. */
export function userButtonProps(user: Id, guild: Id | undefined) {
  return {
    ...userMenuProps(user, guild),
    onClick: ({ shiftKey, currentTarget: at }: MouseEvent) =>
      shiftKey ? emit("MENTION_PRESSED", user) : showOverlay({ type: "person", user, guild, at }),
  };
}
