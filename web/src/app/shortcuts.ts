import { useEffect } from "react";
import { showOverlay } from "../core/overlays";
import { routePath } from "../core/routes";
import { navigate } from "../ui/router";

/** The shortcuts that work on every screen. Those of a channel are in features/shortcuts. */
export function useGlobalShortcuts(): void {
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const isCommand = (event.ctrlKey || event.metaKey) && !event.altKey && !event.shiftKey;
      if (!isCommand || event.defaultPrevented || document.querySelector("dialog:modal")) return;
      if (event.key.toLowerCase() === "k") showOverlay({ type: "jump" });
      else if (event.key === ",") navigate(routePath({ at: "settings" }));
      else if (event.key === "/") showOverlay({ type: "keys" });
      else return;
      event.preventDefault();
    };
    document.addEventListener("keydown", onKeyDown);
    return () => document.removeEventListener("keydown", onKeyDown);
  }, []);
}
