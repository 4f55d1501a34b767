import FluxCore

/// One page of a forum's posts. A hit meets every condition that is set.
package struct PostQuery: Sendable {
    /// The raw values are those of `sort_by`.
    package enum Order: String, Sendable, CaseIterable {
        case activity = "last_message_time"
        case creation = "creation_time"
        /// Leaves the active posts out.
        case archiving = "archive_time"
        /// The newest first, and of those first the ones whose title alone matches.
        case relevance
    }

    package let forum: ChannelID
    package let guild: GuildID
    /// Of the title or the first message; see `SearchExpression`.
    package var words = ""
    package var tags: [Snowflake] = []
    package var needsAllTags = false
    package var isArchived: Bool?
    package var isAnswered: Bool?
    /// Any of these. Empty for all. A pinned post is no question, so the open states leave it out.
    package var states: [PostState] = []
    package var following: (user: UserID, isFollowed: Bool)?
    /// All bounds are exclusive.
    package var after: ChannelID?
    package var before: ChannelID?
    package var archivedBefore: Timestamp?
    /// Of the last message. Only for that order.
    package var activeBefore: MessageID?
    package var order = Order.activity
    package var isAscending = false
    package var offset = 0
    package var limit = 25

    package init(forum: ChannelID, guild: GuildID) { (self.forum, self.guild) = (forum, guild) }

    /// The parameters $3 and $4 of `PostSearch.hasTags`.
    fileprivate var tagValues: [SQLValue] {
        let wanted: SQLValue = tags.isEmpty ? .null : .ids(tags)
        return needsAllTags ? [wanted, .null] : [.null, wanted]
    }
}

