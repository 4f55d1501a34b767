import { messageStrings } from "strings/message";
import { formatDateTime } from "../../core/i18n/times";
import { Permission } from "../../core/model/permissions";
import { type Channel, type Id, isByWebhook, RelationshipType, textOf } from "../../core/model/types";
import { channelPath } from "../../core/routes";
import { client } from "../../core/start";
import { shownMessage } from "../../core/store/shown-message";
import { Avatar } from "../../ui/avatar";
import { Link } from "../../ui/link";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { excerpt } from "../markdown/excerpt";
import { namesIn } from "../markdown/names";
import { useMessage } from "../message-card/use-message";

/** A linked message. Each reader fetches it for themselves, so somebody without access sees only the link. */
export function LinkedMessage({ channel, message }: { channel: Id; message: Id }) {
  const readable = useValue(
    () =>
      client.store.permissions({ channel }) & Permission.readHistory ? client.store.channels.get(channel) : undefined,
    [channel],
  );
  const isGated = useValue(() => client.store.isAgeGated(readable), [readable]);
  return readable && !isGated && <ReadableMessage channel={readable} id={message} />;
}

function ReadableMessage({ channel, id }: { channel: Channel; id: Id }) {
  const t = useStrings(messageStrings);
  const message = useMessage(channel.id, id);
  const shown = useValue(() => {
    const { store } = client;
    if (!message || store.relationships.get(message.author.id)?.type === RelationshipType.blocked) return undefined;
    const { author } = message;
    const isKnown = !isByWebhook(message) && store.users.get(author.id);
    const name = isKnown ? store.nameOf(author.id, channel.guild_id) : author.global_name || author.username;
    const text = textOf(message) || textOf(shownMessage(store, message).message_snapshots?.[0]?.message ?? {});
    return { name, text: excerpt(text, namesIn(channel.guild_id), 300) };
  }, [message, channel]);
  if (!message || !shown || !(shown.text || message.attachments.length > 0)) return null;
  const place = channel.name && `${channel.guild_id ? "#" : ""}${channel.name} · `;
  return (
    <Link className="preview-card" to={channelPath(channel, id)}>
      <Avatar user={message.author} />
      <div>
        <b dir="auto">{shown.name}</b>
        <span dir="auto">{shown.text || t.filesOnly}</span>
        <small>
          {place}
          {formatDateTime(Date.parse(message.timestamp))}
        </small>
      </div>
    </Link>
  );
}
