// A template can have up to 4 MiB. The browser stores no token of Discord's, and shows the problems of an import only
// in English.

import { claimStrings } from "strings/claim";
import { movingEntryStrings } from "strings/movingEntry";
import { getStrings } from "../../core/i18n/strings";
import type { Id } from "../../core/model/types";
import { hideOverlay } from "../../core/overlays";
import { canCreateGuilds } from "../../core/server-status";
import { lazy } from "../../ui/boundary";
import { openDialog } from "../../ui/dialog-host";
import { OptionCard } from "../../ui/option-card";
import { useStrings } from "../../ui/strings";
import { contribute, mount } from "../slots/slots";
import { isBusy, ownMoves } from "./by-token/moves";
import { importOf, isAdministrator, isImported, isOwner } from "./imported";
import { dueNotice } from "./notice-choice";

const BridgeNote = lazy(async () => (await import("./lazy")).BridgeNote);
const Claims = lazy(async () => (await import("./lazy")).Claims);
const ImportNotice = lazy(async () => (await import("./lazy")).ImportNotice);
const MoveDialog = lazy(async () => (await import("./lazy")).MoveDialog);
const MoveNotices = lazy(async () => (await import("./lazy")).MoveNotices);
const MoveEnd = lazy(async () => (await import("./lazy")).MoveEnd);
const SettingsPage = lazy(async () => (await import("./settings-page")).SettingsPage);

const openMove = (guild?: Id) => openDialog((close) => <MoveDialog guild={guild} onClose={close} />);

function MoveCard() {
  const t = useStrings(movingEntryStrings);
  const open = () => {
    hideOverlay();
    openMove();
  };
  return <OptionCard icon="download" title={t.move} hint={t.moveHint} onClick={open} />;
}

mount("new-guild", MoveCard, canCreateGuilds);
mount("over", MoveEnd, () => ownMoves().data?.some(isBusy));
mount("strip", MoveNotices, () => ownMoves().data?.length);
mount("strip", ImportNotice, dueNotice);
mount("composer", BridgeNote, ({ guild, channel }) => importOf(guild)?.bridged_channel_ids.includes(channel));

contribute("guild-menu", ({ guild }) => [
  importOf(guild)?.has_unclaimed && {
    label: getStrings(claimStrings).title,
    icon: "person",
    run: () => openDialog((close) => <Claims guild={guild} onClose={close} />),
  },
  isImported(guild) &&
    isOwner(guild) && { label: getStrings(movingEntryStrings).again, icon: "download", run: () => openMove(guild) },
]);

contribute("guild-settings", ({ guild, item }) => [
  isImported(guild) &&
    isAdministrator(guild) && {
      id: "import",
      label: getStrings(movingEntryStrings).settings,
      icon: "download",
      view: () => <SettingsPage guild={guild} item={item} />,
    },
]);
