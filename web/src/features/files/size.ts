import { language } from "../../core/i18n/strings";

/** "48 KB", "1.2 MB" */
export function formatBytes(bytes: number): string {
  const units = ["B", "KB", "MB", "GB"];
  const step = Math.min(units.length - 1, Math.floor(Math.log(Math.max(1, bytes)) / Math.log(1024)));
  const amount = bytes / 1024 ** step;
  const maximumFractionDigits = step > 1 && amount < 10 ? 1 : 0;
  return `${amount.toLocaleString(language.get(), { maximumFractionDigits })} ${units[step]}`;
}
