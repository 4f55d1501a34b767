import FluxCore

/// Keeps queries out of the partitions that cannot hold their rows.
package enum MessageSpans {
    /// A condition on `id` that every message of a channel meets. Postgres prunes by it while the query runs, if `channel` is a
    /// parameter or comes from outside a subquery with LIMIT or OFFSET.
    static func bound(_ id: String = "id", in channel: String) -> String {
        """
        (\(id) >= (SELECT l.complete_below FROM message_span_limit l WHERE l.id)
            OR \(id) BETWEEN (SELECT span.first_id FROM message_spans span WHERE span.channel_id = \(channel))
                AND (SELECT span.last_id FROM message_spans span WHERE span.channel_id = \(channel)))
        """
    }

    /// A condition that every channel with a message below `id` meets. Among many channels, it costs far less than a look into each.
    static func mayBegin(_ channel: String, before id: String) -> String {
        """
        (\(id) > (SELECT l.complete_below FROM message_span_limit l WHERE l.id)
            OR \(channel) IN (SELECT span.channel_id FROM message_spans span WHERE span.first_id < \(id)))
        """
    }

    /// Ids of one period, which lasts 50 days, lie in one partition.
    static func period(of id: MessageID) -> UInt64 { id.rawValue >> 54 }

    static func start(of period: UInt64) -> MessageID { MessageID(period << 54) }

    /// The first and the last id of a period, as SQL for BETWEEN.
    static func bounds(of period: UInt64) -> String {
        let first = Int64(bitPattern: period << 54)
        return "\(first) AND \(first | (1 << 54 - 1))"
    }

    /// The least and the greatest id, for BETWEEN. Postgres prunes by neither a join nor an array that it cannot see.
    static func range(of ids: some Collection<MessageID>) -> [SQLValue] { [.id(ids.min()), .id(ids.max())] }

    /// Stores the spans of the periods that have ended, and raises their limit. Any number of nodes may do so at once.
    /// It does nothing if another node or a writer holds a lock that it needs.
    package static func extend(in database: Database) async throws(StoreError) {
        let cutoff = SQLValue.timestamp(database.purgeCutoff)
        do throws(StoreError) {
            try await database.transaction(timeout: .seconds(600)) { transaction throws(StoreError) in
                let begun = try transaction.run([Statement(Queries.limitLockWaits), Statement(Queries.begin, [cutoff])])
                guard !begun[1].isEmpty else { return }
                try transaction.run([
                    Statement(Database.lookUpSettings), Statement(Queries.fill), Statement(Queries.finish),
                ])
            }
        } catch {
            guard error.isLockConflict else { throw error }
        }
    }

    private enum Queries {
        /// Far below `deadlock_timeout`, so that it is never a lane that gives way.
        static let limitLockWaits = PreparedQuery("messageSpans.limitLockWaits", "SET LOCAL lock_timeout = '50ms'")

        // Not while the clock may be ahead: after its correction, new messages would lie below the limit without a span.
        static let begin = PreparedQuery(
            "messageSpans.begin",
            """
            UPDATE message_span_limit SET target = message_span_target()
            WHERE complete_below < message_span_target() AND now() < $1 + interval '1 day' RETURNING 1
            """, [.timestamptz])

        private static let isDue = """
            id >= (SELECT l.complete_below FROM message_span_limit l WHERE l.id) AND id < (SELECT l.target FROM message_span_limit l WHERE l.id)
            """

        // It skips from channel to channel, and reads two messages of each. The sort keeps it from locking a span before all is read.
        static let fill = PreparedQuery(
            "messageSpans.fill",
            """
            WITH RECURSIVE firsts (channel_id, id) AS (
                (SELECT channel_id, id FROM messages WHERE \(isDue) ORDER BY channel_id, id LIMIT 1)
                UNION ALL
                SELECT m.* FROM firsts f CROSS JOIN LATERAL (
                    SELECT channel_id, id FROM messages WHERE channel_id > f.channel_id AND \(isDue) ORDER BY channel_id, id LIMIT 1) m)
            INSERT INTO message_spans AS s
            SELECT f.channel_id, f.id, newest.id FROM firsts f CROSS JOIN LATERAL (
                SELECT id FROM messages WHERE channel_id = f.channel_id AND \(isDue) ORDER BY id DESC LIMIT 1) newest
            ORDER BY 1
            ON CONFLICT (channel_id) DO UPDATE
            SET first_id = least(s.first_id, excluded.first_id), last_id = greatest(s.last_id, excluded.last_id)
            """)

        static let finish = PreparedQuery(
            "messageSpans.finish", "UPDATE message_span_limit SET complete_below = target")
    }
}
