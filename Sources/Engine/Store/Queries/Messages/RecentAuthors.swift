import FluxCore

/// Where in a guild people have written lately, for the purge of a ban.
package struct RecentAuthors: Sendable {
    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// The authors' first message of that time in each channel or thread, also if it is deleted.
    /// It reads the guild's messages of that time, and no thread that was archived before.
    package func firstMessages(of authors: [UserID], in guild: GuildID, since: Timestamp, until: Timestamp)
        async throws(StoreError) -> [(channel: ChannelID, message: MessageID)]
    {
        let parameters: [SQLValue] = [
            .id(guild), .ids(authors), .id(.lowest(atMilliseconds: since.milliseconds)),
            .id(.lowest(atMilliseconds: until.milliseconds + 1)), .timestamp(since),
        ]
        return try await database.run(Statement(Self.query, parameters), timeout: .seconds(120))
            .map { row throws(StoreError) in (try row.id(0), try row.id(1)) }
    }

    // Ids may run five minutes ahead of the clock by which a thread was archived.
    private static let query = PreparedQuery(
        "recentAuthors.firstMessages",
        """
        WITH loaded AS (SELECT id FROM channels WHERE guild_id = $1 AND NOT is_unloaded AND deleted_at IS NULL)
        SELECT c.id, m.id FROM (
            TABLE loaded UNION
            SELECT t.id FROM loaded CROSS JOIN LATERAL (
                SELECT id FROM threads WHERE parent_id = loaded.id AND archived AND is_private IN (false, true)
                    AND changed_at >= $5 - interval '10 minutes' OFFSET 0) t
        ) c CROSS JOIN LATERAL (
            SELECT id FROM messages WHERE channel_id = c.id AND id >= $3 AND id < $4 AND author_id = ANY ($2)
            ORDER BY id LIMIT 1) m
        ORDER BY c.id
        """, [.int8, .int8Array, .int8, .int8, .timestamptz])
}
