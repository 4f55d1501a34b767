import { useState } from "react";
import { guildSettingsStrings } from "strings/guildSettings";
import { memberSearchStrings } from "strings/memberSearch";
import type { Ban } from "../../core/api/routes.generated";
import { errorMessage } from "../../core/i18n/error-messages";
import type { Guild, User } from "../../core/model/types";
import { declareQuery } from "../../core/query/query";
import { client } from "../../core/start";
import { Avatar } from "../../ui/avatar";
import { Button, ButtonRow } from "../../ui/button";
import { useDebounced } from "../../ui/debounced";
import { Dialog } from "../../ui/dialog";
import { openDialog } from "../../ui/dialog-host";
import { Caption } from "../../ui/option-list";
import { SearchField } from "../../ui/search-field";
import { SizedList } from "../../ui/sized-list";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";
import { BanById } from "./ban-by-id";
import { Pager, pageSize, usePagedSearch } from "./paged-search";

const bansQuery = declareQuery("/guilds/{}/bans/search", {
  events: ["GUILD_BAN_ADD", "GUILD_BAN_REMOVE", "GUILD_MEMBERS_REFRESH"],
  writes: ["/guilds/{}/bans", "/guilds/{}/bulk-ban"],
  isThrottled: true,
  staleAfter: 0,
});

const keyOf = (ban: Ban) => ban.user.id;
const heightOf = () => 60;

/** Who cannot come back, and the way to let them. */
export function BansPage({ guild }: { guild: Guild }) {
  const t = useStrings(guildSettingsStrings);
  const { banById } = useStrings(memberSearchStrings);
  const [query, setQuery] = useState("");
  const filter = { query: useDebounced(query.trim().replace(/^@/, "")) };
  const { data, error, isStale, page, turn } = usePagedSearch((range) => bansQuery(guild.id, { ...filter, ...range }));
  const unban = (user: User) =>
    tryOrToast(t.notPardoned, () => client.api.delete(`/guilds/${guild.id}/bans/${user.id}`));
  return (
    <div className="sheet">
      <p>{t.bansText}</p>
      <ButtonRow kind="plain" onClick={() => openDialog((close) => <BanById guild={guild.id} onClose={close} />)}>
        {banById}
      </ButtonRow>
      {error && !data && <p role="alert">{`${t.loadFailed}: ${errorMessage(error)}`}</p>}
      <SearchField label={t.findBan} value={query} onChange={setQuery} />
      {!isStale && data?.length === 0 && <p>{filter.query || page > 0 ? t.noResults : t.noBans}</p>}
      <div className="settings-rows" aria-busy={isStale}>
        <SizedList
          label={t.bans}
          key={page}
          rows={data ?? []}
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
                <Caption
                  title={user.global_name ? `${user.global_name} (@${user.username})` : user.username}
                  hint={reason || t.noReason}
                />
              </button>
              <Button kind="plain" onClick={() => unban(user)} aria-label={t.pardonOf(user.username)}>
                {t.pardon}
              </Button>
            </div>
          )}
        />
        <Pager page={page} hasNext={data?.length === pageSize} onTurn={turn} />
      </div>
    </div>
  );
}
