import { useState } from "react";
import { guildSettingsStrings } from "strings/guildSettings";
import { errorMessage } from "../../core/i18n/error-messages";
import type { Guild, User } from "../../core/model/types";
import { client } from "../../core/start";
import { Avatar } from "../../ui/avatar";
import { Button } from "../../ui/button";
import { useQuery } from "../../ui/query";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";

interface Ban {
  reason: string | null;
  user: User;
}

const page = 100;

/** Who cannot come back, and the way to let them. */
export function BansPage({ guild }: { guild: Guild }) {
  const t = useStrings(guildSettingsStrings);
  const [limit, setLimit] = useState(page);
  const key = `bans/${guild.id}/${limit}`;
  const { data, error } = useQuery(key, (signal) =>
    client.api.get<Ban[]>(`/guilds/${guild.id}/bans`, { limit: Math.min(1000, limit) }, signal),
  );
  const unban = (user: User) =>
    tryOrToast(t.notPardoned, async () => {
      await client.api.delete(`/guilds/${guild.id}/bans/${user.id}`);
      client.queries.set(
        key,
        (data ?? []).filter((ban) => ban.user.id !== user.id),
      );
    });
  return (
    <div className="sheet">
      <p>{t.bansText}</p>
      {error && !data && <p role="alert">{`${t.loadFailed}: ${errorMessage(error)}`}</p>}
      {data?.length === 0 && <p>{t.noBans}</p>}
      {data && data.length > 0 && (
        <ul className="options">
          {data.map(({ user, reason: why }) => (
            <li className="option" key={user.id}>
              <Avatar user={user} />
              <span dir="auto">
                <b>{user.global_name || user.username}</b>
                <small>{why || t.noReason}</small>
              </span>
              <Button kind="plain" onClick={() => unban(user)} aria-label={t.pardonOf(user.username)}>
                {t.pardon}
              </Button>
            </li>
          ))}
        </ul>
      )}
      {data && data.length >= limit && limit < 1000 && (
        <div className="start-line">
          <Button kind="plain" onClick={() => setLimit(limit + page)}>
            {t.more}
          </Button>
        </div>
      )}
    </div>
  );
}
