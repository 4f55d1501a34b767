import { announcementStrings } from "strings/announcement";
import { announcementReasonsStrings } from "strings/announcementReasons";
import { addErrorMessages } from "../../core/i18n/error-messages";
import { getStrings } from "../../core/i18n/strings";
import { Permission } from "../../core/model/permissions";
import { ChannelType, copyFlag, type Id, isUserMessage, type Message, publishedFlag } from "../../core/model/types";
import { client } from "../../core/start";
import { lazy } from "../../ui/boundary";
import { Button, IconButton } from "../../ui/button";
import { openDialog } from "../../ui/dialog-host";
import { useMediaQuery, wideScreen } from "../../ui/media";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { contribute, mount } from "../slots/slots";

const FollowDialog = lazy(async () => (await import("./dialogs")).FollowDialog);
const PublishDialog = lazy(async () => (await import("./dialogs")).PublishDialog);
const followNoticeType = 12;

const isAnnouncements = ({ channel }: { channel: Id }) => client.store.channels.get(channel)?.type === ChannelType.news;
const follow = (channel: Id) => openDialog((close) => <FollowDialog channel={channel} onClose={close} />);
const publish = (message: Message) => openDialog((close) => <PublishDialog message={message} onClose={close} />);
const isOwn = ({ author }: Message) => author.id === client.store.me.get()?.id;

function canPublish(message: Message): boolean {
  const channel = message.channel_id;
  if (!isAnnouncements({ channel }) || message.flags & (publishedFlag | copyFlag)) return false;
  if (!isUserMessage(message) || "poll" in message || message.message_snapshots) return false;
  const needed = Permission.sendMessages | (isOwn(message) ? 0n : Permission.manageMessages);
  return (client.store.permissions({ channel }) & needed) === needed;
}

function FollowButton({ channel }: { channel: Id }) {
  const t = useStrings(announcementStrings);
  // On a phone the channel's name needs the room.
  if (!useMediaQuery(wideScreen)) return <IconButton icon="news" label={t.follow} onClick={() => follow(channel)} />;
  return (
    <Button kind="plain" onClick={() => follow(channel)}>
      {t.follow}
    </Button>
  );
}

function PublishButton({ message }: { message: Message }) {
  return (
    <p className="state">
      <button type="button" onClick={() => publish(message)}>
        {useStrings(announcementStrings).publish}
      </button>
    </p>
  );
}

function Published() {
  return (
    <p className="state">
      <span>{useStrings(announcementStrings).published}</span>
    </p>
  );
}

function FollowNotice({ message, guild }: { message: Message; guild: Id | undefined }) {
  const name = useValue(() => client.store.nameOf(message.author.id, guild), [message, guild]);
  return <span>{useStrings(announcementStrings).followed({ name, source: message.content })}</span>;
}

addErrorMessages(announcementReasonsStrings);
mount("header", FollowButton, isAnnouncements);
mount("message", PublishButton, ({ message }) => isOwn(message) && canPublish(message));
mount("message", Published, ({ message }) => message.flags & publishedFlag);
mount("notice", FollowNotice, ({ message }) => message.type === followNoticeType);
contribute("message-menu", ({ message }) => [
  canPublish(message) && { label: getStrings(announcementStrings).publish, icon: "news", run: () => publish(message) },
]);
