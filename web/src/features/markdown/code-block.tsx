import { use, useMemo } from "react";
import { markdownWords } from "words/markdown";
import { Part } from "../../ui/boundary";
import { Tool } from "../../ui/button";
import { copy } from "../../ui/copy";
import { useWords } from "../../ui/strings";

let highlighter: Promise<typeof import("./code")> | undefined;

/** A block of code. It is readable at once; its colours come when the highlighter has been loaded. */
export function Fence({ language, text }: { language: string; text: string }) {
  const words = useWords(markdownWords);
  return (
    <div className="fence">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: long lines scroll, by keyboard as well */}
      <pre tabIndex={0} dir="ltr">
        <code>
          {language ? (
            <Part waiting={<span>{text}</span>}>
              <Colours language={language} text={text} />
            </Part>
          ) : (
            text
          )}
        </code>
      </pre>
      <Tool icon="copy" label={words.copy} onClick={() => copy(text, words.copied)} />
    </div>
  );
}

function Colours({ language, text }: { language: string; text: string }) {
  highlighter ??= import("./code");
  const { pieces } = use(highlighter);
  const all = useMemo(() => pieces(language, text), [pieces, language, text]);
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
