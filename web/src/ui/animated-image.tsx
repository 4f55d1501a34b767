import { type ImgHTMLAttributes, useState } from "react";
import { Cell } from "../core/reactive";
import { useValue } from "./value";

/** Whether the system or the person's settings ask for reduced motion. */
export const reducesMotion = new Cell(false);

/** A picture of this server. With reduced motion it shows its first frame, and plays only under the pointer or after a tap. */
export function AnimatedImage({ src, srcSet, alt, ...rest }: ImgHTMLAttributes<HTMLImageElement>) {
  const isReduced = useValue(() => reducesMotion.get(), []);
  const [isPlaying, setPlaying] = useState(false);
  const source = (url: string | undefined) =>
    isReduced && !isPlaying
      ? url?.replace(/^\S+/, (path) => `${path}${path.includes("?") ? "&" : "?"}animated=false`)
      : url;
  const handlers = isReduced && { onMouseMove: () => setPlaying(true), onMouseLeave: () => setPlaying(false) };
  return <img {...rest} {...handlers} srcSet={source(srcSet)} src={source(src)} alt={alt} />;
}
