import FluxCore

/// Answers searches from the index. An exact total costs time in proportion to the hits.
public struct MessageSearch: Sendable {
    public struct Hits: Sendable {
        public var total = 0
        /// False if there may be more hits than `total`.
        public var isCounted = true
        public var page: [Mentions.Place] = []
    }

    /// A query as the index understands it.
    struct Match {
        /// The `tsquery` of a hit; nil if every message is one.
        var terms: String?
        /// Messages that are hits only with the title of the thread that they begin.
        var titled: [Mentions.Place] = []
    }

    /// The most hits by a thread's title. The newest count.
    private static let titledLimit = 1_000

    let database: Database

    public init(_ database: Database) { self.database = database }

    /// Searches channels of one guild, or a direct conversation. The caller has checked who may read them.
    public func find(_ query: SearchQuery, in channels: [ChannelID], of guild: GuildID?) async throws(StoreError)
        -> Hits
    {
        let expression = SearchExpression(query.content)
        // Signs are not indexed, so they alone find nothing.
        guard !expression.isEmpty || query.content.allSatisfy(\.isWhitespace), !channels.isEmpty else { return Hits() }
        let (wanted, excluded) = expression.queries(with: try await SearchStems(of: expression.stemmed, in: database))
        var match = Match(terms: query.terms(with: wanted + excluded.map { "!" + $0 }, in: channels, of: guild))
        if !wanted.isEmpty { match.titled = try await titled(match.terms, byOneOf: wanted, in: channels) }
        if !query.needsTotal, let hits = try await walk(query, match, in: channels) { return hits }
        let ranked = query.order == .relevance && !wanted.isEmpty ? wanted.joined(separator: "&") : nil
        let answers = try await database.transaction([
            Statement(Self.settings),
            Statement(
                Self.find,
                [
                    .ids(channels), .text(match.terms), .id(query.after), .id(query.before),
                    query.isPinned.map(SQLValue.bool) ?? .null, .text(ranked),
                    .bool(query.order == .oldest), .int(query.offset), .int(query.limit),
                    .ids(match.titled.map(\.channelID)), .ids(match.titled.map(\.messageID)),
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

    /// Those of the channels that are age-restricted, or are threads of such a channel.
    public func ageRestricted(among channels: [ChannelID]) async throws(StoreError) -> Set<ChannelID> {
        var found: Set<ChannelID> = []
        for row in try await database.run(Statement(Self.ageRestricted, [.ids(channels)])) {
            found.insert(try row.id(0))
        }
        return found
    }

    private static let ageRestricted = PreparedQuery(
        "search.ageRestricted",
        """
        SELECT id FROM channels c WHERE id = ANY ($1)
            AND (nsfw OR kind IN (10, 11, 12) AND (SELECT nsfw FROM channels WHERE id = c.parent_id))
        """, [.int8Array])

    private func titled(_ terms: String?, byOneOf wanted: [String], in channels: [ChannelID]) async throws(StoreError)
        -> [Mentions.Place]
    {
        let statement = Statement(
            Self.titled, [.ids(channels), .text(terms), .text(wanted.joined(separator: "|")), .int(Self.titledLimit)])
        var places: [Mentions.Place] = []
        for row in try await database.transaction([Statement(Self.settings), statement])[1] {
            places.append(Mentions.Place(channelID: try row.id(0), messageID: try row.id(1)))
        }
        return places
    }

    // A title counts for the message that its thread was started from, or else for the thread's first. That is looked up here and
    // not stored, because deletions change it.
    private static let titled = PreparedQuery(
        "search.titled",
        """
        WITH threads AS MATERIALIZED (
            SELECT channel_id AS id, title_terms, (SELECT parent_id FROM channels WHERE id = s.channel_id) AS parent_id
            FROM search_cursors s WHERE channel_id = ANY ($1) AND title_terms @@ (SELECT $3::tsquery)
            ORDER BY channel_id + 0 DESC LIMIT 5 * $4)
        SELECT e.channel_id, e.message_id FROM threads t CROSS JOIN LATERAL (
            SELECT * FROM search_entries WHERE channel_id = t.parent_id AND message_id = t.id AND t.parent_id = ANY ($1)
            UNION ALL (SELECT * FROM search_entries WHERE channel_id = t.id ORDER BY message_id LIMIT 1)
            ORDER BY message_id LIMIT 1) e
        WHERE (e.terms || t.title_terms) @@ (SELECT $2::tsquery) AND NOT e.terms @@ (SELECT $2::tsquery)
        ORDER BY e.message_id DESC LIMIT $4
        """, [.int8Array, .text, .text, .int4])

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
            SELECT * FROM (
                SELECT channel_id, message_id, CASE WHEN $6 IS NOT NULL THEN ts_rank(terms, (SELECT $6::tsquery), 1) END AS rank
                FROM search_entries
                WHERE \(key("channel_id")) = ANY ($1) AND ($2 IS NULL OR terms @@ $2::tsquery)
                UNION ALL SELECT *, CASE WHEN $6 IS NOT NULL THEN 1::real END FROM unnest($10, $11)) found
            WHERE \(key("message_id")) > $3 AND \(key("message_id")) < $4
                AND ($5 IS NOT TRUE OR message_id = ANY ((SELECT ids FROM pins)::bigint[]))
                AND ($5 IS NOT FALSE OR message_id NOT IN (SELECT unnest(ids) FROM pins))
        )
        SELECT total, channel_id, message_id FROM (SELECT count(*) AS total FROM hits) counted LEFT JOIN (
            SELECT *, CASE WHEN $7 THEN message_id ELSE -message_id END AS place FROM hits
            ORDER BY rank DESC, place OFFSET $8 LIMIT $9) page ON true
        ORDER BY rank DESC, place
        """, [.int8Array, .text, .int8, .int8, .bool, .text, .bool, .int4, .int4, .int8Array, .int8Array])
}
