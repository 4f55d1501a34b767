import { type FormEvent, type ReactNode, useEffect, useId, useLayoutEffect, useRef } from "react";
import { uiWords } from "words/ui";
import { useBack } from "./back";
import { Button, Tool } from "./button";
import { useFocusReturn } from "./popover";
import { useWords } from "./strings";
import { ToastsHere } from "./toast";

interface ModalProps {
  /** By Escape, or a press beside it. */
  onClose(): void;
  /** A press beside it does nothing: what it shows cannot be shown again. */
  isFirm?: boolean | undefined;
  label?: string | undefined;
  labelledBy?: string | undefined;
  className: string;
  children: ReactNode;
}

/** Something that the page waits for. Render it to open it. The element with `data-autofocus` has the focus first; it goes back when it closes. */
export function Modal({ onClose, isFirm, label, labelledBy, className, children }: ModalProps) {
  const element = useRef<HTMLDialogElement>(null);
  useFocusReturn(element);
  useBack(onClose);
  useLayoutEffect(() => {
    const dialog = element.current;
    dialog?.showModal();
    return () => dialog?.close();
  }, []);
  useEffect(() => {
    element.current?.querySelector<HTMLElement>("[data-autofocus]")?.focus();
  }, []);
  return (
    <dialog
      ref={element}
      className={className}
      aria-label={label}
      aria-labelledby={labelledBy}
      onCancel={(event) => {
        event.preventDefault();
        if (event.target === event.currentTarget) onClose();
      }}
      // A browser may close it without asking, as at a second Escape.
      onClose={(event) => {
        if (event.target === event.currentTarget) onClose();
      }}
      onMouseDown={(event) => {
        if (event.target === event.currentTarget && !isFirm) onClose();
      }}
    >
      {children}
      <ToastsHere />
    </dialog>
  );
}

interface DialogProps {
  title: string;
  /** By Escape, the cross, or a press beside it. */
  onClose(): void;
  wide?: boolean;
  isFirm?: boolean;
  /** Makes of the whole a form, sent by Enter or a button with `submit`. */
  onSubmit?: () => unknown;
  className?: string;
  children: ReactNode;
}

/** A question or a task with a title: a `Modal` as most look. */
export function Dialog({ title, onClose, wide, isFirm, onSubmit, className, children }: DialogProps) {
  const heading = useId();
  const words = useWords(uiWords);
  const inside = (
    <>
      <header>
        <h2 id={heading}>{title}</h2>
        <Tool icon="close" label={words.close} onClick={onClose} />
      </header>
      {children}
    </>
  );
  const submit = (event: FormEvent) => {
    event.preventDefault();
    event.stopPropagation();
    onSubmit?.();
  };
  return (
    <Modal
      className={`dialog ${wide ? "wide" : ""} ${className ?? ""}`}
      labelledBy={heading}
      isFirm={isFirm}
      onClose={onClose}
    >
      {onSubmit ? (
        <form className="inside" noValidate onSubmit={submit}>
          {inside}
        </form>
      ) : (
        <div className="inside">{inside}</div>
      )}
    </Modal>
  );
}

interface AskProps {
  title: string;
  /** The explanation of the action's effect. */
  children: ReactNode;
  /** The button's label: the action itself, never "OK". */
  answer: string;
  hard?: boolean;
  /** The dialog closes when it has run; when it fails, the dialog stays, and the caller says why. */
  onAnswer: () => unknown;
  onClose(): void;
}

/** A question before something that cannot be undone. */
export function Ask({ title, children, answer, hard, onAnswer, onClose }: AskProps) {
  const words = useWords(uiWords);
  return (
    <Dialog title={title} onClose={onClose}>
      {children}
      <div className="answers">
        <Button kind="plain" onClick={onClose} data-autofocus>
          {words.cancel}
        </Button>
        <Button
          kind={hard ? "hard" : "main"}
          onClick={async () => {
            if ((await onAnswer()) !== false) onClose();
          }}
        >
          {answer}
        </Button>
      </div>
    </Dialog>
  );
}
