import FluxAPI
import FluxOutgoing

/// Where moves, proofs, templates and the bridge find Discord.
public struct DiscordSettings: Sendable, Equatable {
    var apiURL = "https://discord.com/api/v10"
    var cdnURL = "https://cdn.discordapp.com"

    /// Tokens travel there, so it must be HTTPS or this machine.
    private static func address(_ url: String) -> WebAddress? {
        OpenIDProvider.trustedAddress(url.hasSuffix("/") ? String(url.dropLast()) : url)
    }

    package func addresses() throws(CommandFailure) -> DiscordAddresses {
        guard let api = Self.address(apiURL), let cdn = Self.address(cdnURL), problems.isEmpty else {
            throw CommandFailure(.configuration, problems.map(\.message).joined(separator: "; "))
        }
        return DiscordAddresses(api: api, cdn: cdn)
    }

    /// The broken rules, each with the key at which it is reported.
    var problems: [(key: String, message: String)] {
        [("discord.api_url", apiURL, true), ("discord.cdn_url", cdnURL, false)].compactMap { key, url, hasPath in
            guard Self.address(url).map({ ($0.target != "/") == hasPath }) != true else { return nil }
            return (
                key,
                "\(key): needs an https:// URL \(hasPath ? "with" : "without") a path; http:// is for this machine only"
            )
        }
    }
}

extension ConfigurationSchema {
    static let discord: [ConfigurationKey] = [
        ConfigurationKey("discord.api_url", .text("an https:// URL"), \.discord.apiURL, "The URL of its API."),
        ConfigurationKey("discord.cdn_url", .text("an https:// URL"), \.discord.cdnURL, "The URL of its pictures."),
    ]
}
