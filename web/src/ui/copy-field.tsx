import { copyFieldStrings } from "strings/copyField";
import { Button } from "./button";
import { copyToClipboard } from "./copy";
import { Labelled, type LabelProps } from "./input";
import { useStrings } from "./strings";

/** A text to be copied, with the button that does it. */
export function CopyField({ label, hint, value }: LabelProps & { value: string }) {
  const t = useStrings(copyFieldStrings);
  return (
    <Labelled label={label} hint={hint}>
      {(control) => (
        <span className="copy-field">
          <input {...control} readOnly value={value} onFocus={(event) => event.currentTarget.select()} />
          <Button kind="plain" aria-label={`${t.copy}: ${label}`} onClick={() => copyToClipboard(value, t.copied)}>
            {t.copy}
          </Button>
        </span>
      )}
    </Labelled>
  );
}
