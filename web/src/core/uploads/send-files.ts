import type { Upload } from "../api/upload";
import type { Id } from "../model/types";
import type { DraftFile } from "../outbox/outbox";

/** A request that makes a message with files. */
export interface FileMessage {
  readonly channel: Id;
  readonly path: string;
  /** The body's nonce. Another try with the same one continues the uploads. */
  readonly nonce: string;
  readonly files: readonly DraftFile[];
  body(attachments: readonly object[]): object;
  /** Gets a share from 0 to 1. It is 1 once the message may be stored. */
  readonly onProgress?: (share: number) => void;
  readonly signal?: AbortSignal;
}

/** Shrinks photos, uploads each file resumably, and then sends the message. Without the code for that, it sends one form. */
export async function sendFiles<T>(upload: Upload, message: FileMessage): Promise<T> {
  const module = await import("./resumable").catch(() => undefined);
  return (module?.sendResumably ?? sendForm)<T>(upload, message);
}

/** Deletes what has been uploaded of a message that will not be sent. */
export function cancelUploads(upload: Upload, channel: Id, nonce: string): void {
  import("./tus").then(({ TusClient }) => new TusClient(upload, { channel, nonce }).cancel()).catch(() => {});
}

export function sendForm<T>(upload: Upload, message: FileMessage): Promise<T> {
  const body = new FormData();
  body.append("payload_json", payloadOf(message));
  for (const [index, { file }] of message.files.entries()) body.append(`files[${index}]`, file);
  return upload({ ...message, method: "POST", body, timeoutMs: timeoutOf(message) });
}

export function payloadOf({ files, body }: FileMessage, urls?: readonly string[]): string {
  const attachments = files.map(({ file, description, recording }, index) => ({
    id: urls?.[index] ?? index,
    filename: file.name,
    description,
    ...recording,
  }));
  return JSON.stringify(body(attachments));
}

export const sizeOf = ({ files }: FileMessage): number => files.reduce((sum, { file }) => sum + file.size, 0);

/** The server may take 30 seconds to store the files, and one more for each megabyte. */
export const timeoutOf = (message: FileMessage): number => 30_000 + sizeOf(message) / 1000;
