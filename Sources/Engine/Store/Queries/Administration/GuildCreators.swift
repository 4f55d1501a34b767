import FluxCore

/// Who may create guilds. It is read at each request, so that a change holds at once on every node.
package struct GuildCreators: Sendable {
    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// Whether `guilds.creation` lets this person or bot create one.
    package func includes(_ user: UserID) async throws(StoreError) -> Bool {
        try await database.run(Statement(Self.includes, [.id(user)])).first?.bool(0) ?? false
    }

    /// Gives or takes the right that counts while creation is restricted.
    package func setAllowed(_ isAllowed: Bool, _ user: UserID) async throws(StoreError) {
        try await database.run(Statement(isAllowed ? Self.allow : Self.disallow, [.id(user)]))
    }

    private static let includes = PreparedQuery(
        "guildCreators.includes",
        """
        SELECT NOT EXISTS (SELECT FROM shared_settings WHERE key = 'guilds.creation' AND value <> 'everyone')
            OR EXISTS (SELECT FROM administrators WHERE user_id = $1) OR EXISTS (SELECT FROM guild_creators WHERE user_id = $1)
        """, [.int8])
    private static let allow = PreparedQuery(
        "guildCreators.allow", "INSERT INTO guild_creators VALUES ($1) ON CONFLICT DO NOTHING", [.int8])
    private static let disallow = PreparedQuery(
        "guildCreators.disallow", "DELETE FROM guild_creators WHERE user_id = $1", [.int8])
}
