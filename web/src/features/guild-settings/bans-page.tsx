import { useMemo, useRef, useState } from "react";
import { guildSettingsStrings } from "strings/guildSettings";
import { retryRateLimited } from "../../core/api/rate-limit";
import { errorMessage } from "../../core/i18n/error-messages";
import { matcher } from "../../core/i18n/fold";
import type { Guild, Id, User } from "../../core/model/types";
import { client } from "../../core/start";
import { Avatar } from "../../ui/avatar";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { openDialog } from "../../ui/dialog-host";
import { useQuery } from "../../ui/query";
import { SearchField } from "../../ui/search-field";
import { SizedList } from "../../ui/sized-list";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";

interface Ban {
  reason: string | null;
  user: User;
}

const limit = 1000;
const keyOf = (ban: Ban) => ban.user.id;
const heightOf = () => 60;

/** The server has no search for bans, so all of them are loaded. */
async function loadBans(guild: Id, signal: AbortSignal): Promise<Ban[]> {
  const all: Ban[] = [];
  for (;;) {
    const query = { limit, after: all.at(-1)?.user.id };
    const page = await retryRateLimited(() => client.api.get(`/guilds/${guild}/bans`, query, signal), signal);
    all.push(...page);
    if (page.length < limit) return all.reverse();
  }
}

/** Who cannot come back, and the way to let them. */
export function BansPage({ guild }: { guild: Guild }) {
  const t = useStrings(guildSettingsStrings);
  const [query, setQuery] = useState("");
  const key = `bans/${guild.id}`;
  const { data, error } = useQuery(key, (signal) => loadBans(guild.id, signal));
  const latest = useRef(data);
  latest.current = data;
  const found = useMemo(() => {
    const matches = matcher(query);
    return (data ?? []).filter(
      ({ user, reason }) => user.id === query || matches(user.username, user.global_name, reason),
    );
  }, [data, query]);
  const unban = (user: User) =>
    tryOrToast(t.notPardoned, async () => {
      await client.api.delete(`/guilds/${guild.id}/bans/${user.id}`);
      client.queries.set(
        key,
        (latest.current ?? []).filter((ban) => ban.user.id !== user.id),
      );
    });
  return (
    <div className="sheet">
      <p>{t.bansText}</p>
      {error && !data && <p role="alert">{`${t.loadFailed}: ${errorMessage(error)}`}</p>}
      <SearchField label={t.findBan} value={query} onChange={setQuery} />
      {data && found.length === 0 && <p>{data.length === 0 ? t.noBans : t.noResults}</p>}
      <div className="settings-rows">
        <SizedList
          label={t.bans}
          rows={found}
          keyOf={keyOf}
          heightOf={heightOf}
          render={({ user, reason }) => (
            <div className="member-row">
              <button
                type="button"
                className="person"
                onClick={() =>
                  openDialog((close) => (
                    <Dialog title={user.username} onClose={close}>
                      <p dir="auto">{reason || t.noReason}</p>
                    </Dialog>
                  ))
                }
              >
                <Avatar user={user} />
                <span dir="auto">
                  <b>{user.global_name ? `${user.global_name} (@${user.username})` : user.username}</b>
                  <small>{reason || t.noReason}</small>
                </span>
              </button>
              <Button kind="plain" onClick={() => unban(user)} aria-label={t.pardonOf(user.username)}>
                {t.pardon}
              </Button>
            </div>
          )}
        />
      </div>
    </div>
  );
}
