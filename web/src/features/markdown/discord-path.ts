/** The path that a link to Discord would have on this server. Undefined for another host. */
export function discordPath({ host, pathname, search }: URL): string | undefined {
  if (/^(cdn\.discordapp\.com|media\.discordapp\.net)$/.test(host)) {
    return isFilePath(pathname) ? pathname + search : undefined;
  }
  const isApp = /^((www|ptb|canary)\.)?discord(app)?\.com$/.test(host);
  if (!isApp && host !== "discord.gg") return undefined;
  const code = (isApp ? /^\/invite\/(\w+)\/?$/ : /^(?:\/invite)?\/(\w+)\/?$/).exec(pathname)?.[1];
  if (code) return `/invite/${code}`;
  if (!isApp) return undefined;
  if (/^(\/api(\/v\d+)?)?\/oauth2\/authorize\/?$/.test(pathname)) return `/oauth2/authorize${search}`;
  return /^\/(channels|users|events)\//.test(pathname) ? pathname.replace(/^\/users/, "/people") : undefined;
}

/** Whether the server answers a path with a file, not with the client. */
export function isFilePath(path: string): boolean {
  return /^\/(attachments|avatars|banners|emojis|stickers|embed|guilds|guild-events|(\w+-)?icons)\//.test(path);
}
