import { useRef } from "react";
import { messageStrings } from "strings/message";
import { formatDay } from "../../core/i18n/times";
import { idAt } from "../../core/model/ids";
import type { Id } from "../../core/model/types";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { useChannelContext } from "./channel-context";

/** The line where a day begins. A press asks for another day, and leads there. */
export function DateDivider({ time }: { time: number }) {
  const context = useChannelContext();
  const t = useStrings(messageStrings);
  const text = useValue(() => formatDay(time), [time]);
  const field = useRef<HTMLInputElement>(null);
  return (
    <div className="day">
      <button type="button" title={t.toDay} onClick={() => field.current?.showPicker()}>
        {text}
      </button>
      <input
        ref={field}
        type="date"
        tabIndex={-1}
        aria-label={t.toDay}
        max={dateText(Date.now())}
        onChange={({ target }) => target.value && context.jumpTo(startOf(target.value))}
      />
    </div>
  );
}

/** The cursor at the person's own midnight of a day such as "2026-12-17"; a date without a time would be read as UTC. */
export function startOf(date: string): Id {
  return idAt(Date.parse(`${date}T00:00`));
}

/** A moment's day as a date field takes it. */
export function dateText(time: number): string {
  const date = new Date(time);
  const two = (number: number) => String(number).padStart(2, "0");
  return `${date.getFullYear()}-${two(date.getMonth() + 1)}-${two(date.getDate())}`;
}
