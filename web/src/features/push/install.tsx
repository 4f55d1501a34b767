import { pushStrings } from "strings/push";
import { installPrompt } from "../../core/page/install-prompt";
import { Button } from "../../ui/button";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";

export function InstallButton() {
  const t = useStrings(pushStrings);
  const install = useValue(() => installPrompt.get(), []);
  return (
    install && (
      <Button kind="plain" onClick={install}>
        {t.install}
      </Button>
    )
  );
}

export function HomeScreenSteps() {
  const t = useStrings(pushStrings);
  return (
    <ol className="push-steps">
      <li>{t.stepShare}</li>
      <li>{t.stepAdd}</li>
      <li>{t.stepOpen}</li>
    </ol>
  );
}
