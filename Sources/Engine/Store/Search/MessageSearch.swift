import FluxCore

/// Answers searches from the index. Each has a budget (`SearchScan`), so that its cost does not grow with the history.
public struct MessageSearch: Sendable {
    typealias Scan = SearchScan.Result

    let database: Database
    let statistics: SearchStatistics

    public init(_ database: Database) {
        self.database = database
        statistics = SearchStatistics(database)
    }

    /// Indexes what is waiting in these places as far as that is cheap, and searches them. The caller has checked who may read them.
    public func find(_ query: SearchQuery, in places: [SearchPlace]) async throws(StoreError) -> Hits {
        let expression = SearchExpression(query.content)
        var hits = Hits(terms: expression.phrases.map(\.term))
        // Signs are not indexed, so they alone find nothing.
        guard !expression.isEmpty || query.content.allSatisfy(\.isWhitespace),
            places.contains(where: { !$0.channels.ids.isEmpty })
        else { return hits }
        let scope = try await scope(of: places, for: query)
        let progress = try await SearchIndex(database).progress(after: scope.channels)
        let isSearchable = places.contains { !$0.channels.ids.contains(where: progress.unbuilt.contains) }
        hits.coverage = progress.coverage == .building && isSearchable && places.count > 1 ? .behind : progress.coverage
        guard hits.coverage != .building else { return hits }
        try await mergePendingLists(for: scope)

        let vocabulary = try await SearchVocabulary(of: expression.expanded, in: database)
        let patterns = expression.phrases.map { SearchPattern($0, in: vocabulary) }
        hits.patterns = SearchPattern.highlighted(patterns)
        let end = query.offset + query.limit
        var found: Scan
        if query.order == .relevance, !hits.patterns.isEmpty {
            found = try await rank(patterns, query, in: scope)
        } else {
            // One more hit shows that there is a next page.
            let limit = max(query.countLimit, end) + 1
            found = try await scan(patterns.conditions, query, in: scope, listing: end, counting: limit)
        }
        if found.isComplete, found.count < Self.fewHits {
            hits.suggestion = try await suggestion(for: query, patterns, in: scope, beating: found.count)
        }
        if query.order == .relevance, found.isComplete, found.count < Self.fewFullHits,
            let partial = try await partialHits(beside: found, expression, vocabulary, query, in: scope)
        {
            hits.isPartial = min(end, partial.scan.count) > max(found.count, query.offset)
            hits.patterns += SearchPattern.highlighted(partial.keywords)
            found = partial.scan
        }
        hits.page = found.hits.dropFirst(query.offset).prefix(query.limit).map(\.place)
        (hits.total, hits.isCounted) = (found.count, found.isComplete)
        if !found.isComplete, found.count > query.countLimit, end < query.countLimit { hits.total = query.countLimit }
        if found.count <= end { hits.continuation = found.position }
        return hits
    }

    /// Reads the index period by period, until it has counted `limit` hits or all, or has spent its budget. It lists the first `listed` hits.
    ///
    /// - Parameters:
    ///   - conditions: `tsquery` conditions beside the query's filters.
    ///   - ranked: a `tsquery` that gives each hit its rank.
    func scan(
        _ conditions: [String], _ query: SearchQuery, in scope: Scope, listing listed: Int, counting limit: Int,
        ranked: String? = nil
    ) async throws(StoreError) -> Scan {
        let terms = (conditions + query.conditions).joined(separator: "&")
        // An exclusion names a role, so the index cannot apply it.
        let required = conditions.filter { !$0.hasPrefix("!") }.map(SearchPattern.indexed)
        let indexed = (required + query.conditions).joined(separator: "&")
        // Without a term that each hit must have, the index would read all its lists.
        let hasPlaces = !scope.isMostOfIndex || required.isEmpty && query.conditions.allSatisfy { $0.contains("!") }
        let now = MessageID.lowest(atMilliseconds: Timestamp.now().milliseconds)
        let isAscending = query.order == .oldest
        let periods = SearchPeriods(
            after: query.after, before: query.before, isAscending: isAscending, start: isAscending ? scope.start : now,
            now: now)
        var scan = SearchScan(
            periods, listing: listed, counting: limit, hasMisses: indexed != terms, isFew: query.isPinned == true)
        while let step = scan.next() {
            let (ids, tags) = (step.round.ids, step.round.tags)
            let statement = Statement(
                Self.round(
                    hasTerms: !indexed.isEmpty, hasWords: !conditions.isEmpty, hasPeriods: tags != nil,
                    hasPlaces: hasPlaces, isPinned: query.isPinned),
                scope.channels.parameters + [
                    .text(terms), .textArray(scope.tags), .text(tags), .id(MessageID(ids.lowerBound)),
                    .id(MessageID(ids.upperBound)), .ids(scope.pins.map(\.channelID)),
                    .ids(scope.pins.map(\.messageID)), step.cap.map { .int($0) } ?? .null,
                    .int(max(0, listed - scan.found.count)), .int(isAscending ? 1 : -1),
                    .text(scan.found.count < listed ? ranked : nil), .text(indexed),
                    .ids(scope.hiddenUpTo.map(\.channelID)), .ids(scope.hiddenUpTo.map(\.messageID)),
                ])
            scan.add(try Scan(await database.transaction([Statement(Self.genericPlans), statement])[1]), of: step)
        }
        return scan.found
    }

