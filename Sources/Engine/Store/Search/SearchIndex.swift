import FluxCore
import NIOConcurrencyHelpers

/// Brings the search index up to date from committed messages and log entries. Any number of nodes may do so at once.
///
/// Ids grow with seq and a channel commits in order (I2), so one cursor a channel misses nothing.
public struct SearchIndex: Sendable {
    /// The most new messages, the most stale entries, and the most log entries, of one step.
    private static let stepRows = 1_000
    private static let stepChannels = 100

    /// How far a channel is indexed.
    public struct Cursor: Sendable {
        public let channel: ChannelID
        /// Whether the channel's history has been indexed to its end at least once.
        public var isBuilt: Bool
        let guild: GuildID?
        var message: MessageID
        var logSeq: SequenceNumber
        var version: Int64
        /// A thread's name.
        let title: String?

        var titleTerms: SearchTerms? { title.map { SearchTerms(texts: [$0]) } }
    }

    package let database: Database

    /// Whether a search waits for the steps. They then use no cache of words, or their speed would tell what others have written.
    var servesSearch = false

    /// The size at which a step merges the GIN index's pending list. Every search reads that list, several times.
    private var pendingListLimit = "256kB"

    public init(_ database: Database) { self.database = database }

    /// The same index for many steps in a row. They merge far less often, which saves much of their WAL. Call `mergePendingList` after them.
    public var inBulk: SearchIndex {
        var index = self
        index.pendingListLimit = "16MB"
        return index
    }

    /// The cursors of those channels that have changes to index.
    public func behind(among channels: [ChannelID]) async throws(StoreError) -> [Cursor] {
        guard !channels.isEmpty else { return [] }
        return try await cursors(in: database.lookUp(Statement(Queries.behind, [.ids(channels)])))
    }

    func cursors(in rows: Rows) async throws(StoreError) -> [Cursor] {
        var cursors: [Cursor] = []
        for row in rows {
            var (cursor, purgedHead) = try Self.columns.read(row)
            // The log was purged before it was applied, so any entry may be stale.
            if let head = purgedHead {
                try await database.run(
                    Statement(Queries.restart, [.id(cursor.channel), .int(cursor.version), .int(head)]),
                    timeout: .seconds(300))
                (cursor.message, cursor.logSeq, cursor.isBuilt) = (MessageID(0), head, false)
                cursor.version += 1
            }
            cursors.append(cursor)
        }
        return cursors
    }

    /// Indexes one bounded piece and returns the cursors that are still behind.
    public func step(_ waiting: [Cursor]) async throws(StoreError) -> [Cursor] {
        let taken = Array(waiting.prefix(Self.stepChannels))
        let (won, unfinished) = try await index(taken)
        let lost = taken.map(\.channel).filter { !won.contains($0) }
        return Array(waiting.dropFirst(taken.count)) + unfinished + (try await behind(among: lost))
    }

    /// Returns the channels in which no other step came first, and the cursors of those among them that may have more.
    /// - Parameter renewing: messages to index again, though they have not changed.
    func index(_ taken: [Cursor], renewing: [SearchStep.Key] = []) async throws(StoreError)
        -> (won: Set<ChannelID>, unfinished: [Cursor])
    {
        guard !taken.isEmpty else { return ([], []) }
        let channels = taken.map(\.channel)
        var piece = SearchStep(taken, share: Self.stepRows / taken.count)
        // The log is read before the messages. A change in between is then applied twice, but never missed.
        let answers = try await database.lookUp([
            Statement(Queries.log, [.ids(channels), .intArray(taken.map(\.logSeq)), .int(piece.share)]),
            Statement(Queries.new, [.ids(channels), .ids(taken.map(\.message)), .int(piece.share)]),
            Statement(Queries.stale, [.ids(channels), .int(piece.share)]),
        ])
        let changed = try piece.apply(log: answers[0]) + renewing
        try piece.apply(new: answers[1])
        try piece.apply(stale: answers[2])
        if !changed.isEmpty {
            let rows = try await database.lookUp(
                Statement(Queries.changed, [.ids(changed.map(\.channel)), .ids(changed.map(\.message))]))
            try piece.apply(changed: rows)
        }
        var keywords = database.keywords.withLockedValue { $0.unexpired }
        if !piece.origins.isEmpty {
            let replies = piece.origins.compactMap { key, origin in origin.target.map { (key: key, target: $0) } }
            let columns: [SQLValue] = [
                .ids(replies.map(\.key.channel)), .ids(replies.map(\.key.message)), .ids(replies.map(\.target)),
            ]
            let authors = Array(Set(piece.origins.values.map(\.author)))
            // Keywords are read after the messages, so a message meets all that were chosen before it.
            let found = try await database.lookUp([
                Statement(Queries.bots, [.ids(authors)]), Statement(Queries.replies, columns), keywords.update,
            ])
            try piece.apply(bots: Set(found[0].first?.ids(0) ?? []), replies: found[1])
            try keywords.apply(found[2])
            database.keywords.withLockedValue { $0 = keywords }
        }
        let moved = piece.movedCursors
        let won = try await write(moved, piece, keywords.matcher)
        return (won, moved.filter { won.contains($0.channel) && piece.isFull($0.channel) })
    }

