import { commandWords } from "words/command";
import { isEphemeral } from "../../core/history/ephemeral";
import { words } from "../../core/i18n/strings";
import { Permission } from "../../core/model/permissions";
import type { Id } from "../../core/model/types";
import { placeAt } from "../../core/routes";
import { client } from "../../core/start";
import { lazily } from "../../ui/boundary";
import { Button } from "../../ui/button";
import { address } from "../../ui/router";
import { useValue } from "../../ui/value";
import { mount, offer, type Slots } from "../slots/slots";
import { nameOf } from "./entries";
import { commandsIn } from "./interact";
import { performOrSay } from "./perform";
import { Picker } from "./picker";
import { CommandType, InteractionType } from "./types";

const Components = lazily(() => import("./components").then((views) => views.Components));
const Thinking = lazily(() => import("./components").then((views) => views.Thinking));
const RulesPage = lazily(() => import("./rules-page").then((view) => view.RulesPage));
const loadingFlag = 128;

/** The user or message commands of a channel, as items of a menu. */
function contextCommands(type: number, target_id: Id, channel: Id, guild: Id | undefined) {
  return (commandsIn(channel).data?.application_commands ?? [])
    .filter((command) => command.type === type)
    .map(({ id, version, application_id: application, ...named }) => ({
      id,
      label: nameOf(named),
      icon: "bot" as const,
      run: () =>
        performOrSay(
          { application, channel, guild },
          { type: InteractionType.command, data: { id, version, target_id } },
        ),
    }));
}

/** User commands act in the channel that is open. */
function UserCommands({ user, guild, onClose }: Slots["person"]) {
  const items = useValue(() => {
    const place = placeAt(address.get());
    return place.at === "channel" && place.channel ? contextCommands(CommandType.user, user, place.channel, guild) : [];
  }, [user, guild]);
  if (items.length === 0) return null;
  return (
    <div className="component-row">
      {items.map(({ id, label, icon, run }) => (
        <Button key={id} kind="plain" icon={icon} onClick={() => run().then(onClose)}>
          {label}
        </Button>
      ))}
    </div>
  );
}

// Not lazy: Enter would send the command as a message while the code loads.
mount("composer", Picker, ({ text }) => text.startsWith("/"));
mount("message", Components, ({ message }) => message.components?.length);
mount("message", Thinking, ({ message }) => message.flags & loadingFlag);
mount("person", UserCommands);
offer("message-menu", ({ message, guild }) =>
  isEphemeral(message) ? [] : contextCommands(CommandType.message, message.id, message.channel_id, guild),
);
offer("guild-settings", ({ guild }) => {
  const needed = Permission.manageGuild | Permission.manageRoles;
  if ((client.store.permissions({ guild }) & needed) !== needed) return [];
  return [
    { id: "commands", label: words(commandWords).commands, icon: "bot", view: () => <RulesPage guild={guild} /> },
  ];
});
