import { claimStrings } from "strings/claim";
import { movingEntryStrings } from "strings/movingEntry";
import { subscribe } from "../../core/event-bus";
import { getStrings } from "../../core/i18n/strings";
import { bridgedFlag, type Id, type Message } from "../../core/model/types";
import { hideOverlay } from "../../core/overlays";
import { canCreateGuilds } from "../../core/server-status";
import { client } from "../../core/start";
import { lazy } from "../../ui/boundary";
import { openDialog } from "../../ui/dialog-host";
import { OptionCard } from "../../ui/option-card";
import { useStrings } from "../../ui/strings";
import { contribute, mount } from "../slots/slots";
import { movesKey, ownMoves } from "./by-token/moves";
import { importKey, importOf, isAdministrator, isImported, isOwner } from "./imported";
import { dueNotice } from "./notice-choice";

const BridgeNote = lazy(async () => (await import("./lazy")).BridgeNote);
const Claims = lazy(async () => (await import("./lazy")).Claims);
const ImportNotice = lazy(async () => (await import("./lazy")).ImportNotice);
const MoveDialog = lazy(async () => (await import("./lazy")).MoveDialog);
const MoveNotices = lazy(async () => (await import("./lazy")).MoveNotices);
const MovePolling = lazy(async () => (await import("./lazy")).MovePolling);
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

/** The channels whose bridged messages have made the client ask again. Once is enough: threads are never listed. */
const asked = new Set<Id>();

subscribe({
  READY: () => client.queries.invalidate("moving/"),
  GUILD_CREATE({ id }: { id: Id }) {
    client.queries.invalidate(importKey(id));
    // The move may have been started on another device.
    if (isImported(id) && isOwner(id)) client.queries.invalidate(movesKey);
  },
  GUILD_UPDATE: ({ id }: { id: Id }) => client.queries.invalidate(importKey(id)),
  MESSAGE_CREATE({ flags, guild_id: guild, channel_id: channel }: Message) {
    if (!guild || !(flags & bridgedFlag) || asked.has(channel)) return;
    asked.add(channel);
    client.queries.invalidate(importKey(guild));
  },
});

mount("new-guild", MoveCard, canCreateGuilds);
mount("over", MovePolling, () => ownMoves().data?.some(({ state, checking }) => state === "running" || checking));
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
