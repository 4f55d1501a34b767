import { useEffect } from "react";
import { Cell } from "../core/reactive";

/** The title of the open screen. */
export const title = new Cell("");

/** Names the page while the view is there: in the browser's tab, and to screen readers. */
export function useTitle(name: string | undefined): void {
  useEffect(() => {
    if (name) title.set(name);
  }, [name]);
}
