import { useEffect, useMemo, useRef, useState } from "react";
import { messageWords } from "words/message";
import type { Id, Message } from "../../core/model/types";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { useWords } from "../../ui/strings";
import { nameableIn } from "../composer/mentionables";
import { TextBox, type TextBoxHandle } from "../composer/text-box";
import { fromWire, toWire } from "../composer/wire";
import { withNames } from "../emoji/load";
import { useRoom } from "./channel-context";

/** The text in the fields of messages that are being edited: a message that scrolls out of the page keeps its text. */
const unsaved = new Map<Id, string>();

/** The field in the place of a message's text. It is there at once: whoever presses the arrow goes on typing. */
export function EditField({ message, text: start }: { message: Message; text: string | undefined }) {
  const room = useRoom();
  const words = useWords(messageWords);
  const nameable = useMemo(() => nameableIn(room.channel), [room.channel]);
  const [text, setText] = useState(
    () => unsaved.get(message.id) ?? fromWire(start ?? message.content, nameable.get().known),
  );
  const box = useRef<TextBoxHandle>(null);
  useEffect(() => box.current?.focus(), []);

  const close = () => {
    unsaved.delete(message.id);
    room.edit(undefined);
  };
  const store = () => {
    const content = toWire(text, nameable.get().known).trim();
    close();
    if (content === message.content) return;
    if (content === "" && message.attachments.length === 0) {
      import("./lazy").then(({ askToRemove }) => askToRemove(message));
    } else {
      client.outbox.forget(message.id);
      client.outbox.edit(message, content);
    }
  };
  const latest = useRef(store);
  latest.current = store;
  const save = () => withNames(text, () => latest.current());
  return (
    <div className="edit">
      <TextBox
        ref={box}
        channel={room.channel}
        nameable={nameable}
        label={words.editLabel}
        value={text}
        onChange={(next) => {
          unsaved.set(message.id, next);
          setText(next);
        }}
        onSend={save}
        onKey={(event) => {
          if (event.key !== "Escape") return;
          event.preventDefault();
          close();
        }}
      />
      <div className="answers">
        <Button kind="quiet" onClick={close}>
          {words.cancel}
        </Button>
        <Button kind="quiet" onClick={save}>
          {words.save}
        </Button>
      </div>
    </div>
  );
}
