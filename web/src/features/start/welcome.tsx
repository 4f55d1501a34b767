import { welcomeStrings } from "strings/welcome";
import { showOverlay } from "../../core/overlays";
import { routePath } from "../../core/routes";
import { canCreateGuilds } from "../../core/server-status";
import { client } from "../../core/start";
import { Link } from "../../ui/link";
import { useMediaQuery, wideScreen } from "../../ui/media";
import { OptionCard } from "../../ui/option-card";
import { navigate } from "../../ui/router";
import { useStrings } from "../../ui/strings";
import { useTitle } from "../../ui/title";
import { useValue } from "../../ui/value";
import { Slot } from "../slots/slots";

/** The screen for somebody who is in no community yet: the ways to begin. */
export function Welcome() {
  const t = useStrings(welcomeStrings);
  const name = useValue(() => client.store.me.get()?.global_name || client.store.me.get()?.username || "", []);
  const title = t.welcome(name);
  const isWide = useMediaQuery(wideScreen);
  const canCreate = useValue(canCreateGuilds, []);
  useTitle(title);
  return (
    <section className="start">
      <h1 dir="auto">{title}</h1>
      <p>{t.text}</p>
      <div className="ways">
        <Slot name="start" props={{}} />
        {canCreate && (
          <OptionCard
            icon="add"
            title={t.make}
            hint={t.makeHint}
            onClick={() => showOverlay({ type: "new-guild", step: "make" })}
          />
        )}
        <OptionCard
          icon="link"
          title={t.join}
          hint={t.joinHint}
          onClick={() => showOverlay({ type: "new-guild", step: "join" })}
        />
        <Slot name="new-guild" props={{}} />
        <OptionCard
          icon="personAdd"
          title={t.friend}
          hint={t.friendHint}
          onClick={() => navigate(routePath({ at: "friends" }))}
        />
      </div>
      {/* A phone shows no list beside this screen, and so no other way to the language or to logging out. */}
      {!isWide && (
        <Link className="button quiet" to={routePath({ at: "settings" })}>
          {t.settings}
        </Link>
      )}
    </section>
  );
}
