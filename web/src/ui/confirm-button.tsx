import type { ReactNode } from "react";
import { Button } from "./button";
import { ConfirmDialog } from "./dialog";
import { openDialog } from "./dialog-host";
import type { IconName } from "./icon";

interface ConfirmButtonProps {
  icon: IconName;
  /** The button's label. */
  label: string;
  title: string;
  /** The action's name in the question; defaults to the label. */
  confirmLabel?: string;
  danger?: boolean;
  onConfirm: () => unknown;
  /** The explanation of the action's effect. */
  children: ReactNode;
}

/** A button that asks for confirmation before an irreversible action. */
export function ConfirmButton({
  icon,
  label,
  title,
  confirmLabel = label,
  danger,
  onConfirm,
  children,
}: ConfirmButtonProps) {
  const confirm = () =>
    openDialog((close) => (
      <ConfirmDialog
        title={title}
        confirmLabel={confirmLabel}
        onConfirm={onConfirm}
        onClose={close}
        {...(danger ? { danger } : {})}
      >
        {children}
      </ConfirmDialog>
    ));
  return (
    <Button kind="plain" className={danger ? "danger" : ""} icon={icon} onClick={confirm}>
      {label}
    </Button>
  );
}
