import FluxCore

/// The share of the index that each large guild and channel has, by Postgres's last `ANALYZE`. It changes a search's cost, never its hits.
///
/// A search does not filter by the tags of places that hold 90% of all entries, where that costs more than it saves. A
/// search in more than 128 guilds and conversations first merges the GIN index's pending list, which each round would
/// otherwise compare with every tag.
actor SearchStatistics {
    private static let lifetime = Duration.seconds(60)

    private let database: Database
    private var shares: [String: Double] = [:]
    private var expiry = ContinuousClock.now

    init(_ database: Database) { self.database = database }

    /// The share of all entries that have one of these tags, of which no entry may have two. An unknown tag counts as rare.
    func share(of tags: [String]) async throws(StoreError) -> Double {
        if expiry <= .now {
            var fresh: [String: Double] = [:]
            for row in try await database.run(Statement(Self.query)) { fresh[try row.text(0)] = try row.double(1) }
            (shares, expiry) = (fresh, .now + Self.lifetime)
        }
        return tags.reduce(0) { $0 + shares[$1, default: 0] }
    }

    private static let query = PreparedQuery(
        "search.statistics",
        """
        SELECT term, share::float8 FROM pg_stats, unnest(most_common_elems::text::text[], most_common_elem_freqs) AS e (term, share)
        WHERE schemaname = current_schema() AND tablename = 'search_entries' AND attname = 'terms'
            AND left(term, 1) IN ('\(SearchTerms.Tag.guild.rawValue)', '\(SearchTerms.Tag.channel.rawValue)')
        """)
}
