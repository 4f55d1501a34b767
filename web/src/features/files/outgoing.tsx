import { uploadWords } from "words/upload";
import type { OutgoingFile } from "../../core/outbox/outbox";
import { Icon } from "../../ui/icon";
import { useWords } from "../../ui/strings";
import { Preview } from "./draft-files";
import { sizeText } from "./size";

/** The files of a message that is on its way, and how far they are. */
export function Outgoing({ files, isSending }: { files: readonly OutgoingFile[]; isSending: boolean }) {
  const words = useWords(uploadWords);
  return (
    <>
      {files.map((file) => (
        <div className="file" key={file.key}>
          {file.blob?.type.startsWith("image/") ? <Preview file={file.blob} /> : <Icon name="file" />}
          <div>
            <b dir="auto">{file.name}</b>
            <small>{isSending ? sizeText(file.size) : `${sizeText(file.size)}, ${words.waits}`}</small>
            {isSending && (
              <div
                className="bar"
                role="progressbar"
                aria-label={file.name}
                aria-valuenow={Math.round(file.progress * 100)}
                aria-valuemin={0}
                aria-valuemax={100}
              >
                <i style={{ width: `${file.progress * 100}%` }} />
              </div>
            )}
          </div>
        </div>
      ))}
    </>
  );
}
