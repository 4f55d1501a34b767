import { useEffect, useState } from "react";
import { appStrings } from "strings/app";
import { subscribe } from "../core/event-bus";
import { type Id, isForum, isPost } from "../core/model/types";
import { firstPaint } from "../core/page/first-paint";
import { persisted } from "../core/persisted";
import { type Route, routePath } from "../core/routes";
import { client } from "../core/start";
import { ChannelList } from "../features/channels/list";
import { GuildHeader } from "../features/guilds/header";
import { GuildRail } from "../features/guilds/rail";
import { UserPanel } from "../features/profile/user-panel";
import { callLayout, panel, Slot } from "../features/slots/slots";
import { useCloseOnBack } from "../ui/back";
import { Boundary, lazy } from "../ui/boundary";
import { Link } from "../ui/link";
import { roomyScreen, useMediaQuery, wideScreen } from "../ui/media";
import { navigate } from "../ui/router";
import { useStrings } from "../ui/strings";
import { useTitle } from "../ui/title";
import { useValue } from "../ui/value";
import { Banners } from "./banners";
import { ChannelPage } from "./channel-page";
import { defaultChannel, rememberRoute } from "./last-visited";

const DirectList = lazy(() => import("./lazy").then((module) => module.DirectList));
const Welcome = lazy(() => import("./lazy").then((module) => module.Welcome));
const Friends = lazy(() => import("./lazy").then((module) => module.Friends));
const MessageRequests = lazy(() => import("./lazy").then((module) => module.MessageRequests));
const UserPage = lazy(() => import("./lazy").then((module) => module.UserPage));
const ThreadPanel = lazy(() => import("./lazy").then((module) => module.ThreadPanel));
const loadInbox = () => import("../features/inbox/inbox");
const InboxList = lazy(() => loadInbox().then((module) => module.InboxList));
const InboxBar = lazy(() => loadInbox().then((module) => module.InboxBar));
const InboxStart = lazy(() => loadInbox().then((module) => module.InboxStart));
const Swipes = lazy(() => firstPaint.then(() => import("./swipes")).then((module) => module.Swipes));
const MemberList = lazy(() =>
  firstPaint.then(() => import("../features/members/members")).then((module) => module.MemberList),
);

/** Whether the member list is shown on wide screens. */
const showMemberList = persisted("members", true, (stored) => (typeof stored === "boolean" ? stored : undefined));

/** The list of conversations. */
const direct = routePath({ at: "channel", guild: null });

