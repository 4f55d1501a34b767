import type { ReactNode } from "react";
import { startWords } from "words/start";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { Stroked } from "../../ui/highlighted";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";

/** The first steps that bring a newly created community to life. `link`: the invitation, to be copied. */
export function FirstSteps({ guild, link }: { guild: Id; link: ReactNode }) {
  const words = useWords(startWords);
  const name = useValue(() => client.store.guilds.get(guild)?.name ?? "", [guild]);
  return (
    <section className="start">
      <h2 dir="auto">
        <Stroked text={words.ready(name)} />
      </h2>
      <p>{words.quiet}</p>
      <ol className="steps">
        <li className="done">
          <span className="tick" aria-hidden="true">
            ✓
          </span>
          <div>
            <b>{words.made}</b>
            <span className="hidden">, {words.done}</span>
          </div>
        </li>
        <li>
          <span className="tick" aria-hidden="true">
            2
          </span>
          <div>
            <b>{words.invite}</b>
            <small>{words.inviteHint}</small>
            {link}
          </div>
        </li>
        <li>
          <span className="tick" aria-hidden="true">
            3
          </span>
          <div>
            <b>{words.say}</b>
            <small>{words.sayHint}</small>
          </div>
        </li>
      </ol>
    </section>
  );
}
