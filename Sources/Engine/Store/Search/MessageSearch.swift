import FluxCore

/// Answers searches from the index. An exact total costs time in proportion to the hits.
public struct MessageSearch: Sendable {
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

    /// Indexes what is waiting in these places as far as that is cheap, and searches them.
    public func find(_ query: SearchQuery, in places: [SearchPlace]) async throws(StoreError) -> Hits {
        var scope = ReadableChannels()
        for place in places {
            scope.ids += place.channels.ids
            scope.parents += place.channels.parents
            scope.moderated += place.channels.moderated
            scope.reader = scope.reader ?? place.channels.reader
        }
        let coverage = try await SearchIndex(database).catchUp(scope)
        var hits =
            coverage == .building
            ? Hits() : try await find(query, in: scope, of: places.count == 1 ? places[0].guild : nil)
        hits.coverage = coverage
        return hits
    }

    /// Searches channels of one guild, or a direct conversation. The caller has checked who may read them.
    public func find(_ query: SearchQuery, in readable: ReadableChannels, of guild: GuildID?) async throws(StoreError)
        -> Hits
    {
        let expression = SearchExpression(query.content)
        // Signs are not indexed, so they alone find nothing.
        guard !expression.isEmpty || query.content.allSatisfy(\.isWhitespace), !readable.ids.isEmpty else {
            return Hits()
        }
        let (wanted, excluded) = expression.queries(with: try await SearchStems(of: expression.stemmed, in: database))
        var scope = try await simplify(readable)
        let pins = query.isPinned == nil ? [] : try await pins(in: scope)
        var match = Match(terms: query.terms(with: wanted + excluded.map { "!" + $0 }, in: scope, of: guild))
        if !wanted.isEmpty {
            let words: [SQLValue] = [.text(match.terms), .text(wanted.joined(separator: "|")), .int(Self.titledLimit)]
            match.titled = try await run(Self.titled, scope.parameters + words).map(Mentions.Place.read)
        }
        if !query.needsTotal, let hits = try await walk(query, match, in: scope) { return hits }
        if query.isPinned == true { scope = ReadableChannels(Array(Set(pins.map(\.channelID)))) }
        let ranked = query.order == .relevance && !wanted.isEmpty ? wanted.joined(separator: "&") : nil
        let conditions: [SQLValue] = [
            .text(match.terms), .id(query.after), .id(query.before), query.isPinned.map(SQLValue.bool) ?? .null,
            .ids(pins.map(\.messageID)), .text(ranked), .bool(query.order == .oldest), .int(query.offset),
            .int(query.limit),
            .ids(match.titled.map(\.channelID)), .ids(match.titled.map(\.messageID)),
        ]
        var hits = Hits()
        for row in try await run(Self.find, scope.parameters + conditions) {
            hits.total = try row.integer(0)
            guard let channel = try row.optionalID(1) else { continue }
            hits.page.append(Mentions.Place(channelID: channel, messageID: try row.id(2)))
        }
        return hits
    }

    func run(_ query: PreparedQuery, _ parameters: [SQLValue]) async throws(StoreError) -> Rows {
        try await database.transaction([Statement(Self.settings), Statement(query, parameters)])[1]
    }

    // A title counts for the message that its thread was started from, or else for the thread's first. That is looked up here and
    // not stored, because deletions change it.
    private static let titled = PreparedQuery(
        "search.titled",
        """
        WITH threads AS MATERIALIZED (
            SELECT channel_id AS id, title_terms, (SELECT parent_id FROM channels WHERE id = s.channel_id) AS parent_id
            FROM search_cursors s WHERE \(ReadableChannels.has("s.channel_id")) AND title_terms @@ $6::tsquery
            ORDER BY channel_id + 0 DESC LIMIT 5 * $7)
        SELECT e.channel_id, e.message_id FROM threads t CROSS JOIN LATERAL (
            SELECT * FROM search_entries WHERE channel_id = t.parent_id AND message_id = t.id AND t.parent_id = ANY ($1)
            UNION ALL (SELECT * FROM search_entries WHERE channel_id = t.id ORDER BY message_id LIMIT 1)
            ORDER BY message_id LIMIT 1) e
        WHERE (e.terms || t.title_terms) @@ (SELECT $5::tsquery) AND NOT e.terms @@ (SELECT $5::tsquery)
        ORDER BY e.message_id DESC LIMIT $7
        """, ReadableChannels.types + [.text, .text, .int4])

    // The best plan depends on the words and on the size of the tables. A bitmap that outgrows work_mem checks whole pages.
    static let settings = PreparedQuery(
        "search.settings",
        """
        SELECT set_config('plan_cache_mode', 'force_custom_plan', true), set_config('work_mem', '64MB', true),
            set_config('jit', 'off', true), set_config('enable_seqscan', 'off', true)
        """)

    /// Hides the primary key from the planner unless it narrows the search. With stale statistics the planner would read whole channels.
    private static func key(_ column: String) -> String {
        "CASE WHEN $2 = '{}' AND ($5 IS NULL OR $8 OR $6 > 0) THEN \(column) ELSE \(column) + 0 END"
    }

    private static let find = PreparedQuery(
        "search.find",
        """
        WITH hits AS MATERIALIZED (
            SELECT * FROM (
                SELECT channel_id, message_id, CASE WHEN $10 IS NOT NULL THEN ts_rank(terms, (SELECT $10::tsquery), 1) END AS rank
                FROM search_entries e
                WHERE \(ReadableChannels.has(key("e.channel_id"))) AND ($5 IS NULL OR terms @@ $5::tsquery)
                UNION ALL SELECT *, CASE WHEN $10 IS NOT NULL THEN 1::real END FROM unnest($14, $15)) found
            WHERE \(key("message_id")) > $6 AND \(key("message_id")) < $7
                AND ($8 IS NOT TRUE OR message_id = ANY ($9)) AND ($8 IS NOT FALSE OR message_id NOT IN (SELECT unnest($9)))
        )
        SELECT total, channel_id, message_id FROM (SELECT count(*) AS total FROM hits) counted LEFT JOIN (
            SELECT *, CASE WHEN $11 THEN message_id ELSE -message_id END AS place FROM hits
            ORDER BY rank DESC, place OFFSET $12 LIMIT $13) page ON true
        ORDER BY rank DESC, place
        """,
        ReadableChannels.types + [
            .text, .int8, .int8, .bool, .int8Array, .text, .bool, .int4, .int4, .int8Array, .int8Array,
        ])
}
