import FluxCore

/// The roles of one plugin, as its guild's actor knows them. Ids of deleted roles may remain.
package struct StoredPluginRoles: Sendable, Equatable {
    /// Nil until the plugin is first turned on.
    package var botID: UserID?
    /// Names the settings and the code from which `offered` and `staff` were read. It is empty if the migration wrote them.
    package var source = ""
    /// The roles that its settings offer to anybody.
    package var offered: Set<RoleID> = []
    /// The other roles that it has given.
    package var given: Set<RoleID> = []
    /// Their holders read the private threads that its bot has started. Nil if it has no such setting.
    package var staff: Set<RoleID>?

    package init() {}
}

extension Statement {
    /// Stores a plugin's roles, or with nil forgets them.
    package static func setPluginRoles(_ roles: StoredPluginRoles?, of plugin: String, in guildID: GuildID) -> Statement
    {
        let key: [SQLValue] = [.id(guildID), .text(plugin)]
        guard let roles else { return Statement(deletePluginRoles, key) }
        let staff: SQLValue = roles.staff.map { SQLValue.ids($0.sorted()) } ?? .null
        let values: [SQLValue] = [
            .id(roles.botID), .text(roles.source), .ids(roles.offered.sorted()), .ids(roles.given.sorted()), staff,
        ]
        return Statement(putPluginRoles, key + values)
    }

    private static let putPluginRoles = PreparedQuery(
        "pluginRoles.put",
        """
        INSERT INTO plugin_roles (guild_id, plugin_id, bot_id, source, offered, given, staff) VALUES ($1, $2, $3, $4, $5, $6, $7)
        ON CONFLICT (guild_id, plugin_id) DO UPDATE SET bot_id = $3, source = $4, offered = $5, given = $6, staff = $7
        """, [.int8, .text, .int8, .text, .int8Array, .int8Array, .int8Array])

    private static let deletePluginRoles = PreparedQuery(
        "pluginRoles.delete", "DELETE FROM plugin_roles WHERE guild_id = $1 AND plugin_id = $2", [.int8, .text])
}
