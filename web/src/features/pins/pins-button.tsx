import { useState } from "react";
import { pinWords } from "words/pin";
import type { Id } from "../../core/model/types";
import { Tool } from "../../ui/button";
import { lazily, Part } from "../../ui/part";
import { useWords } from "../../ui/words";

const Pins = lazily(() => import("./pins").then((room) => room.Pins));

/** Opens the messages that were pinned in a channel. */
export function PinsButton({ channel }: { channel: Id }) {
  const words = useWords(pinWords);
  const [at, setAt] = useState<Element>();
  const close = () => setAt(undefined);
  return (
    <>
      <Tool
        icon="pin"
        label={words.pinned}
        shortcut="Ctrl+P"
        aria-expanded={at !== undefined}
        onClick={(event) => setAt(at ? undefined : event.currentTarget)}
      />
      {at && (
        <Part>
          <Pins channel={channel} at={at} onClose={close} />
        </Part>
      )}
    </>
  );
}
