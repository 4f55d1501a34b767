import { useEffect, useState } from "react";
import { encoderStrings } from "strings/encoder";
import { voiceStrings } from "strings/voice";
import type { Id } from "../../core/model/types";
import { ErrorText, useAttempt } from "../../ui/attempt";
import { Button } from "../../ui/button";
import { ConfirmButton } from "../../ui/confirm-button";
import { CopyField } from "../../ui/copy-field";
import { Dialog } from "../../ui/dialog";
import { openDialog } from "../../ui/dialog-host";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { allowEncoder, type StreamKey, stopEncoder } from "./encoder";
import { useEncoderProblem } from "./encoder-text";
import { voicePermissions } from "./local-media";
import { ownState, voiceSession } from "./state";

export function openEncoderDialog(): void {
  const channel = voiceSession.get()?.channel;
  if (channel) openDialog((close) => <EncoderDialog channel={channel} onClose={close} />);
}

/** The address and the key for OBS. Opening it lets that key stream into the call. */
function EncoderDialog({ channel, onClose }: { channel: Id; onClose(): void }) {
  const t = useStrings(encoderStrings);
  const { done } = useStrings(voiceStrings);
  const [key, setKey] = useState<StreamKey>();
  const { busy, error, attempt } = useAttempt(t.notAllowed, { translated: true });
  const allow = (reset = false) => attempt(async () => setKey(await allowEncoder(channel, reset)));
  const status = useValue(() => ownState()?.encoder, []);
  const problem = useEncoderProblem();
  const isOver = useValue(() => voiceSession.get()?.channel !== channel || !voicePermissions.get().streams, [channel]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only opening the dialog allows the key by itself
  useEffect(() => void allow(), []);
  useEffect(() => {
    if (isOver) onClose();
  }, [isOver, onClose]);
  return (
    <Dialog title={t.title} onClose={onClose}>
      <p>{t.steps}</p>
      {key && (
        <>
          <CopyField label={t.server} value={key.url} />
          <CopyField label={t.token} hint={t.tokenHint} value={key.token} isSecret />
          <p>{t.settings}</p>
        </>
      )}
      <ErrorText text={error ?? problem} />
      <p className="voice-encoder-status" data-status={status} aria-live="polite">
        {status && t.status[status]}
      </p>
      <div className="answers">
        {key && (
          <ConfirmButton icon="retry" label={t.reset} title={t.resetTitle} onConfirm={() => allow(true)} danger>
            <p>{t.resetHint}</p>
          </ConfirmButton>
        )}
        {status ? (
          <Button kind="plain" onClick={async () => (await stopEncoder()) && onClose()}>
            {t.stop}
          </Button>
        ) : (
          !busy && (
            <Button kind="plain" onClick={() => allow()}>
              {t.allow}
            </Button>
          )
        )}
        <Button data-autofocus onClick={onClose}>
          {done}
        </Button>
      </div>
    </Dialog>
  );
}
