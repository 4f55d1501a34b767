import type { Id } from "../core/model/types";
import type { Place } from "../core/routes";
import { AddBot } from "../features/bots/add-bot";
import { Bots } from "../features/bots/bots";
import { GuildSettings } from "../features/guild-settings/guild-settings";
import { KeyList } from "../features/jump/shortcut-list";
import { MemberTools } from "../features/members/moderation";
import { Settings } from "../features/settings/settings";

interface SettingsRoomProps {
  place: Extract<Place, { at: "settings" | "guild-settings" | "add-bot" }>;
  /** Where one goes back to. */
  home: string;
}

/** Everything that is settled seldom, in one file (see later.ts). */
export function SettingsRoom({ place, home }: SettingsRoomProps) {
  switch (place.at) {
    case "settings":
      return <Settings page={place.page} home={home} keys={<KeyList />} bots={<Bots item={place.item} />} />;
    case "guild-settings": {
      const { guild, page, item } = place;
      const tools = (user: Id) => <MemberTools guild={guild} user={user} />;
      return <GuildSettings guild={guild} page={page} item={item} home={home} tools={tools} />;
    }
    case "add-bot":
      return (
        <main className="door">
          <div className="card">
            <AddBot application={place.application} permissions={place.permissions} guild={place.guild} />
          </div>
        </main>
      );
  }
}
