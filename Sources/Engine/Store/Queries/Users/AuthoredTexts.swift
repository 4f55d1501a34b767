import FluxCore

/// What a person has written in guilds besides messages, as their archive shows it.
package struct AuthoredTexts: Sendable {
    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// The person's profile in each guild where they have one.
    package func guildProfiles(of userID: UserID) async throws(StoreError) -> [JSON] {
        try await database.listing(Self.profiles, [.id(userID)])
    }

    /// The next 1,000 threads and posts that the person has started, by id. A title that somebody else wrote is null.
    package func threads(of userID: UserID, after: ChannelID?) async throws(StoreError) -> [JSON] {
        try await database.listing(Self.threads, [.id(userID), .id(after ?? Snowflake(0))])
    }

    private static let profiles = PreparedQuery(
        "authoredTexts.profiles",
        """
        SELECT guild_id, nick, bio, avatar, banner FROM members m
        WHERE user_id = $1 AND (coalesce(nick, avatar, banner) IS NOT NULL OR bio <> '')
            AND (SELECT deleted_at IS NULL FROM guilds WHERE id = m.guild_id) ORDER BY guild_id
        """, [.int8])

    private static let threads = PreparedQuery(
        "authoredTexts.threads",
        """
        SELECT id, guild_id, parent_id, (SELECT c.name FROM threads WHERE id = c.id AND coalesce(renamed_by, $1) = $1) AS name
        FROM channels c WHERE owner_id = $1 AND guild_id IS NOT NULL AND id > $2 AND deleted_at IS NULL
            AND (SELECT deleted_at IS NULL FROM channels WHERE id = c.parent_id)
            AND (SELECT deleted_at IS NULL FROM guilds WHERE id = c.guild_id) ORDER BY id LIMIT 1000
        """, [.int8, .int8])
}
