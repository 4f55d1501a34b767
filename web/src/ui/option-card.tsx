import { Icon, type IconName } from "./icon";

interface WayProps {
  icon: IconName;
  title: string;
  hint: string;
  first?: boolean;
  onClick(): void;
}

/** One of a few ways to go on. Stands in an element of class `ways`. */
export function Way({ icon, title, hint, first, onClick }: WayProps) {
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
