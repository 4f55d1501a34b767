import { useState } from "react";
import { uiWords } from "words/ui";
import { characters } from "../core/i18n/graphemes";
import { useWords } from "./strings";

export type Size = "tiny" | "little" | "normal" | "big" | "huge";

interface Person {
  id: string;
  username: string;
  global_name?: string | null;
  avatar?: string | null;
  avatar_guild?: string;
}

interface FaceProps {
  user: Person;
  /** 18, 28, 36, 72 or 112 pixels. */
  size?: Size;
  /** Shows a dot, and says it to screen readers. Offline shows nothing. */
  status?: "online" | "idle" | "dnd" | "offline" | undefined;
}

/** A person's picture, or their letter on a colour that is always theirs. The name stands beside it in text. */
export function Face({ user, size = "normal", status }: FaceProps) {
  const words = useWords(uiWords);
  const name = user.global_name || user.username;
  const folder = user.avatar_guild ? `/guilds/${user.avatar_guild}/users/${user.id}/avatars` : `/avatars/${user.id}`;
  return (
    <span className={`face ${size} hue${hueOf(user.id)}`}>
      <span aria-hidden="true">{firstLetter(name)}</span>
      {user.avatar && <Picture url={`${folder}/${user.avatar}.webp?size=${pixels[size]}`} />}
      {status && status !== "offline" && <i className={status} />}
      {status && <span className="hidden">{`${words[status]} `}</span>}
    </span>
  );
}

/** A community's picture, or the first letters of its name. */
export function Crest({
  guild,
  size = "normal",
}: {
  guild: { id: string; name: string; icon?: string | null };
  size?: Size;
}) {
  return (
    <span className={`crest ${size}`} aria-hidden="true">
      {initials(guild.name)}
      {guild.icon && <Picture url={`/icons/${guild.id}/${guild.icon}.webp?size=${pixels[size]}`} />}
    </span>
  );
}

const pixels = { tiny: 64, little: 64, normal: 128, big: 256, huge: 256 };

/** A picture that gives way to what lies below it when it cannot be loaded. */
export function Picture({ url }: { url: string }) {
  const [broken, setBroken] = useState<string>();
  if (broken === url) return null;
  return <img src={url} alt="" draggable={false} decoding="async" onError={() => setBroken(url)} />;
}

function hueOf(id: string): number {
  // The low digits of a snowflake count messages, the ones above them time: both differ between people.
  return Number(BigInt.asUintN(32, BigInt(/^\d+$/.test(id) ? id : 0) >> 22n) % 8n);
}

function firstLetter(name: string): string {
  const [first = ""] = /^\w\w/.test(name) ? name : characters(name.trim());
  return first.toUpperCase();
}

/** "Kitchen Garden" is KG, "the 3 owls" is T3. */
export function initials(name: string): string {
  const parts = name.split(/\s+/).filter((word) => /[\p{L}\p{N}\p{Extended_Pictographic}]/u.test(word));
  return (parts.length > 1 ? parts.slice(0, 2).map(firstLetter).join("") : firstLetter(name)) || "?";
}
