import { useEffect } from "react";
import { show } from "../core/overlays";
import { addressOf } from "../core/routes";
import { go } from "../ui/router";

/** The shortcuts that work on every screen, from its first moment. Those of a channel are in features/shortcuts. */
export function useKeys(): void {
  useEffect(() => {
    const press = (event: KeyboardEvent) => {
      const isCommand = (event.ctrlKey || event.metaKey) && !event.altKey && !event.shiftKey;
      if (!isCommand || event.defaultPrevented || document.querySelector("dialog:modal")) return;
      if (event.key.toLowerCase() === "k") show({ what: "jump" });
      else if (event.key === ",") go(addressOf({ at: "settings" }));
      else if (event.key === "/") show({ what: "keys" });
      else return;
      event.preventDefault();
    };
    document.addEventListener("keydown", press);
    return () => document.removeEventListener("keydown", press);
  }, []);
}
