import type { ReactNode } from "react";
import { startStrings } from "strings/start";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { Highlighted } from "../../ui/highlighted";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";

/** The checklist for a new community. `link` is its invite link. */
export function GettingStarted({ guild, link }: { guild: Id; link: ReactNode }) {
  const t = useStrings(startStrings);
  const name = useValue(() => client.store.guilds.get(guild)?.name ?? "", [guild]);
  return (
    <section className="start">
      <h2 dir="auto">
        <Highlighted text={t.ready(name)} />
      </h2>
      <p>{t.quiet}</p>
      <ol className="steps">
        <li className="done">
          <span className="tick" aria-hidden="true">
            ✓
          </span>
          <div>
            <b>{t.made}</b>
            <span className="hidden">, {t.done}</span>
          </div>
        </li>
        <li>
          <span className="tick" aria-hidden="true">
            2
          </span>
          <div>
            <b>{t.invite}</b>
            <small>{t.inviteHint}</small>
            {link}
          </div>
        </li>
        <li>
          <span className="tick" aria-hidden="true">
            3
          </span>
          <div>
            <b>{t.say}</b>
            <small>{t.sayHint}</small>
          </div>
        </li>
      </ol>
    </section>
  );
}
