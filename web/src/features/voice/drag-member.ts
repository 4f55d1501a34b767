import type { DragEvent } from "react";
import { Permission } from "../../core/model/permissions";
import { isVoice, type VoiceState } from "../../core/model/types";
import { channelPath } from "../../core/routes";
import { client } from "../../core/start";
import { join } from "./call";
import { changeMember } from "./moderation";
import { myId } from "./state";

const dragType = "application/x-flux-member";

/** Whether the person may move this member out of a channel, or into it. Everybody may move themselves. */
export function mayMove({ user_id }: VoiceState, channel: string): boolean {
  const needed = Permission.connect | (user_id === myId() ? 0n : Permission.moveMembers);
  return (client.store.permissions({ channel }) & needed) === needed;
}

/** Makes the other voice channels in the list drop targets, until this drag ends. */
export function startDrag(start: DragEvent<HTMLElement>, state: VoiceState): void {
  // The channel around the row can be dragged too.
  start.stopPropagation();
  start.dataTransfer.effectAllowed = "move";
  start.dataTransfer.setData(dragType, state.user_id);
  const listening = new AbortController();
  const options = { signal: listening.signal, capture: true };
  const end = () => listening.abort();
  start.currentTarget.addEventListener("dragend", end, options);
  // A row that was removed meanwhile gets no `dragend`.
  document.addEventListener("pointerdown", end, options);

  for (const channel of client.store.channelsOf(state.guild_id ?? "")) {
    if (!isVoice(channel) || channel.id === state.channel_id || !mayMove(state, channel.id)) continue;
    const row = document.querySelector(`.channels a[href="${channelPath(channel)}"]`)?.parentElement;
    if (!row) continue;
    const unmark = () => row.removeAttribute("data-spot");
    const accept = (event: globalThis.DragEvent) => {
      if (!event.dataTransfer?.types.includes(dragType)) return;
      event.preventDefault();
      row.dataset.spot = "within";
      if (event.type !== "drop") return;
      end();
      if (state.user_id === myId()) join(channel);
      else void changeMember(state, { channel_id: channel.id });
    };
    for (const type of ["dragenter", "dragover", "drop"] as const) row.addEventListener(type, accept, options);
    row.addEventListener("dragleave", unmark, options);
    listening.signal.addEventListener("abort", unmark);
  }
}