    /// Whoever changes the vocabulary or the titles holds this until the commit, so that each sees the entries of all before it. It is
    /// taken last, and its holder waits for no other lock.
    static let lock = Statement(
        PreparedQuery("search.lock", "SELECT pg_advisory_xact_lock(hashtext('search_words'), 0) IS NULL"))

    static func indexTitles(of ids: [ChannelID]) -> Statement { Statement(Queries.titles, [.ids(ids)]) }

    /// Returns the channels in which no other step came first.
    private func write(_ cursors: [Cursor], _ piece: SearchStep, _ matcher: KeywordMatcher) async throws(StoreError)
        -> Set<ChannelID>
    {
        let words = piece.words()
        let cache = servesSearch ? NIOLockedValueBox(SearchWordCache()) : database.searchWords
        let stems = try await SearchStems(of: words.spellings, cache: cache, in: database)
        let entries = Self.entries(cursors, piece, stems)
        let unlisted = cache.withLockedValue { $0.unlisted(among: words.ids.keys) }
        let (won, listed) = try await database.transaction(timeout: .seconds(120)) { transaction throws(StoreError) in
            let limit = Statement(Queries.limitPendingList, [.text(pendingListLimit)])
            let written = try transaction.run([Statement(Database.lookUpSettings), limit, entries])[2]
            let won = Set(try written.map { row throws(StoreError) in try row.id(0) })
            let kept = won.count == cursors.count ? words : piece.words(where: won.contains)
            let threads = cursors.filter { $0.title != nil && won.contains($0.channel) }.map(\.channel)
            let posts = threads.isEmpty ? [] : [PostSearch.index(threads)]
            let hits = piece.keywordHits(of: matcher, in: won, at: .now()).map { [$0] } ?? []
            let locking = hits + posts + [Self.lock, Self.indexTitles(of: threads + piece.entries.keys.map(\.message))]
            let listed = try SearchVocabulary.complete(
                kept.ids, unlisted: unlisted, stems: stems, after: locking, in: transaction)
            return (won, listed)
        }
        cache.withLockedValue { $0.list(listed.words, at: listed.version) }
        return won
    }

    private static func entries(_ cursors: [Cursor], _ piece: SearchStep, _ stems: SearchStems) -> Statement {
        // In key order, so that a channel's entries lie together on disk.
        let keys = piece.entries.keys.sorted { ($0.channel, $0.message) < ($1.channel, $1.message) }
        return Statement(
            Queries.write,
            [
                .ids(cursors.map(\.channel)), .ids(cursors.map(\.message)), .intArray(cursors.map(\.logSeq)),
                .intArray(cursors.map(\.version)), .boolArray(cursors.map(\.isBuilt)), .ids(keys.map(\.channel)),
                .ids(keys.map(\.message)), .bytesArray(keys.map { piece.entries[$0]??.vector(with: stems) }),
                .textArray(cursors.map(\.title)),
                .bytesArray(cursors.map { $0.titleTerms?.vector(with: stems) }),
                .ids(cursors.map { piece.renewedUpTo[$0.channel] ?? .maximum }),
            ])
    }

    static let columns = Columns<(Cursor, purgedHead: SequenceNumber?)> { row in
        let cursor = Cursor(
            channel: row["c.id"], isBuilt: row["coalesce(s.is_built, newest.id IS NULL)"], guild: row["c.guild_id"],
            message: row["coalesce(s.message_id, 0)"],
            logSeq: row["coalesce(s.log_seq, greatest(logged.seq, f.seq, 0))"], version: row["coalesce(s.version, 0)"],
            title: row["own.title"])
        return (cursor, row["CASE WHEN f.seq > s.log_seq THEN greatest(logged.seq, f.seq) END"])
    }

