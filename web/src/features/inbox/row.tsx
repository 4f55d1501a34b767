import type { MouseEvent, ReactNode } from "react";
import type { Channel } from "../../core/model/types";
import { conversationName } from "../../core/query/plugin-bots";
import { client } from "../../core/start";
import { currentPath } from "../../ui/router";
import { useValue } from "../../ui/value";
import { showPath } from "./navigation";

/** The link that covers a row and opens its conversation beside the list. Enter on the open one goes to the message field. */
export function RowLink({ to, children }: { to: string; children: ReactNode }) {
  const isOpen = useValue(() => currentPath.get() === to, [to]);
  const press = (event: MouseEvent) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    if (!isOpen) showPath(to);
    else if (event.detail === 0) document.querySelector<HTMLElement>("main .composer textarea")?.focus();
  };
  return (
    <a className="inbox-link" href={to} data-beside aria-current={isOpen || undefined} onClick={press}>
      {children}
    </a>
  );
}

/** A channel's name and its community's. */
export function PlaceName({ channel }: { channel: Channel }) {
  const guild = channel.guild_id;
  const sign = guild && !channel.thread_metadata ? "#" : "";
  const name = useValue(() => conversationName(channel), [channel]);
  const guildName = useValue(() => guild && client.store.guilds.get(guild)?.name, [guild]);
  return (
    <>
      <b dir="auto">{sign + name}</b> <small dir="auto">{guildName}</small>
    </>
  );
}
