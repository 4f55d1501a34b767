import { useEffect, useState } from "react";
import { appWords } from "words/app";
import { hear } from "../core/event-bus";
import type { Id } from "../core/model/types";
import { settled } from "../core/page/first-paint";
import { remembered } from "../core/persisted";
import { addressOf, type Place } from "../core/routes";
import { client } from "../core/start";
import { ChannelList } from "../features/channels/list";
import { GuildHeader } from "../features/guilds/header";
import { Rail } from "../features/guilds/rail";
import { Me } from "../features/profile/user-panel";
import { panel, Slot } from "../features/slots/slots";
import { useBack } from "../ui/back";
import { lazily, Part } from "../ui/boundary";
import { Link } from "../ui/link";
import { sideBySide, useMedia } from "../ui/media";
import { go } from "../ui/router";
import { useWords } from "../ui/strings";
import { useTitle } from "../ui/title";
import { useValue } from "../ui/value";
import { Strips } from "./banners";
import { ChannelPage } from "./channel-page";
import { channelOf, remember } from "./last-visited";

const DirectList = lazily(() => import("./lazy").then((later) => later.DirectList));
const Welcome = lazily(() => import("./lazy").then((later) => later.Welcome));
const Friends = lazily(() => import("./lazy").then((later) => later.Friends));
const PersonPage = lazily(() => import("./lazy").then((later) => later.PersonPage));
const Members = lazily(() => settled.then(() => import("../features/members/members")).then((room) => room.Members));

/** Whether the members stand beside the messages, where there is room for both. */
const besides = remembered("members", true, (stored) => (typeof stored === "boolean" ? stored : undefined));

/** The list of conversations. */
const direct = addressOf({ at: "channel", guild: null });

/** Communities, channels, the page and its people, side by side; on a phone the lists and the page take turns. */
export function Frame({ place }: { place: Place }) {
  const words = useWords(appWords);
  const guild = place.at === "channel" ? place.guild : place.at === "nowhere" ? undefined : null;
  const channel = place.at === "channel" ? place.channel : undefined;
  const isMember = useValue(() => !guild || Boolean(client.store.guilds.get(guild)), [guild]);
  const isWide = useMedia(sideBySide);
  const hasRoom = useMedia("(min-width: 1101px)");
  const isBeside = useValue(() => besides.get(), []);
  const [isOver, setOver] = useState(false);
  const aside = useValue(() => panel.get(), []);
  const showsMembers = !aside && Boolean(guild && channel && isMember) && (hasRoom ? isBeside : isOver);
  const isEmpty = useValue(
    () =>
      client.store.guilds.size === 0 &&
      client.store.directChannels().length === 0 &&
      client.store.relationships.size === 0,
    [],
  );
  const isChannel = place.at === "channel" && channel !== undefined && isMember;
  const showsList = place.at === "channel" && !channel && !isEmpty;

  useEffect(() => remember(place), [place]);
  // Where both stand side by side, a community opens with a channel.
  const first = useValue(() => (guild && !channel && isWide ? channelOf(guild) : undefined), [guild, channel, isWide]);
  useEffect(() => {
    if (guild && first) go(addressOf({ at: "channel", guild, channel: first }), true);
  }, [guild, first]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: what lay over the page goes with it
  useEffect(() => setOver(false), [channel]);

  // biome-ignore lint/correctness/useExhaustiveDependencies: a panel belongs to its guild
  useEffect(() => () => panel.set(null), [guild]);

  useEffect(() => hear({ MENTION_PRESSED: () => setOver(false) }), []);
  useBack(() => setOver(false), showsMembers && !hasRoom);
  useBack(() => panel.set(null), Boolean(aside) && !hasRoom);

  const toggle = () => {
    panel.set(null);
    if (hasRoom) besides.set(!showsMembers);
    else setOver(!showsMembers);
  };
  return (
    <div
      className="app"
      data-open={showsList ? "list" : "page"}
      data-panel={aside ? "" : undefined}
      data-people={showsMembers ? "" : undefined}
    >
      <a className="skip" href="#page">
        {words.skip}
      </a>
      <Rail open={guild} />
      <Side guild={guild} channel={channel} isFriends={place.at === "friends"} isPage={showsList && !isWide} />
      <main className="page" id="page" tabIndex={-1}>
        <Part of={`${guild} ${channel} ${place.at}`} waiting={<div className="page-waits" aria-busy="true" />}>
          {/* In a channel they stand below its name. */}
          {!isChannel && <Strips />}
          {isChannel ? (
            <ChannelPage
              guild={place.guild}
              channel={channel}
              message={place.message}
              members={guild ? { isOpen: showsMembers, toggle } : undefined}
            />
          ) : place.at === "friends" || (guild === null && place.at === "channel" && !isEmpty) ? (
            <Friends back={direct} />
          ) : place.at === "person" ? (
            <PersonPage user={place.user} back={direct} />
          ) : isEmpty && guild === null ? (
            <Welcome />
          ) : (
            <Nothing guild={guild} />
          )}
        </Part>
      </main>
      {aside && <Part>{aside}</Part>}
      {showsMembers && guild && (
        <Part of={guild}>
          <Members guild={guild} channel={channel} {...(hasRoom ? {} : { onClose: () => setOver(false) })} />
        </Part>
      )}
    </div>
  );
}

interface SideProps {
  guild: Id | null | undefined;
  channel: Id | undefined;
  isFriends: boolean;
  /** On a phone the list is the page. */
  isPage: boolean;
}

function Side({ guild, channel, isFriends, isPage }: SideProps) {
  const words = useWords(appWords);
  const name = useValue(() => (guild ? client.store.guilds.get(guild)?.name : undefined), [guild]);
  return (
    <section className="side" role={isPage ? "main" : undefined} aria-label={name ?? words.messages}>
      <Part of={guild ?? ""}>
        {guild && name !== undefined ? (
          <>
            <GuildHeader guild={guild} isPage={isPage} />
            <ChannelList guild={guild} open={channel} isPage={isPage} />
          </>
        ) : (
          <DirectList open={isFriends ? "friends" : channel} isPage={isPage} />
        )}
      </Part>
      <Slot name="side" props={{}} />
      <Me />
    </section>
  );
}

/** An address that leads to nothing that is there for the person. */
function Nothing({ guild }: { guild: Id | null | undefined }) {
  const words = useWords(appWords);
  const isMember = useValue(() => Boolean(guild && client.store.guilds.get(guild)), [guild]);
  const title = isMember ? words.choose : guild ? words.noGuild : words.nowhere;
  useTitle(title);
  return (
    <section className="start">
      <h1>{title}</h1>
      {!isMember && <p>{guild ? words.noGuildHint : words.nowhereHint}</p>}
      {!isMember && (
        <Link className="button plain" to="/">
          {words.home}
        </Link>
      )}
    </section>
  );
}
