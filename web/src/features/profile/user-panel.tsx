import { useState } from "react";
import { meWords } from "words/me";
import { addressOf } from "../../core/routes";
import { client } from "../../core/start";
import { Face } from "../../ui/avatar";
import { lazily, Part } from "../../ui/boundary";
import { Icon } from "../../ui/icon";
import { Link } from "../../ui/link";
import { useWords } from "../../ui/strings";
import { tip } from "../../ui/tooltip";
import { useValue } from "../../ui/value";

const OwnMenu = lazily(() => import("./own-menu").then((menu) => menu.OwnMenu));

/** Oneself below the list of channels: how others see one, and the way to the settings. */
export function Me() {
  const words = useWords(meWords);
  const me = useValue(() => client.store.me.get(), []);
  const settings = useValue(() => client.store.settings.get(), []);
  const [at, setAt] = useState<Element>();
  if (!me) return null;
  const status = settings.status ?? "online";
  const name = me.global_name || me.username;
  const custom = settings.custom_status;
  const says = [custom?.emoji_name, custom?.text].filter(Boolean).join(" ");
  return (
    <div className="me">
      <button
        type="button"
        aria-label={words.statusIs({ name, status: words[status] })}
        aria-haspopup="menu"
        aria-expanded={at !== undefined}
        onClick={(event) => setAt(at ? undefined : event.currentTarget)}
      >
        <Face user={me} size="little" status={status === "invisible" ? "offline" : status} />
        <span>
          <b dir="auto">{name}</b>
          <small dir="auto">{says || words[status]}</small>
        </span>
      </button>
      <Link className="tool" to={addressOf({ at: "settings" })} {...tip(words.settings, "Ctrl+,")}>
        <Icon name="settings" />
      </Link>
      {at && (
        <Part>
          <OwnMenu at={at} status={status} says={says} onClose={() => setAt(undefined)} />
        </Part>
      )}
    </div>
  );
}
