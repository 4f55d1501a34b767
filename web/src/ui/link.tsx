import type { AnchorHTMLAttributes, MouseEvent, ReactNode, Ref } from "react";
import { navigate } from "./router";

interface LinkProps extends Omit<AnchorHTMLAttributes<HTMLAnchorElement>, "href"> {
  /** A path within the app, from core/routes.ts. */
  to: string;
  children: ReactNode;
  ref?: Ref<HTMLAnchorElement>;
}

/** A real `<a>` that navigates without a page load. */
export function Link({ to, onClick, children, ...rest }: LinkProps) {
  const press = (event: MouseEvent<HTMLAnchorElement>) => {
    onClick?.(event);
    const elsewhere = event.ctrlKey || event.metaKey || event.shiftKey || event.altKey || event.button !== 0;
    if (event.defaultPrevented || elsewhere) return;
    event.preventDefault();
    navigate(to);
  };
  return (
    <a {...rest} href={to} onClick={press}>
      {children}
    </a>
  );
}
