import type { CSSProperties } from "react";

export const hexColor = (color: number): string => `#${color.toString(16).padStart(6, "0")}`;

/** Props that give a text a role's colour, adjusted for contrast in the current theme (base.css). 0 is no colour. */
export function roleColorProps(color: number): { className?: string; style?: CSSProperties } {
  if (!color) return {};
  const style = { "--tint": hexColor(color) } as CSSProperties;
  return { className: "tinted", style };
}
