import { useEffect } from "react";
import { ChannelType } from "../core/model/types";
import { overlay, show } from "../core/overlays";
import { addressOf, channelAddress, type Place } from "../core/places";
import { client } from "../core/start";
import { go } from "../ui/address";

/** The keys that work everywhere. None is on Alt with a letter: on many keyboards that writes a letter. */
export function useKeys(place: Place): void {
  useEffect(() => {
    const press = (event: KeyboardEvent) => {
      if (event.defaultPrevented || document.querySelector("dialog:modal")) return;
      const command = (event.ctrlKey || event.metaKey) && !event.altKey && !event.shiftKey;
      const arrow = event.key === "ArrowUp" ? -1 : event.key === "ArrowDown" ? 1 : 0;
      if (command && event.key.toLowerCase() === "k") show({ what: "jump" });
      else if (command && event.key === ",") go(addressOf({ at: "settings" }));
      else if (command && event.key === "/") show({ what: "keys" });
      else if (arrow && event.altKey && !event.ctrlKey && !event.metaKey && !writes(event.target)) {
        walk(place, arrow, event.shiftKey);
      } else return;
      event.preventDefault();
    };
    document.addEventListener("keydown", press);
    return () => document.removeEventListener("keydown", press);
  }, [place]);
}

/** Whether the key belongs to a text that is being written. */
function writes(target: EventTarget | null): boolean {
  return (target instanceof HTMLTextAreaElement || target instanceof HTMLInputElement) && target.value !== "";
}

/** Goes to the channel above or below; `unread`: to the next one with something new. */
function walk(place: Place, by: -1 | 1, unread: boolean): void {
  if (place.at !== "channel" || overlay.get()) return;
  const { store } = client;
  const all = place.guild ? store.channelsOf(place.guild) : store.directChannels();
  const list = all
    .filter(({ type }) => type !== ChannelType.category)
    .flatMap((one) => [one, ...store.followedThreads(one.id)]);
  const now = list.findIndex(({ id }) => id === place.channel);
  for (let step = 1; step <= list.length; step += 1) {
    const next = list[(now + by * step + list.length * 2) % list.length];
    if (next && (!unread || store.unread({ channel: next.id }).unread)) {
      go(channelAddress(next));
      return;
    }
  }
}
