/**
 * The path of a file of this server. Its address begins with the server's public name; where a page was opened by another one, as in the local
 * network, that name may lead nowhere, and pages may not show what comes from there.
 */
export function pathOf(url: string): string {
  // Two slashes in front would name another host.
  return URL.canParse(url) ? new URL(url).pathname.replace(/^\/+/, "/") : url;
}

/** The address of a copy that fits a box. `url` is that of an attachment, or a `proxy_url`. */
export function resized(url: string, { width, height }: { width: number; height: number }, density = 1): string {
  return `${pathOf(url)}?width=${width * density}&height=${height * density}&format=webp`;
}

/** The attributes of an `<img>` that is shown in a box of CSS pixels. */
export function sources(url: string, box: { width: number; height: number }): { src: string; srcSet: string } {
  return { src: resized(url, box), srcSet: `${resized(url, box, 2)} 2x` };
}
