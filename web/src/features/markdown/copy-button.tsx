import { markdownStrings } from "strings/markdown";
import { IconButton } from "../../ui/button";
import { copyToClipboard } from "../../ui/copy";
import { useStrings } from "../../ui/strings";

export function CopyButton({ text }: { text: string }) {
  const t = useStrings(markdownStrings);
  return <IconButton icon="copy" label={t.copy} onClick={() => copyToClipboard(text, t.copied)} />;
}
