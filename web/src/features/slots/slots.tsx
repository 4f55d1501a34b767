import type { ComponentType, ReactNode } from "react";
import type { Channel, Guild, Id, Message } from "../../core/model/types";
import { Cell } from "../../core/reactive";
import { Table } from "../../core/store/table";
import { Boundary } from "../../ui/boundary";
import type { MenuItems } from "../../ui/menu";
import type { PageDefinition } from "../../ui/settings-layout";
import { useValue } from "../../ui/value";

interface InChannel {
  channel: Id;
  guild: Id | undefined;
}

/** The places where a feature can show a view, and the view's props. */
export interface Slots {
  /** Below a message's text, files and embeds. */
  message: { message: Message; guild: Id | undefined };
  /** In the place of a link button in a message of the system account. `address` is its path on this server. */
  "system-button": { address: string };
  /** The dialog that deletes a community. */
  "guild-deletion": { guild: Guild; onClose(): void };
  /** Behind the name of a message's author. */
  author: { user: Id; guild: Id };
  /** In the place of a system message's sentence. */
  notice: Slots["message"];
  /**
   * Above the field. `text` is empty unless it begins with a slash. A `keydown` listener on `field`, or a `submit` listener on its form, takes
   * the event with `preventDefault`.
   */
  composer: InChannel & { text: string; setText(text: string): void; field: HTMLTextAreaElement; onSent(): void };
  /** In the place of the sentence that says why the person cannot write. */
  "read-only": InChannel;
  /** Beside the emoji button. A tool that sends a message calls `onSent`. */
  "composer-tool": InChannel & { onSent(): void };
  /** Above the title in the form for a new post. `channel` is the forum. */
  "post-form": InChannel;
  /** In the search, below the messages that were found in one post. */
  "found-post": { post: Id; hits: readonly Id[] };
  /** Among the buttons above a channel. */
  header: InChannel;
  /** At the end of those buttons. */
  search: InChannel;
  /** After the search. */
  "header-end": object;
  /** At the end of the header above the list of friends. */
  "friends-header": object;
  /** Between a channel's header and its messages. */
  room: { channel: Channel };
  /** Above the messages, or beside them with `callLayout`. `message` is the one in the page's address. */
  call: { channel: Channel; message: Id | undefined };
  /** Above a community's channels. */
  "channel-list": { guild: Id };
  /** Below a channel's link in the list. */
  "channel-link": { channel: Channel };
  /** In the rail, below the link to direct messages. */
  rail: object;
  /** In the rail, below the person's communities. */
  "rail-end": object;
  /** Among the ways to begin, for somebody who is in no community. A phone shows no rail there. */
  start: object;
  /** After the ways to create or join a community, in their dialog and on the start screen. */
  "new-guild": object;
  /** Below the list of channels or conversations. */
  side: object;
  /** Between the person's own name and the link to the settings. */
  "user-panel": object;
  /** Over every screen of somebody who is logged in. */
  over: object;
  /** Above a channel's first message. */
  beginning: InChannel;
  /** In a channel's settings, below who may do what. */
  "channel-settings": InChannel;
  /** On the settings page for notifications. */
  notifications: object;
  /** On the same page, below the settings of this device. */
  "notifications-end": object;
  /** A line above the messages. */
  strip: object;
  /** At the end of a person's card. */
  person: { user: Id; guild: Id | undefined; onClose(): void };
  /** The whole window, at an address that `core/routes.ts` does not know. `home` leads back. */
  screen: { address: string; home: string };
}

/** A tab of the picker calls `onPicked` to close it, and `onSent` when it has sent a message. */
export type PickerTabProps = Slots["composer-tool"] & { onPicked(): void };

/** The lists that a feature can add to: their subject, and their entries. */
interface Lists {
  "message-menu": [Slots["message"], MenuItems[number]];
  /** Above Reply: what people mostly open that menu for, where it applies. */
  "message-menu-top": Lists["message-menu"];
  "guild-menu": [{ guild: Id }, MenuItems[number]];
  /** What counts in a community's badge beside its mentions. */
  "guild-badge": [{ guild: Id }, { count: number; label: string } | false];
  "channel-menu": [InChannel, MenuItems[number]];
  /** The tabs before Emoji in the composer's picker. */
  picker: [object, { value: string; label: string; View: ComponentType<PickerTabProps> }];
  /** The composer's "+". */
  "add-menu": [InChannel, MenuItems[number]];
  "person-menu": [{ user: Id; guild: Id | undefined }, MenuItems[number]];
  "own-menu": [object, MenuItems[number]];
  settings: [{ item: string | undefined }, PageDefinition | false];
  administration: [object, PageDefinition];
  "guild-settings": [{ guild: Id; item: string | undefined }, PageDefinition | false];
}

const added = new Table<readonly ((subject: never) => readonly unknown[])[]>();

function add(name: string, entries: (subject: never) => readonly unknown[]): void {
  added.put(name, [...(added.peek(name) ?? []), entries]);
}

function useEntries<T>(name: string, subject: object): T[] {
  const entries = () => (added.get(name) ?? []).flatMap((of) => of(subject as never)).filter(Boolean) as T[];
  // biome-ignore lint/correctness/useExhaustiveDependencies: the subject is new each time, so its values count
  return useValue(entries, [name, ...Object.values(subject)]);
}

let mounted = 0;

/** Shows a view in a slot while `when` holds, which may read the store. A view made by `lazy` loads only then. */
export function mount<N extends keyof Slots>(
  name: N,
  View: ComponentType<Slots[N]>,
  when: (props: Slots[N]) => unknown = () => true,
): void {
  mounted += 1;
  const entry = { key: mounted, View };
  add(name, (props) => [when(props) && entry]);
}

/** Adds items to a menu, or pages to the settings. The function may read the store, queries and `getStrings`. */
export function contribute<N extends keyof Lists>(
  name: N,
  entries: (subject: Lists[N][0]) => readonly Lists[N][1][],
): void {
  add(name, entries);
}

export function useContributions<N extends keyof Lists>(name: N, subject: Lists[N][0]) {
  return useEntries<Exclude<Lists[N][1], false | null | undefined>>(name, subject);
}

/** Draws the views of a slot, or the children when there are none. Each view fails on its own. */
export function Slot<N extends keyof Slots>({
  name,
  props,
  children,
}: {
  name: N;
  props: Slots[N];
  children?: ReactNode;
}) {
  const views = useEntries<{ key: number; View: ComponentType<object> }>(name, props);
  if (views.length === 0) return children;
  return views.map(({ key, View }) => (
    <Boundary key={key}>
      <View {...props} />
    </Boundary>
  ));
}

/** An `<aside className="panel">` in the place of the members. Null closes it, and so does going to another guild. */
export const panel = new Cell<ReactNode>(null);

/** Set while a call fills its channel's page. The messages then stand beside it, or are not rendered. */
export const callLayout = new Cell<{ channel: Id; hasChat: boolean } | undefined>(undefined);
