import type { Cell } from "../reactive";

const scriptUrl = "/sw.js";

/** Registers the service worker (worker/sw.ts) and offers updates. Plain HTTP has none; there a changed script name reveals an update. */
export class ServiceWorkerClient {
  readonly #upgrade: Cell<(() => void) | null>;
  #registration: ServiceWorkerRegistration | undefined;

  constructor(upgrade: Cell<(() => void) | null>) {
    this.#upgrade = upgrade;
  }

  async start(open: (address: string) => void): Promise<void> {
    const container = (navigator as { serviceWorker?: ServiceWorkerContainer }).serviceWorker;
    if (!container) return;
    container.addEventListener("message", ({ data }) => {
      if (typeof data?.open === "string") open(data.open);
    });
    try {
      const registration = await container.register(trustedScriptUrl(scriptUrl));
      this.#registration = registration;
      const offer = () => this.#offerUpdate(registration, container);
      offer();
      // A page that was loading while the first worker took over has been missed by it.
      void container.ready.then(({ active }) => container.controller || active?.postMessage("claim"));
      registration.addEventListener("updatefound", () => {
        registration.installing?.addEventListener("statechange", offer);
      });
    } catch {
      // The browser does not want one, as in some private windows. Everything works without it.
    }
  }

  checkForUpdate(): void {
    (this.#registration?.update() ?? this.#comparePage()).catch(() => {});
  }

  async #comparePage(): Promise<void> {
    const own = document.querySelector("script[type=module]")?.getAttribute("src");
    if (!own) return;
    const page = await (await fetch("/", { cache: "no-cache" })).text();
    // The error page of a proxy names no script at all.
    if (page.includes("/assets/") && !page.includes(own)) this.#upgrade.set(() => location.reload());
  }

  /** Shows a notification, which lives on without the page. */
  notify(title: string, options: NotificationOptions): boolean {
    if (!this.#registration?.active) return false;
    void this.#registration.showNotification(title, options).catch(() => {});
    return true;
  }

  /** Closes the notifications with this tag, also those of pushes. */
  async close(tag: string): Promise<void> {
    if (!this.#registration?.active) return;
    for (const shown of await this.#registration.getNotifications({ tag })) shown.close();
  }

  /** The first installation replaces nothing, so it offers no update. */
  #offerUpdate({ waiting }: ServiceWorkerRegistration, container: ServiceWorkerContainer): void {
    if (!waiting || !container.controller || waiting === container.controller) return;
    this.#upgrade.set(() => {
      // Another tab has asked already, so no change of the controller will follow.
      if (waiting.state !== "installed") return location.reload();
      // Only the page that asked loads anew. Others go on with the files they began with.
      container.addEventListener("controllerchange", () => location.reload(), { once: true });
      waiting.postMessage("upgrade");
    });
  }
}

/** Trusted Types require a script URL to come from a policy. */
function trustedScriptUrl(url: string): string {
  const rules = { createScriptURL: (given: string) => (given === scriptUrl ? given : "") };
  const policy = window.trustedTypes?.createPolicy("worker", rules);
  return (policy ? policy.createScriptURL(url) : url) as string;
}
