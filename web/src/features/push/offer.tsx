import { useState } from "react";
import { pushStrings } from "strings/push";
import { Button, IconButton } from "../../ui/button";
import { useStrings } from "../../ui/strings";
import { toast } from "../../ui/toast";
import { HomeScreenSteps, InstallButton } from "./install";
import { endOffer } from "./offer-state";
import { sendTest, turnOn } from "./setup";
import { needsHomeScreen } from "./subscription";

/** The card that turns notifications on. */
export function PushOffer() {
  const t = useStrings(pushStrings);
  const [status, setStatus] = useState("");
  const accept = async () => {
    if (status === t.turningOn) return;
    setStatus(t.turningOn);
    const problem = await turnOn();
    if (problem) return setStatus(problem);
    endOffer();
    toast(t.isOn, { label: t.test, run: () => void sendTest().then((result) => toast(result)) });
  };
  return (
    <div className="push-offer">
      <b>{status || t.offer}</b>
      <IconButton icon="close" label={t.decline} onClick={endOffer} />
      {needsHomeScreen && <HomeScreenSteps />}
      <div className="push-buttons">
        {!needsHomeScreen && <Button onClick={accept}>{t.turnOn}</Button>}
        <InstallButton />
      </div>
    </div>
  );
}
