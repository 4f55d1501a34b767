import FluxCore

/// The guild in which a handler runs.
package struct PluginContext: Sendable {
    package var guildID: Snowflake
    package var botID: Snowflake
    /// Must change whenever the settings do, because the worker keeps those of the revision that it has seen.
    package var revision: Int
    /// An object, with the defaults filled in.
    package var settings: JSON
    /// The public origin, from which a plugin makes links.
    package var serverURL: String
    /// The secret address, if the plugin takes incoming requests.
    var incomingURL: String?

    package init(guildID: Snowflake, botID: Snowflake, revision: Int, settings: JSON, serverURL: String = "") {
        self.guildID = guildID
        self.botID = botID
        self.revision = revision
        self.settings = settings
        self.serverURL = serverURL
    }

    /// As the prelude reads it.
    var json: JSON {
        [
            "guild_id": JSON(guildID), "bot_id": JSON(botID), "settings": settings, "server_url": .string(serverURL),
            "incoming_url": incomingURL.map(JSON.string) ?? .null,
        ]
    }
}