    enum Queries {
        // Most messages are newer than every thread, and so have started none.
        static let titles = PreparedQuery(
            "search.titles",
            """
            SELECT index_titles(array_agg(id)) IS NULL FROM unnest($1) id
            WHERE id <= greatest((SELECT max(channel_id) FROM search_cursors), (SELECT max(thread_id) FROM search_titles))
            HAVING count(*) > 0
            """, [.int8Array], repeatable: false)

        static let behind = PreparedQuery(
            "search.behind",
            """
            \(cursors.sql) AND (newest.id IS NOT NULL OR greatest(logged.seq, f.seq) > s.log_seq OR own.title IS DISTINCT FROM s.title
                OR (SELECT min(channel_id) FROM search_stale) IS NOT NULL AND EXISTS (SELECT FROM search_stale WHERE channel_id = c.id OFFSET 0))
            """, [.int8Array])

        // A channel without a cursor starts at the head of its log: its messages are read as they stand. Only an old cursor needs a span.
        static let cursors = PreparedQuery(
            "search.cursors",
            """
            SELECT \(columns)
            FROM channels c LEFT JOIN LATERAL (SELECT * FROM search_cursors WHERE channel_id = c.id LIMIT 1) s ON true
            LEFT JOIN LATERAL (
                SELECT * FROM message_spans WHERE channel_id = c.id
                    AND coalesce(s.message_id, 0) < (SELECT l.complete_below FROM message_span_limit l WHERE l.id) LIMIT 1) span ON true
            LEFT JOIN LATERAL (
                SELECT id FROM messages WHERE channel_id = c.id AND id > coalesce(s.message_id, 0)
                    AND (id >= (SELECT l.complete_below FROM message_span_limit l WHERE l.id) OR id BETWEEN span.first_id AND span.last_id)
                ORDER BY id DESC LIMIT 1) newest ON true
            \(ChannelRow.logHeads)
            CROSS JOIN LATERAL (SELECT CASE WHEN c.kind IN (10, 11, 12) THEN c.name END AS title) own
            WHERE c.id = ANY ($1) AND (c.deleted_at IS NULL OR c.is_kept)
            """, [.int8Array])

        static let restart = PreparedQuery(
            "search.restart",
            """
            WITH won AS (
                UPDATE search_cursors SET message_id = 0, log_seq = $3, version = $2 + 1, is_built = false
                WHERE channel_id = $1 AND version = $2 RETURNING 1)
            DELETE FROM search_entries WHERE channel_id = $1 AND EXISTS (SELECT FROM won)
            """, [.int8, .int8, .int8])

        static let log = PreparedQuery(
            "search.log",
            """
            SELECT l.* FROM unnest($1, $2) AS c (id, seq) CROSS JOIN LATERAL (
                SELECT channel_id, seq,
                    CASE WHEN kind IN (\(EventKind.messageUpdate.rawValue), \(EventKind.messageDelete.rawValue))
                        THEN message_id END,
                    CASE WHEN kind = \(EventKind.messageDeleteBulk.rawValue) THEN payload END
                FROM channel_log WHERE channel_id = c.id AND seq > c.seq ORDER BY seq LIMIT $3) l
            ORDER BY l.channel_id, l.seq
            """, [.int8Array, .int8Array, .int4])

        static let new = PreparedQuery(
            "search.new",
            """
            SELECT \(MessageColumns.columns) FROM unnest($1, $2) AS c (id, last) CROSS JOIN LATERAL (
                SELECT * FROM messages WHERE channel_id = c.id AND id > c.last AND \(MessageSpans.bound(in: "c.id")) ORDER BY id LIMIT $3) m
            ORDER BY m.channel_id, m.id
            """, [.int8Array, .int8Array, .int4])

        static let stale = PreparedQuery(
            "search.stale",
            """
            SELECT \(MessageColumns.columns) FROM unnest($1) AS c (id) CROSS JOIN LATERAL (
                SELECT m.* FROM search_stale s CROSS JOIN LATERAL (
                    SELECT * FROM messages WHERE channel_id = c.id AND id = s.message_id LIMIT 1) m
                WHERE s.channel_id = c.id ORDER BY s.message_id LIMIT $2) m
            ORDER BY m.channel_id, m.id
            """, [.int8Array, .int4])

