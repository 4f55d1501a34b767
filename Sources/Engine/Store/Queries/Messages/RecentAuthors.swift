import FluxCore

/// What some people have written and reacted with during a period, for the purge of a ban.
///
/// Reactions are found in the log, because they may be on messages of any age. It is kept for as long as a ban reaches back.
package struct RecentAuthors: Sendable {
    private let database: Database
    private let parameters: [SQLValue]

    package init(_ authors: [UserID], since: Timestamp, until: Timestamp, _ database: Database) {
        self.database = database
        parameters = [
            .ids(authors), .id(.lowest(atMilliseconds: since.milliseconds)),
            .id(.lowest(atMilliseconds: until.milliseconds + 1)), .timestamp(since), .timestamp(until),
        ]
    }

    /// The channels and threads with their messages or reactions, each with their first message, also if that is deleted.
    /// It reads the guild's log and its messages of the period, and no thread that was archived before.
    package func channels(of guild: GuildID) async throws(StoreError) -> [(channel: ChannelID, first: MessageID?)] {
        try await run(Queries.channels, [.id(guild)])
            .map { row throws(StoreError) in (try row.id(0), try row.optionalID(1)) }
    }

    /// Their next 100 messages in a channel.
    package func messages(in channel: ChannelID, after: MessageID) async throws(StoreError) -> [MessageID] {
        try await run(Queries.messages, [.id(channel), .id(after)]).map { row throws(StoreError) in try row.id(0) }
    }

    /// Their next 100 reactions in a channel, also those that are removed since. Nil if there are no more.
    package func reactions(in channel: ChannelID, after: SequenceNumber) async throws(StoreError)
        -> (reactions: [ReactionFold.Key], last: SequenceNumber)?
    {
        var (keys, last) = ([ReactionFold.Key](), after)
        for row in try await run(Queries.reactions, [.id(channel), .int(after)]) {
            last = try row.integer(0)
            let subject = EventSubject(
                of: .messageReactionAdd, in: channel, messageID: try row.optionalID(1), payload: try row.bytes(2))
            if case .reaction(let key, _)? = subject, !keys.contains(key) { keys.append(key) }
        }
        return last == after ? nil : (keys, last)
    }

    private func run(_ query: PreparedQuery, _ more: [SQLValue]) async throws(StoreError) -> Rows {
        try await database.run(Statement(query, parameters + more), timeout: .seconds(120))
    }

    private enum Queries {
        private static let types: [SQLType] = [.int8Array, .int8, .int8, .timestamptz, .timestamptz, .int8]
        private static let isTheirMessage = "id >= $2 AND id < $3 AND author_id = ANY ($1)"
        // A reaction that was accepted just before the ban may wait 30 s for its commit.
        private static let isTheirReaction = """
            CASE WHEN kind = \(EventKind.messageReactionAdd.rawValue) AND created_at BETWEEN $4 AND $5 + interval '1 minute'
                THEN nullif(split_part(split_part(convert_from(payload, 'UTF8'), '"user_id":"', 2), '"', 1), '')::bigint = ANY ($1) END
            """

        // Ids may run five minutes ahead of the clock by which a thread was archived.
        static let channels = PreparedQuery(
            "recentAuthors.channels",
            """
            WITH loaded AS (SELECT id FROM channels WHERE guild_id = $6 AND NOT is_unloaded AND deleted_at IS NULL)
            SELECT c.id, m.id FROM (
                TABLE loaded UNION
                SELECT t.id FROM loaded CROSS JOIN LATERAL (
                    SELECT id FROM threads WHERE parent_id = loaded.id AND archived AND is_private IN (false, true)
                        AND changed_at >= $4 - interval '10 minutes' OFFSET 0) t
            ) c LEFT JOIN LATERAL (
                SELECT id FROM messages WHERE channel_id = c.id AND \(isTheirMessage) ORDER BY id LIMIT 1) m ON true
            WHERE m.id IS NOT NULL OR EXISTS (SELECT FROM channel_log WHERE channel_id = c.id AND \(isTheirReaction) OFFSET 0)
            ORDER BY c.id
            """, types)

        static let messages = PreparedQuery(
            "recentAuthors.messages",
            """
            SELECT id FROM messages WHERE channel_id = $6 AND id > $7 AND \(isTheirMessage) AND deleted_at IS NULL
            ORDER BY id LIMIT 100
            """, types + [.int8])

        static let reactions = PreparedQuery(
            "recentAuthors.reactions",
            """
            SELECT seq, message_id, payload FROM channel_log WHERE channel_id = $6 AND seq > $7 AND \(isTheirReaction)
            ORDER BY seq LIMIT 100
            """, types + [.int8])
    }
}
