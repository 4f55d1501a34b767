import { encoderStrings } from "strings/encoder";
import { uiStrings } from "strings/ui";
import { Button, IconButton } from "../../ui/button";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { openEncoderDialog } from "./encoder-dialog";
import { encoderProblem } from "./encoder-problem";
import { useEncoderProblem } from "./encoder-text";
import { voicePermissions } from "./local-media";
import { ownState } from "./state";

/** Says what is wrong with the person's encoder. It stays, because they are looking at OBS when it comes. */
export function EncoderNotice() {
  const t = useStrings(encoderStrings);
  const { close } = useStrings(uiStrings);
  const problem = useEncoderProblem();
  const mayAllow = useValue(() => ownState() && !ownState()?.encoder && voicePermissions.get().streams, []);
  if (!problem) return null;
  return (
    <div className="strip voice-dropped">
      <p role="alert">
        <b>{t.problem}</b> {problem}
      </p>
      {mayAllow && (
        <Button kind="quiet" onClick={openEncoderDialog}>
          {t.title}
        </Button>
      )}
      <IconButton icon="close" label={close} onClick={() => encoderProblem.set(undefined)} />
    </div>
  );
}
