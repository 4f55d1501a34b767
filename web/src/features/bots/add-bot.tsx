import { useState } from "react";
import { botWords } from "words/bot";
import { permissionWords } from "words/permission";
import { reason } from "../../core/i18n/error-messages";
import { permissionGroups } from "../../core/model/permission-groups";
import { Permission } from "../../core/model/permissions";
import type { Id, User } from "../../core/model/types";
import { addressOf } from "../../core/routes";
import { client } from "../../core/start";
import { Face } from "../../ui/avatar";
import { Button } from "../../ui/button";
import { Link } from "../../ui/link";
import { useQuery } from "../../ui/query";
import { go } from "../../ui/router";
import { useWords } from "../../ui/strings";
import { useTitle } from "../../ui/title";
import { attempt } from "../../ui/toast";
import { type Application, putInto } from "./applications";
import { ChooseGuild, useRunGuilds } from "./guild-select";

interface AddBotProps {
  application: Id;
  /** The permissions that the bot asks for. */
  permissions: string;
  guild: Id | undefined;
}

/** The page behind a bot's link: whoever runs a community lets it in, and sees what it could do there. */
export function AddBot({ application: id, permissions, guild: wanted }: AddBotProps) {
  const words = useWords(botWords);
  const said = useWords(permissionWords);
  const guilds = useRunGuilds();
  const [chosen, setGuild] = useState(wanted);
  const { data, error } = useQuery(`authorize/${id}`, (signal) =>
    client.api.get<{ application: Application; bot?: User }>("/oauth2/authorize", { client_id: id }, signal),
  );
  const name = data?.application.name ?? "";
  useTitle(name ? words.wants(name) : undefined);
  if (error && !data) {
    return (
      <>
        <h1>{words.gone}</h1>
        <p>{reason(error)}</p>
        <Link className="button plain" to="/">
          {words.cancel}
        </Link>
      </>
    );
  }
  if (!data) return <div className="invitation" aria-busy="true" />;
  const guild = guilds.find((one) => one.id === chosen) ?? guilds[0];
  const bits = BigInt(permissions);
  const asked = permissionGroups.flatMap(({ names }) => names).filter((one) => bits & Permission[one]);
  const add = () =>
    guild &&
    attempt(words.notAdded, async () => {
      await putInto(id, guild.id, permissions);
      go(addressOf({ at: "channel", guild: guild.id }), true);
    });
  return (
    <>
      <div className="invitation">
        <Face user={data.bot ?? data.application.bot ?? { id, username: name }} size="big" />
        <h1 dir="auto">{words.wants(name)}</h1>
      </div>
      <p>{words.wantsText}</p>
      <ul className="asked">
        {asked.length === 0 && <li>{words.wantsNothing}</li>}
        {asked.map((one) => (
          <li key={one}>{said.names[one].name}</li>
        ))}
      </ul>
      {bits & Permission.administrator ? <p className="wrong">{said.dangerAll}</p> : null}
      {guild ? <ChooseGuild value={guild.id} onChange={setGuild} /> : <p>{words.nowhere}</p>}
      {guild && <Button onClick={add}>{words.add}</Button>}
      <Link className="button plain" to="/">
        {words.cancel}
      </Link>
    </>
  );
}
