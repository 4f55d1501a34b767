import { useState } from "react";
import { categorySyncStrings } from "strings/categorySync";
import { guildSettingsStrings } from "strings/guildSettings";
import { matcher } from "../../core/i18n/fold";
import { type Channel, ChannelType, type Guild, type Id } from "../../core/model/types";
import { showOverlay } from "../../core/overlays";
import { routePath } from "../../core/routes";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Icon, type IconName } from "../../ui/icon";
import { Link } from "../../ui/link";
import { SearchField } from "../../ui/search-field";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { categoryOf, isExposed, isPrivateChannel, isUnsynced } from "../category-sync/sync";
import { ChannelForm } from "./channel-form";

export function ChannelsPage({ guild, item }: { guild: Guild; item: Id | undefined }) {
  const channel = useValue(() => client.store.channels.get(item ?? ""), [item]);
  return channel?.guild_id === guild.id ? (
    <ChannelForm key={channel.id} guild={guild} channel={channel} />
  ) : (
    <List guild={guild.id} />
  );
}

function List({ guild }: { guild: Id }) {
  const t = useStrings(guildSettingsStrings);
  const sync = useStrings(categorySyncStrings);
  const [query, setQuery] = useState("");
  const matches = matcher(query);
  const channels = useValue(() => client.store.channelsOf(guild), [guild]).filter((one) =>
    matches(one.name, categoryOf(one)?.name),
  );
  return (
    <div className="sheet">
      <p>{t.channelsText}</p>
      <div className="start-line">
        <Button icon="add" onClick={() => showOverlay({ type: "new-channel", guild })}>
          {t.newChannel}
        </Button>
        <Button
          kind="plain"
          icon="category"
          onClick={() => showOverlay({ type: "new-channel", guild, kind: "category" })}
        >
          {t.newCategory}
        </Button>
      </div>
      <SearchField label={t.findChannel} value={query} onChange={setQuery} />
      <ul className="options">
        {channels.length === 0 && <li className="option">{t.noResults}</li>}
        {channels.map((channel) => (
          <li key={channel.id}>
            <Link
              className={channel.parent_id ? "option within" : "option"}
              to={routePath({ at: "guild-settings", guild, page: "channels", item: channel.id })}
            >
              <Icon name={isPrivateChannel(channel) ? "lock" : iconOf(channel)} />
              <span dir="auto">
                <b>{channel.name}</b>
                {channel.topic && <small>{channel.topic}</small>}
                {isUnsynced(channel) && (
                  <small>
                    {sync.notSynced}
                    {isExposed(channel) && (
                      <span className="danger">{` · ${sync.exposedIn(categoryOf(channel)?.name ?? "")}`}</span>
                    )}
                  </small>
                )}
              </span>
              <Icon name="forward" />
            </Link>
          </li>
        ))}
      </ul>
    </div>
  );
}

function iconOf({ type }: Channel): IconName {
  if (type === ChannelType.category) return "category";
  if (type === ChannelType.forum || type === ChannelType.media) return "forum";
  if (type === ChannelType.stage) return "stage";
  return type === ChannelType.voice ? "sound" : type === ChannelType.news ? "news" : "text";
}
