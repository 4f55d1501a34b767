import type { ReactNode } from "react";
import { proofStrings } from "strings/proof";
import type { Guild } from "../../../core/model/types";
import { GuildIcon } from "../../../ui/avatar";
import { Link } from "../../../ui/link";
import { useStrings } from "../../../ui/strings";
import { useTitle } from "../../../ui/title";

export type GuildCard = Pick<Guild, "id" | "name" | "icon">;

export function GuildHeading({ guild }: { guild: GuildCard }) {
  const t = useStrings(proofStrings);
  useTitle(guild.name);
  return (
    <div className="proof-heading">
      <GuildIcon guild={guild} size="big" />
      <div>
        <p>{t.moved}</p>
        <h1 dir="auto">{guild.name}</h1>
      </div>
    </div>
  );
}

/** Why a link leads no further. The children are ways to try again. */
export function Failure({ title, text, children }: { title: string; text: string; children?: ReactNode }) {
  const t = useStrings(proofStrings);
  useTitle(title);
  return (
    <>
      <h1>{title}</h1>
      <p role="alert">{text}</p>
      {children}
      <Link className="button plain" to="/">
        {t.home}
      </Link>
    </>
  );
}
