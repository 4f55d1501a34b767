import { type ReactNode, useRef, useState } from "react";
import { pictureWords } from "words/picture";
import { Button } from "./button";
import { Cropper } from "./crop";
import { useWords } from "./strings";
import { toast } from "./toast";

/** The largest size that the server accepts for a picture that is not cropped here. */
const largest = 8 << 20;

interface PictureFieldProps {
  label: string;
  hint?: string;
  width: number;
  height: number;
  isRound?: boolean;
  /** Whether there is one that can be taken away. */
  hasPicture: boolean;
  /** A data URI, or null for none. */
  onChange(picture: string | null): void;
  /** How it looks now. */
  children: ReactNode;
}

/** A picture that can be chosen, cut to its shape, and taken away. */
export function PictureField({ label, hint, hasPicture, onChange, children, ...shape }: PictureFieldProps) {
  const words = useWords(pictureWords);
  const input = useRef<HTMLInputElement>(null);
  const [file, setFile] = useState<File>();
  const choose = (chosen: File | undefined) => {
    if (!chosen) return;
    // Cropping would freeze an animation, so it is sent as it is.
    if (chosen.type !== "image/gif") setFile(chosen);
    else if (chosen.size > largest) toast(words.large);
    else readAsAddress(chosen).then(onChange);
  };
  return (
    <fieldset className="field">
      <legend>{label}</legend>
      <div className="picture-field">
        {children}
        <input
          ref={input}
          type="file"
          accept="image/png,image/jpeg,image/webp,image/gif,image/avif"
          hidden
          onChange={(event) => {
            choose(event.target.files?.[0]);
            event.target.value = "";
          }}
        />
        <Button
          kind="plain"
          icon="image"
          onClick={() => input.current?.click()}
          aria-label={`${label}: ${words.choose}`}
        >
          {words.choose}
        </Button>
        {hasPicture && (
          <Button kind="quiet" onClick={() => onChange(null)} aria-label={`${label}: ${words.remove}`}>
            {words.remove}
          </Button>
        )}
      </div>
      {hint && <small>{hint}</small>}
      {file && (
        <Cropper
          {...shape}
          file={file}
          onClose={() => setFile(undefined)}
          onDone={(picture) => {
            setFile(undefined);
            onChange(picture);
          }}
        />
      )}
    </fieldset>
  );
}

function readAsAddress(file: File): Promise<string> {
  return new Promise((done, failed) => {
    const reader = new FileReader();
    reader.onload = () => done(String(reader.result));
    reader.onerror = () => failed(reader.error);
    reader.readAsDataURL(file);
  });
}
