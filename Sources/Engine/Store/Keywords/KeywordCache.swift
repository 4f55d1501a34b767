/// A node's copy of all keywords. Each step of the indexer adds those that are new.
///
/// Removed ones stay until it is read anew, once an hour. They do no harm, because a hit is stored only for a keyword that somebody has.
struct KeywordCache: Sendable {
    private static let lifetime = Duration.seconds(3_600)

    private(set) var matcher = KeywordMatcher()
    /// It has the keywords that were committed in this snapshot. Nil before the first read.
    private var snapshot: String?
    private let madeAt = ContinuousClock.now

    /// Itself, or an empty one if it is old.
    var unexpired: KeywordCache { .now - madeAt < Self.lifetime ? self : KeywordCache() }

    /// The read whose rows `apply` takes.
    var update: Statement { snapshot.map { Statement(Self.added, [.text($0)]) } ?? Statement(Self.all) }

    mutating func apply(_ rows: Rows) throws(StoreError) {
        guard let row = rows.first else { return }
        for (words, id) in zip(try row.texts(1), try row.ints(2)) { matcher.add(words, id: id) }
        snapshot = try row.text(0)
    }

    private static func selection(where condition: String) -> String {
        """
        SELECT pg_current_snapshot()::text, coalesce(array_agg(words), '{}'), coalesce(array_agg(id), '{}')
        FROM (SELECT DISTINCT words, id FROM keywords WHERE \(condition)) k
        """
    }

    private static let all = PreparedQuery("keywords.all", selection(where: "true"))
    private static let added = PreparedQuery(
        "keywords.added", selection(where: PreparedQuery.isCommitted(since: "$1")), [.text])
}

extension PreparedQuery {
    /// Whether a row's transaction `xid` has committed since a snapshot, which is a text. Rows from another server's dump may have any `xid`.
    static func isCommitted(since snapshot: String) -> String {
        """
        xid >= pg_snapshot_xmin(\(snapshot)::pg_snapshot)::text::bigint AND xid < pg_snapshot_xmax(pg_current_snapshot())::text::bigint
            AND NOT pg_visible_in_snapshot(xid::text::xid8, \(snapshot)::pg_snapshot)
        """
    }
}
