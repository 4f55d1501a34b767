import { guildSettingsStrings } from "strings/guildSettings";
import { errorMessage } from "../../core/i18n/error-messages";
import { formatRelative } from "../../core/i18n/times";
import type { Guild, Invite } from "../../core/model/types";
import { showOverlay } from "../../core/overlays";
import { routePath } from "../../core/routes";
import { client } from "../../core/start";
import { Button, IconButton } from "../../ui/button";
import { copyToClipboard } from "../../ui/copy";
import { useQuery } from "../../ui/query";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";

/** The links that lead into the community, with who made them and how often they were used. */
export function InvitesPage({ guild }: { guild: Guild }) {
  const t = useStrings(guildSettingsStrings);
  const key = `guild-invites/${guild.id}`;
  const { data, error } = useQuery(key, (signal) => client.api.get(`/guilds/${guild.id}/invites`, {}, signal), 2000);
  const revoke = (invite: Invite) =>
    tryOrToast(t.notTakenBack, async () => {
      await client.api.delete(`/invites/${invite.code}`);
      client.queries.set(
        key,
        (data ?? []).filter(({ code }) => code !== invite.code),
      );
    });
  return (
    <div className="sheet">
      <p>{t.invitesText}</p>
      <div className="start-line">
        <Button icon="personAdd" onClick={() => showOverlay({ type: "invite", guild: guild.id })}>
          {t.makeInvite}
        </Button>
      </div>
      {error && !data && <p role="alert">{`${t.loadFailed}: ${errorMessage(error)}`}</p>}
      {data?.length === 0 && <p>{t.noInvites}</p>}
      {data && data.length > 0 && (
        <ul className="options">
          {data.map((invite) => {
            const { code, inviter, channel, uses = 0, max_uses: most = 0, expires_at: end } = invite;
            const notes = [
              inviter && t.by(inviter.global_name || inviter.username),
              t.to(`#${channel.name}`),
              most ? t.usedOf({ uses, most }) : t.used(uses),
              end ? t.ends(formatRelative(Date.parse(end))) : t.endless,
            ];
            return (
              <li className="option" key={code}>
                <span>
                  <b>{code}</b>
                  <small>{notes.filter(Boolean).join(" · ")}</small>
                </span>
                <IconButton
                  icon="copy"
                  label={`${t.copy}: ${code}`}
                  onClick={() => copyToClipboard(location.origin + routePath({ at: "invite", code }), t.copied)}
                />
                <Button kind="plain" onClick={() => revoke(invite)} aria-label={t.takeBackOf(code)}>
                  {t.takeBack}
                </Button>
              </li>
            );
          })}
        </ul>
      )}
    </div>
  );
}
