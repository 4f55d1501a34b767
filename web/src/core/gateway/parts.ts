import type { Id } from "../model/types";

/** A new part, which is its hash and then its content, or a run of the claim's parts. */
type Entry = string | [first: number, count: number];

/** The parts of one kind of event. Other versions of the client read these fields. */
export interface Held {
  readonly seed: number;
  readonly parts: readonly string[];
  /** The guilds and channels that they tell of. */
  readonly ids: readonly Id[];
}

export const partKinds = ["READY", "MEMBER_LIST_UPDATE", "GUILD_MEMBERS_CHUNK"] as const;
export type PartKind = (typeof partKinds)[number];

const hashLength = 8;
/** The server's limit. */
const maxClaimed = 4096;
/** Members come in many small chunks, so the parts of earlier ones stay, up to this many. */
const maxMemberParts = 80;

/** Keeps large events as they came, so that the server sends only what differs (docs/api/extensions.md, "Returning"). It has no I/O. */
export class HeldParts {
  readonly byKind = new Map<PartKind, Held>();
  /** What the claims named to which an event may still refer, oldest first. */
  #claims: { kind: PartKind; nonce: number; held: Held }[] = [];
  #nonces = 0;

  /** Returns the `parts` of a request. */
  claim(kind: PartKind): { seed: number; nonce: number; hashes: string } {
    const held = this.byKind.get(kind) ?? nothing();
    this.byKind.set(kind, held);
    const nonce = this.#claims.find((claim) => claim.held === held)?.nonce;
    if (!nonce) this.#claims.push({ kind, nonce: ++this.#nonces, held });
    const hashes = held.parts.slice(0, maxClaimed).map((part) => part.slice(0, hashLength));
    return { seed: held.seed, nonce: nonce ?? this.#nonces, hashes: hashes.join("") };
  }

  /** Returns an event's own `d`. Throws if the parts do not add up to one. */
  take(t: string, d: unknown): unknown {
    const kind = (t === "GUILD_CREATE" ? "READY" : t) as PartKind;
    const sent = partKinds.includes(kind) && (d as { parts?: { nonce: number; text: Entry[]; values: Entry[] } }).parts;
    if (!sent) return d;
    this.#claims = this.#claims.filter((claim) => claim.kind !== kind || claim.nonce >= sent.nonce);
    const claimed = this.#claims.find(({ nonce }) => nonce === sent.nonce)?.held ?? nothing();
    const resolve = (entries: Entry[]) =>
      entries.flatMap((one) => (typeof one === "string" ? one : claimed.parts.slice(one[0], one[0] + one[1])));
    const [text, values] = [resolve(sent.text), resolve(sent.values)];
    const fillings = contentOf(values).split(",");
    let next = 0;
    const whole = JSON.parse(contentOf(text).replace(/\f/g, () => fillings[next++] ?? ""));

    let [parts, ids] = [[...text, ...values], idsIn(whole)];
    const former = this.byKind.get(kind);
    if (former?.seed === claimed.seed && (t === "GUILD_CREATE" || t === "GUILD_MEMBERS_CHUNK")) {
      const limit = kind === "READY" ? undefined : Math.max(parts.length, maxMemberParts);
      parts = [...new Set([...parts, ...former.parts])].slice(0, limit);
      ids = [...new Set([...ids, ...former.ids])];
    }
    this.byKind.set(kind, { seed: claimed.seed, parts, ids });
    return whole;
  }

  /** A part may begin and end anywhere, so all parts of a kind go together. */
  forget(isLost: (held: Held) => boolean): void {
    for (const [kind, held] of this.byKind) if (isLost(held)) this.byKind.delete(kind);
  }

  clear(): void {
    this.byKind.clear();
    this.#claims = [];
  }
}

function nothing(): Held {
  const [high = 0, low = 0] = crypto.getRandomValues(new Uint32Array(2));
  return { seed: (high >>> 11) * 2 ** 32 + low, parts: [], ids: [] };
}

function contentOf(parts: readonly string[]): string {
  return parts.map((part) => part.slice(hashLength)).join("");
}

type Place = { id?: Id; channel_id?: Id; guild_id?: Id } & {
  [list in "guilds" | "private_channels" | "channels" | "threads"]?: Place[];
};

function idsIn(place: Place): Id[] {
  const within = [place.guilds, place.private_channels, place.channels, place.threads].flatMap((list) => list ?? []);
  return within.flatMap(idsIn).concat(place.id ?? place.channel_id ?? place.guild_id ?? []);
}
