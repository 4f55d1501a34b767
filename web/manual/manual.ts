// The script of the manual's pages. It runs before they are drawn, so that they begin in the right theme.
import { browserStorage } from "../src/core/storage";
import { type Entry, type Hit, search } from "./search";

const maxHits = 30;

/** Takes the theme that app/appearance.ts has saved. */
function followTheme(): void {
  const dark = matchMedia("(prefers-color-scheme: dark)");
  const apply = () => {
    const theme = (browserStorage.getJson("flux-look") as { theme?: string } | undefined)?.theme;
    const isDark = theme === "dark" || (theme !== "light" && dark.matches);
    document.documentElement.dataset.theme = isDark ? "dark" : "light";
  };
  apply();
  dark.addEventListener("change", apply);
}

let index: Promise<Entry[]> | undefined;

/** Loads the index once. After a failure, the next search asks again. */
function loadIndex(): Promise<Entry[] | undefined> {
  index ??= fetch("/help/search/search_index.json").then(async (response) => (await response.json()).docs);
  return index.catch(() => {
    index = undefined;
    return undefined;
  });
}

function element<Name extends keyof HTMLElementTagNameMap>(name: Name, ...children: (Node | string)[]) {
  const made = document.createElement(name);
  made.append(...children);
  return made;
}

function row({ location, title, excerpt: [before, match, after] }: Hit): HTMLElement {
  const link = element("a", title);
  link.href = `/help/${location}`;
  return element("li", link, element("p", before, element("mark", match), after));
}

function summary(hits: readonly Hit[] | undefined): string {
  if (!hits) return "Could not load the search. Check your connection, and type again.";
  if (hits.length > maxHits) return `The best ${maxHits} of ${hits.length} results`;
  return hits.length === 1 ? "1 result" : `${hits.length || "No"} results`;
}

/** Shows results in the place of the page while the field has text. */
function offerSearch(): void {
  const field = document.getElementById("query") as HTMLInputElement;
  const status = document.getElementById("search-status") as HTMLElement;
  const results = document.getElementById("search-results") as HTMLElement;
  const update = async () => {
    const entries = field.value.trim() ? await loadIndex() : [];
    const hits = entries && search(entries, field.value);
    results.hidden = !field.value.trim();
    results.replaceChildren(...(hits ?? []).slice(0, maxHits).map(row));
    status.textContent = results.hidden ? "" : summary(hits);
  };
  field.addEventListener("input", () => update().then(() => scrollTo(0, 0)));
  field.addEventListener("keydown", ({ key, isComposing }) => {
    if (key === "Enter" && !isComposing) results.querySelector("a")?.click();
  });
  // A link to a section of this page loads nothing, so the page has to be shown before the browser scrolls.
  document.addEventListener("click", ({ target, ctrlKey, metaKey, shiftKey }) => {
    if (ctrlKey || metaKey || shiftKey || (target as Element).closest("a")?.pathname !== location.pathname) return;
    field.value = "";
    status.textContent = "";
    results.hidden = true;
  });
  // The browser fills the field again when somebody comes back from a result.
  addEventListener("pageshow", update);
}

followTheme();
addEventListener("DOMContentLoaded", offerSearch);
