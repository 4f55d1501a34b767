import { saveGuildSettings } from "../../core/actions";
import { useValue } from "../../ui/value";
import { OnboardingDialog } from "./onboarding";
import { RulesDialog } from "./rules";
import { closeStep, nextStep, openGuild, ownMember } from "./steps";
import { WelcomeDialog } from "./welcome";

const dialogs = { onboarding: OnboardingDialog, rules: RulesDialog, welcome: WelcomeDialog };

/** Leads a new member of the open guild through its dialogs. */
export function Arrival() {
  const guild = useValue(openGuild, []);
  const step = useValue(() => nextStep(guild), [guild]);
  if (!guild || !step) return null;
  const close = () => {
    closeStep(guild, step);
    const joined = ownMember(guild)?.joined_at;
    // If it is not saved, the welcome screen shows once more.
    if (step === "welcome" && joined) saveGuildSettings(guild, { welcomed_for: joined }).catch(console.warn);
  };
  const View = dialogs[step];
  return <View key={guild} guild={guild} onClose={close} />;
}
