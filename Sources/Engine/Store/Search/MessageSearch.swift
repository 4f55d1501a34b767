import FluxCore

/// Answers searches from the index. An exact total costs time in proportion to the hits.
public struct MessageSearch: Sendable {
    public struct Hits: Sendable {
        public var total = 0
        /// False if there may be more hits than `total`.
        public var isCounted = true
        public var page: [Mentions.Place] = []
    }

    let database: Database

    public init(_ database: Database) { self.database = database }

    /// Searches channels of one guild, or a direct conversation. The caller has checked who may read them.
    public func find(_ query: SearchQuery, in channels: [ChannelID], of guild: GuildID?) async throws(StoreError)
        -> Hits
    {
        guard !query.findsNothing, !channels.isEmpty else { return Hits() }
        if !query.needsTotal, let hits = try await walk(query, in: channels, of: guild) { return hits }
        let answers = try await database.transaction([
            Statement(Self.settings),
            Statement(
                Self.find,
                [
                    .ids(channels), .text(query.terms(in: channels, of: guild)), .id(query.after), .id(query.before),
                    query.isPinned.map(SQLValue.bool) ?? .null, .text(query.order == .relevance ? query.words : nil),
                    .bool(query.order == .oldest), .int(query.offset), .int(query.limit),
                ]),
        ])
        var hits = Hits()
        for row in answers[1] {
            hits.total = try row.integer(0)
            guard let channel = try row.optionalID(1) else { continue }
            hits.page.append(Mentions.Place(channelID: channel, messageID: try row.id(2)))
        }
        return hits
    }

    // The best plan depends on the words and on the size of the tables. A bitmap that outgrows work_mem checks whole pages.
    static let settings = PreparedQuery(
        "search.settings",
        """
        SELECT set_config('plan_cache_mode', 'force_custom_plan', true), set_config('work_mem', '64MB', true),
            set_config('jit', 'off', true), set_config('enable_seqscan', 'off', true)
        """)

    /// Hides the primary key from the planner unless it narrows the search. With stale statistics the planner would read whole channels.
    private static func key(_ column: String) -> String {
        "CASE WHEN $2 IS NULL OR $5 OR $3 > 0 THEN \(column) ELSE \(column) + 0 END"
    }

    // Pins are not indexed: a pin's row is written after its log entry, so the index could miss it.
    private static let find = PreparedQuery(
        "search.find",
        """
        WITH pins AS (SELECT ARRAY(SELECT id FROM messages WHERE channel_id = ANY ($1) AND pinned_at IS NOT NULL) AS ids
            WHERE $5 IS NOT NULL
        ), hits AS MATERIALIZED (
            SELECT channel_id, message_id, ts_rank(terms, $6::tsquery, 1) AS rank FROM search_entries
            WHERE \(key("channel_id")) = ANY ($1) AND ($2 IS NULL OR terms @@ $2::tsquery)
                AND \(key("message_id")) > $3 AND \(key("message_id")) < $4
                AND ($5 IS NOT TRUE OR message_id = ANY ((SELECT ids FROM pins)::bigint[]))
                AND ($5 IS NOT FALSE OR message_id NOT IN (SELECT unnest(ids) FROM pins))
        )
        SELECT total, channel_id, message_id FROM (SELECT count(*) AS total FROM hits) counted LEFT JOIN (
            SELECT *, CASE WHEN $7 THEN message_id ELSE -message_id END AS place FROM hits
            ORDER BY rank DESC, place OFFSET $8 LIMIT $9) page ON true
        ORDER BY rank DESC, place
        """, [.int8Array, .text, .int8, .int8, .bool, .text, .bool, .int4, .int4])
}