        static let changed = PreparedQuery(
            "search.changed",
            """
            SELECT \(MessageColumns.columns) FROM unnest($1, $2) AS c (id, message) CROSS JOIN LATERAL (
                SELECT * FROM messages WHERE channel_id = c.id AND id = c.message AND deleted_seq IS NULL LIMIT 1) m
            """, [.int8Array, .int8Array])

        static let bots = PreparedQuery(
            "search.bots", "SELECT ARRAY(SELECT id FROM users WHERE id = ANY ($1) AND is_bot)", [.int8Array])

        static let replies = PreparedQuery(
            "search.replies",
            """
            SELECT channel, id, (SELECT author_id FROM messages m WHERE m.channel_id = e.channel AND m.id = e.target)
            FROM unnest($1, $2, $3) AS e (channel, id, target)
            """, [.int8Array, .int8Array, .int8Array])

        static let limitPendingList = PreparedQuery(
            "search.limitPendingList", "SELECT set_config('gin_pending_list_limit', $1, true)", [.text])

        // Cursors are locked in the order of their ids, so two steps cannot deadlock. The last condition on them drops a step
        // that began before the index was emptied, or before its channel was removed, which nothing would purge again.
        // Only the winner of a cursor adds entries to its channel, so those beyond the last one need no conflict clause.
        static let write = PreparedQuery(
            "search.write",
            """
            WITH won AS (
                INSERT INTO search_cursors AS s (channel_id, message_id, log_seq, version, is_built, title, title_terms)
                SELECT id, message, seq, version, is_built, title, terms
                FROM unnest($1, $2, $3, $4, $5, $9, $10) AS c (id, message, seq, version, is_built, title, terms)
                WHERE CASE WHEN c.version = 1 THEN (SELECT true FROM channels WHERE id = c.id FOR KEY SHARE)
                    ELSE (SELECT true FROM search_cursors WHERE channel_id = c.id) AND (SELECT true FROM channels WHERE id = c.id) END
                ORDER BY 1
                ON CONFLICT (channel_id) DO UPDATE SET message_id = excluded.message_id, log_seq = excluded.log_seq,
                    version = excluded.version, is_built = excluded.is_built, title = excluded.title, title_terms = excluded.title_terms
                WHERE s.version = excluded.version - 1
                RETURNING channel_id
            ), ends AS MATERIALIZED (
                SELECT array_agg(channel_id) AS channels,
                    array_agg(coalesce((SELECT max(message_id) FROM search_entries WHERE channel_id = won.channel_id), 0)) AS ids
                FROM won
            ), entries AS (
                SELECT *, message_id > (SELECT ids FROM ends)[array_position((SELECT channels FROM ends), channel_id)] AS is_new
                FROM unnest($6, $7, $8) AS e (channel_id, message_id, terms)
                WHERE channel_id = ANY (ARRAY(SELECT channel_id FROM won))
            ), removed AS (
                DELETE FROM search_entries WHERE ctid = ANY (ARRAY(
                    SELECT (SELECT ctid FROM search_entries WHERE channel_id = e.channel_id AND message_id = e.message_id)
                    FROM entries e WHERE e.terms IS NULL)) AND EXISTS (SELECT FROM entries WHERE terms IS NULL)
            ), added AS (
                INSERT INTO search_entries SELECT channel_id, message_id, terms FROM entries WHERE terms IS NOT NULL AND is_new
            ), written AS (
                INSERT INTO search_entries SELECT channel_id, message_id, terms FROM entries WHERE terms IS NOT NULL AND NOT is_new
                ON CONFLICT (channel_id, message_id) DO UPDATE SET terms = excluded.terms WHERE search_entries.terms <> excluded.terms
            ), renewed AS (
                DELETE FROM search_stale WHERE ctid = ANY (ARRAY(
                    SELECT s.ctid FROM unnest($1, $11) AS c (id, last) CROSS JOIN LATERAL (
                        SELECT ctid FROM search_stale WHERE channel_id = c.id AND message_id <= c.last OFFSET 0) s
                    WHERE c.id = ANY (ARRAY(SELECT channel_id FROM won))))
            )
            SELECT channel_id FROM won
            """,
            [
                .int8Array, .int8Array, .int8Array, .int8Array, .boolArray, .int8Array, .int8Array, .tsvectorArray,
                .textArray, .tsvectorArray, .int8Array,
            ])
    }
}
