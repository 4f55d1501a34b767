import { welcomeWords } from "words/welcome";
import { show } from "../../core/overlays";
import { addressOf } from "../../core/routes";
import { client } from "../../core/start";
import { Link } from "../../ui/link";
import { sideBySide, useMedia } from "../../ui/media";
import { Way } from "../../ui/option-card";
import { go } from "../../ui/router";
import { useWords } from "../../ui/strings";
import { useTitle } from "../../ui/title";
import { useValue } from "../../ui/value";

/** The screen for somebody who is in no community yet: three ways to begin. */
export function Welcome() {
  const words = useWords(welcomeWords);
  const name = useValue(() => client.store.me.get()?.global_name || client.store.me.get()?.username || "", []);
  const title = words.welcome(name);
  const isWide = useMedia(sideBySide);
  useTitle(title);
  return (
    <section className="start">
      <h1 dir="auto">{title}</h1>
      <p>{words.text}</p>
      <div className="ways">
        <Way
          icon="add"
          title={words.make}
          hint={words.makeHint}
          onClick={() => show({ what: "new-guild", step: "make" })}
        />
        <Way
          icon="link"
          title={words.join}
          hint={words.joinHint}
          onClick={() => show({ what: "new-guild", step: "join" })}
        />
        <Way
          icon="personAdd"
          title={words.friend}
          hint={words.friendHint}
          onClick={() => go(addressOf({ at: "friends" }))}
        />
      </div>
      {/* A phone shows no list beside this screen, and so no other way to the language or to logging out. */}
      {!isWide && (
        <Link className="button quiet" to={addressOf({ at: "settings" })}>
          {words.settings}
        </Link>
      )}
    </section>
  );
}
