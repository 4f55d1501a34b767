import { useEffect, useRef, useState } from "react";
import { isActiveChannel } from "../../core/active-channel";
import type { Id } from "../../core/model/types";
import { filesPasted, isCharacter } from "./keys";
import { hasFiles, isWithin } from "./stray-drops";

/** What the message field takes, wherever on the page it happens. */
interface Input {
  /** `folders` are the names of those that came with the files: they cannot be sent. */
  onFiles(files: readonly File[], folders: readonly string[]): void;
  /** Text was pasted, or without a text, typing begins. */
  onText?(text?: string): void;
}

/** These keep the keys and the clipboard while they have the focus. */
const others = "input, textarea, select, video, audio, .float";

/**
 * Handles typing, pasting and dropping anywhere, while the channel is active and no dialog is open. Returns whether files are being dragged
 * over the page.
 */
export function useGlobalInput(channel: Id, input: Input): boolean {
  const [isOver, setOver] = useState(false);
  const latest = useRef(input);
  latest.current = input;
  useEffect(() => {
    const end = new AbortController();
    const on = <K extends keyof DocumentEventMap>(name: K, take: (event: DocumentEventMap[K]) => void) =>
      document.addEventListener(
        name,
        (event) => (isActiveChannel(channel) && !document.querySelector("dialog:modal") ? take(event) : setOver(false)),
        end,
      );
    const takeFiles = (event: Event, { files, items }: DataTransfer) => {
      event.preventDefault();
      const entries = [...items].map((item) => item.webkitGetAsEntry());
      const folders = entries.flatMap((entry) => (entry?.isDirectory ? entry.name : []));
      latest.current.onFiles(
        [...files].filter(({ name }) => !folders.includes(name)),
        folders,
      );
    };
    on("keydown", (event) => {
      // The field gets the focus before the browser writes the character.
      if (isCharacter(event) && !event.defaultPrevented && !isWithin(event, others)) latest.current.onText?.();
    });
    on("paste", (event) => {
      const clip = event.clipboardData;
      const isInField = isWithin(event, ".composer > .line textarea");
      if (!clip || (isWithin(event, others) && !isInField)) return;
      const text = clip.getData("text/plain");
      if (filesPasted({ text, files: [...clip.files] }).length > 0) takeFiles(event, clip);
      else if (text && !isInField) {
        event.preventDefault();
        latest.current.onText?.(text);
      }
    });
    on("dragover", (event) => {
      if (!hasFiles(event)) return;
      event.preventDefault();
      setOver(true);
    });
    on("dragleave", (event) => event.relatedTarget === null && setOver(false));
    on("drop", (event) => {
      setOver(false);
      if (event.dataTransfer && hasFiles(event)) takeFiles(event, event.dataTransfer);
    });
    return () => end.abort();
  }, [channel]);
  return isOver;
}
