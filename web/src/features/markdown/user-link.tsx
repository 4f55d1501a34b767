import type { AnchorHTMLAttributes, ReactNode } from "react";
import { parseRoute } from "../../core/routes";
import { Link } from "../../ui/link";
import { useValue } from "../../ui/value";
import { ownPath } from "./own-path";

interface UserLinkProps extends Omit<AnchorHTMLAttributes<HTMLAnchorElement>, "href"> {
  /** `http` or `https`. */
  url: string;
  children: ReactNode;
}

/** A link that a person or a bot wrote. A page of the client opens in place, and anything else in a new tab. */
export function UserLink({ url, ...rest }: UserLinkProps) {
  const path = useValue(() => ownPath(url), [url]);
  if (path && parseRoute(path).at !== "nowhere") return <Link to={path} {...rest} />;
  return <a href={path ?? url} target="_blank" rel="noopener noreferrer" {...rest} />;
}
