import { type ReactNode, useState } from "react";
import { importReviewStrings } from "strings/importReview";
import { movingStrings } from "strings/moving";
import { Button } from "../../../ui/button";
import { Dialog } from "../../../ui/dialog";
import { useStrings } from "../../../ui/strings";
import { tryOrToast } from "../../../ui/toast";
import { sendInTurn } from "../in-turn";
import { Saving } from "../parts";

/** A step's place in the review. */
export interface StepProps {
  number: number;
  total: number;
  onBack: (() => void) | undefined;
  onNext(): void;
  onClose(): void;
}

type Progress = { done: number; total: number } | undefined;

/** Saves many changes, one round after the other. That goes on when the dialog closes; a failure ends it, and shows as a toast. */
export function useSaving(width = 1) {
  const t = useStrings(importReviewStrings);
  const [progress, setProgress] = useState<Progress>();
  const save = <T,>(rounds: readonly (readonly T[])[], send: (item: T) => Promise<unknown>) =>
    tryOrToast(t.notSaved, async () => {
      const total = rounds.flat().length;
      let earlier = 0;
      try {
        for (const round of rounds) {
          await sendInTurn(round, send, (done) => setProgress({ done: earlier + done, total }), { width });
          earlier += round.length;
        }
      } finally {
        setProgress(undefined);
      }
    });
  return [progress, save] as const;
}

interface FrameProps extends StepProps {
  title: string;
  /** Takes the place of the children, which would be drawn anew after every request. */
  progress?: Progress;
  children: ReactNode;
}

export function Step({ title, number, total, progress, onBack, onNext, onClose, children }: FrameProps) {
  const t = useStrings(importReviewStrings);
  const { back } = useStrings(movingStrings);
  return (
    <Dialog title={title} className="review" wide ignoreBackdrop onClose={onClose}>
      {progress ? <Saving {...progress} /> : children}
      <div className="answers">
        <small>{t.step({ number, total })}</small>
        {onBack && (
          <Button kind="plain" disabled={Boolean(progress)} onClick={onBack}>
            {back}
          </Button>
        )}
        <Button busy={Boolean(progress)} onClick={onNext}>
          {number === total ? t.finish : t.next}
        </Button>
      </div>
    </Dialog>
  );
}
