import { type Id, RelationshipType, type VoiceState } from "../../core/model/types";
import { isQuiet } from "../../core/notifications/quiet-hours";
import { Cell, Computed } from "../../core/reactive";
import { client } from "../../core/start";
import { Table } from "../../core/store/table";
import type { VoiceSession } from "./membership";

/** The call that this tab is in. */
export const voiceSession = new Cell<VoiceSession | undefined>(undefined);

/** Computed once for all events of a frame, however many people came in it. */
const rooms = new Computed(() => {
  const found = new Map<Id | null, VoiceState[]>();
  for (const state of client.store.voiceStates.values()) {
    const room = found.get(state.channel_id);
    if (room) room.push(state);
    else found.set(state.channel_id, [state]);
  }
  return found;
});

export function voiceStatesIn(channel: Id): readonly VoiceState[] {
  return rooms.get().get(channel) ?? [];
}

export function myId(): Id {
  return client.store.me.get()?.id ?? "";
}

/** The person's voice states, through whichever tab or device. */
export function myVoiceStates(): VoiceState[] {
  const me = myId();
  return [...client.store.voiceStates.values()].filter(({ user_id }) => user_id === me);
}

export function ownState(): VoiceState | undefined {
  const here = voiceSession.get();
  const state = here && client.store.voiceStates.get(`${here.guild ?? ""} ${myId()}`);
  return state?.channel_id === here?.channel ? state : undefined;
}

/** The rows of `store.ringing` that the person has declined. The call's next event replaces its row. */
const declined = new Table<readonly Id[]>();

/** Closes a call's card, also without a connection. */
export function silenceRing(channel: Id): void {
  declined.put(channel, client.store.ringing.peek(channel) ?? []);
}

/**
 * The channel of a call that rings for the person. None does during Do not disturb, when muted, or with only people in it who are
 * blocked or may not break the quiet hours.
 */
export function incomingCall(): Id | undefined {
  const { store } = client;
  if (store.settings.get().status === "dnd") return undefined;
  const isWelcome = ({ user_id }: VoiceState) =>
    store.relationships.get(user_id)?.type !== RelationshipType.blocked && !isQuiet(store.settings.get(), user_id);
  return [...store.ringing.entries()].find(([id, people]) => {
    const isRung = people.includes(myId()) && declined.get(id) !== people;
    const channel = isRung && id !== voiceSession.get()?.channel && store.channels.get(id);
    return channel && !store.isMuted(channel) && voiceStatesIn(id).some(isWelcome);
  })?.[0];
}
