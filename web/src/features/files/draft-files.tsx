import { useEffect, useState } from "react";
import { uploadWords } from "words/upload";
import type { DraftFile } from "../../core/outbox/outbox";
import { Button, Tool } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { open } from "../../ui/dialog-host";
import { Switch, TextField } from "../../ui/field";
import { Icon } from "../../ui/icon";
import { useWords } from "../../ui/strings";
import { byType, coveredName, isCovered } from "./kind";
import { sizeText } from "./size";

interface ChosenProps {
  files: readonly DraftFile[];
  onChange(files: readonly DraftFile[]): void;
}

/** The files that will go with the next message. */
export function Chosen({ files, onChange }: ChosenProps) {
  const words = useWords(uploadWords);
  const describe = (chosen: DraftFile) =>
    open((close) => (
      <Describe
        chosen={chosen}
        onClose={close}
        onSave={(next) => onChange(files.map((other) => (other === chosen ? next : other)))}
      />
    ));
  return (
    <ul className="chosen">
      {files.map((chosen, index) => {
        const { name, size } = chosen.file;
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: the same file may be chosen twice
          <li key={`${name} ${size} ${index}`}>
            <Preview file={chosen.file} />
            <p dir="auto" title={name}>
              {name}
            </p>
            <p>
              <small>{sizeText(size)}</small>
            </p>
            <div className="tools">
              <Tool icon="edit" label={words.describe(name)} onClick={() => describe(chosen)} />
              <Tool
                icon="close"
                label={words.remove(name)}
                onClick={() => onChange(files.filter((other) => other !== chosen))}
              />
            </div>
          </li>
        );
      })}
    </ul>
  );
}

/** A picture as it will look; other files are an icon. */
export function Preview({ file }: { file: Blob }) {
  const [url, setUrl] = useState<string>();
  const isPicture = byType(file.type) === "picture";
  useEffect(() => {
    if (!isPicture) return;
    const made = URL.createObjectURL(file);
    setUrl(made);
    return () => URL.revokeObjectURL(made);
  }, [file, isPicture]);
  if (url) return <img className="preview" src={url} alt="" onError={() => setUrl(undefined)} />;
  return (
    <span className="preview">
      <Icon name={isPicture ? "image" : "file"} />
    </span>
  );
}

interface DescribeProps {
  chosen: DraftFile;
  onSave(chosen: DraftFile): void;
  onClose(): void;
}

function Describe({ chosen: { file, description = "" }, onSave, onClose }: DescribeProps) {
  const words = useWords(uploadWords);
  const [text, setText] = useState(description);
  const [covered, setCovered] = useState(isCovered(file.name));
  const save = () => {
    const name = coveredName(file.name, covered);
    const named = name === file.name ? file : new File([file], name, { type: file.type });
    onSave({ file: named, ...(text.trim() && { description: text.trim() }) });
    onClose();
  };
  return (
    <Dialog title={file.name} onClose={onClose} onSubmit={save}>
      <TextField
        label={words.description}
        hint={words.descriptionHint}
        value={text}
        maxLength={1024}
        onChange={setText}
        data-autofocus
      />
      <div className="options">
        <Switch label={words.cover} hint={words.coverHint} checked={covered} onChange={setCovered} />
      </div>
      <div className="answers">
        <Button submit>{words.save}</Button>
      </div>
    </Dialog>
  );
}
