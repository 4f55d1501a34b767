import { useState } from "react";
import { pluginStrings } from "strings/plugin";
import { Button } from "../../ui/button";
import { Field, type LabelProps } from "../../ui/input";
import { useStrings } from "../../ui/strings";
import type { Setting, Value } from "./values";

interface SecretFieldProps extends LabelProps {
  setting: Setting;
  /** `true` keeps the saved secret, which the server never sends. A text replaces it, and "" clears it. */
  value: Value;
  onChange(value: Value): void;
}

export function SecretField({ setting, value, onChange, ...field }: SecretFieldProps) {
  const t = useStrings(pluginStrings);
  const isSaved = value === true;
  const [replacesSaved, setReplacesSaved] = useState(false);
  // Deleting what was typed brings the saved secret back. Only the button clears it.
  const type = (text: string) => {
    const hasSaved = isSaved || (value !== "" && replacesSaved);
    setReplacesSaved(hasSaved);
    onChange(text || hasSaved || "");
  };
  return (
    <div className="plugin-secret">
      <Field
        {...field}
        type="password"
        autoComplete="new-password"
        required={setting.required && !isSaved}
        placeholder={isSaved ? t.secretSaved : undefined}
        value={isSaved ? "" : (value as string)}
        onChange={type}
      />
      {isSaved && (
        <Button kind="plain" aria-label={`${t.clearSecret}: ${setting.label}`} onClick={() => onChange("")}>
          {t.clearSecret}
        </Button>
      )}
    </div>
  );
}
