import { pinStrings } from "strings/pin";
import { errorMessage } from "../../core/i18n/error-messages";
import { formatShortDate } from "../../core/i18n/times";
import type { Id, Message } from "../../core/model/types";
import { textOf } from "../../core/model/types";
import { channelPath } from "../../core/routes";
import { client } from "../../core/start";
import { Avatar } from "../../ui/avatar";
import { Link } from "../../ui/link";
import { Popover } from "../../ui/popover";
import { useQuery } from "../../ui/query";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { Attachments } from "../files/attachments";
import { Stickers } from "../files/stickers";
import { Markdown } from "../markdown/markdown";
import { authorName, displayAuthor } from "../messages/author";

interface Page {
  items: { pinned_at: string; message: Message }[];
}

/** The messages that were pinned, the last one first. */
export function Pins({ channel: id, at, onClose }: { channel: Id; at: Element; onClose(): void }) {
  const t = useStrings(pinStrings);
  const channel = useValue(() => client.store.channels.get(id), [id]);
  // When something is pinned or unpinned, the question is another one.
  const { data, error } = useQuery(`pins/${id}/${channel?.last_pin_timestamp}`, (signal) =>
    client.api.get<Page>(`/channels/${id}/messages/pins`, {}, signal),
  );
  const pins = useValue(() => current(data?.items.map(({ message }) => message) ?? [], id), [data, id]);
  if (!channel) return null;
  return (
    <Popover className="pins" label={t.pinned} at={at} side="end" onClose={onClose}>
      <h2>{t.pinned}</h2>
      {!data && <p>{error ? errorMessage(error) : t.loading}</p>}
      {data && pins.length === 0 && <p>{t.none}</p>}
      <ul>
        {pins.map((message) => (
          <li key={message.id}>
            <Pin message={message} guild={channel.guild_id} />
            <Link className="button quiet" to={channelPath(channel, message.id)} onClick={onClose}>
              {t.show}
            </Link>
          </li>
        ))}
      </ul>
    </Popover>
  );
}

/** The server's list, corrected by the loaded messages, which already show the person's own pins and later edits. */
function current(listed: readonly Message[], channel: Id): Message[] {
  const loaded = client.histories.get(channel)?.messages ?? [];
  const fresh = loaded.filter((one) => one.pinned && !listed.some(({ id }) => id === one.id)).reverse();
  return [
    ...fresh,
    ...listed.map((one) => loaded.find(({ id }) => id === one.id) ?? one).filter(({ pinned }) => pinned),
  ];
}

function Pin({ message, guild }: { message: Message; guild: Id | undefined }) {
  const name = useValue(() => authorName(message, guild), [message, guild]);
  const face = useValue(() => displayAuthor(message, guild), [message, guild]);
  return (
    <>
      <p className="who">
        <Avatar user={face} size="tiny" />
        <b dir="auto">{name}</b>
        <time dateTime={message.timestamp}>{formatShortDate(Date.parse(message.timestamp))}</time>
      </p>
      {textOf(message) && <Markdown text={textOf(message)} guild={guild} />}
      <Attachments files={message.attachments} />
      <Stickers items={message.sticker_items} />
    </>
  );
}
