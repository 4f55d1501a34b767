import { uploadStrings } from "strings/upload";
import type { OutgoingFile } from "../../core/outbox/outbox";
import { Icon } from "../../ui/icon";
import { useStrings } from "../../ui/strings";
import { Preview } from "./draft-files";
import { formatBytes } from "./size";

export function UploadProgress({ files, isSending }: { files: readonly OutgoingFile[]; isSending: boolean }) {
  const t = useStrings(uploadStrings);
  return (
    <>
      {files.map((file) => (
        <div className="file" key={file.key}>
          {file.blob?.type.startsWith("image/") ? <Preview file={file.blob} /> : <Icon name="file" />}
          <div>
            <b dir="auto">{file.name}</b>
            <small>{isSending ? formatBytes(file.size) : `${formatBytes(file.size)}, ${t.waits}`}</small>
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
