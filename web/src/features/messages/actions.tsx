import { useState } from "react";
import { messageStrings } from "strings/message";
import { messageMenuStrings } from "strings/messageMenu";
import { getStrings } from "../../core/i18n/strings";
import { markUnread } from "../../core/mark-unread";
import { summaryOf } from "../../core/model/summary";
import { isUserMessage, type Message, MessageType } from "../../core/model/types";
import { showOverlay } from "../../core/overlays";
import { channelPath } from "../../core/routes";
import { client } from "../../core/start";
import { IconButton } from "../../ui/button";
import { copyToClipboard } from "../../ui/copy";
import { copyIdItem } from "../../ui/copy-id";
import { ConfirmDialog } from "../../ui/dialog";
import { openDialog } from "../../ui/dialog-host";
import { isTouch } from "../../ui/media";
import { Menu, type MenuItems } from "../../ui/menu";
import { compactItems, rare } from "../../ui/menu-items";
import type { Anchor } from "../../ui/popover";
import { shortcuts } from "../../ui/shortcuts";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";
import { EmojiPopover } from "../emoji/popover";
import { excerpt } from "../markdown/excerpt";
import { namesIn } from "../markdown/names";
import { MessagesNote } from "../restore-note/restore-note";
import { useContributions } from "../slots/slots";
import { authorName } from "./author";
import { type ChannelContextValue, useChannelContext } from "./channel-context";
import { JumpToDate } from "./jump-to-date";
import { isEditable, isText, useMessagePermissions } from "./permissions";
import { togglePin } from "./pin";
import { pressedItems } from "./pressed-items";
import { QuickReactions } from "./quick-reactions";
import { confirmClear, Reactors } from "./reactors";
import { RemoveAttachment } from "./remove-attachment";
import { useHasToolbar, useShiftHeld } from "./toolbar";

interface ActionsProps {
  message: Message;
  isOwn: boolean;
  isOver: boolean;
  hasFocus: boolean;
  /** Where a press has opened the menu. */
  at: { x: number; y: number; target?: Element } | undefined;
  onClose(): void;
}

/** The actions shown over a message under the pointer, and its menu. */
export function Actions({ message, isOwn, isOver, hasFocus, at, onClose }: ActionsProps) {
  const context = useChannelContext();
  const t = useStrings(messageMenuStrings);
  const permissions = useMessagePermissions(context.channel);
  const [more, setMore] = useState<Element>();
  const [reacting, setReacting] = useState<Element | { x: number; y: number }>();
  const hasBar = useHasToolbar(isOver, hasFocus);
  const isShiftHeld = useShiftHeld();
  const anchor = at ?? more;
  const closeMenu = () => {
    setMore(undefined);
    onClose();
  };
  const react = (from: Element | { x: number; y: number }) => setReacting(from);
  return (
    <>
      <div className={hasBar ? "actions" : "actions unseen"}>
        {permissions.react && <QuickReactions message={message} count={3} />}
        {permissions.react && (
          <IconButton
            icon="emoji"
            label={t.react}
            shortcut={shortcuts.react}
            aria-expanded={reacting !== undefined}
            onClick={(event) => react(event.currentTarget)}
          />
        )}
        {isOwn && isEditable(message) && (
          <IconButton
            icon="edit"
            label={t.edit}
            shortcut={shortcuts.editMessage}
            onClick={() => context.edit(message)}
          />
        )}
        {permissions.write && !isOwn && (
          <IconButton
            icon="answer"
            label={t.answer}
            shortcut={shortcuts.reply}
            onClick={() => context.reply(message)}
          />
        )}
        {isText(message) && (
          <IconButton
            icon="passOn"
            label={t.forward}
            shortcut={shortcuts.forward}
            onClick={() => showOverlay({ type: "forward", message })}
          />
        )}
        {isShiftHeld && isOver && (isOwn || permissions.manage) && (
          <IconButton icon="delete" className="hard" label={t.remove} onClick={() => client.outbox.remove(message)} />
        )}
        <IconButton
          icon="more"
          label={t.more}
          aria-haspopup="menu"
          aria-expanded={more !== undefined}
          onClick={(event) => setMore(more ? undefined : event.currentTarget)}
        />
      </div>
      {anchor && (
        <MessageMenu
          message={message}
          isOwn={isOwn}
          at={anchor}
          pressed={at?.target}
          onReact={() => react(anchor)}
          onClose={closeMenu}
        />
      )}
      {reacting && (
        <EmojiPopover
          at={reacting}
          guild={context.guild}
          channel={context.channel}
          onPick={(emoji) => client.outbox.react(message, emoji, true)}
          onClose={() => setReacting(undefined)}
        />
      )}
    </>
  );
}

/** A long press shows this many items, and the others behind "More". */
const shortMenuLength = 6;

