import { actionReasonsStrings } from "strings/actionReasons";
import { addErrorMessages } from "../../core/i18n/error-messages";

// Several features share these errors, and nothing on the first screen causes them.
addErrorMessages(actionReasonsStrings);
