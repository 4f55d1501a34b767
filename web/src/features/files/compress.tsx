import { useEffect, useState } from "react";
import { uploadStrings } from "strings/upload";
import { Cell } from "../../core/reactive";
import { client } from "../../core/start";
import { shrink } from "../../core/uploads/photos";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { openDialog } from "../../ui/dialog-host";
import { useStrings } from "../../ui/strings";
import { toast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { type Compress, videoCompressor } from "./compress-video";
import { byType } from "./kind";

interface Offer {
  readonly file: File;
  readonly compress: Compress;
}

/** Offers to compress one of the files that are too large, if the browser can. `onDone` gets the files with that one replaced. */
export function CompressButton({ files, onDone }: { files: readonly File[]; onDone(files: readonly File[]): void }) {
  const t = useStrings(uploadStrings);
  const [offer, setOffer] = useState<Offer>();
  useEffect(() => {
    let isCurrent = true;
    void findOffer(files).then((found) => isCurrent && setOffer(found));
    return () => {
      isCurrent = false;
    };
  }, [files]);
  if (!offer || !files.includes(offer.file)) return null;
  const { file, compress } = offer;
  const start = () => {
    const progress = new Cell(0);
    const controller = new AbortController();
    const work = compress((share) => progress.set(share), controller.signal).then(
      (made) => onDone(files.map((one) => (one === file ? made : one))),
      () => controller.signal.aborted || toast(t.notCompressed(file.name)),
    );
    openDialog((close) => <CompressDialog {...{ file, progress, controller, work }} onClose={close} />);
  };
  return (
    <Button kind="quiet" onClick={start}>
      {t.compress}
    </Button>
  );
}

async function findOffer(files: readonly File[]): Promise<Offer | undefined> {
  const limit = client.limits.get().fileSize;
  // The message beside the button names the last one.
  for (const file of [...files].reverse()) {
    const photo = await shrink(file);
    if (photo.size <= limit) return { file, compress: async () => photo };
    const compress = byType(file.type) === "video" && (await videoCompressor(file, limit));
    if (compress) return { file, compress };
  }
  return undefined;
}

interface CompressDialogProps {
  file: File;
  progress: Cell<number>;
  controller: AbortController;
  work: Promise<unknown>;
  onClose(): void;
}

function CompressDialog({ file, progress, controller, work, onClose }: CompressDialogProps) {
  const t = useStrings(uploadStrings);
  const share = useValue(() => progress.get(), [progress]);
  useEffect(() => void work.then(onClose), [work, onClose]);
  // Also at a logout, after which the draft is somebody else's.
  useEffect(() => () => controller.abort(), [controller]);
  return (
    <Dialog title={t.compressing(file.name)} onClose={onClose} ignoreBackdrop>
      <p>{t.compressingHint}</p>
      <progress className="compress-progress" value={share} aria-label={t.compressing(file.name)} />
    </Dialog>
  );
}
