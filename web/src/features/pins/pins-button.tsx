import { useState } from "react";
import { pinWords } from "words/pin";
import type { Id } from "../../core/model/types";
import { lazily, Part } from "../../ui/boundary";
import { Tool } from "../../ui/button";
import { useWords } from "../../ui/strings";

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
