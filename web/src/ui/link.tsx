import type { AnchorHTMLAttributes, MouseEvent, ReactNode, Ref } from "react";
import { goBack, navigate } from "./router";

interface LinkProps extends Omit<AnchorHTMLAttributes<HTMLAnchorElement>, "href"> {
  /** A path within the app, from core/routes.ts. */
  to: string;
  /** It closes the page, as a back arrow does. */
  isBack?: boolean;
  children: ReactNode;
  ref?: Ref<HTMLAnchorElement>;
}

/** A real `<a>` that navigates without a page load. */
export function Link({ to, isBack, onClick, children, ...rest }: LinkProps) {
  const press = (event: MouseEvent<HTMLAnchorElement>) => {
    onClick?.(event);
    const elsewhere = event.ctrlKey || event.metaKey || event.shiftKey || event.altKey || event.button !== 0;
    if (event.defaultPrevented || elsewhere) return;
    event.preventDefault();
    (isBack ? goBack : navigate)(to);
  };
  return (
    <a {...rest} href={to} onClick={press}>
      {children}
    </a>
  );
}
