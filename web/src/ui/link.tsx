import type { AnchorHTMLAttributes, MouseEvent, ReactNode, Ref } from "react";
import { go } from "./router";

interface LinkProps extends Omit<AnchorHTMLAttributes<HTMLAnchorElement>, "href"> {
  /** An address within the app; core/places.ts writes them. */
  to: string;
  children: ReactNode;
  ref?: Ref<HTMLAnchorElement>;
}

/** A real link, which can be copied and opened in another tab, and which goes without loading the page anew. */
export function Link({ to, onClick, children, ...rest }: LinkProps) {
  const press = (event: MouseEvent<HTMLAnchorElement>) => {
    onClick?.(event);
    const elsewhere = event.ctrlKey || event.metaKey || event.shiftKey || event.altKey || event.button !== 0;
    if (event.defaultPrevented || elsewhere) return;
    event.preventDefault();
    go(to);
  };
  return (
    <a {...rest} href={to} onClick={press}>
      {children}
    </a>
  );
}
