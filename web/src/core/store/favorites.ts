import type { Id, Settings } from "../model/types";

/** Each favorite channel is a setting of its own. The server merges by key, so two devices cannot undo each other's choice. */
export const favoriteKey = (channel: Id): string => `favorite_${channel}`;

export const isFavorite = (settings: Settings, channel: Id): boolean => settings[favoriteKey(channel)] === true;
