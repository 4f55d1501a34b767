import { botStrings } from "strings/bot";
import { Button } from "../../ui/button";
import { copyToClipboard } from "../../ui/copy";
import { Dialog } from "../../ui/dialog";
import { openDialog } from "../../ui/dialog-host";
import { useStrings } from "../../ui/strings";

interface Texts {
  title: string;
  warning: string;
  copied: string;
}

/** Shows a token or a secret, this once. A press beside the dialog does not close it. */
export function showSecret(secret: string, texts: Texts): void {
  openDialog((close) => <SecretDialog secret={secret} {...texts} onClose={close} />);
}

function SecretDialog({ secret, title, warning, copied, onClose }: Texts & { secret: string; onClose(): void }) {
  const t = useStrings(botStrings);
  return (
    <Dialog title={title} onClose={onClose} ignoreBackdrop>
      <p>{warning}</p>
      <div className="invite-link">
        <input
          readOnly
          aria-label={title}
          value={secret}
          onFocus={(event) => event.currentTarget.select()}
          data-autofocus
        />
        <Button onClick={() => copyToClipboard(secret, copied)}>{t.tokenCopy}</Button>
      </div>
      <div className="answers">
        <Button kind="plain" onClick={onClose}>
          {t.tokenDone}
        </Button>
      </div>
    </Dialog>
  );
}
