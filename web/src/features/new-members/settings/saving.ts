import { newMemberStrings } from "strings/newMember";
import { newMemberSettingsStrings } from "strings/newMemberSettings";
import { getStrings } from "../../../core/i18n/strings";
import type { Id } from "../../../core/model/types";
import { client } from "../../../core/start";
import { toast, tryOrToast } from "../../../ui/toast";
import { settingsKey } from "../queries";

/** Saves one of a guild's settings for new members, unless one of its `texts` is empty. Returns whether it worked. */
export async function save(
  guild: Id,
  path: "member-verification" | "onboarding" | "welcome-screen",
  body: object,
  texts: readonly string[],
): Promise<boolean> {
  if (texts.some((text) => !text.trim())) {
    toast(getStrings(newMemberSettingsStrings).incomplete);
    return false;
  }
  return tryOrToast(getStrings(newMemberStrings).notSaved, async () => {
    const saved = await (path === "onboarding"
      ? client.api.put(`/guilds/${guild}/${path}`, body)
      : client.api.patch(`/guilds/${guild}/${path}`, body));
    const key = settingsKey(guild) + path;
    // The reply shows at once, but it lacks the person's own answers.
    client.queries.set(key, { responses: [], ...saved });
    client.queries.invalidate(key);
  });
}
