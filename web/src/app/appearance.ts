import { type Language, language, languages, loadLanguage, preferredLanguage } from "../core/i18n/strings";
import type { Settings } from "../core/model/types";
import { remembered } from "../core/persisted";
import { Derived } from "../core/reactive";
import { client } from "../core/start";

/** How the page looks, as far as the person has chosen. */
interface Look {
  readonly theme: NonNullable<Settings["client_theme"]>;
  readonly language: Language | null;
  readonly isCompact: boolean;
  readonly isStill: boolean;
  readonly isMirrored: boolean;
}

const usual: Look = { theme: "system", language: null, isCompact: false, isStill: false, isMirrored: false };

/** The look of the last visit: it holds until the settings have come, and at the door. */
const last = remembered<Look>("look", usual, (stored) => ({ ...usual, ...(stored as Partial<Look>) }));

const chosen = new Derived((): Look => {
  if (client.phase.get() !== "in") return last.get();
  const settings = client.store.settings.get();
  return {
    theme: settings.client_theme ?? "system",
    language: languages.find((one) => one === settings.client_language) ?? null,
    isCompact: settings.message_display_compact === true,
    isStill: settings.less_motion === true,
    isMirrored: settings.right_to_left === true,
  };
});

/** Goes over to a language when its words are there; without a line to get them it stays with the present one. */
async function speak(wanted: Language): Promise<void> {
  spoken = wanted;
  const isThere = await loadLanguage(wanted).then(
    () => true,
    () => false,
  );
  // Somebody may have chosen another one meanwhile.
  if (!isThere || spoken !== wanted) return;
  language.set(wanted);
  document.documentElement.lang = wanted;
}

let spoken: Language | undefined;

/**
 * Keeps the page's attributes as the person wants them; tokens.css and look.css read them. Ends when the first words are there.
 */
export function keepLook(): Promise<void> {
  const dark = matchMedia("(prefers-color-scheme: dark)");
  const contrast = matchMedia("(prefers-contrast: more)");
  const dress = () => {
    const look = chosen.get();
    const { dataset } = document.documentElement;
    const isDark = look.theme === "dark" || (look.theme !== "light" && dark.matches);
    dataset.theme = isDark ? "dark" : "light";
    dataset.contrast = look.theme === "contrast" || (look.theme === "system" && contrast.matches) ? "more" : "";
    dataset.density = look.isCompact ? "compact" : "";
    dataset.motion = look.isStill ? "less" : "";
    document.dir = look.isMirrored ? "rtl" : "ltr";
    if (client.phase.get() === "in") last.set(look);
    return speak(look.language ?? preferredLanguage());
  };
  const first = dress();
  chosen.watch(dress);
  dark.addEventListener("change", dress);
  contrast.addEventListener("change", dress);
  return first;
}
