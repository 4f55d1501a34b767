import { helpStrings } from "strings/help";
import { Icon } from "./icon";
import { useStrings } from "./strings";
import { tooltip } from "./tooltip";

/** A page of the manual. Write it as one literal, because scripts/check-links looks for its page and anchor in docs/. */
export type HelpPath = `/help/${string}`;

/** Only packages have the manual, and manual/build then marks the page. Without it, no link is shown. */
export const hasManual = Boolean(globalThis.document?.querySelector("meta[name=manual]"));

export const helpHome: HelpPath = "/help/index.html";

export const helpIcon = "M3 10a7 7 0 1 0 14 0 7 7 0 1 0-14 0zM8 8.2a2 2 0 1 1 3 1.7c-.6.4-1 .7-1 1.4M10 13.7v.01";

/** In another tab, so that a call or a form goes on. */
const opening = (to: HelpPath) => ({ href: to, target: "_blank", rel: "noopener", hrefLang: "en" });

/** A question mark that opens a page of the manual. */
export function HelpButton({ to }: { to: HelpPath }) {
  const t = useStrings(helpStrings);
  if (!hasManual) return null;
  return (
    <a className="tool help-button" {...opening(to)} {...tooltip(t.help)}>
      <Icon name={helpIcon} />
    </a>
  );
}

/** "Learn more", after a setting or a problem that the manual explains. */
export function HelpLink({ to }: { to: HelpPath }) {
  const t = useStrings(helpStrings);
  if (!hasManual) return null;
  return (
    <a className="help-link" {...opening(to)}>
      {t.learnMore}
    </a>
  );
}
