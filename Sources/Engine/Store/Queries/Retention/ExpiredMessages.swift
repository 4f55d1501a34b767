import FluxCore

/// What a retention policy would remove at one moment. The owners decide again before they remove anything.
package struct ExpiredMessages: Sendable {
    /// Counting stops here, because any guild's administrator may ask.
    package static let countLimit = 100_000
    /// The channel whose policy holds in `channels c`.
    static let policyChannel = "CASE WHEN c.kind IN (10, 11, 12) THEN c.parent_id ELSE c.id END"

    package let retention: Retention
    package let guild: GuildID
    private let parameters: [SQLValue]
    private let database: Database

    /// - Parameter channel: nil or 0 for the channels without a policy of their own.
    package init(
        _ retention: Retention, in channel: ChannelID?, of guild: GuildID, at now: Timestamp, _ database: Database
    ) {
        self.retention = retention
        self.guild = guild
        self.database = database
        parameters = [
            .id(guild), .id(channel ?? ChannelID(0)), .id(retention.messageCutoff(at: now)),
            .id(retention.fileCutoff(at: now)), .bool(retention.keepsPinned),
        ]
    }

    /// The expired messages, and the expired files of any message.
    package func count() async throws(StoreError) -> (messages: Int, files: Int) {
        let row = try await database.run(Statement(Queries.count, parameters)).first
        return (try row?.integer(0) ?? 0, try row?.integer(1) ?? 0)
    }

    /// The next messages that have expired or have expired files.
    package func page(after place: OldMessages.Place?, limit: Int) async throws(StoreError) -> [OldMessages.Place] {
        let start = place ?? (ChannelID(0), MessageID(0))
        let rows = try await database.run(
            Statement(Queries.page, parameters + [.id(start.channel), .id(start.message), .int(limit)]))
        return try rows.map { row throws(StoreError) in (try row.id(0), try row.id(1)) }
    }

    /// Erases the restorable messages that have expired too, unless a policy of the guild can still be undone.
    package func eraseKept() async throws(StoreError) {
        try await KeptMessages(database).erase(
            "expiredMessages.eraseKept", where: Queries.kept, parameters, Queries.types)
    }

    /// Archived threads and posts without a standing message or a recent deleted one.
    /// While a policy can be undone they stay restorable, so they wait if the guild has little room for that.
    package func emptyThreads(limit: Int) async throws(StoreError) -> [ChannelID] {
        try await database.run(Statement(Queries.emptyThreads, parameters + [.int(limit)])).first?.ids(0) ?? []
    }

    private enum Queries {
        static let types: [SQLType] = [.int8, .int8, .int8, .int8, .bool]
        // A thread's messages are no older than its id, so a forum's young posts cost no look at messages.
        private static let channels = """
            SELECT c.id FROM channels c WHERE c.guild_id = $1 AND (c.deleted_at IS NULL OR c.is_kept)
                AND (c.kind NOT IN (10, 11, 12) OR c.id < $4)
                AND CASE $2 WHEN 0 THEN \(policyChannel) NOT IN (SELECT channel_id FROM retentions WHERE guild_id = $1)
                    ELSE c.id = $2 AND c.kind NOT IN (10, 11, 12) OR c.parent_id = $2 AND c.kind IN (10, 11, 12) END
            """
        private static let isSpared = """
            ($5 AND (m.pinned_at IS NOT NULL OR m.id = c.id AND coalesce((SELECT is_pinned FROM posts WHERE id = c.id),
                (SELECT (former_row ->> 'is_pinned')::boolean FROM deleted_items WHERE guild_id = $1 AND id = c.id), false)))
            """
        private static let messages = """
            FROM messages m WHERE m.channel_id = c.id AND m.id < $3 AND m.deleted_at IS NULL AND NOT \(isSpared)
                AND \(MessageSpans.bound("m.id", in: "c.id"))
            """
        private static let files = """
            FROM uploads u WHERE u.channel_id = c.id AND u.message_id < $4
                AND NOT (SELECT \(isSpared) FROM messages m WHERE m.channel_id = c.id AND m.id = u.message_id AND m.id < $4)
            """
        private static let areEstablished =
            "NOT EXISTS (SELECT FROM deleted_items WHERE guild_id = $1 AND details ->> 'cause' = 'retention')"
        static let kept = """
            \(areEstablished) AND m.guild_id = $1 AND m.message_id < $3 AND NOT ($5 AND m.former_row ? 'pinned_at')
                AND EXISTS (\(channels) AND c.id = m.channel_id)
            """
        private static let start = "CASE c.id WHEN $6 THEN $7 ELSE 0 END"

        private static func counting(_ rows: String) -> String {
            "(SELECT count(*) FROM (SELECT FROM (\(channels)) c, LATERAL (SELECT \(rows) LIMIT \(countLimit)) m LIMIT \(countLimit)) found)"
        }

        static let count = PreparedQuery(
            "expiredMessages.count", "SELECT \(counting(messages)), \(counting(files))", types)
        // It has no outer ORDER BY, like `OldMessages.Queries.page`.
        static let page = PreparedQuery(
            "expiredMessages.page",
            """
            SELECT c.id, found.id FROM (\(channels) AND c.id >= $6 ORDER BY c.id) c, LATERAL (
                (SELECT m.id \(messages) AND m.id > \(start) ORDER BY 1 LIMIT $8) UNION ALL
                (SELECT DISTINCT u.message_id \(files) AND u.message_id >= $3 AND u.message_id > \(start) ORDER BY 1 LIMIT $8)
                ORDER BY 1) found
            LIMIT $8
            """, types + [.int8, .int8, .int4])
        // A later import adds a thread before its messages.
        static let emptyThreads = PreparedQuery(
            "expiredMessages.emptyThreads",
            """
            SELECT ARRAY(SELECT c.id FROM (\(channels) AND c.id < $3 AND NOT \(DeletedItems.isKept)) c JOIN threads t ON t.id = c.id
                WHERE t.archived AND NOT EXISTS (SELECT FROM imports WHERE guild_id = $1 AND is_adding)
                    AND (\(areEstablished)
                        OR (SELECT count(*) FROM deleted_items WHERE guild_id = $1 AND kind = 1) < \(DeletedItem.Kind.thread.limit / 2))
                    AND (SELECT true FROM messages WHERE channel_id = c.id AND (deleted_at IS NULL OR id >= $3)
                        AND \(MessageSpans.bound(in: "c.id")) LIMIT 1) IS NULL
                ORDER BY t.changed_at LIMIT $6)
            """, types + [.int4])
    }
}
