import { show } from "../../core/overlays";
import { addressOf } from "../../core/places";
import { client } from "../../core/start";
import { go } from "../../ui/address";
import { useTitle } from "../../ui/title";
import { useValue } from "../../ui/value";
import { Way } from "../../ui/way";
import { useWords } from "../../ui/words";
import { welcomeWords } from "./welcome-words";

/** The screen for somebody who is in no community yet: three ways to begin. */
export function Welcome() {
  const words = useWords(welcomeWords);
  const name = useValue(() => client.store.me.get()?.global_name || client.store.me.get()?.username || "", []);
  const title = words.welcome(name);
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
    </section>
  );
}