function MessageMenu({
  message,
  isOwn,
  at,
  pressed,
  onReact,
  onClose,
}: Pick<ActionsProps, "message" | "isOwn" | "onClose"> & {
  at: Anchor;
  pressed: Element | undefined;
  onReact(): void;
}) {
  const context = useChannelContext();
  const t = useStrings(messageMenuStrings);
  const permissions = useMessagePermissions(context.channel);
  const contributed = useContributions("message-menu", { message, guild: context.guild });
  const leading = useContributions("message-menu-top", { message, guild: context.guild });
  const link = () =>
    location.origin +
    channelPath({ id: context.channel, ...(context.guild && { guild_id: context.guild }) }, message.id);
  const hasReactions = Boolean(message.reactions?.length);
  // Something has to be left of the message.
  const mayRemoveFile = isOwn && isEditable(message) && message.attachments.length > (message.content ? 0 : 1);
  const dangerous = contributed.filter((item) => item !== "separator" && item.danger);
  const remove: MenuItems[number] = (isOwn || permissions.manage) && {
    label: t.remove,
    icon: "delete",
    danger: true,
    run: ({ shiftKey }) => (shiftKey ? client.outbox.remove(message) : confirmDelete(message)),
  };
  const own = pressedItems(pressed, message);
  const items: MenuItems = [
    ...own,
    "separator",
    ...leading,
    permissions.write && {
      label: t.answer,
      icon: "answer",
      shortcut: shortcuts.reply,
      run: () => context.reply(message),
    },
    permissions.react && { label: t.react, icon: "emoji", shortcut: shortcuts.react, run: onReact },
    hasReactions && {
      label: t.viewReactions,
      icon: "members",
      run: () => openDialog((close) => <Reactors message={message} guild={context.guild} onClose={close} />),
    },
    isText(message) && {
      label: t.forward,
      icon: "passOn",
      shortcut: shortcuts.forward,
      run: () => showOverlay({ type: "forward", message }),
    },
    isOwn &&
      isEditable(message) && {
        label: t.edit,
        icon: "edit",
        shortcut: shortcuts.editMessage,
        run: () => context.edit(message),
      },
    permissions.pin &&
      (message.pinned || isUserMessage(message)) && {
        label: message.pinned ? t.unpin : t.pin,
        icon: "pin",
        run: () => togglePin(message),
      },
    "separator",
    message.content !== "" && {
      label: t.copyText,
      icon: "copy",
      run: () => copyToClipboard(message.content, t.copied),
    },
    { label: t.copyLink, icon: "link", run: () => copyToClipboard(link(), t.copied) },
    { label: t.unread, icon: "bell", run: () => markUnreadFrom(message, context) },
    {
      label: t.toDay,
      icon: "clock",
      rare: true,
      run: () => openDialog((close) => <JumpToDate onChoose={context.jumpTo} onClose={close} />),
    },
    "separator",
    ...contributed.filter((item) => !dangerous.includes(item)),
    copyIdItem(message.id),
    "separator",
    hasReactions &&
      permissions.manage && {
        label: t.clearReactions,
        icon: "close",
        danger: true,
        rare: true,
        run: () => confirmClear(message),
      },
    mayRemoveFile && {
      label: t.removeFile,
      icon: "file",
      danger: true,
      rare: true,
      run: () => openDialog((close) => <RemoveAttachment message={message} onClose={close} />),
    },
    ...dangerous,
    remove,
  ];
  const common = [t.answer, t.react, t.edit, t.forward, t.copyText, t.viewReactions, t.copyLink, t.unread].map(
    (label) => items.find((item) => item && item !== "separator" && item.label === label),
  );
  const kept = compactItems([...own, ...leading, ...common]).slice(0, shortMenuLength - (remove ? 1 : 0));
  const others = items.flatMap((item) =>
    item === "separator" ? item : item && item !== remove && !kept.includes(item) ? rare(item) : [],
  );
  const quick = permissions.react && <QuickReactions message={message} count={5} onCloseMenu={onClose} />;
  return (
    <Menu
      label={t.message}
      at={at}
      side="end"
      head={quick}
      items={pressed ? [...kept, ...others, remove] : items}
      onClose={onClose}
    />
  );
}

/** Sets the read state to just before the message. */
function markUnreadFrom(message: Message, context: ChannelContextValue): void {
  context.markUnread(message.id);
  const before = String(BigInt(message.id) - 1n);
  tryOrToast(getStrings(messageMenuStrings).notMarked, () => markUnread(message.channel_id, before));
}

export function confirmDelete(message: Message): void {
  const t = getStrings(messageMenuStrings);
  const guild = client.store.channels.peek(message.channel_id)?.guild_id;
  const text = excerpt(summaryOf(message), namesIn(guild)) || getStrings(messageStrings).filesOnly;
  const isOwn = message.author.id === client.store.me.get()?.id && message.type !== MessageType.autoMod;
  openDialog((close) => (
    <ConfirmDialog
      title={t.removeTitle}
      confirmLabel={t.remove}
      danger
      confirmsOnEnter
      onConfirm={() => client.outbox.remove(message)}
      onClose={close}
    >
      <blockquote className="dialog-quote" dir="auto">
        <b>{authorName(message, guild)}</b> {text}
      </blockquote>
      {isOwn ? <p>{t.removeHint}</p> : <MessagesNote about="message" />}
      {!isTouch() && <p>{t.removeTip}</p>}
    </ConfirmDialog>
  ));
}
