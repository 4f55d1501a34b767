import { useEffect, useRef } from "react";
import { searchWords } from "words/search";
import { lazily } from "../../ui/boundary";
import { Icon } from "../../ui/icon";
import { useWords } from "../../ui/strings";
import { tip } from "../../ui/tooltip";
import { mount, panel } from "../slots/slots";
import type { Scope } from "./choices";

const Search = lazily(() => import("./search").then((room) => room.Search));

/** Opens the search beside the channel. */
function SearchButton({ guild, channel }: Scope) {
  const words = useWords(searchWords);
  const button = useRef<HTMLButtonElement>(null);
  const close = () => {
    panel.set(null);
    document.querySelector<HTMLElement>(".search-button")?.focus();
  };
  const open = () => {
    panel.set(<Search key={guild ?? channel} scope={{ guild, channel }} onClose={close} />);
    document.querySelector<HTMLElement>(".search-panel input")?.focus();
  };
  useEffect(() => {
    // The list holds only the messages in view, so the browser's own search would find little.
    const key = (event: KeyboardEvent) => {
      if (
        event.key !== "f" ||
        event.altKey ||
        !(event.ctrlKey || event.metaKey) ||
        document.querySelector("dialog[open]")
      )
        return;
      event.preventDefault();
      button.current?.click();
    };
    addEventListener("keydown", key);
    return () => removeEventListener("keydown", key);
  }, []);
  return (
    <button ref={button} type="button" className="find search-button" {...tip(words.search, "Ctrl+F")} onClick={open}>
      <Icon name="search" />
      <span>{words.short}</span>
      <kbd>{words.shortcut}</kbd>
    </button>
  );
}

mount("search", SearchButton);
