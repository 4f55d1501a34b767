import { publicNoticeStrings } from "strings/publicNotice";
import { getStrings } from "../../core/i18n/strings";
import type { Id } from "../../core/model/types";
import { routePath } from "../../core/routes";
import { client } from "../../core/start";
import { lazy } from "../../ui/boundary";
import { openDialog } from "../../ui/dialog-host";
import { Icon } from "../../ui/icon";
import { Link } from "../../ui/link";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { contribute, mount } from "../slots/slots";
import { mayPublish, publicPath, publishedChannel } from "./publication";

const PublicationSection = lazy(async () => (await import("./settings")).PublicationSection);
const PublicationDialog = lazy(async () => (await import("./settings")).PublicationDialog);

/** Tells a writer that anyone can read along, and under which name. */
function PublicNotice({ channel }: { channel: Id }) {
  const t = useStrings(publicNoticeStrings);
  const published = useValue(() => publishedChannel(channel)?.id ?? channel, [channel]);
  const isHidden = useValue(() => client.store.settings.get().hide_public_name, []);
  return (
    <p className="public-notice" role="note">
      <Icon name="globe" />
      <span>
        <a href={publicPath(published)} target="_blank" rel="noopener">
          {t.isPublic}
        </a>{" "}
        {t.anyoneReads}{" "}
        <Link to={routePath({ at: "settings", page: "privacy" })}>{isHidden ? t.nameHidden : t.hideName}</Link>
      </span>
    </p>
  );
}

for (const slot of ["composer", "post-form"] as const) {
  mount(slot, PublicNotice, ({ channel }) => publishedChannel(channel));
}
mount("channel-settings", PublicationSection, mayPublish);
// Also in the menu, because the permission does not need the one that opens a channel's settings.
contribute("channel-menu", ({ channel }) => [
  mayPublish({ channel }) && {
    label: getStrings(publicNoticeStrings).title,
    icon: "globe",
    rare: true,
    run: () => openDialog((close) => <PublicationDialog channel={channel} onClose={close} />),
  },
]);
