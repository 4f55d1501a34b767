import { useState } from "react";
import { messageMenuWords } from "words/messageMenu";
import { words } from "../../core/i18n/strings";
import type { Message } from "../../core/model/types";
import { show } from "../../core/overlays";
import { channelAddress } from "../../core/routes";
import { client } from "../../core/start";
import { Tool } from "../../ui/button";
import { copy } from "../../ui/copy";
import { Ask } from "../../ui/dialog";
import { open } from "../../ui/dialog-host";
import { isTouch } from "../../ui/media";
import { Menu, type MenuItems } from "../../ui/menu";
import type { Anchor } from "../../ui/popover";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";
import { EmojiFloat } from "../emoji/popover";
import { useOffered } from "../slots/slots";
import { type Room, useRoom } from "./channel-context";
import { ToDay } from "./jump-to-date";
import { isSpoken, isText, useRights } from "./permissions";
import { QuickReactions } from "./quick-reactions";
import { useHasBar, useShift } from "./toolbar";

interface ActionsProps {
  message: Message;
  isOwn: boolean;
  isOver: boolean;
  hasFocus: boolean;
  /** Where a press has opened the menu. */
  at: { x: number; y: number } | undefined;
  onClose(): void;
}

/** The actions shown over a message under the pointer, and its menu. */
export function Actions({ message, isOwn, isOver, hasFocus, at, onClose }: ActionsProps) {
  const room = useRoom();
  const say = useWords(messageMenuWords);
  const rights = useRights(room.channel);
  const [more, setMore] = useState<Element>();
  const [reacting, setReacting] = useState<Element | { x: number; y: number }>();
  const hasBar = useHasBar(isOver, hasFocus);
  const isShiftHeld = useShift();
  const anchor = at ?? more;
  const closeMenu = () => {
    setMore(undefined);
    onClose();
  };
  const react = (from: Element | { x: number; y: number }) => setReacting(from);
  return (
    <>
      <div className={hasBar ? "actions" : "actions unseen"}>
        {rights.react && <QuickReactions message={message} count={3} />}
        {rights.react && (
          <Tool
            icon="emoji"
            label={say.react}
            shortcut="E"
            aria-expanded={reacting !== undefined}
            onClick={(event) => react(event.currentTarget)}
          />
        )}
        {isOwn && isText(message) && <Tool icon="edit" label={say.edit} onClick={() => room.edit(message)} />}
        {rights.write && !isOwn && (
          <Tool icon="answer" label={say.answer} shortcut="R" onClick={() => room.answer(message)} />
        )}
        {isText(message) && (
          <Tool icon="passOn" label={say.forward} shortcut="F" onClick={() => show({ what: "forward", message })} />
        )}
        {isShiftHeld && isOver && (isOwn || rights.manage) && (
          <Tool icon="delete" className="hard" label={say.remove} onClick={() => client.outbox.remove(message)} />
        )}
        <Tool
          icon="more"
          label={say.more}
          aria-haspopup="menu"
          aria-expanded={more !== undefined}
          onClick={(event) => setMore(more ? undefined : event.currentTarget)}
        />
      </div>
      {anchor && (
        <MessageMenu message={message} isOwn={isOwn} at={anchor} onReact={() => react(anchor)} onClose={closeMenu} />
      )}
      {reacting && (
        <EmojiFloat
          at={reacting}
          guild={room.guild}
          channel={room.channel}
          onPick={(emoji) => client.outbox.react(message, emoji, true)}
          onClose={() => setReacting(undefined)}
        />
      )}
    </>
  );
}

function MessageMenu({
  message,
  isOwn,
  at,
  onReact,
  onClose,
}: Pick<ActionsProps, "message" | "isOwn" | "onClose"> & { at: Anchor; onReact(): void }) {
  const room = useRoom();
  const say = useWords(messageMenuWords);
  const rights = useRights(room.channel);
  const offered = useOffered("message-menu", { message, guild: room.guild });
  const link = () =>
    location.origin + channelAddress({ id: room.channel, ...(room.guild && { guild_id: room.guild }) }, message.id);
  const items: MenuItems = [
    rights.write && { label: say.answer, icon: "answer", shortcut: "R", run: () => room.answer(message) },
    rights.react && { label: say.react, icon: "emoji", shortcut: "E", run: onReact },
    isText(message) && {
      label: say.forward,
      icon: "passOn",
      shortcut: "F",
      run: () => show({ what: "forward", message }),
    },
    isOwn && isText(message) && { label: say.edit, icon: "edit", shortcut: "↑", run: () => room.edit(message) },
    rights.pin &&
      (message.pinned || isSpoken(message)) && {
        label: message.pinned ? say.unpin : say.pin,
        icon: "pin",
        run: () => pin(message),
      },
    "line",
    message.content !== "" && { label: say.copyText, icon: "copy", run: () => copy(message.content, say.copied) },
    { label: say.copyLink, icon: "link", run: () => copy(link(), say.copied) },
    { label: say.unread, icon: "bell", run: () => markUnread(message, room) },
    { label: say.toDay, icon: "clock", run: () => open((close) => <ToDay onChoose={room.jumpTo} onClose={close} />) },
    "line",
    ...offered,
    "line",
    (isOwn || rights.manage) && {
      label: say.remove,
      icon: "delete",
      hard: true,
      run: ({ shiftKey }) => (shiftKey ? client.outbox.remove(message) : askToRemove(message)),
    },
  ];
  const quick = rights.react && <QuickReactions message={message} count={5} onCloseMenu={onClose} />;
  return <Menu label={say.message} at={at} side="end" head={quick} items={items} onClose={onClose} />;
}

function pin(message: Message): void {
  const say = words(messageMenuWords);
  const path = `/channels/${message.channel_id}/messages/pins/${message.id}`;
  attempt(message.pinned ? say.notUnpinned : say.notPinned, async () => {
    client.histories.amend(message, { pinned: !message.pinned });
    try {
      await (message.pinned ? client.api.delete(path) : client.api.put(path));
    } catch (error) {
      client.histories.amend(message, { pinned: message.pinned });
      throw error;
    }
  });
}

/** Sets the read state to just before the message. */
function markUnread(message: Message, room: Room): void {
  room.markUnread(message.id);
  const before = String(BigInt(message.id) - 1n);
  const path = `/channels/${message.channel_id}/messages/${before}/ack`;
  const mark = (state: object) => client.foresee("MESSAGE_ACK", { channel_id: message.channel_id, ...state });
  attempt(words(messageMenuWords).notMarked, async () => {
    const former = client.store.readStates.peek(message.channel_id);
    mark({ message_id: before });
    try {
      await client.api.post(path, { token: null, manual: true });
    } catch (error) {
      if (former) mark({ message_id: former.last_message_id, mention_count: former.mention_count });
      throw error;
    }
  });
}

export function askToRemove(message: Message): void {
  const say = words(messageMenuWords);
  open((close) => (
    <Ask
      title={say.removeTitle}
      answer={say.remove}
      hard
      onAnswer={() => client.outbox.remove(message)}
      onClose={close}
    >
      <p>{say.removeHint}</p>
      {!isTouch() && <p>{say.removeTip}</p>}
    </Ask>
  ));
}
