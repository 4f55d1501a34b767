import { useCallback, useEffect, useState } from "react";
import { memberWords } from "words/member";
import { hear } from "../../core/event-bus";
import type { Guild, Id, Member } from "../../core/model/types";
import { client } from "../../core/start";
import { Tool } from "../../ui/button";
import { Icon } from "../../ui/icon";
import { Rows } from "../../ui/sized-list";
import { useWords } from "../../ui/strings";
import { tinted } from "../../ui/tint";
import { useValue } from "../../ui/value";
import { MemberFace } from "../avatars/member-avatar";
import { personButton } from "../avatars/user-handlers";
import { byName, grouped, type Line, viewersOf } from "./groups";
import { askedOf, askOn } from "./offline";

interface MembersProps {
  guild: Id;
  channel: Id | undefined;
  /** Where the list lies over the messages it can be closed. */
  onClose?: () => void;
}

/** With so many one wants to look for a name. */
const many = 30;

/** Who is in a community, and may view the channel: by role, and by whether they are here. */
export function Members({ guild, channel, onClose }: MembersProps) {
  const words = useWords(memberWords);
  const [query, setQuery] = useState("");
  const lines = useValue(() => linesOf(guild, channel, query), [guild, channel, query]);
  const count = useValue(() => client.store.guilds.get(guild)?.member_count ?? 0, [guild]);
  const isLarge = useValue(() => isPartly(guild), [guild]);

  useEffect(() => {
    if (!isLarge) return;
    // It fails only without a line, and the next session asks again.
    const ask = () => client.loadMembers(guild, { online: true }).catch(() => {});
    ask();
    return hear({ READY: ask, RESUMED: ask });
  }, [guild, isLarge]);
  useEffect(() => {
    if (!query || !isLarge) return;
    const timer = setTimeout(() => client.loadMembers(guild, { query }).catch(() => {}), 250);
    return () => clearTimeout(timer);
  }, [guild, query, isLarge]);
  const onEnd = useCallback(() => {
    if (isLarge && !query) askOn(guild);
  }, [guild, isLarge, query]);

  return (
    <aside className="people" aria-label={words.members}>
      {(count > many || onClose) && (
        <div className="people-find">
          <Icon name="search" />
          <input
            type="search"
            aria-label={words.find}
            placeholder={words.find}
            value={query}
            onChange={(event) => setQuery(event.target.value)}
          />
          {onClose && <Tool icon="close" label={words.close} onClick={onClose} />}
        </div>
      )}
      {query && lines.length === 0 && <p className="people-none">{words.none}</p>}
      <Rows
        label={words.members}
        rows={lines}
        keyOf={keyOf}
        heightOf={heightOf}
        onEnd={onEnd}
        render={(line) =>
          "head" in line ? <Head guild={guild} {...line} /> : <Person guild={guild} member={line.member} />
        }
      />
    </aside>
  );
}

const keyOf = (line: Line) => ("head" in line ? `head ${line.head}` : line.member.user.id);
const touch = globalThis.matchMedia?.("(max-width: 720px)").matches;
const heightOf = (line: Line) => ("head" in line ? 36 : touch ? 48 : 40);

/** Whether only a part of the members is known here. */
function isPartly(guild: Id): boolean {
  return Boolean(client.store.guilds.get(guild)?.large);
}

function linesOf(id: Id, channelId: Id | undefined, query: string): readonly Line[] {
  const { store } = client;
  const guild = store.guilds.get(id);
  const channel = channelId ? store.channels.get(channelId) : undefined;
  if (!guild) return [];
  const sees = viewersOf(guild, channel ?? {}, (role) => store.roles(id).get(role));
  const members = [...store.members(id).values()].filter(sees);
  const isHere = (user: Id) => (store.presences.get(user)?.status ?? "offline") !== "offline";
  if (query) {
    const wanted = plain(query);
    const names = ({ nick, user }: Member) => plain([nick, user.global_name, user.username].filter(Boolean).join(" "));
    return members
      .filter((member) => names(member).includes(wanted))
      .sort(byName)
      .map((member) => ({ member }));
  }
  const roles = [...store.roles(id).values()];
  return isPartly(id) ? partly(guild, members, sees, isHere, roles) : grouped(members, roles, isHere);
}

function partly(
  guild: Guild,
  members: readonly Member[],
  sees: (member: Member) => boolean,
  isHere: (user: Id) => boolean,
  roles: Parameters<typeof grouped>[1],
): readonly Line[] {
  const here = members.filter(({ user }) => isHere(user.id));
  const { ids } = askedOf(guild.id).get();
  const table = client.store.members(guild.id);
  const away = ids.flatMap((user) => {
    const member = isHere(user) ? undefined : table.get(user);
    return member && sees(member) ? [{ member }] : [];
  });
  const head = { head: "offline" as const, count: Math.max(0, (guild.member_count ?? 0) - here.length) };
  return [...grouped(here, roles, isHere), head, ...away];
}

function plain(text: string): string {
  return text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase();
}

function Head({ guild, head, count }: { guild: Id; head: string; count: number }) {
  const words = useWords(memberWords);
  const role = useValue(() => client.store.roles(guild).get(head)?.name, [guild, head]);
  const name = head === "here" ? words.here : head === "offline" ? words.offline : (role ?? "");
  return <h2 dir="auto">{words.group({ name, count })}</h2>;
}

function Person({ guild, member }: { guild: Id; member: Member }) {
  const words = useWords(memberWords);
  const { id } = member.user;
  const presence = useValue(() => client.store.presences.get(id), [id]);
  const name = useValue(() => client.store.nameOf(id, guild), [id, guild]);
  const color = useValue(() => client.store.colorOf(id, guild), [id, guild]);
  const isOwner = useValue(() => client.store.guilds.get(guild)?.owner_id === id, [id, guild]);
  const status = presence?.status ?? "offline";
  return (
    <button type="button" className={`person ${status === "offline" ? "off" : ""}`} {...personButton(id, guild)}>
      <MemberFace guild={guild} user={member.user} size="little" status={status} />
      <span>
        <span className="person-name">
          <span dir="auto" {...tinted(color)}>
            {name}
          </span>
          {isOwner && <Icon name="crown" />}
          {member.user.bot && <i className="tag">{words.bot}</i>}
        </span>
        {presence?.text && <small dir="auto">{presence.text}</small>}
      </span>
      {isOwner && <span className="hidden">, {words.owner}</span>}
    </button>
  );
}
