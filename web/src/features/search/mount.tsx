import { useEffect, useRef } from "react";
import { searchStrings } from "strings/search";
import { isForum, isPost } from "../../core/model/types";
import { client } from "../../core/start";
import { lazy } from "../../ui/boundary";
import { Icon } from "../../ui/icon";
import { keysText } from "../../ui/keys-text";
import { isForPage, isShortcut, shortcuts } from "../../ui/shortcuts";
import { useStrings } from "../../ui/strings";
import { tooltip } from "../../ui/tooltip";
import { mount, panel } from "../slots/slots";
import type { Origin } from "./request";

const Search = lazy(() => import("./search").then((module) => module.Search));

/** Opens the search beside the channel. */
function SearchButton({ guild, channel }: Origin) {
  const t = useStrings(searchStrings);
  const button = useRef<HTMLButtonElement>(null);
  const close = () => {
    panel.set(null);
    document.querySelector<HTMLElement>(".search-button")?.focus();
  };
  const open = () => {
    const here = client.store.channels.peek(channel);
    const forum = isForum(here) ? channel : (isPost(here) && here?.parent_id) || undefined;
    panel.set(<Search key={forum ?? guild ?? channel} origin={{ guild, channel, forum }} onClose={close} />);
    document.querySelector<HTMLElement>(".search-panel input")?.focus();
  };
  useEffect(() => {
    // The list holds only the messages in view, so the browser's own search would find little.
    const key = (event: KeyboardEvent) => {
      if (!isShortcut(event, "search") || !isForPage(event)) return;
      event.preventDefault();
      button.current?.click();
    };
    addEventListener("keydown", key);
    return () => removeEventListener("keydown", key);
  }, []);
  return (
    <button
      ref={button}
      type="button"
      className="find search-button"
      {...tooltip(t.search, shortcuts.search)}
      onClick={open}
    >
      <Icon name="search" />
      <span>{t.short}</span>
      <kbd>{keysText(shortcuts.search)}</kbd>
    </button>
  );
}

mount("search", SearchButton);
