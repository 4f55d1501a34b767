import { type KeyPress, keyName } from "./key-name";

/**
 * All shortcuts as `keyName` names them, in the order of the list under Ctrl+/. Spaces separate several for one action. They are Discord's,
 * as far as browsers leave them to a page. None has Alt with a character, because AltGr and a Mac's Option write other characters.
 */
export const shortcuts = {
  jump: "Ctrl+K",
  inbox: "Ctrl+I",
  settingsKey: "Ctrl+,",
  keysKey: "Ctrl+/",
  channel: "Alt+ArrowUp Alt+ArrowDown",
  unreadChannel: "Alt+Shift+ArrowUp Alt+Shift+ArrowDown",
  guild: "Ctrl+Alt+ArrowUp Ctrl+Alt+ArrowDown",
  readGuild: "Shift+Escape",
  post: "Alt+PageUp Alt+PageDown",
  closePost: "Alt+End",
  closeDuplicate: "Alt+Shift+End",
  move: "Alt+ArrowUp Alt+ArrowDown",
  list: "ArrowUp ArrowDown",
  mute: "Ctrl+Shift+M",
  deafen: "Ctrl+Shift+D",
  close: "Escape",
  inboxRead: "Escape",
  inboxUndo: "Ctrl+Z",

  // From here on, the list has the heading "Messages".
  send: "Enter",
  submit: "Ctrl+Enter",
  write: "Shift+Enter",
  bold: "Ctrl+B",
  italics: "Ctrl+I",
  underline: "Ctrl+U",
  undo: "Ctrl+Z",
  redo: "Ctrl+Shift+Z Ctrl+Y",
  edit: "ArrowUp",
  walk: "ArrowUp ArrowDown",
  reply: "R",
  react: "+",
  forward: "F",
  editMessage: "E",
  remove: "Backspace",
  readChannel: "Escape",
  scroll: "PageUp PageDown",
  firstUnread: "Shift+PageUp",
  emoji: "Ctrl+E",
  gifs: "Ctrl+G",
  stickers: "Ctrl+S",
  pins: "Ctrl+P",
  members: "Ctrl+U",
  search: "Ctrl+F",
  upload: "Ctrl+Shift+U",
};

export type Shortcut = keyof typeof shortcuts;

const byKeys = new Map<string, Shortcut[]>();
for (const [id, all] of Object.entries(shortcuts)) {
  for (const keys of all.split(" ")) byKeys.set(keys, [...(byKeys.get(keys) ?? []), id as Shortcut]);
}

/** The shortcuts that a press can mean. The element that has the focus gets the event first, and so decides. */
export const shortcutsOf = (press: KeyPress): readonly Shortcut[] => byKeys.get(keyName(press)) ?? [];

export const isShortcut = (press: KeyPress, id: Shortcut): boolean => shortcutsOf(press).includes(id);

/** The event is for a shortcut of the whole page, unless something has taken it or a dialog is open. */
export const isForPage = (event: KeyboardEvent): boolean =>
  !event.defaultPrevented && !document.querySelector("dialog:modal");
