/** The command, or the lines of a library, that lead a bot to this server (docs/api/bots.md). */
export const libraries = ["flux bot run", "discord.py", "hikari", "disnake", "nextcord"] as const;
export type Library = (typeof libraries)[number];

/** `origin`: as people open this page, such as `https://chat.example.org`. */
export function codeFor(library: Library, origin: string): string {
  const gateway = `${origin.replace(/^http/, "ws")}/`;
  switch (library) {
    case "flux bot run":
      return `flux bot run --server ${origin} -- python bot.py`;
    case "discord.py":
      return [
        `discord.http.Route.BASE = "${origin}/api/v10"`,
        `discord.gateway.DiscordWebSocket.DEFAULT_GATEWAY = yarl.URL("${gateway}")`,
        `discord.asset.Asset.BASE = "${origin}"`,
      ].join("\n");
    case "hikari":
      return [`bot = hikari.GatewayBot(token, rest_url="${origin}/api/v10")`, `hikari.urls.CDN_URL = "${origin}"`].join(
        "\n",
      );
    case "disnake":
      return [`disnake.http.Route.BASE = "${origin}/api/v10"`, `disnake.asset.Asset.BASE = "${origin}"`].join("\n");
    case "nextcord":
      return [`nextcord.http.Route.BASE = "${origin}/api/v10"`, `nextcord.asset.Asset.BASE = "${origin}"`].join("\n");
  }
}
