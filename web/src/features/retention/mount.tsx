import { retentionNoticeStrings } from "strings/retentionNotice";
import { describeRetention } from "../../core/i18n/retention";
import { getStrings } from "../../core/i18n/strings";
import { ChannelType } from "../../core/model/types";
import { client } from "../../core/start";
import { lazy } from "../../ui/boundary";
import { Icon } from "../../ui/icon";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { contribute, mount, type Slots } from "../slots/slots";
import { expires, mayChange, retentionIn } from "./policy";

const GuildRetention = lazy(async () => (await import("./settings")).GuildRetention);
const ChannelRetention = lazy(async () => (await import("./settings")).ChannelRetention);

const filesExpiredFlag = 1 << 27;

function Notice({ channel: { id } }: Slots["room"]) {
  const text = useValue(() => describeRetention(retentionIn(id)), [id]);
  return (
    <p className="retention-notice" role="note">
      <Icon name="clock" />
      {text}
    </p>
  );
}

function ExpiredFiles() {
  return <p className="retention-expired">{useStrings(retentionNoticeStrings).filesExpired}</p>;
}

mount("room", Notice, ({ channel }) => expires(retentionIn(channel.id)));
mount("message", ExpiredFiles, ({ message }) => message.flags & filesExpiredFlag);
mount(
  "channel-settings",
  ChannelRetention,
  ({ channel, guild }) => mayChange(guild) && client.store.channels.get(channel)?.type !== ChannelType.category,
);
contribute("guild-settings", ({ guild }) => [
  mayChange(guild) && {
    id: "retention",
    label: getStrings(retentionNoticeStrings).title,
    icon: "clock",
    view: () => <GuildRetention guild={guild} />,
  },
]);
