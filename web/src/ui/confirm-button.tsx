import type { ReactNode } from "react";
import { Button } from "./button";
import { Ask } from "./dialog";
import { open } from "./dialog-host";
import type { IconName } from "./icon";

interface AskButtonProps {
  icon: IconName;
  /** The button's label. */
  label: string;
  title: string;
  /** The action's name in the question; defaults to the label. */
  answer?: string;
  hard?: boolean;
  onAnswer: () => unknown;
  /** The explanation of the action's effect. */
  children: ReactNode;
}

/** A button whose deed cannot be undone: it asks first. */
export function AskButton({ icon, label, title, answer = label, hard, onAnswer, children }: AskButtonProps) {
  const ask = () =>
    open((close) => (
      <Ask title={title} answer={answer} onAnswer={onAnswer} onClose={close} {...(hard ? { hard } : {})}>
        {children}
      </Ask>
    ));
  return (
    <Button kind="plain" icon={icon} onClick={ask}>
      {label}
    </Button>
  );
}
