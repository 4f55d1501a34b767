import { type ReactNode, useState } from "react";
import { dueTimeStrings } from "strings/dueTime";
import { errorMessage } from "../core/i18n/error-messages";
import { formatDayAndTime, formatFullDate, now } from "../core/i18n/times";
import { Button } from "./button";
import { Dialog } from "./dialog";
import { farthest, presets, toField } from "./due-time";
import { Field } from "./field";
import { useStrings } from "./strings";
import { useValue } from "./value";

interface TimeDialogProps {
  title: string;
  confirmLabel: string;
  /** The words before the reason of a failure. */
  failed: string;
  /** The time that stands. */
  initial?: number | undefined;
  /** Gets the time in ISO 8601. The dialog closes when it has succeeded. */
  onConfirm(time: string): Promise<unknown>;
  onClose(): void;
  /** What the time is for. */
  children?: ReactNode;
}

const hour = 3_600_000;

/** Asks for a time in the future: one press on a preset, or a date and time in the device's zone. */
export function TimeDialog({ title, confirmLabel, failed, initial, onConfirm, onClose, children }: TimeDialogProps) {
  const t = useStrings(dueTimeStrings);
  const present = useValue(() => now.get(), []);
  const [typed, setTyped] = useState(() => toField(initial ?? new Date(present + 2 * hour).setMinutes(0)));
  const [state, setState] = useState<{ isBusy?: boolean; invalid?: string; failure?: string }>({});
  const chosen = initial !== undefined && typed === toField(initial) ? initial : Date.parse(typed);
  const confirm = async (time: number) => {
    if (state.isBusy) return;
    if (!(time > present)) return setState({ invalid: t.past });
    if (time > present + farthest) return setState({ invalid: t.far });
    setState({ isBusy: true });
    try {
      await onConfirm(new Date(time).toISOString());
      onClose();
    } catch (error) {
      setState({ failure: `${failed}: ${errorMessage(error)}` });
    }
  };
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone.replaceAll("_", " ");
  return (
    <Dialog title={title} onClose={onClose} onSubmit={() => confirm(chosen)}>
      {children}
      <div className="time-presets">
        {presets(present).map(({ name, time }) => (
          <button key={name} type="button" onClick={() => confirm(time)}>
            <b>{t[name]}</b> <small>{formatDayAndTime(time)}</small>
          </button>
        ))}
      </div>
      <Field
        type="datetime-local"
        label={t.custom}
        hint={Number.isNaN(chosen) ? zone : `${formatFullDate(chosen)} · ${zone}`}
        error={state.invalid}
        value={typed}
        min={toField(present)}
        max={toField(present + farthest)}
        onChange={(value) => {
          setTyped(value);
          setState(({ isBusy = false }) => ({ isBusy }));
        }}
      />
      {state.failure && (
        <p className="time-failure" role="alert">
          {state.failure}
        </p>
      )}
      <div className="answers">
        <Button submit busy={state.isBusy ?? false}>
          {confirmLabel}
        </Button>
      </div>
    </Dialog>
  );
}
