import FluxCore
import FluxStore

extension UserSettings {
    /// Those of somebody who is gone: takes no messages and no requests.
    /// - Parameter guilds: those that the person is in, until they have let them go.
    static func closed(to guilds: [GuildID]) -> UserSettings {
        UserSettings(
            JSONObject([
                .init(key: "default_guilds_restricted", value: true),
                .init(key: "restricted_guilds", value: .array(guilds.map { JSON($0) })),
                .init(key: "friend_source_flags", value: ["all": false]),
            ]))
    }
}
