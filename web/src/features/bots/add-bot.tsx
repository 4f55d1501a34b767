import { useState } from "react";
import { botStrings } from "strings/bot";
import { permissionStrings } from "strings/permission";
import { errorMessage } from "../../core/i18n/error-messages";
import { permissionGroups } from "../../core/model/permission-groups";
import { Permission } from "../../core/model/permissions";
import type { Id, User } from "../../core/model/types";
import { routePath } from "../../core/routes";
import { client } from "../../core/start";
import { Avatar } from "../../ui/avatar";
import { Button } from "../../ui/button";
import { Link } from "../../ui/link";
import { useQuery } from "../../ui/query";
import { navigate } from "../../ui/router";
import { useStrings } from "../../ui/strings";
import { useTitle } from "../../ui/title";
import { tryOrToast } from "../../ui/toast";
import { type Application, addBotToGuild } from "./applications";
import { GuildSelect, useManagedGuilds } from "./guild-select";

interface AddBotProps {
  application: Id;
  /** The permissions that the bot asks for. */
  permissions: string;
  guild: Id | undefined;
}

/** The page behind a bot's link: whoever runs a community lets it in, and sees what it could do there. */
export function AddBot({ application: id, permissions, guild: wanted }: AddBotProps) {
  const t = useStrings(botStrings);
  const said = useStrings(permissionStrings);
  const guilds = useManagedGuilds();
  const [chosen, setGuild] = useState(wanted);
  const { data, error } = useQuery(`authorize/${id}`, (signal) =>
    client.api.get<{ application: Application; bot?: User }>("/oauth2/authorize", { client_id: id }, signal),
  );
  const name = data?.application.name ?? "";
  useTitle(name ? t.wants(name) : undefined);
  if (error && !data) {
    return (
      <>
        <h1>{t.gone}</h1>
        <p>{errorMessage(error)}</p>
        <Link className="button plain" to="/">
          {t.cancel}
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
    tryOrToast(t.notAdded, async () => {
      await addBotToGuild(id, guild.id, permissions);
      navigate(routePath({ at: "channel", guild: guild.id }), true);
    });
  return (
    <>
      <div className="invitation">
        <Avatar user={data.bot ?? data.application.bot ?? { id, username: name }} size="big" />
        <h1 dir="auto">{t.wants(name)}</h1>
      </div>
      <p>{t.wantsText}</p>
      <ul className="asked">
        {asked.length === 0 && <li>{t.wantsNothing}</li>}
        {asked.map((one) => (
          <li key={one}>{said.names[one].name}</li>
        ))}
      </ul>
      {bits & Permission.administrator ? <p className="wrong">{said.dangerAll}</p> : null}
      {guild ? <GuildSelect value={guild.id} onChange={setGuild} /> : <p>{t.nowhere}</p>}
      {guild && <Button onClick={add}>{t.add}</Button>}
      <Link className="button plain" to="/">
        {t.cancel}
      </Link>
    </>
  );
}