/// Lists, filters and searches a forum's posts. The caller has checked who may read them.
package struct PostSearch: Sendable {
    package struct Hits: Sendable {
        package var page: [ChannelID] = []
        /// At most `countLimit`.
        package var total = 0
        package var hasMore = false
    }

    /// Where counting stops. No offset reaches further.
    private static let countLimit = 10_000
    /// Where the count of a state stops.
    private static let stateCountLimit = 1_000
    private static let similarLimit = 5
    /// Of the posts that share a word with a title, this many are compared with it.
    private static let candidatesPerWord = 300
    private static let keywordLimit = 8

    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// Without words, pinned posts come first, unless the order is that of archiving.
    package func find(_ query: PostQuery) async throws(StoreError) -> Hits {
        var terms: String?
        if !query.words.allSatisfy(\.isWhitespace) {
            let expression = SearchExpression(query.words)
            // Signs are not indexed, so they alone find nothing.
            guard !expression.isEmpty else { return Hits() }
            let vocabulary = try await SearchVocabulary(of: expression.expanded, in: database)
            let patterns = expression.phrases.map { SearchPattern($0, in: vocabulary) }
            terms = (patterns.conditions + [Self.term(of: query.forum)]).joined(separator: "&")
        }
        // The listing is planned at each call, so it must not name the partitioned messages.
        let newest =
            Self.order(of: query, hasWords: terms != nil) == .activity
            ? try await database.run(Statement(Self.newestQuery, [.id(query.guild), .id(query.forum)])).first : nil
        let outdated = query.states.contains(where: \.isOpen) ? try await outdatedPosts(of: query) : []
        let tags = query.tagValues
        let statement = Statement(
            Self.listing(query, hasWords: terms != nil),
            [
                .id(query.guild), .id(query.forum), tags[0], tags[1],
                (query.order == .archiving ? true : query.isArchived).map(SQLValue.bool) ?? .null,
                query.isAnswered.map(SQLValue.bool) ?? .null, .id(query.after), .id(query.before),
                .timestamp(query.archivedBefore), .int(query.offset), .int(query.limit + 1), .text(terms),
                .id(query.following?.user), .id(query.activeBefore), .ids(try newest?.ids(0) ?? []),
                .ids(try newest?.ids(1) ?? []), .ids(outdated),
                .ids(query.states.map { Snowflake(UInt64($0.rawValue)) }),
            ])
        guard let row = try await database.transaction([Statement(MessageSearch.settings), statement])[1].first else {
            return Hits()
        }
        let ids = try row.ids(1)
        return Hits(page: Array(ids.prefix(query.limit)), total: try row.integer(0), hasMore: ids.count > query.limit)
    }

    /// How many posts with the query's forum and tags have each state, up to `stateCountLimit`.
    package func counts(_ query: PostQuery) async throws(StoreError) -> [PostState: Int] {
        let outdated = try await outdatedPosts(of: query)
        let statement = Statement(Self.countsQuery, [.id(query.forum), .ids(outdated)] + query.tagValues)
        let row = try await database.transaction([Statement(MessageSearch.settings), statement])[1].first
        var counts: [PostState: Int] = [:]
        for state in PostState.allCases { counts[state] = try row?.integer(.position(state.rawValue)) }
        return counts
    }

    /// The open posts whose row has the other open state, because messages do not write to it. All of them are loaded.
    private func outdatedPosts(of query: PostQuery) async throws(StoreError) -> [ChannelID] {
        try await database.run(Statement(Self.outdatedQuery, [.id(query.guild), .id(query.forum)])).first?.ids(0) ?? []
    }

    /// The posts whose titles share two keywords with this one, or half of them. Rare words count most, and then an answer.
    package func similar(to title: String, in forum: ChannelID) async throws(StoreError) -> Hits {
        let words = SearchWords.split(title)
        let stems = try await SearchStems(of: words, in: database)
        var seen: Set<String> = []
        let chosen = Array(
            stems.withoutStopWords(words).filter { seen.insert($0.pair ?? $0.text).inserted }.prefix(Self.keywordLimit))
        let vocabulary = try await SearchVocabulary(of: chosen, in: database)
        let keywords = chosen.map { SearchPattern($0, in: vocabulary).query + "&" + Self.term(of: forum) }
        guard !keywords.isEmpty else { return Hits() }
        let statement = Statement(Self.similar, [.textArray(keywords), .text(keywords.joined(separator: "&"))])
        let ids = try await database.transaction([Statement(MessageSearch.settings), statement])[1].first?.ids(0) ?? []
        return Hits(page: ids, total: ids.count)
    }

    /// The posts that their guild holds in memory. Messages change in no others.
    package func loadedPosts(in forum: ChannelID, of guild: GuildID) async throws(StoreError) -> [ChannelID] {
        try await database.run(Statement(Self.loadedQuery, [.id(guild), .id(forum)])).first?.ids(0) ?? []
    }

    /// Renews `search_posts` for the posts among these channels, after their entries and cursors.
    static func index(_ channels: [ChannelID]) -> Statement { Statement(indexQuery, [.ids(channels)]) }

    private static func term(of forum: ChannelID) -> String { "'^\(forum)'" }

    private static let loaded = """
        SELECT id FROM channels WHERE guild_id = $1 AND NOT is_unloaded AND parent_id = $2 AND deleted_at IS NULL
        """

    private static let loadedQuery = PreparedQuery("postSearch.loaded", "SELECT ARRAY(\(loaded))", [.int8, .int8])

    /// The loaded posts that have messages since their row was written, and the newest message of each.
    private static let newestQuery = PreparedQuery(
        "postSearch.newest",
        """
        SELECT coalesce(array_agg(c.id), '{}'), coalesce(array_agg(m.id), '{}') FROM (\(loaded)) c, LATERAL (
            SELECT id FROM messages WHERE channel_id = c.id AND id > (SELECT last_message_id FROM posts WHERE id = c.id)
            ORDER BY id DESC LIMIT 1) m
        """, [.int8, .int8])

    private static let state = "post_state(duplicate_of, answer_id, is_closed, archived_at, awaits_author)"

    private static let outdatedQuery = PreparedQuery(
        "postSearch.outdated",
        """
        SELECT ARRAY(
            SELECT c.id FROM (\(loaded)) c CROSS JOIN LATERAL (
                SELECT awaits_author FROM posts WHERE id = c.id AND \(state) <= 1 OFFSET 0) p
            WHERE (p.awaits_author IS TRUE) <> awaits_author(c.id, (SELECT owner_id FROM channels WHERE id = c.id), \(Int64.max)))
        """, [.int8, .int8])

    /// Whether a post's state meets a condition. The two open states are 0 and 1.
    private static func hasState(_ condition: String, outdated: String) -> String {
        """
        (\(state) \(condition) AND id <> ALL (\(outdated)) OR id = ANY (\(outdated)) AND 1 - \(state) \(condition))
        AND (NOT is_pinned OR \(state) > 1)
        """
    }

    private static let hasTags = "($3 IS NULL OR tags @> $3) AND ($4 IS NULL OR tags && $4)"

    private static let countsQuery = PreparedQuery(
        "postSearch.counts",
        "SELECT "
            + PostState.allCases.map { wanted in
                """
                (SELECT count(*) FROM (
                    SELECT FROM posts WHERE forum_id = $1 AND \(hasTags) AND \(hasState("= \(wanted.rawValue)", outdated: "$2"))
                    LIMIT \(stateCountLimit)) counted)
                """
            }.joined(separator: ", "), [.int8, .int8Array, .int8Array, .int8Array])

    private static func order(of query: PostQuery, hasWords: Bool) -> PostQuery.Order {
        query.order == .relevance && !hasWords ? .activity : query.order
    }

    /// There is a query for each order and each set of joins, so that an index can give the order. It merges the unloaded posts,
    /// which that index sorts, with the few loaded ones, which may be pinned or have newer messages.
    private static func listing(_ query: PostQuery, hasWords: Bool) -> PreparedQuery {
        let order = order(of: query, hasWords: hasWords)
        let direction = query.isAscending && order != .relevance ? "ASC" : "DESC"
        let key =
            switch order {
            case .activity: "p.last_message_id"
            case .creation: "p.id"
            case .archiving: "p.archived_at"
            case .relevance: "s.title @@ $12::tsquery"
            }
        let loadedKey = order == .activity ? "greatest(($16)[array_position($15, h.id)], key)" : "key"
        let following = query.following.map {
            "AND \($0.isFollowed ? "" : "NOT") EXISTS (SELECT FROM thread_members WHERE thread_id = p.id AND user_id = $13)"
        }
        let shape = [order.rawValue, direction, "\(hasWords)", query.following.map { "\($0.isFollowed)" } ?? "any"]
        return PreparedQuery(
            "postSearch.\(shape.joined(separator: "."))",
            """
            WITH loaded AS MATERIALIZED (\(loaded)), hits AS \(hasWords ? "" : "NOT") MATERIALIZED (
                SELECT p.id, \(hasWords || order == .archiving ? "false" : "p.is_pinned") AS is_first, \(key) AS key FROM posts p
                \(hasWords ? "JOIN search_posts s ON s.post_id = p.id AND s.terms @@ $12::tsquery" : "")
                WHERE p.forum_id = $2 AND \(hasTags)
                    AND CASE $5 WHEN true THEN p.archived_at IS NOT NULL WHEN false THEN p.archived_at IS NULL ELSE true END
                    AND CASE $6 WHEN true THEN p.answer_id IS NOT NULL WHEN false THEN p.answer_id IS NULL ELSE true END
                    AND ($7 IS NULL OR p.id > $7) AND ($8 IS NULL OR p.id < $8) AND ($9 IS NULL OR p.archived_at < $9)
                    AND (cardinality($18) = 0 OR \(hasState("= ANY ($18)", outdated: "$17")))
                    AND ($14 IS NULL OR p.last_message_id < $14) \(following ?? ""))
            SELECT (SELECT count(*) FROM (SELECT FROM hits LIMIT \(countLimit)) counted), ARRAY(
                SELECT id FROM (
                    SELECT id, is_first, \(loadedKey) AS key FROM hits h WHERE id IN (SELECT id FROM loaded)
                    UNION ALL (
                        SELECT id, false, key FROM hits WHERE id NOT IN (SELECT id FROM loaded)
                        ORDER BY key \(direction), id \(direction) LIMIT $10 + $11)) merged
                \(order == .activity ? "WHERE $14 IS NULL OR key < $14" : "")
                ORDER BY is_first DESC, key \(direction), id \(direction) OFFSET $10 LIMIT $11)
            """,
            [
                .int8, .int8, .int8Array, .int8Array, .bool, .bool, .int8, .int8, .timestamptz, .int4, .int4, .text,
                .int8, .int8, .int8Array, .int8Array, .int8Array, .int8Array,
            ],
            repeatable: true)
    }

    // The posts with all the words are candidates too, because each word alone may be common.
    private static let similar = PreparedQuery(
        "postSearch.similar",
        """
        WITH words AS MATERIALIZED (
            SELECT word::tsquery, ARRAY(
                SELECT post_id FROM search_posts WHERE title @@ word::tsquery LIMIT \(candidatesPerWord)) AS ids
            FROM unnest($1) word
        ), candidates AS (
            SELECT unnest(ids) AS id FROM words
            UNION (SELECT post_id FROM search_posts WHERE title @@ $2::tsquery LIMIT \(candidatesPerWord)))
        SELECT ARRAY(
            SELECT c.id FROM candidates c CROSS JOIN LATERAL (
                SELECT count(*), sum(1 / ln(2 + cardinality(ids))) AS score, min(length(title)) AS size
                FROM search_posts JOIN words ON title @@ word WHERE post_id = c.id) shared
            WHERE (count >= 2 OR count * 2 >= cardinality($1)) AND EXISTS (SELECT FROM posts WHERE id = c.id)
            ORDER BY score DESC, (SELECT answer_id IS NULL FROM posts WHERE id = c.id), size, c.id DESC
            LIMIT \(similarLimit))
        """, [.textArray, .text])

    private static let indexQuery = PreparedQuery(
        "postSearch.index",
        """
        INSERT INTO search_posts AS s (post_id, title, terms)
        SELECT p.id, own.title,
            own.title || coalesce((SELECT terms FROM search_entries WHERE channel_id = p.id AND message_id = p.id), '')
        FROM posts p CROSS JOIN LATERAL (
            SELECT array_to_tsvector(ARRAY['^' || p.forum_id]) || title_terms AS title FROM search_cursors
            WHERE channel_id = p.id AND title_terms IS NOT NULL LIMIT 1) own
        WHERE p.id = ANY ($1)
        ON CONFLICT (post_id) DO UPDATE SET title = excluded.title, terms = excluded.terms
        WHERE s.terms <> excluded.terms OR s.title <> excluded.title
        """, [.int8Array])
}
