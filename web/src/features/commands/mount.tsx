import { commandStrings } from "strings/command";
import { isEphemeral } from "../../core/history/ephemeral";
import { getStrings } from "../../core/i18n/strings";
import { Permission } from "../../core/model/permissions";
import type { Id } from "../../core/model/types";
import { parseRoute } from "../../core/routes";
import { client } from "../../core/start";
import { lazy } from "../../ui/boundary";
import { Button } from "../../ui/button";
import { currentPath } from "../../ui/router";
import { useValue } from "../../ui/value";
import { contribute, mount, type Slots } from "../slots/slots";
import { nameOf } from "./entries";
import { commandsIn } from "./interact";
import { performOrToast } from "./perform";
import { CommandPicker } from "./picker";
import { CommandType, InteractionType } from "./types";

const Components = lazy(() => import("./components").then((views) => views.Components));
const Thinking = lazy(() => import("./components").then((views) => views.Thinking));
const RulesPage = lazy(() => import("./rules-page").then((view) => view.RulesPage));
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
        performOrToast(
          { application, channel, guild },
          { type: InteractionType.command, data: { id, version, target_id } },
        ),
    }));
}

/** User commands act in the channel that is open. */
function UserCommands({ user, guild, onClose }: Slots["person"]) {
  const items = useValue(() => {
    const route = parseRoute(currentPath.get());
    return route.at === "channel" && route.channel ? contextCommands(CommandType.user, user, route.channel, guild) : [];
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
mount("composer", CommandPicker, ({ text }) => text.startsWith("/"));
mount("message", Components, ({ message }) => (message.message_snapshots?.[0]?.message ?? message).components?.length);
mount("message", Thinking, ({ message }) => message.flags & loadingFlag);
mount("person", UserCommands);
contribute("message-menu", ({ message, guild }) =>
  isEphemeral(message) ? [] : contextCommands(CommandType.message, message.id, message.channel_id, guild),
);
contribute("guild-settings", ({ guild }) => {
  const needed = Permission.manageGuild | Permission.manageRoles;
  if ((client.store.permissions({ guild }) & needed) !== needed) return [];
  return [
    {
      id: "commands",
      label: getStrings(commandStrings).commands,
      icon: "bot",
      view: () => <RulesPage guild={guild} />,
    },
  ];
});