    func run(_ query: PreparedQuery, _ parameters: [SQLValue]) async throws(StoreError) -> Rows {
        try await database.transaction([Statement(Self.settings), Statement(query, parameters)])[1]
    }

    /// For statements whose best plan depends on their parameters and on the size of the tables.
    static let settings = settings("search.settings", plans: "force_custom_plan")
    /// For statements that leave the planner one way.
    static let genericPlans = settings("search.genericPlans", plans: "force_generic_plan")

    // A bitmap that outgrows work_mem checks whole pages.
    private static func settings(_ name: String, plans: String) -> PreparedQuery {
        PreparedQuery(
            name,
            """
            SELECT set_config('plan_cache_mode', '\(plans)', true), set_config('work_mem', '64MB', true), set_config('jit', 'off', true),
                set_config('enable_seqscan', 'off', true), set_config('max_parallel_workers_per_gather', '0', true)
            """)
    }

    /// Periods, places and words are separate conditions, so that the GIN index skips in each what another rules out. It looks at one only
    /// when those before it match, so their order matters. `+ 0` keeps the planner from the primary key.
    ///
    /// The index is asked for `$16`, and each entry that it names is tested for `$5`. So the entries that fail can be counted too.
    /// Those of other channels are not, because the budget's end would tell what they contain.
    ///
    /// A thread's title counts for its first message only if the message that started it is out of reach.
    private static func round(hasTerms: Bool, hasWords: Bool, hasPeriods: Bool, hasPlaces: Bool, isPinned: Bool?)
        -> PreparedQuery
    {
        let pinned =
            "unnest($10, $11) AS p (c, m), LATERAL (SELECT * FROM search_entries WHERE channel_id = c AND message_id = m OFFSET 0)"
        func matching(_ columns: String, from table: String) -> String {
            """
            (SELECT tags::tsquery AS place FROM unnest($6) tags \(hasPlaces ? "" : "LIMIT 1") OFFSET 0) places, LATERAL (
                SELECT \(columns) FROM \(table) s
                WHERE \(hasPeriods ? "terms @@ (SELECT $7::tsquery) AND" : "") \(hasPlaces ? "terms @@ place AND" : "")
                    \(hasTerms ? "terms @@ (SELECT $16::tsquery) AND" : "")
                    message_id + 0 BETWEEN $8 AND $9 \(isPinned.map { "AND message_id + 0 \($0 ? "" : "NOT") IN (SELECT unnest($11))" } ?? "")
                OFFSET 0)
            """
        }
        let isHit = hasWords ? "((SELECT $5 = $16) OR terms @@ (SELECT $5::tsquery))" : "true"
        let titled = """
            UNION ALL SELECT channel_id, message_id, CASE WHEN $15 IS NULL THEN 0 ELSE 1 END
            FROM \(matching("thread_id, channel_id, message_id, terms", from: "search_titles")) t
            WHERE \(isHit) AND \(ReadableChannels.hasEach("t.thread_id"))
                AND channel_id = coalesce((SELECT channel_id FROM search_titles
                    WHERE thread_id = t.thread_id AND channel_id <> thread_id AND channel_id + 0 = ANY ($1) LIMIT 1), thread_id)
                AND (SELECT NOT terms @@ (SELECT $5::tsquery) FROM search_entries WHERE channel_id = t.channel_id AND message_id = t.message_id)
            """
        return PreparedQuery(
            "search.round.\(hasTerms).\(hasWords).\(hasPeriods).\(hasPlaces).\(isPinned.map { "\($0)" } ?? "any")",
            """
            WITH entries AS MATERIALIZED (
                SELECT channel_id, message_id,
                    CASE WHEN \(isHit) THEN coalesce(ts_rank('{0.1,0.05,0.1,0.1}', terms, (SELECT $15::tsquery), 1), 0)::float8 END AS rank
                FROM \(matching("channel_id, message_id, terms", from: isPinned == true ? pinned : "search_entries")) e
                WHERE \(ReadableChannels.hasEach("e.channel_id"))
                    AND (e.message_id <= ($18)[array_position($17, e.channel_id)]) IS NOT TRUE
                \(hasWords ? titled : "")
                LIMIT $12)
            SELECT hits, channel_id, message_id, rank, read FROM (SELECT count(rank) AS hits, count(*) AS read FROM entries) counted LEFT JOIN (
                SELECT *, message_id * $14 AS place FROM entries WHERE rank IS NOT NULL ORDER BY place LIMIT $13) page ON true
            ORDER BY place
            """,
            ReadableChannels.types + [
                .text, .textArray, .text, .int8, .int8, .int8Array, .int8Array, .int4, .int4, .int4, .text, .text,
                .int8Array, .int8Array,
            ])
    }
}

extension SearchScan.Result {
    /// - Parameter rows: those of one round.
    fileprivate init(_ rows: Rows) throws(StoreError) {
        self.init()
        count = try rows.first?.integer(0) ?? 0
        read = try rows.first?.integer(4) ?? 0
        for row in rows {
            guard let channel = try row.optionalID(1) else { continue }
            hits.append(
                Hit(place: Mentions.Place(channelID: channel, messageID: try row.id(2)), rank: try row.double(3)))
        }
    }
}