/** The guild rail, the sidebar, the page and the member list. A phone shows either the lists or the page. */
export function Layout({ route }: { route: Route }) {
  const t = useStrings(appStrings);
  const guild = route.at === "channel" ? route.guild : route.at === "nowhere" ? undefined : null;
  const isInbox = route.at === "channel" && route.isInbox;
  const hasRoom = useMediaQuery(roomyScreen);
  const isCoarse = useMediaQuery("(any-pointer: coarse)");
  const thread = route.at === "channel" ? route.thread : undefined;
  const aside = useValue(() => panel.get(), []);
  const isInPost = useValue(() => isPost(client.store.channels.get(thread ?? "")), [thread]);
  // Without room for both, a thread takes its channel's place. So does a post beside a panel, because one searches to answer it.
  const isInPlace = thread && (!hasRoom || (aside && isInPost));
  const channel = isInPlace ? thread : route.at === "channel" ? route.channel : undefined;
  const isMember = useValue(() => !guild || Boolean(client.store.guilds.get(guild)), [guild]);
  const isWide = useMediaQuery(wideScreen);
  const isDocked = useValue(() => showMemberList.get(), []);
  const [isOverlaid, setOverlaid] = useState(false);
  const isGated = useValue(() => client.store.isAgeGated(client.store.channels.get(channel ?? "")), [channel]);
  const showsThread = thread && hasRoom && isMember && !aside && !isGated;
  // A call and the inbox need the width, so there the members show only on request.
  const mayDock = useValue(() => !callLayout.get(), []) && hasRoom && !isInbox;
  // A forum's rows need the width, and nobody chats there.
  const hasMembers = useValue(() => guild && channel && !isForum(client.store.channels.get(channel)), [guild, channel]);
  const showsMembers = !aside && !showsThread && Boolean(hasMembers && isMember) && (mayDock ? isDocked : isOverlaid);
  const isEmpty = useValue(
    () =>
      client.store.guilds.size === 0 &&
      client.store.directChannels().length + client.store.messageRequests().length === 0 &&
      client.store.relationships.size === 0,
    [],
  );
  const isChannel = route.at === "channel" && channel !== undefined && isMember;
  const showsList = route.at === "channel" && !channel && (isInbox || !isEmpty);

  useEffect(() => rememberRoute(route), [route]);
  // Where both stand side by side, a community opens with a channel.
  const first = useValue(
    () => (guild && !channel && isWide ? defaultChannel(guild) : undefined),
    [guild, channel, isWide],
  );
  const redirect = hasRoom ? first : (thread ?? first);
  useEffect(() => {
    if (guild && redirect) navigate(routePath({ at: "channel", guild, channel: redirect }), true);
  }, [guild, redirect]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: what lay over the page goes with it
  useEffect(() => setOverlaid(false), [channel]);

  // biome-ignore lint/correctness/useExhaustiveDependencies: a panel belongs to its guild
  useEffect(() => () => panel.set(null), [guild]);
  useEffect(() => {
    if (thread) panel.set(null);
  }, [thread]);

  useEffect(() => subscribe({ MENTION_PRESSED: () => setOverlaid(false) }), []);
  useCloseOnBack(() => setOverlaid(false), showsMembers && !hasRoom);
  useCloseOnBack(() => panel.set(null), Boolean(aside) && !hasRoom);

  const toggle = () => {
    panel.set(null);
    if (thread && guild && channel) navigate(routePath({ at: "channel", guild, channel }));
    if (mayDock) showMemberList.set(!showsMembers);
    else setOverlaid(!showsMembers);
  };
  return (
    <div
      className="app"
      data-open={showsList ? "list" : "page"}
      data-panel={aside || showsThread ? "" : undefined}
      data-inbox={isInbox}
      data-people={showsMembers ? "" : undefined}
    >
      <a className="skip" href="#page">
        {t.skip}
      </a>
      <GuildRail open={isInbox ? undefined : guild} />
      <Sidebar guild={guild} channel={channel} at={isInbox ? "inbox" : route.at} isPage={showsList && !isWide} />
      <main className="page" id="page" tabIndex={-1}>
        <Boundary of={`${guild} ${channel} ${route.at}`} fallback={<div className="page-waits" aria-busy="true" />}>
          {/* In a channel they stand below its name. */}
          {!isChannel && <Banners />}
          {isChannel ? (
            <ChannelPage
              key={String(isInbox)}
              guild={route.guild}
              channel={channel}
              message={route.message}
              members={hasMembers ? { isOpen: showsMembers, toggle } : undefined}
            />
          ) : isInbox && !channel ? (
            <InboxStart />
          ) : route.at === "friends" || (guild === null && route.at === "channel" && !isEmpty) ? (
            <Friends back={direct} />
          ) : route.at === "message-requests" ? (
            <MessageRequests back={direct} />
          ) : route.at === "person" ? (
            <UserPage user={route.user} back={direct} />
          ) : isEmpty && guild === null ? (
            <Welcome />
          ) : (
            <NotFound guild={guild} />
          )}
          {isInbox && channel && <InboxBar guild={route.guild} channel={channel} message={route.message} />}
        </Boundary>
      </main>
      {aside && <Boundary>{aside}</Boundary>}
      {showsThread && guild && channel && (
        <Boundary of={thread} fallback={<div className="thread-panel" />}>
          <ThreadPanel key={thread} guild={guild} channel={channel} id={thread} />
        </Boundary>
      )}
      {isCoarse && (
        <Boundary onError={() => {}}>
          <Swipes route={route} showsList={showsList} showsMembers={showsMembers} setMembers={setOverlaid} />
        </Boundary>
      )}
      {showsMembers && guild && (
        <Boundary of={guild}>
          <MemberList guild={guild} channel={channel} {...(hasRoom ? {} : { onClose: () => setOverlaid(false) })} />
        </Boundary>
      )}
    </div>
  );
}

interface SidebarProps {
  guild: Id | null | undefined;
  channel: Id | undefined;
  at: Route["at"] | "inbox";
  /** On a phone the list is the page. */
  isPage: boolean;
}

function Sidebar({ guild, channel, at, isPage }: SidebarProps) {
  const t = useStrings(appStrings);
  const name = useValue(() => (guild ? client.store.guilds.get(guild)?.name : undefined), [guild]);
  return (
    <section
      className="side"
      role={isPage ? "main" : undefined}
      tabIndex={isPage ? -1 : undefined}
      aria-label={at === "inbox" ? t.inbox : (name ?? t.messages)}
    >
      <Boundary of={guild ?? ""}>
        {at === "inbox" ? (
          <InboxList />
        ) : guild && name !== undefined ? (
          <>
            <GuildHeader guild={guild} isPage={isPage} />
            <ChannelList guild={guild} open={channel} isPage={isPage} />
          </>
        ) : (
          <DirectList open={channel ?? at} isPage={isPage} />
        )}
      </Boundary>
      <Slot name="side" props={{}} />
      <UserPanel />
    </section>
  );
}

function NotFound({ guild }: { guild: Id | null | undefined }) {
  const t = useStrings(appStrings);
  const isMember = useValue(() => Boolean(guild && client.store.guilds.get(guild)), [guild]);
  const title = isMember ? t.choose : guild ? t.noGuild : t.nowhere;
  useTitle(title);
  return (
    <section className="start">
      <h1>{title}</h1>
      {!isMember && <p>{guild ? t.noGuildHint : t.nowhereHint}</p>}
      {!isMember && (
        <Link className="button plain" to="/">
          {t.home}
        </Link>
      )}
    </section>
  );
}
