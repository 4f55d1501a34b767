import { directWords } from "words/direct";
import { groupWords } from "words/group";
import { type Channel, ChannelType, type Id } from "../../core/model/types";
import { show } from "../../core/overlays";
import { addressOf, channelAddress } from "../../core/routes";
import { client } from "../../core/start";
import { isMuting } from "../../core/store/muting";
import { Face } from "../../ui/avatar";
import { Tool } from "../../ui/button";
import { open as openDialog } from "../../ui/dialog-host";
import { Icon } from "../../ui/icon";
import { Link } from "../../ui/link";
import { contextMenu } from "../../ui/press";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { ChooseFriends } from "./choose-friends";
import { Group } from "./group-avatar";

const friendsAddress = addressOf({ at: "friends" });

/** Friends, and conversations outside of communities: the last one written in first. */
export function DirectList({ open, isPage }: { open: Id | "friends" | undefined; isPage: boolean }) {
  const words = useWords(directWords);
  const { make } = useWords(groupWords);
  const channels = useValue(() => client.store.directChannels(), []);
  const asked = useValue(() => [...client.store.relationships.values()].filter(({ type }) => type === 3).length, []);
  const menuOf = (id: Id) => contextMenu((at) => show({ what: "conversation-menu", id, at }));
  return (
    <>
      <header>
        {isPage ? <h1>{words.messages}</h1> : <h2>{words.messages}</h2>}
        <Tool
          className="group-new"
          icon="personAdd"
          label={make}
          onClick={() => openDialog((close) => <ChooseFriends onClose={close} />)}
        />
        <Tool icon="add" label={words.write} onClick={() => show({ what: "jump" })} />
      </header>
      <nav className="channels" aria-label={words.conversations}>
        <Link to={friendsAddress} className="channel" aria-current={open === "friends" ? "page" : undefined}>
          <Icon name="members" />
          <span className="name">{words.friends}</span>
          {asked > 0 && <span className="hidden">, {words.asked(asked)}</span>}
          {asked > 0 && (
            <span className="count" aria-hidden="true">
              {asked}
            </span>
          )}
        </Link>
        {channels.length > 0 ? (
          <ul className="conversations">
            {channels.map((channel) => (
              <li key={channel.id} {...menuOf(channel.id)}>
                <Conversation channel={channel} isOpen={open === channel.id} />
              </li>
            ))}
          </ul>
        ) : (
          <div className="nothing">
            <b>{words.none}</b>
            <p>{words.noneHint}</p>
            <Link className="button plain" to={friendsAddress}>
              {words.find}
            </Link>
          </div>
        )}
      </nav>
    </>
  );
}

function Conversation({ channel, isOpen }: { channel: Channel; isOpen: boolean }) {
  const words = useWords(directWords);
  const { unread, mentions } = useValue(() => client.store.unread({ channel: channel.id }), [channel.id]);
  const name = useValue(() => client.store.titleOf(channel), [channel]);
  const peer = channel.type === ChannelType.direct ? channel.recipients?.[0] : undefined;
  const user = useValue(() => client.store.users.get(peer?.id ?? "") ?? peer, [peer]);
  const presence = useValue(() => client.store.presences.get(peer?.id ?? ""), [peer?.id]);
  const hasDraft = useValue(() => client.drafts.has(channel.id), [channel.id]) && !isOpen;
  const isMuted = useValue(() => client.store.choicesFor(channel).some(isMuting), [channel]);
  const below = peer ? presence?.text : words.people((channel.recipients?.length ?? 0) + 1);
  return (
    <Link
      to={channelAddress(channel)}
      className={`person ${unread && !isMuted ? "unread" : ""}`}
      aria-current={isOpen ? "page" : undefined}
      draggable={false}
    >
      {user ? <Face user={user} size="little" status={presence?.status ?? "offline"} /> : <Group channel={channel} />}
      <span className="who-name">
        <span dir="auto">{name}</span>
        {below && <small dir="auto">{below}</small>}
      </span>
      {hasDraft && <Icon name="edit" />}
      {hasDraft && <span className="hidden">, {words.draft}</span>}
      {isMuted && <Icon name="bellOff" />}
      {isMuted && <span className="hidden">, {words.muted}</span>}
      {unread && <span className="hidden">, {mentions > 0 ? words.mentions(mentions) : words.unread}</span>}
      {mentions > 0 && (
        <span className="count" aria-hidden="true">
          {mentions > 99 ? "99+" : mentions}
        </span>
      )}
    </Link>
  );
}
