import type { ReactNode } from "react";
import { profileWords } from "words/profile";
import { longDate } from "../../core/i18n/times";
import { timeOf } from "../../core/model/ids";
import type { Id } from "../../core/model/types";
import { addressOf } from "../../core/routes";
import { client } from "../../core/start";
import { Link } from "../../ui/link";
import { type Anchor, Float } from "../../ui/popover";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { MemberFace } from "../avatars/member-avatar";
import { Markdown } from "../markdown/markdown";
import { Slot } from "../slots/slots";
import { Banner } from "./banner";
import { useProfile } from "./profile";
import { Relation } from "./relationship";
import { RolesOf } from "./roles";

interface PersonCardProps {
  user: Id;
  guild?: Id | undefined;
  at: Anchor;
  /** Further actions available for this person here. */
  tools?: ReactNode;
  onClose(): void;
}

/** Who somebody is, beside the place where their name was pressed. */
export function PersonCard({ user: id, guild, at, tools, onClose }: PersonCardProps) {
  const words = useWords(profileWords);
  const { data } = useProfile(id, guild);
  const user = useValue(() => client.store.users.get(id), [id]) ?? data?.user;
  const name = useValue(() => client.store.nameOf(id, guild), [id, guild]);
  const presence = useValue(() => client.store.presences.get(id), [id]);
  if (!user) return null;
  const bio = data?.guild_member_profile?.bio || data?.user_profile.bio;
  return (
    <Float className="profile" label={words.card(name)} at={at} side="beside" onClose={onClose}>
      <Banner user={user} banner={data?.user_profile.banner} color={data?.user_profile.accent_color} />
      <div className="body">
        <div className="profile-top">
          <MemberFace guild={guild} user={user} size="big" status={presence?.status ?? "offline"} />
          {tools}
        </div>
        <div>
          <h2>
            <Link to={addressOf({ at: "person", user: id })} onClick={onClose} dir="auto">
              {name}
            </Link>
            {user.bot && <span className="tag">{words.bot}</span>}
          </h2>
          <small>{words.since({ name: user.username, date: longDate(timeOf(id)) })}</small>
        </div>
        {presence?.text && <p dir="auto">{presence.text}</p>}
        {bio && (
          <div className="bio" dir="auto">
            <Markdown text={bio} />
          </div>
        )}
        {guild && <RolesOf user={id} guild={guild} />}
        <Relation user={user} name={name} onGone={onClose} />
        <Slot name="person" props={{ user: id, guild, onClose }} />
      </div>
    </Float>
  );
}
