import { ageGateStrings } from "strings/ageGate";
import { channelStrings } from "strings/channel";
import { sidebarStrings } from "strings/sidebar";
import { saveGuildSettings, saveSettings } from "../../core/actions";
import { getStrings } from "../../core/i18n/strings";
import { ChannelType, type GuildSettings, type Settings } from "../../core/model/types";
import { client } from "../../core/start";
import { favoriteKey, isFavorite } from "../../core/store/favorites";
import { tryOrToast } from "../../ui/toast";
import { contribute } from "../slots/slots";

contribute("guild-menu", ({ guild }) => {
  const settings = client.store.guildSettings.get(guild);
  const save = (change: Partial<GuildSettings>) =>
    tryOrToast(getStrings(channelStrings).notKept, () => saveGuildSettings(guild, change));
  const hidesMuted = settings?.hide_muted_channels ?? false;
  return [
    {
      label: getStrings(sidebarStrings).hideMuted,
      icon: "eye",
      checked: hidesMuted,
      run: () => save({ hide_muted_channels: !hidesMuted }),
    },
    settings?.age_confirmed && {
      label: getStrings(ageGateStrings).hide,
      icon: "eye",
      run: () => save({ age_confirmed: false }),
    },
  ];
});

/** The change that removes the favorites whose channels are gone. It goes with each new choice, so they cannot fill the settings. */
function lostFavorites(): Settings {
  const { store } = client;
  // The store may lack channels that exist.
  if (!client.isSynced.get() || [...store.guilds.values()].some(({ unavailable }) => unavailable)) return {};
  const lost = Object.keys(store.settings.get()).filter((key) => {
    const channel = /^favorite_(\d+)$/.exec(key)?.[1];
    return channel && !store.channels.peek(channel);
  });
  return Object.fromEntries(lost.map((key) => [key, null]));
}

contribute("channel-menu", ({ channel: id, guild }) => {
  const channel = client.store.channels.get(id);
  if (!guild || !channel || channel.thread_metadata || channel.type === ChannelType.category) return [];
  const t = getStrings(channelStrings);
  const isOn = isFavorite(client.store.settings.get(), id);
  const save = () => saveSettings({ ...lostFavorites(), [favoriteKey(id)]: isOn ? null : true });
  return [{ label: isOn ? t.unfavorite : t.favorite, icon: "star", run: () => tryOrToast(t.notKept, save) }];
});
