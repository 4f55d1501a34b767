import type { ReactNode } from "react";
import { useEffect } from "react";
import { appWords } from "words/app";
import { type Channel, ChannelType, type Id } from "../core/model/types";
import { show } from "../core/overlays";
import { settle } from "../core/page/first-paint";
import { addressOf } from "../core/routes";
import { client } from "../core/start";
import { iconOf } from "../features/channels/kind";
import { ChannelView } from "../features/messages/channel-view";
import { PinsButton } from "../features/pins/pins-button";
import { Slot } from "../features/slots/slots";
import { lazily, Part } from "../ui/boundary";
import { Tool } from "../ui/button";
import { Icon } from "../ui/icon";
import { Link } from "../ui/link";
import { useWords } from "../ui/strings";
import { useTitle } from "../ui/title";
import { tip } from "../ui/tooltip";
import { useValue } from "../ui/value";
import { Strips } from "./banners";

const DirectTitle = lazily(() => import("./lazy").then((later) => later.DirectTitle));
const FindThread = lazily(() => import("./lazy").then((later) => later.FindThread));
const ThreadNote = lazily(() => import("./lazy").then((later) => later.ThreadNote));
const FirstSteps = lazily(() => import("./lazy").then((later) => later.FirstSteps));
const InviteLink = lazily(() => import("./lazy").then((later) => later.InviteLink));

interface ChannelPageProps {
  guild: Id | null;
  channel: Id;
  message: Id | undefined;
  members: { isOpen: boolean; toggle(): void } | undefined;
}

/** A channel with its header. */
export function ChannelPage({ guild, channel: id, message, members }: ChannelPageProps) {
  const words = useWords(appWords);
  const channel = useValue(() => client.store.channels.get(id), [id]);
  const name = useValue(() => titleOf(channel), [channel]);
  useTitle(name);
  const back = addressOf({ at: "channel", guild });
  const isThere = channel && (channel.guild_id ?? null) === guild && channel.type !== ChannelType.category;
  if (guild && !channel)
    return (
      <FindThread key={id} id={id}>
        <NoChannel back={back} />
      </FindThread>
    );
  if (!isThere) return <NoChannel back={back} />;
  return (
    <>
      <header>
        <Link className="tool only-phone" to={back} {...tip(words.back)}>
          <Icon name="back" />
        </Link>
        {guild ? (
          <GuildTitle channel={channel} />
        ) : (
          <Part waiting={<h1>{name}</h1>}>
            <DirectTitle channel={channel} />
          </Part>
        )}
        <Slot name="header" props={{ channel: id, guild: channel.guild_id }} />
        <PinsButton channel={id} />
        {members && (
          <Tool
            icon="members"
            label={words.members}
            shortcut="Ctrl+U"
            aria-pressed={members.isOpen}
            onClick={members.toggle}
          />
        )}
        <Tool
          icon="jump"
          className="jump-button"
          label={words.jump}
          shortcut="Ctrl+K"
          onClick={() => show({ what: "jump" })}
        />
        <Slot name="search" props={{ channel: id, guild: channel.guild_id }}>
          <span className="find" />
        </Slot>
      </header>
      <Strips />
      <Slot name="room" props={{ channel }} />
      <ChannelView channel={id} message={message} beginning={<Beginning channel={channel} />} />
    </>
  );
}

function GuildTitle({ channel }: { channel: Channel }) {
  return (
    <>
      <Icon name={iconOf(channel)} />
      <h1 dir="auto">
        {channel.topic ? (
          <button type="button" aria-haspopup="dialog" onClick={() => show({ what: "topic", channel: channel.id })}>
            {channel.name}
          </button>
        ) : (
          channel.name
        )}
      </h1>
      <p dir="auto" title={channel.topic || undefined}>
        {channel.thread_metadata ? (
          <Part>
            <ThreadNote thread={channel} />
          </Part>
        ) : (
          channel.topic
        )}
      </p>
    </>
  );
}

/** The placeholder for a channel without messages. It shows the next steps to somebody who is alone in a new community. */
function Beginning({ channel }: { channel: Channel }): ReactNode {
  const guild = channel.guild_id;
  const isAlone = useValue(() => {
    const found = guild ? client.store.guilds.get(guild) : undefined;
    return found !== undefined && found.owner_id === client.store.me.get()?.id && (found.member_count ?? 1) <= 1;
  }, [guild]);
  return guild && isAlone && !channel.thread_metadata ? (
    <Part>
      <FirstSteps guild={guild} link={<InviteLink guild={guild} channel={channel.id} />} />
    </Part>
  ) : null;
}

function NoChannel({ back }: { back: string }) {
  const words = useWords(appWords);
  useTitle(words.noChannel);
  useEffect(() => settle(), []);
  return (
    <section className="start">
      <h1>{words.noChannel}</h1>
      <p>{words.noChannelHint}</p>
      <Link className="button plain" to={back}>
        {words.home}
      </Link>
    </section>
  );
}

function titleOf(channel: Channel | undefined): string | undefined {
  if (!channel) return undefined;
  const { store } = client;
  if (channel.guild_id) return `${channel.name}, ${store.guilds.get(channel.guild_id)?.name}`;
  return store.titleOf(channel);
}
