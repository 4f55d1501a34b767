import { guildSettingsWords } from "words/guildSettings";
import { reason } from "../../core/i18n/error-messages";
import { ago } from "../../core/i18n/times";
import type { Guild, Invite } from "../../core/model/types";
import { show } from "../../core/overlays";
import { addressOf } from "../../core/routes";
import { client } from "../../core/start";
import { Button, Tool } from "../../ui/button";
import { copy } from "../../ui/copy";
import { useQuery } from "../../ui/query";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";

/** The links that lead into the community, with who made them and how often they were used. */
export function InvitesPage({ guild }: { guild: Guild }) {
  const words = useWords(guildSettingsWords);
  const key = `guild-invites/${guild.id}`;
  // A link that was just made in the dialog shows when the page is looked at again.
  const { data, error } = useQuery(
    key,
    (signal) => client.api.get<Invite[]>(`/guilds/${guild.id}/invites`, {}, signal),
    2000,
  );
  const takeBack = (invite: Invite) =>
    attempt(words.notTakenBack, async () => {
      await client.api.delete(`/invites/${invite.code}`);
      client.queries.set(
        key,
        (data ?? []).filter(({ code }) => code !== invite.code),
      );
    });
  return (
    <div className="sheet">
      <p>{words.invitesText}</p>
      <div className="start-line">
        <Button icon="personAdd" onClick={() => show({ what: "invite", guild: guild.id })}>
          {words.makeInvite}
        </Button>
      </div>
      {error && !data && <p role="alert">{`${words.loadFailed}: ${reason(error)}`}</p>}
      {data?.length === 0 && <p>{words.noInvites}</p>}
      {data && data.length > 0 && (
        <ul className="options">
          {data.map((invite) => {
            const { code, inviter, channel, uses = 0, max_uses: most = 0, expires_at: end } = invite;
            const notes = [
              inviter && words.by(inviter.global_name || inviter.username),
              words.to(`#${channel.name}`),
              most ? words.usedOf({ uses, most }) : words.used(uses),
              end ? words.ends(ago(Date.parse(end))) : words.endless,
            ];
            return (
              <li className="option" key={code}>
                <span>
                  <b>{code}</b>
                  <small>{notes.filter(Boolean).join(" · ")}</small>
                </span>
                <Tool
                  icon="copy"
                  label={`${words.copy}: ${code}`}
                  onClick={() => copy(location.origin + addressOf({ at: "invite", code }), words.copied)}
                />
                <Button kind="plain" onClick={() => takeBack(invite)} aria-label={words.takeBackOf(code)}>
                  {words.takeBack}
                </Button>
              </li>
            );
          })}
        </ul>
      )}
    </div>
  );
}
