import { Cell } from "../reactive";

/** Opens the browser's dialog for installing the app, while the browser offers that. */
export const installPrompt = new Cell<(() => void) | null>(null);

// The event may come before the features have loaded.
addEventListener("beforeinstallprompt", (event) =>
  installPrompt.set(() => {
    installPrompt.set(null);
    (event as Event & { prompt(): void }).prompt();
  }),
);
