import { useState } from "react";
import { guildSettingsWords } from "words/guildSettings";
import { reason } from "../../core/i18n/error-messages";
import type { Guild, User } from "../../core/model/types";
import { client } from "../../core/start";
import { Face } from "../../ui/avatar";
import { Button } from "../../ui/button";
import { useQuery } from "../../ui/query";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";

interface Ban {
  reason: string | null;
  user: User;
}

const page = 100;

/** Who cannot come back, and the way to let them. */
export function BansPage({ guild }: { guild: Guild }) {
  const words = useWords(guildSettingsWords);
  const [most, setMost] = useState(page);
  const key = `bans/${guild.id}/${most}`;
  const { data, error } = useQuery(key, (signal) =>
    client.api.get<Ban[]>(`/guilds/${guild.id}/bans`, { limit: Math.min(1000, most) }, signal),
  );
  const pardon = (user: User) =>
    attempt(words.notPardoned, async () => {
      await client.api.delete(`/guilds/${guild.id}/bans/${user.id}`);
      client.queries.set(
        key,
        (data ?? []).filter((ban) => ban.user.id !== user.id),
      );
    });
  return (
    <div className="sheet">
      <p>{words.bansText}</p>
      {error && !data && <p role="alert">{`${words.loadFailed}: ${reason(error)}`}</p>}
      {data?.length === 0 && <p>{words.noBans}</p>}
      {data && data.length > 0 && (
        <ul className="options">
          {data.map(({ user, reason: why }) => (
            <li className="option" key={user.id}>
              <Face user={user} />
              <span dir="auto">
                <b>{user.global_name || user.username}</b>
                <small>{why || words.noReason}</small>
              </span>
              <Button kind="plain" onClick={() => pardon(user)} aria-label={words.pardonOf(user.username)}>
                {words.pardon}
              </Button>
            </li>
          ))}
        </ul>
      )}
      {data && data.length >= most && most < 1000 && (
        <div className="start-line">
          <Button kind="plain" onClick={() => setMost(most + page)}>
            {words.more}
          </Button>
        </div>
      )}
    </div>
  );
}
