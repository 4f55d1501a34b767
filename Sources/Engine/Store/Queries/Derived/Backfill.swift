import FluxCore

/// Fills a derived table from the rows that its triggers have not seen, by channel and message id.
///
/// Each step commits with its position, so any node can continue. Readers use the source in the channels that it has not passed.
package enum Backfill: String, Sendable, CaseIterable {
    case directHeads = "dm_heads"
    case messageSpans = "message_spans"
    case mentions
    case reactionCounts = "reaction_counts"

    /// How far a backfill has come.
    package struct Progress: Sendable, Equatable {
        package var rowsRead: Int
        /// From Postgres's statistics.
        package var estimatedRows: Int

        /// Below 1, because the estimate may be too low.
        package var fraction: Double { min(0.99, Double(rowsRead) / Double(max(1, estimatedRows))) }
    }

    /// Starts that of the spans if it is due, and returns those that are not finished.
    package static func pending(in database: Database) async throws(StoreError) -> [Backfill: Progress] {
        var pending: [Backfill: Progress] = [:]
        let start = Statement(Queries.startSpans, [.timestamp(database.purgeCutoff)])
        for row in try await database.transaction([start, Statement(Queries.pending)])[1] {
            guard let backfill = Backfill(rawValue: try row.text(0)) else { continue }
            pending[backfill] = Progress(rowsRead: try row.integer(1), estimatedRows: try row.integer(2))
        }
        return pending
    }

    /// Reads the next rows. Does nothing if another node or a writer holds a lock that it needs.
    package func step(in database: Database, rows: Int? = nil) async throws(StoreError) {
        let (query, usualRows) =
            switch self {
            case .directHeads: (Queries.directHeads, 500)
            case .messageSpans: (Queries.spans, 50_000)
            case .mentions: (Queries.mentions, 2_000)
            case .reactionCounts: (Queries.reactionCounts, 4_000)
            }
        let name = SQLValue.text(rawValue)
        do throws(StoreError) {
            try await database.transaction(timeout: .seconds(60)) { transaction throws(StoreError) in
                try transaction.run(Statement(Database.lookUpSettings))
                try transaction.run(Statement(Queries.limitLockWaits))
                guard let start = try transaction.run(Statement(Queries.lock, [name])).first else { return }
                let limit = SQLValue.int(rows ?? usualRows)
                let read = Statement(query, [.int(try start.int(0)), .int(try start.int(1)), limit])
                if let last = try transaction.run(read).first {
                    try transaction.run(
                        Statement(Queries.advance, [name, .int(try last.int(0)), .int(try last.int(1)), limit]))
                } else {
                    try transaction.run(Statement(Queries.finish, [name]))
                    try transaction.run(
                        Statement(PreparedQuery("backfill.analyze.\(rawValue)", "ANALYZE (SKIP_LOCKED) \(rawValue)")))
                }
            }
        } catch {
            guard error.isLockConflict else { throw error }
        }
    }

    /// SQL for the first channel in which the table may lack rows; NULL if it is complete.
    var position: String { "(SELECT b.channel_id FROM backfills b WHERE b.name = '\(rawValue)')" }

    /// SQL that tells whether the table has all rows of a channel.
    func hasPassed(_ channel: String) -> String { "(\(channel) >= \(position)) IS NOT TRUE" }

    private enum Queries {
        // Not while the clock may be ahead: after its correction, new messages would lie below the limit without a span.
        static let startSpans = PreparedQuery(
            "backfill.startSpans",
            """
            WITH due AS (
                UPDATE message_span_limit SET target = message_span_target()
                WHERE target = complete_below AND target < message_span_target() AND now() < $1 + interval '1 day' RETURNING 1)
            INSERT INTO backfills (name) SELECT 'message_spans' FROM due
            """, [.timestamptz])

        static let pending = PreparedQuery(
            "backfill.pending",
            """
            SELECT name, rows_read, (
                SELECT coalesce(sum(greatest(reltuples, 0)), 0)::bigint FROM pg_class LEFT JOIN pg_inherits ON oid = inhrelid
                WHERE relkind IN ('r', 'i') AND coalesce(inhparent, oid) = to_regclass(CASE name
                    WHEN 'mentions' THEN 'messages_mentioning' WHEN 'reaction_counts' THEN 'reactions' WHEN 'dm_heads' THEN 'channels'
                    ELSE 'messages' END))
            FROM backfills
            """)

        /// Far below `deadlock_timeout`, so that it is never a lane that gives way.
        static let limitLockWaits = PreparedQuery("backfill.limitLockWaits", "SET LOCAL lock_timeout = '50ms'")

        static let lock = PreparedQuery(
            "backfill.lock", "SELECT channel_id, message_id FROM backfills WHERE name = $1 FOR UPDATE", [.text])

        static let advance = PreparedQuery(
            "backfill.advance",
            "UPDATE backfills SET channel_id = $2, message_id = $3, rows_read = rows_read + $4 WHERE name = $1",
            [.text, .int8, .int8, .int4])

        static let finish = PreparedQuery(
            "backfill.finish",
            """
            WITH raised AS (UPDATE message_span_limit SET complete_below = target WHERE $1 = 'message_spans'),
                emptied AS (DELETE FROM reaction_counts WHERE $1 = 'reaction_counts' AND count = 0)
            DELETE FROM backfills WHERE name = $1
            """, [.text])

        // Reads $3 channels from $1 on. It returns the position after them, or nothing at the end.
        static let directHeads = PreparedQuery(
            "backfill.directHeads",
            """
            WITH page AS (SELECT id, guild_id FROM channels WHERE id >= $1 ORDER BY id LIMIT $3),
            written AS (
                INSERT INTO dm_heads AS h SELECT c.id, m.* FROM page c, newest_message(c.id) m WHERE c.guild_id IS NULL
                ON CONFLICT (channel_id) DO UPDATE SET id = excluded.id, seq = excluded.seq, epoch = excluded.epoch
                    WHERE h.id < excluded.id)
            SELECT id + 1, $2 FROM page ORDER BY id DESC LIMIT 1
            """, [.int8, .int8, .int4])

        // Each of these reads $3 rows after the message ($1, $2). It returns the last one, or nothing at the end.

        static let spans = PreparedQuery(
            "backfill.spans",
            """
            WITH page AS (
                SELECT channel_id, min(id) AS first_id, max(id) AS last_id FROM (
                    SELECT channel_id, id FROM messages
                    WHERE (channel_id, id) > ($1, $2) AND id >= (SELECT l.complete_below FROM message_span_limit l WHERE l.id)
                        AND id < (SELECT l.target FROM message_span_limit l WHERE l.id)
                    ORDER BY channel_id, id LIMIT $3) m
                GROUP BY channel_id
            ), written AS (
                INSERT INTO message_spans AS s SELECT * FROM page ON CONFLICT (channel_id) DO UPDATE
                SET first_id = least(s.first_id, excluded.first_id), last_id = greatest(s.last_id, excluded.last_id))
            SELECT channel_id, last_id FROM page ORDER BY channel_id DESC LIMIT 1
            """, [.int8, .int8, .int4])

        // Without the lock, a deletion at the same moment would leave its mentions behind.
        static let mentions = PreparedQuery(
            "backfill.mentions",
            """
            WITH page AS (
                SELECT channel_id, id, author_id, mentions, mention_roles, mention_everyone FROM messages m
                WHERE (channel_id, id) > ($1, $2) AND (\(ReadStates.Queries.mentionsAnybody))
                ORDER BY channel_id, id LIMIT $3 FOR SHARE
            ), written AS (
                INSERT INTO mentions
                SELECT unnest(mention_targets(m.mentions, m.mention_roles, m.mention_everyone, c.guild_id)), m.channel_id, m.id, m.author_id
                FROM page m LEFT JOIN LATERAL (SELECT id, guild_id FROM channels WHERE id = m.channel_id OFFSET 0) c ON true
                WHERE c.id IS NULL OR c.guild_id IS NOT NULL ON CONFLICT DO NOTHING)
            SELECT channel_id, id FROM page ORDER BY channel_id DESC, id DESC LIMIT 1
            """, [.int8, .int8, .int4])

        private static let inPage = """
            (channel_id, message_id) > ($1, $2) AND (channel_id, message_id) <= (
                coalesce((SELECT channel_id FROM last), \(Int64.max)), coalesce((SELECT message_id FROM last), 0))
            """

        // It adds what the counts lack in its snapshot. Later changes move reactions and counts alike, so the sum stays right.
        static let reactionCounts = PreparedQuery(
            "backfill.reactionCounts",
            """
            WITH last AS (
                SELECT channel_id, message_id FROM reactions WHERE (channel_id, message_id) > ($1, $2)
                ORDER BY channel_id, message_id OFFSET $3 - 1 LIMIT 1
            ), written AS (
                INSERT INTO reaction_counts AS c
                SELECT channel_id, message_id, min(seq), sum(count), bool_or(emoji_animated), emoji FROM (
                    SELECT channel_id, message_id, seq, 1 AS count, emoji_animated, emoji FROM reactions WHERE \(inPage)
                    UNION ALL
                    SELECT channel_id, message_id, \(Int64.max), -count, false, emoji FROM reaction_counts WHERE \(inPage)) both_sides
                GROUP BY channel_id, message_id, emoji HAVING sum(count) <> 0
                ON CONFLICT (channel_id, message_id, emoji) DO UPDATE SET count = c.count + excluded.count, seq = excluded.seq,
                    emoji_animated = c.emoji_animated OR excluded.emoji_animated)
            SELECT * FROM last
            """, [.int8, .int8, .int4])
    }
}
