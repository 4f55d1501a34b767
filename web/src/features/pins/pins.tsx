import { pinWords } from "words/pin";
import { reason } from "../../core/i18n/error-messages";
import { shortDate } from "../../core/i18n/times";
import type { Id, Message } from "../../core/model/types";
import { textOf } from "../../core/model/types";
import { channelAddress } from "../../core/routes";
import { client } from "../../core/start";
import { Face } from "../../ui/avatar";
import { Link } from "../../ui/link";
import { Float } from "../../ui/popover";
import { useQuery } from "../../ui/query";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { Attachments } from "../files/attachments";
import { Markdown } from "../markdown/markdown";
import { authorFace, authorName } from "../messages/author";

interface Page {
  items: { pinned_at: string; message: Message }[];
}

/** The messages that were pinned, the last one first. */
export function Pins({ channel: id, at, onClose }: { channel: Id; at: Element; onClose(): void }) {
  const words = useWords(pinWords);
  const channel = useValue(() => client.store.channels.get(id), [id]);
  // When something is pinned or unpinned, the question is another one.
  const { data, error } = useQuery(`pins/${id}/${channel?.last_pin_timestamp}`, (signal) =>
    client.api.get<Page>(`/channels/${id}/messages/pins`, {}, signal),
  );
  const pins = useValue(() => current(data?.items.map(({ message }) => message) ?? [], id), [data, id]);
  if (!channel) return null;
  return (
    <Float className="pins" label={words.pinned} at={at} side="end" onClose={onClose}>
      <h2>{words.pinned}</h2>
      {!data && <p>{error ? reason(error) : words.loading}</p>}
      {data && pins.length === 0 && <p>{words.none}</p>}
      <ul>
        {pins.map((message) => (
          <li key={message.id}>
            <Pin message={message} guild={channel.guild_id} />
            <Link className="button quiet" to={channelAddress(channel, message.id)} onClick={onClose}>
              {words.show}
            </Link>
          </li>
        ))}
      </ul>
    </Float>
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
  const face = useValue(() => authorFace(message, guild), [message, guild]);
  return (
    <>
      <p className="who">
        <Face user={face} size="tiny" />
        <b dir="auto">{name}</b>
        <time dateTime={message.timestamp}>{shortDate(Date.parse(message.timestamp))}</time>
      </p>
      {textOf(message) && <Markdown text={textOf(message)} guild={guild} />}
      <Attachments files={message.attachments} />
    </>
  );
}
