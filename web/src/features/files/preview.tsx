import { useEffect, useState } from "react";
import { type Copies, copiesOf } from "../../core/uploads/photos";
import { Icon } from "../../ui/icon";
import { byType } from "./kind";

/** A picture's thumbnail and its smaller copy, once they are made. */
export function useCopies(file: Blob | undefined): Copies {
  const [made, setMade] = useState<{ of: Blob; copies: Copies }>();
  useEffect(() => {
    if (!file || byType(file.type) !== "picture") return;
    let isCurrent = true;
    void copiesOf(file).then((copies) => isCurrent && setMade({ of: file, copies }));
    return () => {
      isCurrent = false;
    };
  }, [file]);
  return made && made.of === file ? made.copies : {};
}

/** A picture's thumbnail. Other files are an icon, with `name` below it. */
export function Preview({ file, name = "" }: { file: Blob | undefined; name?: string }) {
  const { thumbnail } = useCopies(file);
  const [url, setUrl] = useState<string>();
  useEffect(() => {
    const made = thumbnail && URL.createObjectURL(thumbnail);
    setUrl(made);
    return () => URL.revokeObjectURL(made ?? "");
  }, [thumbnail]);
  if (url) return <img className="preview" src={url} alt={name} />;
  return (
    <span className="preview">
      <Icon name={byType(file?.type ?? "") === "picture" ? "image" : "file"} />
      {name && <small dir="auto">{name}</small>}
    </span>
  );
}
