import { Fragment } from "react";
import { railStrings } from "strings/rail";
import { remoteStrings } from "strings/remote";
import { hostOf } from "../../core/account/home-links";
import { otherServers, type Remote, type RemoteGuild } from "../../core/account/remotes";
import { AnimatedImage } from "../../ui/animated-image";
import { initials } from "../../ui/avatar";
import { Badge } from "../../ui/badge";
import { Icon, type IconName } from "../../ui/icon";
import { useStrings } from "../../ui/strings";
import { tooltip } from "../../ui/tooltip";
import { useValue } from "../../ui/value";
import { homeUnread } from "./home-unread";
import { type ServerLink, useRemoteLink, useTarget } from "./links";

const house = "M3 9.5 10 3.5l7 6M5 8v8.5h3.5V12h3v4.5H15V8";

/** A remote that shares nothing keeps a link that says so. One where the person never registered has none. */
const useShownRemotes = () =>
  useValue(() => otherServers()?.data?.remotes.filter(({ reason }) => reason !== "no_account") ?? [], []);

/** A name from another server must not turn the direction of the host that follows it. */
const plainName = ({ name }: RemoteGuild) => name.replace(/\p{Bidi_Control}/gu, "");

const join = (parts: (string | false | undefined)[]) => parts.filter(Boolean).join(", ");

/** The key of the few words that say why a remote's communities or counts are missing. */
function problemOf({ state, reason, former_home }: Remote) {
  if (state === "unreachable") return "unreachableMark";
  if (reason === "pending_approval") return "pendingMark";
  if (state === "refused" || state === "off") return "unsharedMark";
  return former_home ? "movedMark" : undefined;
}

/** The link to the home, with what waits there. */
function useHome() {
  const t = useStrings(remoteStrings);
  const rail = useStrings(railStrings);
  const href = useValue(() => otherServers()?.data?.home?.origin, []);
  const { mentions = 0, reachable = true } = useValue(() => homeUnread.get(), []) ?? {};
  const target = useTarget();
  const state = join([!reachable && t.unreachableMark, mentions > 0 && rail.mentions(mentions)]);
  return href ? { link: { href, target }, host: hostOf(href), mentions, reachable, state } : undefined;
}

/** The way back from a remote. */
export function HomeLink() {
  const t = useStrings(remoteStrings);
  const home = useHome();
  if (!home) return null;
  return (
    <a
      className={home.reachable ? "guild" : "guild away"}
      {...home.link}
      {...tooltip(join([t.backHome(home.host), home.state]))}
    >
      <Icon name={house} />
      {!home.reachable && (
        <span className="remote-mark">
          <Icon name="warning" />
        </span>
      )}
      <Badge of={home.mentions} />
    </a>
  );
}

/** The person's communities on other servers, in one list for each. */
export function RemoteLists() {
  const t = useStrings(remoteStrings);
  const rail = useStrings(railStrings);
  const linkTo = useRemoteLink();
  const lists = useShownRemotes().map((remote) => {
    const { guilds, direct_mentions: direct } = remote;
    const problem = problemOf(remote);
    // `off` may be the person's own choice.
    const isAway = problem && remote.state !== "off";
    const place = join([hostOf(remote.origin), problem && t[problem]]);
    const mark = (
      <span className="remote-mark">
        <Icon name={isAway ? "warning" : "globe"} />
      </span>
    );
    return (
      <Fragment key={remote.id}>
        <hr />
        <ul className={isAway ? "remote away" : "remote"} aria-label={place}>
          {(direct > 0 || guilds.length === 0) && (
            <li>
              <a
                className="guild"
                {...linkTo(remote, null)}
                {...tooltip(join([place, direct > 0 && t.unreadDirect(direct)]))}
              >
                <Icon name="direct" />
                {mark}
                <Badge of={direct} />
              </a>
            </li>
          )}
          {guilds.map((guild) => {
            const state = guild.mentions > 0 ? rail.mentions(guild.mentions) : guild.unread && rail.unread;
            return (
              <li key={guild.id}>
                <a
                  className={guild.unread ? "guild unread" : "guild"}
                  {...linkTo(remote, guild.id)}
                  {...tooltip(join([plainName(guild), place, state]))}
                >
                  <RemoteIcon guild={guild} />
                  {mark}
                  <Badge of={guild.mentions} />
                </a>
              </li>
            );
          })}
        </ul>
      </Fragment>
    );
  });
  return <>{lists}</>;
}

/** Only the pictures in view load, because each costs a request to the remote. */
function RemoteIcon({ guild }: { guild: RemoteGuild }) {
  const url = guild.icon_url;
  return (
    <span className="crest" aria-hidden="true">
      {initials(plainName(guild))}
      {url && <AnimatedImage src={url} alt="" loading="lazy" draggable={false} fallback={null} />}
    </span>
  );
}

/** The same on the start screen, where a phone shows no rail. */
export function ServerCards() {
  const t = useStrings(remoteStrings);
  const rail = useStrings(railStrings);
  const home = useHome();
  const linkTo = useRemoteLink();
  const cards = useShownRemotes().map((remote) => {
    const { id, origin, guilds, direct_mentions: direct } = remote;
    const problem = problemOf(remote);
    const mentions = guilds.reduce((sum, guild) => sum + guild.mentions, 0);
    const names = guilds.slice(0, 3).map(plainName);
    const hint = join([
      problem && t[problem],
      mentions > 0 && rail.mentions(mentions),
      direct > 0 && t.unreadDirect(direct),
      ...names,
    ]);
    const link = linkTo(remote, guilds[0]?.id ?? null);
    return <Card key={id} link={link} icon="globe" title={hostOf(origin)} hint={hint} />;
  });
  return (
    <>
      {home && <Card link={home.link} icon={house} title={home.host} hint={join([t.yourHome, home.state])} />}
      {cards}
    </>
  );
}

function Card({ link, icon, title, hint }: { link: ServerLink; icon: IconName; title: string; hint: string }) {
  return (
    <a className="way remote-card" {...link}>
      <Icon name={icon} />
      <span>
        <b>{title}</b>
        <small>{hint}</small>
      </span>
      <Icon name="forward" />
    </a>
  );
}
