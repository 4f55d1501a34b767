import type { CSSProperties } from "react";
import type { User } from "../../core/model/types";
import { AnimatedImage } from "../../ui/animated-image";
import { hexColor } from "../../ui/tint";

/** The wide picture behind a person's face; without one, their colour. */
export function Banner({
  user,
  banner,
  color,
}: {
  user: User;
  banner?: string | null | undefined;
  color?: number | null | undefined;
}) {
  const picture = banner ?? user.banner;
  const paint = color ?? user.accent_color;
  const style = paint ? ({ "--c": hexColor(paint) } as CSSProperties) : undefined;
  return (
    <div className="banner" style={style}>
      {picture && <AnimatedImage src={`/banners/${user.id}/${picture}.webp?size=1024`} alt="" fallback={null} />}
    </div>
  );
}
