import { uiStrings } from "strings/ui";
import { graphemes } from "../core/i18n/graphemes";
import { AnimatedImage } from "./animated-image";
import { useStrings } from "./strings";

export type AvatarSize = "tiny" | "little" | "normal" | "big" | "huge";

interface AvatarUser {
  id: string;
  username: string;
  global_name?: string | null;
  avatar?: string | null;
  avatar_guild?: string;
}

interface AvatarProps {
  user: AvatarUser;
  /** 18, 28, 36, 72 or 112 pixels. */
  size?: AvatarSize;
  /** Shows a dot, and says it to screen readers. Offline shows nothing. */
  status?: "online" | "idle" | "dnd" | "offline" | undefined;
}

/** A user's picture, or their initial on a colour derived from their id. It is decorative: the name is shown beside it. */
export function Avatar({ user, size = "normal", status }: AvatarProps) {
  const t = useStrings(uiStrings);
  const name = user.global_name || user.username;
  const folder = user.avatar_guild ? `/guilds/${user.avatar_guild}/users/${user.id}/avatars` : `/avatars/${user.id}`;
  return (
    <span className={`face ${size} hue${hueOf(user.id)}`}>
      <span aria-hidden="true">{firstLetter(name)}</span>
      {user.avatar && <OptionalImage url={`${folder}/${user.avatar}.webp?size=${pixels[size]}`} />}
      {status && status !== "offline" && <i className={status} />}
      {status && <span className="hidden">{`${t[status]} `}</span>}
    </span>
  );
}

/** A community's picture, or the first letters of its name. */
export function GuildIcon({
  guild,
  size = "normal",
}: {
  guild: { id: string; name: string; icon?: string | null };
  size?: AvatarSize;
}) {
  return (
    <span className={`crest ${size}`} aria-hidden="true">
      {initials(guild.name)}
      {guild.icon && <OptionalImage url={`/icons/${guild.id}/${guild.icon}.webp?size=${pixels[size]}`} />}
    </span>
  );
}

const pixels = { tiny: 64, little: 64, normal: 128, big: 256, huge: 256 };

/** An image that removes itself if it fails to load, revealing what is behind it. */
export function OptionalImage({ url }: { url: string }) {
  return <AnimatedImage src={url} alt="" draggable={false} decoding="async" fallback={null} />;
}

function hueOf(id: string): number {
  // Imported ids are of whole seconds, so their low bits are all alike. A prime mixes the others in.
  return Number(BigInt(/^\d+$/.test(id) ? id : 0) % 1009n) % 8;
}

function firstLetter(name: string): string {
  const [first = ""] = /^\w\w/.test(name) ? name : graphemes(name.trim());
  return first.toUpperCase();
}

/** "Kitchen Garden" is KG, "the 3 owls" is T3. */
export function initials(name: string): string {
  const parts = name.split(/\s+/).filter((word) => /[\p{L}\p{N}\p{Extended_Pictographic}]/u.test(word));
  return (parts.length > 1 ? parts.slice(0, 2).map(firstLetter).join("") : firstLetter(name)) || "?";
}
