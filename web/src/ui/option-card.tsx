import { Icon, type IconName } from "./icon";

interface OptionCardProps {
  icon: IconName;
  title: string;
  hint: string;
  first?: boolean;
  onClick(): void;
}

/** One of a few large choices. Its parent has the class `ways`. */
export function OptionCard({ icon, title, hint, first, onClick }: OptionCardProps) {
  return (
    <button type="button" className="way" onClick={onClick} data-autofocus={first || undefined}>
      <Icon name={icon} />
      <span>
        <b>{title}</b>
        <small>{hint}</small>
      </span>
      <Icon name="forward" />
    </button>
  );
}
