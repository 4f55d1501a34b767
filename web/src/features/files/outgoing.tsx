import { uploadStrings } from "strings/upload";
import type { OutgoingFile } from "../../core/outbox/outbox";
// Loaded with this view, so that it is there before the connection gets bad.
import "../../core/uploads/resumable";
import { useStrings } from "../../ui/strings";
import { Preview } from "./preview";

/** The files of a pending message, in the mosaic that its pictures will have. Without `progress` there is no ring. */
export function UploadProgress({ files, progress }: { files: readonly OutgoingFile[]; progress: number | undefined }) {
  const t = useStrings(uploadStrings);
  const percent = Math.round((progress ?? 0) * 100);
  return (
    <div className="pictures several outgoing-files" data-count={files.length}>
      {files.map(({ key, blob, name }) => (
        <div className="picture" key={key}>
          <Preview file={blob} name={name} />
        </div>
      ))}
      {progress !== undefined && (
        <div className="upload-ring" role="progressbar" aria-label={t.uploading(files.length)} aria-valuenow={percent}>
          <svg viewBox="0 0 48 48" aria-hidden="true">
            <circle cx="24" cy="24" r="17" />
            <circle cx="24" cy="24" r="17" pathLength="100" strokeDasharray={`${percent} 100`} />
          </svg>
        </div>
      )}
    </div>
  );
}
