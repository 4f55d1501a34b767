import { useState } from "react";
import { fileWords } from "words/file";
import type { Attachment } from "../../core/model/types";
import { lazily, Part } from "../../ui/boundary";
import { open } from "../../ui/dialog-host";
import { Icon } from "../../ui/icon";
import { useWords } from "../../ui/strings";
import { tip } from "../../ui/tooltip";
import { boxFor, isCovered, kindOf } from "./kind";
import { pathOf } from "./path";
import { sizeText } from "./size";

const Blur = lazily(() => import("./blur").then((view) => view.Blur));
const Viewer = lazily(() => import("./viewer").then((view) => view.Viewer));

/** One picture may have this much room; several share it. */
const mostRoom = { width: 380, height: 320 };

/** The files of a message: pictures first, side by side when there are several. */
export function Attachments({ files: named }: { files: readonly Attachment[] }) {
  const files = named.map((file) => ({ ...file, url: pathOf(file.url) }));
  const pictures = files.filter((file) => kindOf(file) === "picture");
  const others = files.filter((file) => kindOf(file) !== "picture");
  const view = (start: number) =>
    open((close) => (
      <Part>
        <Viewer pictures={pictures} start={start} onClose={close} />
      </Part>
    ));
  return (
    <>
      {pictures.length > 0 && (
        <div className={pictures.length > 1 ? "pictures several" : "pictures"}>
          {pictures.map((file, index) => (
            <Picture key={file.id} file={file} isAlone={pictures.length === 1} onOpen={() => view(index)} />
          ))}
        </div>
      )}
      {others.map((file) => (
        <Other key={file.id} file={file} />
      ))}
    </>
  );
}

interface PictureProps {
  file: Attachment;
  isAlone: boolean;
  onOpen(): void;
}

function Picture({ file, isAlone, onOpen }: PictureProps) {
  const words = useWords(fileWords);
  const [state, setState] = useState<"loading" | "there" | "missing">("loading");
  const [isHidden, setHidden] = useState(isCovered(file.filename));
  const { width, height } = boxFor(file.width ?? 1, file.height ?? 1, mostRoom);
  // Its place is kept from the beginning, so that nothing moves when it comes, or when it does not.
  const style = isAlone ? { width, aspectRatio: `${width} / ${height}` } : undefined;
  const name = file.description || words.openPicture(file.filename);
  if (state === "missing") {
    return (
      <div className="picture missing" style={style}>
        <Icon name="image" />
        <span>{words.missing}</span>
      </div>
    );
  }
  return (
    <button
      type="button"
      className={`picture ${state} ${isHidden ? "covered" : ""}`}
      style={style}
      aria-label={isHidden ? words.covered : name}
      onClick={() => (isHidden ? setHidden(false) : onOpen())}
    >
      {state === "loading" && file.placeholder && (
        <Part onBroken={() => {}}>
          <Blur hash={file.placeholder} />
        </Part>
      )}
      <img
        src={file.url}
        alt=""
        decoding="async"
        draggable={false}
        onLoad={() => setState("there")}
        onError={() => setState("missing")}
      />
      {isHidden && <Icon name="eye" />}
    </button>
  );
}

function Other({ file }: { file: Attachment }) {
  const words = useWords(fileWords);
  const [isHidden, setHidden] = useState(isCovered(file.filename));
  const kind = kindOf(file);
  const { width, height } = boxFor(file.width || 16, file.height || 9, mostRoom);
  const size = file.width ? { width, aspectRatio: `${width} / ${height}` } : { aspectRatio: "16 / 9" };
  if (isHidden) {
    return (
      <button
        type="button"
        className="file covered"
        style={kind === "video" ? size : undefined}
        onClick={() => setHidden(false)}
      >
        <Icon name="eye" />
        {words.covered}
      </button>
    );
  }
  if (kind === "video") {
    return (
      // biome-ignore lint/a11y/useMediaCaption: people send films without captions
      <video
        className="film"
        controls
        preload="metadata"
        src={file.url}
        style={size}
        aria-label={file.description || file.filename}
      />
    );
  }
  if (kind === "sound") {
    return (
      <figure className="sound">
        <figcaption>
          <b>{file.filename}</b> <small>{sizeText(file.size)}</small>
        </figcaption>
        {/* biome-ignore lint/a11y/useMediaCaption: people send sounds without captions */}
        <audio controls preload="metadata" src={file.url} aria-label={file.description || file.filename} />
      </figure>
    );
  }
  return <FileCard file={file} />;
}

function FileCard({ file }: { file: Attachment }) {
  const words = useWords(fileWords);
  return (
    <div className="file">
      <Icon name="file" />
      <div>
        <a href={file.url} target="_blank" rel="noopener noreferrer" download={file.filename} dir="auto">
          {file.filename}
        </a>
        <small>{file.description ?? sizeText(file.size)}</small>
      </div>
      <a className="tool" href={file.url} download={file.filename} {...tip(words.download(file.filename))}>
        <Icon name="download" />
      </a>
    </div>
  );
}
