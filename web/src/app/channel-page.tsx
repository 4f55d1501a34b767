import type { ReactNode } from "react";
import { useEffect } from "react";
import { appStrings } from "strings/app";
import { railStrings } from "strings/rail";
import { type Channel, ChannelType, type Id, isForum, isPost } from "../core/model/types";
import { showOverlay } from "../core/overlays";
import { markFirstPaint } from "../core/page/first-paint";
import { routePath } from "../core/routes";
import { client } from "../core/start";
import { iconOf } from "../features/channels/kind";
import { excerpt } from "../features/markdown/excerpt";
import { namesIn } from "../features/markdown/names";
import { ChannelView } from "../features/messages/channel-view";
import { PinsButton } from "../features/pins/pins-button";
import { callLayout, Slot } from "../features/slots/slots";
import { Badge } from "../ui/badge";
import { Boundary, lazy } from "../ui/boundary";
import { IconButton } from "../ui/button";
import { Icon } from "../ui/icon";
import { Link } from "../ui/link";
import { shortcuts } from "../ui/shortcuts";
import { useStrings } from "../ui/strings";
import { useTitle } from "../ui/title";
import { tooltip } from "../ui/tooltip";
import { useValue } from "../ui/value";
import { Banners } from "./banners";
import { backRoute } from "./last-visited";

const AgeGate = lazy(() => import("./lazy").then((module) => module.AgeGate));
const DirectTitle = lazy(() => import("./lazy").then((module) => module.DirectTitle));
const FindThread = lazy(() => import("./lazy").then((module) => module.FindThread));
const ThreadNote = lazy(() => import("./lazy").then((module) => module.ThreadNote));
const Forum = lazy(() => import("../features/forums/forum").then((module) => module.Forum));
const PostBar = lazy(() => import("./lazy").then((module) => module.PostBar));
const GettingStarted = lazy(() => import("./lazy").then((module) => module.GettingStarted));
const InviteLink = lazy(() => import("./lazy").then((module) => module.InviteLink));

interface ChannelPageProps {
  guild: Id | null;
  channel: Id;
  message: Id | undefined;
  members: { isOpen: boolean; toggle(): void } | undefined;
}

/** A channel with its header. */
export function ChannelPage({ guild, channel: id, message, members }: ChannelPageProps) {
  const t = useStrings(appStrings);
  const channel = useValue(() => client.store.channels.get(id), [id]);
  const name = useValue(() => titleOf(channel), [channel]);
  const isGated = useValue(() => client.store.isAgeGated(channel), [channel]);
  const call = useValue(() => (callLayout.get()?.channel === id ? callLayout.get() : undefined), [id]);
  useTitle(name);
  const back = routePath(backRoute(guild, id));
  const exists = channel && (channel.guild_id ?? null) === guild && channel.type !== ChannelType.category;
  if (guild && !channel)
    return (
      <FindThread key={id} id={id}>
        <ChannelNotFound back={back} />
      </FindThread>
    );
  if (!exists) return <ChannelNotFound back={back} />;
  if (guild && isGated)
    return (
      <>
        <header>
          <BackLink to={back} channel={id} />
          <Icon name={iconOf(channel)} />
          <h1 dir="auto">{client.store.titleOf(channel)}</h1>
        </header>
        <Banners />
        <AgeGate guild={guild} />
      </>
    );
  return (
    <>
      <header>
        <BackLink to={back} channel={id} />
        {guild ? (
          <GuildTitle channel={channel} />
        ) : (
          <Boundary fallback={<h1>{name}</h1>}>
            <DirectTitle channel={channel} />
          </Boundary>
        )}
        <Slot name="header" props={{ channel: id, guild: channel.guild_id }} />
        {!isForum(channel) && <PinsButton channel={id} />}
        {members && (
          <IconButton
            icon="members"
            label={t.members}
            shortcut={shortcuts.members}
            aria-pressed={members.isOpen}
            onClick={members.toggle}
          />
        )}
        <Slot name="search" props={{ channel: id, guild: channel.guild_id }}>
          <span className="find" />
        </Slot>
        <Slot name="header-end" props={{}} />
      </header>
      <Banners />
      <Slot name="room" props={{ channel }} />
      {isPost(channel) && (
        <Boundary fallback={<div className="post-bar" />}>
          <PostBar post={channel} />
        </Boundary>
      )}
      {isForum(channel) ? (
        <Boundary fallback={<div className="page-waits" aria-busy="true" />}>
          <Forum key={id} forum={channel} />
        </Boundary>
      ) : (
        <div className="page-body" data-call={call && ""}>
          <Slot name="call" props={{ channel, message }} />
          {call?.hasChat !== false && (
            <div className="page-chat">
              <ChannelView channel={id} message={message} beginning={<EmptyChannel channel={channel} />} />
            </div>
          )}
        </div>
      )}
    </>
  );
}

/** A phone hides the lists, so this counts the mentions that wait in other channels. */
function BackLink({ to, channel }: { to: string; channel: Id }) {
  const t = useStrings(appStrings);
  const { mentions } = useStrings(railStrings);
  const count = useValue(() => client.store.mentionCount() - client.store.unread({ channel }).mentions, [channel]);
  return (
    <Link
      className="tool only-phone back-link"
      to={to}
      isBack
      {...tooltip(count > 0 ? `${t.back}, ${mentions(count)}` : t.back)}
    >
      <Icon name="back" />
      <Badge of={count} />
    </Link>
  );
}

function GuildTitle({ channel }: { channel: Channel }) {
  // A forum's guidelines are a long text with formatting.
  const topic = isForum(channel) ? excerpt(channel.topic ?? "", namesIn(channel.guild_id)) : channel.topic;
  return (
    <>
      <Icon name={iconOf(channel)} />
      <h1 dir="auto">
        {channel.topic ? (
          <button
            type="button"
            aria-haspopup="dialog"
            onClick={() => showOverlay({ type: "topic", channel: channel.id })}
          >
            {channel.name}
          </button>
        ) : (
          channel.name
        )}
      </h1>
      <p dir="auto" title={topic || undefined}>
        {channel.thread_metadata ? (
          <Boundary>
            <ThreadNote thread={channel} />
          </Boundary>
        ) : (
          topic
        )}
      </p>
    </>
  );
}

/** The placeholder for a channel without messages. It shows the next steps to somebody who is alone in a new community. */
function EmptyChannel({ channel }: { channel: Channel }): ReactNode {
  const guild = channel.guild_id;
  const isAlone = useValue(() => {
    const found = guild ? client.store.guilds.get(guild) : undefined;
    return found !== undefined && found.owner_id === client.store.me.get()?.id && (found.member_count ?? 1) <= 1;
  }, [guild]);
  return guild && isAlone && !channel.thread_metadata ? (
    <Boundary>
      <GettingStarted guild={guild} link={<InviteLink guild={guild} channel={channel.id} />} />
    </Boundary>
  ) : null;
}

function ChannelNotFound({ back }: { back: string }) {
  const t = useStrings(appStrings);
  useTitle(t.noChannel);
  useEffect(() => markFirstPaint(), []);
  return (
    <section className="start">
      <h1>{t.noChannel}</h1>
      <p>{t.noChannelHint}</p>
      <Link className="button plain" to={back}>
        {t.home}
      </Link>
    </section>
  );
}

function titleOf(channel: Channel | undefined): string | undefined {
  if (!channel) return undefined;
  const { store } = client;
  if (channel.guild_id) return `${store.titleOf(channel)}, ${store.guilds.get(channel.guild_id)?.name}`;
  return store.titleOf(channel);
}
