import { type ImgHTMLAttributes, type ReactNode, useState } from "react";
import { Cell } from "../core/reactive";
import { useBrokenImage } from "./broken-image";
import { useValue } from "./value";

/** Whether the system or the person's settings ask for reduced motion. */
export const reducesMotion = new Cell(false);

interface Props extends ImgHTMLAttributes<HTMLImageElement> {
  /** What is shown from a failed download until a retry succeeds, by default the `alt` text. An `onError` replaces both. */
  fallback?: ReactNode;
}

/** A picture of this server. With reduced motion it shows its first frame, and plays only under the pointer or after a tap. */
export function AnimatedImage({ src, srcSet, alt, fallback, ...rest }: Props) {
  const isReduced = useValue(() => reducesMotion.get(), []);
  const [isPlaying, setPlaying] = useState(false);
  const [isBroken, onError] = useBrokenImage(src);
  if (isBroken) return fallback === undefined ? <img {...rest} alt={alt} /> : fallback;
  const source = (url: string | undefined) =>
    isReduced && !isPlaying
      ? url?.replace(/^\S+/, (path) => `${path}${path.includes("?") ? "&" : "?"}animated=false`)
      : url;
  const handlers = isReduced && { onMouseMove: () => setPlaying(true), onMouseLeave: () => setPlaying(false) };
  return <img onError={onError} {...rest} {...handlers} srcSet={source(srcSet)} src={source(src)} alt={alt} />;
}
