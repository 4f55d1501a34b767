import { use, useMemo } from "react";
import { markdownStrings } from "strings/markdown";
import { Boundary } from "../../ui/boundary";
import { IconButton } from "../../ui/button";
import { copyToClipboard } from "../../ui/copy";
import { useStrings } from "../../ui/strings";

let highlighter: Promise<typeof import("./code")> | undefined;

/** A block of code. It is readable at once; its colours come when the highlighter has been loaded. */
export function CodeBlock({ language, text }: { language: string; text: string }) {
  const t = useStrings(markdownStrings);
  return (
    <div className="fence">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: long lines scroll, by keyboard as well */}
      <pre tabIndex={0} dir="ltr">
        <code>
          {language ? (
            <Boundary fallback={<span>{text}</span>}>
              <HighlightedCode language={language} text={text} />
            </Boundary>
          ) : (
            text
          )}
        </code>
      </pre>
      <IconButton icon="copy" label={t.copy} onClick={() => copyToClipboard(text, t.copied)} />
    </div>
  );
}

function HighlightedCode({ language, text }: { language: string; text: string }) {
  highlighter ??= import("./code");
  const { highlight } = use(highlighter);
  const all = useMemo(() => highlight(language, text), [highlight, language, text]);
  return all.map(({ kind, text }, index) =>
    kind ? (
      // biome-ignore lint/suspicious/noArrayIndexKey: pieces never change places
      <span key={index} className={kind}>
        {text}
      </span>
    ) : (
      text
    ),
  );
}
