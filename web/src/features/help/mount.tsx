import { helpStrings } from "strings/help";
import { getStrings } from "../../core/i18n/strings";
import { HelpButton, hasManual, helpHome, helpIcon } from "../../ui/help";
import { contribute, mount } from "../slots/slots";

if (hasManual) {
  mount("header-end", () => <HelpButton to={helpHome} />);
  contribute("own-menu", () => [
    { label: getStrings(helpStrings).help, icon: helpIcon, run: () => open(helpHome, "_blank", "noopener") },
  ]);
}
