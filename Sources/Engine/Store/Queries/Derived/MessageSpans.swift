import FluxCore

/// Keeps queries out of the partitions that cannot hold their rows.
enum MessageSpans {
    /// A condition on `id` that every message of a channel meets. Postgres prunes by it while the query runs, if `channel` is a
    /// parameter or comes from outside a subquery with LIMIT or OFFSET.
    static func bound(_ id: String = "id", in channel: String) -> String {
        """
        (\(id) >= (SELECT l.complete_below FROM message_span_limit l WHERE l.id)
            OR \(id) BETWEEN (SELECT span.first_id FROM message_spans span WHERE span.channel_id = \(channel))
                AND (SELECT span.last_id FROM message_spans span WHERE span.channel_id = \(channel)))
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
}
