import { useState } from "react";
import { copyFieldStrings } from "strings/copyField";
import { Button, IconButton } from "./button";
import { copyToClipboard } from "./copy";
import { Labelled, type LabelProps } from "./input";
import { useStrings } from "./strings";

/** A text to be copied, with the button that does it. A secret is masked until the person asks to see it. */
export function CopyField({
  label,
  hint,
  value,
  isSecret = false,
}: LabelProps & { value: string; isSecret?: boolean }) {
  const t = useStrings(copyFieldStrings);
  const [isShown, setShown] = useState(!isSecret);
  return (
    <Labelled label={label} hint={hint}>
      {(control) => (
        <span className="copy-field">
          <input
            {...control}
            readOnly
            disabled={!isShown}
            value={isShown ? value : "•".repeat(20)}
            onFocus={(event) => event.currentTarget.select()}
          />
          {isSecret && (
            <IconButton
              icon="eye"
              label={`${t.show}: ${label}`}
              aria-pressed={isShown}
              onClick={() => setShown(!isShown)}
            />
          )}
          <Button kind="plain" aria-label={`${t.copy}: ${label}`} onClick={() => copyToClipboard(value, t.copied)}>
            {t.copy}
          </Button>
        </span>
      )}
    </Labelled>
  );
}
