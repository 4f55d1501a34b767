import FluxCore
import FluxSecurity

/// The secret address at which a plugin takes requests in a guild.
enum PluginAddress {
    static let route = "/plugin-requests/{guild}/{plugin}/{token}"

    static func newToken() -> String { Hexadecimal.encode(SecureRandom.bytes(32)) }

    static func url(of plugin: String, in guild: GuildID, token: String, origin: String) -> String {
        "\(origin)/api/v10/plugin-requests/\(guild)/\(plugin)/\(token)"
    }
}
