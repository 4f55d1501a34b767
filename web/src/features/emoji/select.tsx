import { useState } from "react";
import { emojiSelectStrings } from "strings/emojiSelect";
import type { Id } from "../../core/model/types";
import { Button } from "../../ui/button";
import { Icon } from "../../ui/icon";
import type { LabelProps } from "../../ui/input";
import { useStrings } from "../../ui/strings";
import { EmojiGlyph } from "./glyph";
import { EmojiPopover } from "./popover";

interface EmojiSelectProps extends LabelProps {
  guild: Id;
  /** A character, `name:id`, or "" for none. */
  value: string;
  onChange(value: string): void;
}

/** A form's field for one emoji. */
export function EmojiSelect({ label, hint, error, guild, value, onChange }: EmojiSelectProps) {
  const t = useStrings(emojiSelectStrings);
  const [at, setAt] = useState<Element>();
  return (
    <>
      <fieldset className={error ? "field bad" : "field"}>
        <legend>{label}</legend>
        <div className="start-line">
          <Button
            kind="plain"
            aria-expanded={at !== undefined}
            onClick={(event) => setAt(at ? undefined : event.currentTarget)}
          >
            {value ? <EmojiGlyph emoji={value} /> : <Icon name="emoji" />}
            {t.selectEmoji}
          </Button>
          {value && (
            <Button kind="quiet" onClick={() => onChange("")}>
              {t.removeEmoji}
            </Button>
          )}
        </div>
        {error ? <small role="alert">{error}</small> : hint && <small>{hint}</small>}
      </fieldset>
      {at && <EmojiPopover at={at} guild={guild} onPick={onChange} onClose={() => setAt(undefined)} />}
    </>
  );
}
