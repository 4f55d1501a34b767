import type { MouseEvent } from "react";
import type { Id } from "../../core/model/types";
import { show } from "../../core/overlays";
import { contextMenu } from "../../ui/press";

/** Handlers that open a person's menu. */
export const personMenu = (user: Id, guild?: Id) => contextMenu((at) => show({ what: "person-menu", user, guild, at }));

/** Handlers for a button that stands for a person: a click opens their card, a right click or long press their menu. */
export function personButton(user: Id, guild: Id | undefined) {
  return {
    ...personMenu(user, guild),
    onClick: (event: MouseEvent) => show({ what: "person", user, guild, at: event.currentTarget }),
  };
}
