import type { Id } from "../../core/model/types";

/** A piece of a line of text. */
export type Inline =
  | { readonly type: "text"; readonly text: string }
  | { readonly type: "strong" | "em" | "underline" | "strike" | "spoiler"; readonly inside: readonly Inline[] }
  | { readonly type: "code"; readonly text: string }
  /** `asks`: the text names another address than the one it leads to. */
  | { readonly type: "link"; readonly url: string; readonly inside: readonly Inline[]; readonly asks: boolean }
  | { readonly type: "user" | "role" | "channel"; readonly id: Id }
  | { readonly type: "everyone"; readonly text: "@everyone" | "@here" }
  | { readonly type: "emoji"; readonly id: Id; readonly name: string; readonly animated: boolean }
  /** `seconds` since 1970; `style` is one of Discord's letters. */
  | { readonly type: "time"; readonly seconds: number; readonly style: string };

/** A token that stands on lines of its own. */
export type Block =
  | { readonly type: "paragraph"; readonly inside: readonly Inline[] }
  | { readonly type: "heading"; readonly level: 1 | 2 | 3; readonly inside: readonly Inline[] }
  | { readonly type: "subtext"; readonly inside: readonly Inline[] }
  | { readonly type: "fence"; readonly language: string; readonly text: string }
  | { readonly type: "quote"; readonly inside: readonly Block[] }
  /** `start`: the first number; undefined in a list of points. */
  | { readonly type: "list"; readonly start: number | undefined; readonly items: readonly (readonly Block[])[] };
