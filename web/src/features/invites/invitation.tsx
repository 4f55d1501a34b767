import { useEffect, useRef } from "react";
import { inviteWords } from "words/invite";
import { ApiError } from "../../core/api/api";
import { reason } from "../../core/i18n/error-messages";
import type { Invite } from "../../core/model/types";
import { addressOf } from "../../core/routes";
import { client } from "../../core/start";
import { Crest } from "../../ui/avatar";
import { Button } from "../../ui/button";
import { Link } from "../../ui/link";
import { useQuery } from "../../ui/query";
import { go } from "../../ui/router";
import { useWords } from "../../ui/strings";
import { useTitle } from "../../ui/title";
import { attempt } from "../../ui/toast";
import { useValue } from "../../ui/value";

/**
 * A preview of an invitation's destination, before joining. Somebody without an account sees it above the registration form. `joins`: joins
 * without a further question.
 */
export function Invitation({ code, joins }: { code: string; joins?: boolean }) {
  const words = useWords(inviteWords);
  const me = useValue(() => client.store.me.get(), []);
  const key = `invites/${code}`;
  const path = `/invites/${encodeURIComponent(code)}`;
  const { data: invite, error } = useQuery(key, (signal) =>
    client.api.getOpen<Invite>(path, { with_counts: true }, signal),
  );
  const isMember = useValue(() => Boolean(invite && client.store.guilds.get(invite.guild.id)), [invite]);
  useTitle(invite?.guild.name);

  const place = invite && addressOf({ at: "channel", guild: invite.guild.id, channel: invite.channel.id });
  const join = () =>
    attempt(words.notJoined, async () => {
      if (!isMember) await client.api.post(path, {});
      if (place) go(place, true);
    });

  // Somebody who has just come through the door with this invitation has said already that they want to join.
  const wants = useRef(joins);
  useEffect(() => {
    if (!wants.current || !me || !invite) return;
    wants.current = false;
    join();
  });

  if (error && !invite) {
    const ended = error instanceof ApiError && error.status === 404;
    return (
      <>
        <h1>{ended ? words.ended : words.failed}</h1>
        <p>{ended ? words.endedText : reason(error)}</p>
        {!ended && (
          <Button kind="plain" onClick={() => client.queries.invalidate(key)}>
            {words.again}
          </Button>
        )}
        <Link className="button plain" to="/">
          {words.home}
        </Link>
      </>
    );
  }
  if (!invite) return <div className="invitation" aria-busy="true" />;
  const { guild, inviter, approximate_member_count: all, approximate_presence_count: here } = invite;
  return (
    <>
      <div className="invitation">
        <Crest guild={guild} size="big" />
        <div>
          <p dir="auto">{inviter ? words.invites(inviter.global_name || inviter.username) : words.invited}</p>
          <h1 dir="auto">{guild.name}</h1>
        </div>
      </div>
      <p>
        {guild.description && <span dir="auto">{guild.description} </span>}
        {all !== undefined && words.people({ count: all, online: here ?? 0 })}
      </p>
      {!me && <p>{words.first}</p>}
      {me && isMember && (
        <>
          <p>{words.isMember}</p>
          <Link className="button" to={place ?? "/"}>
            {words.open}
          </Link>
        </>
      )}
      {me && !isMember && (
        <>
          <Button onClick={join}>{words.joinAs(me.global_name || me.username)}</Button>
          <Link className="button plain" to="/">
            {words.notNow}
          </Link>
        </>
      )}
    </>
  );
}
