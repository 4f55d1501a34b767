import { composerStrings } from "strings/composer";
import { getStrings } from "../../core/i18n/strings";
import { Permission } from "../../core/model/permissions";
import type { Id } from "../../core/model/types";
import type { DraftFile } from "../../core/outbox/outbox";
import { client } from "../../core/start";
import { formatBytes } from "../files/size";

/** The files that may join a channel's draft, and why one of the others may not. */
export function checkFiles(
  channel: Id,
  files: readonly File[],
  [folder]: readonly string[] = [],
): { fitting: DraftFile[]; refused: string | undefined; tooLarge?: File[] } {
  const t = getStrings(composerStrings);
  const fitting: DraftFile[] = [];
  if (!(client.store.permissions({ channel }) & Permission.attachFiles)) return { fitting, refused: t.noFiles };
  const limits = client.limits.get();
  const chosen = client.drafts.get(channel).files;
  const room = limits.files - chosen.length;
  const shrinks = chosen.every((one) => one.shrinks !== false);
  let refused = folder && t.folder(folder);
  for (const file of files) {
    if (file.size > limits.fileSize) refused = t.tooLarge({ name: file.name, size: formatBytes(limits.fileSize) });
    else if (file.size === 0) refused = t.empty(file.name);
    else if (fitting.length >= room) refused = t.tooMany(limits.files);
    else fitting.push({ file, shrinks });
  }
  return { fitting, refused, tooLarge: files.filter(({ size }) => size > limits.fileSize) };
}
