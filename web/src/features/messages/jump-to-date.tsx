import { useState } from "react";
import { messageWords } from "words/message";
import type { Id } from "../../core/model/types";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { Field } from "../../ui/field";
import { useWords } from "../../ui/strings";
import { dateText, startOf } from "./day";

/** Asks for a day to jump to. In a busy channel the nearest line between two days, which does the same, is far away. */
export function ToDay({ onChoose, onClose }: { onChoose(start: Id): void; onClose(): void }) {
  const words = useWords(messageWords);
  const today = dateText(Date.now());
  const [date, setDate] = useState(today);
  const isDay = date.length === today.length && date <= today;
  const go = () => {
    onChoose(startOf(date));
    onClose();
  };
  return (
    <Dialog title={words.toDay} onClose={onClose} onSubmit={go}>
      <Field label={words.day} type="date" data-autofocus max={today} value={date} onChange={setDate} />
      <div className="answers">
        <Button submit disabled={!isDay}>
          {words.goThere}
        </Button>
      </div>
    </Dialog>
  );
}
