import { useRef, useState } from "react";
import { soundboardStrings } from "strings/soundboard";
import { errorMessage } from "../../core/i18n/error-messages";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { Field } from "../../ui/field";
import { readAsDataUrl } from "../../ui/picture-field";
import { useStrings } from "../../ui/strings";
import { useConfirmedClose } from "../../ui/unsaved-changes";
import { EmojiGlyph } from "../emoji/glyph";
import { EmojiPopover } from "../emoji/popover";
import { VolumeSlider } from "./slider";
import { emojiOf, maxSoundSeconds, type SoundboardSound } from "./sounds";

/** The server's limit. */
const maxBytes = 512 << 10;

interface SoundFormProps {
  guild: Id;
  sound: SoundboardSound | undefined;
  onClose(): void;
}

/** Uploads a sound, or changes one. */
export function SoundForm({ guild, sound, onClose }: SoundFormProps) {
  const t = useStrings(soundboardStrings);
  const input = useRef<HTMLInputElement>(null);
  const [file, setFile] = useState<File>();
  const [name, setName] = useState(sound?.name ?? "");
  const [volume, setVolume] = useState(sound?.volume ?? 1);
  const [emoji, setEmoji] = useState({ emoji_id: sound?.emoji_id ?? null, emoji_name: sound?.emoji_name ?? null });
  const [picker, setPicker] = useState<Element>();
  const cancel = useConfirmedClose([file?.name, name, volume, emoji], onClose);
  const [error, setError] = useState<{ file?: string; name?: string }>({});
  const [busy, setBusy] = useState(false);
  const choose = async (chosen: File) => {
    const isFit = chosen.size <= maxBytes && (await isShortSound(chosen));
    setFile(isFit ? chosen : undefined);
    setError(isFit ? {} : { file: t.unfit });
    if (isFit) setName((now) => now || [...chosen.name.replace(/\.\w+$/, "")].slice(0, 32).join(""));
  };
  const save = async () => {
    if (busy) return;
    if (!sound && !file) return setError({ file: t.unfit });
    if ([...name.trim()].length < 2) return setError({ name: t.nameMissing });
    setBusy(true);
    const path = `/guilds/${guild}/soundboard-sounds` as const;
    const body = { name, volume, ...emoji };
    try {
      if (sound) await client.api.patch(`${path}/${sound.sound_id}`, body);
      else if (file) await client.api.post(path, { ...body, sound: await readAsDataUrl(file) });
      onClose();
    } catch (problem) {
      setError({ name: `${t.notSaved}: ${errorMessage(problem)}` });
      setBusy(false);
    }
  };
  return (
    <Dialog title={sound ? t.edit(sound.name) : t.upload} onClose={cancel} onSubmit={save}>
      {!sound && (
        <div className={error.file ? "field bad" : "field"}>
          <div className="start-line">
            <Button kind="plain" icon="sound" data-autofocus onClick={() => input.current?.click()}>
              {t.choose}
            </Button>
            <bdi>{file?.name}</bdi>
          </div>
          <input
            ref={input}
            type="file"
            accept=".mp3,.ogg,.opus,audio/mpeg,audio/ogg"
            hidden
            onChange={(event) => {
              const chosen = event.target.files?.[0];
              if (chosen) void choose(chosen);
              event.target.value = "";
            }}
          />
          <small role={error.file ? "alert" : undefined}>{error.file ?? t.fileHint}</small>
        </div>
      )}
      <Field
        label={t.name}
        error={error.name}
        value={name}
        onChange={setName}
        maxLength={32}
        autoComplete="off"
        dir="auto"
      />
      <div className="start-line">
        <Button kind="plain" onClick={(event) => setPicker(picker ? undefined : event.currentTarget)}>
          <EmojiGlyph emoji={emojiOf(emoji.emoji_id, emoji.emoji_name)} /> {t.emoji}
        </Button>
      </div>
      {picker && (
        <EmojiPopover
          at={picker}
          plain
          onClose={() => setPicker(undefined)}
          onPick={(emoji_name) => {
            setEmoji({ emoji_id: null, emoji_name });
            setPicker(undefined);
          }}
        />
      )}
      <VolumeSlider label={t.soundVolume} value={volume} onChange={setVolume} />
      <div className="answers">
        <Button submit busy={busy}>
          {t.save}
        </Button>
      </div>
    </Dialog>
  );
}

/** Whether the browser can play the file, and finds it within the limit. */
function isShortSound(file: File): Promise<boolean> {
  const url = URL.createObjectURL(file);
  return new Promise<boolean>((resolve) => {
    const element = new Audio(url);
    element.onloadedmetadata = () => resolve(!(element.duration > maxSoundSeconds));
    element.onerror = () => resolve(false);
  }).finally(() => URL.revokeObjectURL(url));
}
