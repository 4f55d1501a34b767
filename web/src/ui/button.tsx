import type { ButtonHTMLAttributes, MouseEvent, ReactNode, Ref } from "react";
import { useState } from "react";
import { Icon, type IconName } from "./icon";
import { tip } from "./tooltip";

type Native = Omit<ButtonHTMLAttributes<HTMLButtonElement>, "onClick" | "type">;

interface ButtonProps extends Native {
  /** `main`: the one full blue button of a screen. `hard`: it takes something away for good. `quiet`: words alone. */
  kind?: "main" | "plain" | "hard" | "quiet";
  icon?: IconName;
  /** Sends the form that it stands in. */
  submit?: boolean;
  busy?: boolean;
  /** While a returned promise runs, the button shows it and takes no second press. */
  onClick?: (event: MouseEvent<HTMLButtonElement>) => unknown;
  children: ReactNode;
  ref?: Ref<HTMLButtonElement>;
}

export function Button({ kind = "main", icon, submit, busy, onClick, children, className, ...rest }: ButtonProps) {
  const [runs, press] = useRunning(onClick);
  const waits = busy || runs;
  return (
    <button
      {...rest}
      type={submit ? "submit" : "button"}
      className={`button ${kind} ${className ?? ""}`}
      aria-busy={waits || undefined}
      aria-disabled={waits || undefined}
      onClick={waits ? (event) => event.preventDefault() : press}
    >
      {icon && !waits && <Icon name={icon} />}
      {children}
    </button>
  );
}

interface ToolProps extends Native {
  icon: IconName;
  /** The button's purpose: the name for screen readers, and the tip under the pointer. */
  label: string;
  /** As people read it: "Ctrl+K". */
  shortcut?: string;
  onClick?: (event: MouseEvent<HTMLButtonElement>) => unknown;
  children?: ReactNode;
  ref?: Ref<HTMLButtonElement>;
}

/** A button that is only an icon. */
export function Tool({ icon, label, shortcut, className, onClick, children, ...rest }: ToolProps) {
  const [runs, press] = useRunning(onClick);
  return (
    <button
      {...rest}
      {...tip(label, shortcut)}
      type="button"
      className={`tool ${className ?? ""}`}
      aria-busy={runs || undefined}
      onClick={runs ? undefined : press}
    >
      <Icon name={icon} />
      {children}
    </button>
  );
}

function useRunning(run: ((event: MouseEvent<HTMLButtonElement>) => unknown) | undefined) {
  const [runs, setRuns] = useState(false);
  const press = (event: MouseEvent<HTMLButtonElement>) => {
    const result = run?.(event);
    if (!(result instanceof Promise)) return;
    setRuns(true);
    const end = () => setRuns(false);
    result.then(end, end);
  };
  return [runs, press] as const;
}
