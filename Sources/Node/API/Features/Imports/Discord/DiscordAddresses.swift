import FluxCore
import FluxOutgoing

/// Where Discord is. The operator may name another server that has its API.
package struct DiscordAddresses: Sendable {
    /// Without a slash at the end.
    let api: WebAddress
    let cdn: WebAddress

    package init(api: WebAddress, cdn: WebAddress) { (self.api, self.cdn) = (api, cdn) }

    /// A picture's address, such as for `avatars/1/abc`. It does not expire.
    package func picture(_ path: String, isAnimated: Bool = false, size: Int? = nil) -> String {
        // Discord serves stickers as GIF only from its other host.
        let isElsewhere = isAnimated && path.hasPrefix("stickers/") && cdn.host == "cdn.discordapp.com"
        return "\(isElsewhere ? "https://media.discordapp.net" : cdn.origin)/\(path).\(isAnimated ? "gif" : "png")"
            + (size.map { "?size=\($0)" } ?? "")
    }

    /// The address of the same picture as WebP, the only format in which Discord gives all of them. Nil unless `picture` has made
    /// the address, and for a sticker.
    package static func webP(of picture: String) -> String? {
        let folders = ["emojis", "avatars", "icons", "banners", "splashes", "role-icons", "guild-events"]
        let parts = picture.split(separator: "?", maxSplits: 1)
        guard let address = WebAddress(picture), folders.contains(where: { address.target.hasPrefix("/\($0)/") }),
            let file = parts.first, file.hasSuffix(".gif") || file.hasSuffix(".png")
        else { return nil }
        return "\(file.dropLast(4)).webp?" + (["animated=true"] + parts.dropFirst()).joined(separator: "&")
    }

    /// Whether it is an upload there, whose link expires.
    package func isAttachment(_ url: String) -> Bool {
        guard let address = WebAddress(url), address.target.hasPrefix("/attachments/") else { return false }
        return isOwn(address) || ["cdn.discordapp.com", "media.discordapp.net"].contains(address.host)
    }

    /// Whether the operator has named its origin.
    func isOwn(_ address: WebAddress) -> Bool { address.origin == api.origin || address.origin == cdn.origin }

    package func link(to message: MessageID, in channel: ChannelID, of guild: GuildID) -> String {
        "\(api.origin)/channels/\(guild)/\(channel)/\(message)"
    }

    /// Where a guild's owner adds the bot as Administrator.
    func inviteURL(of application: ApplicationID) -> String {
        "\(api.origin)/oauth2/authorize?client_id=\(application)&scope=bot&permissions=8"
    }

    /// The implicit grant, because it needs no client secret.
    func signInURL(of application: ApplicationID, returningTo redirect: String) -> String {
        "\(api.origin)/oauth2/authorize?client_id=\(application)&response_type=token&scope=identify"
            + "&redirect_uri=\(PercentEncoding.encode(redirect))"
    }
}
