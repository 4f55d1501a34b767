import FluxCore

/// What a search does for the index before it reads it.
extension SearchIndex {
    /// How complete the index is for a search.
    public enum Coverage: Sendable {
        case complete
        /// Some changes or threads may be missing.
        case behind
        /// A channel's history is being indexed for the first time.
        case building
    }

    struct Progress {
        var coverage = Coverage.complete
        /// The channels that are being indexed for the first time.
        var unbuilt: Set<ChannelID> = []
    }

    /// Indexes a few pieces, so that a search finds what was written just before.
    package func catchUp(_ scope: ReadableChannels) async throws(StoreError) -> Coverage {
        try await progress(after: scope).coverage
    }

    /// Catches up. It asks only the channels that are marked or queued.
    func progress(after scope: ReadableChannels) async throws(StoreError) -> Progress {
        let row = try await database.lookUp(Statement(Self.waitingQuery, scope.parameters)).first
        let threads = try row?.ids(1) ?? []
        var waiting = try await behind(among: (try row?.ids(0) ?? []) + threads)
        var index = self
        index.servesSearch = true
        for _ in 0..<3 { waiting = try await index.step(waiting) }
        var progress = Progress(unbuilt: Set(waiting.filter { !$0.isBuilt }.map(\.channel)))
        if !waiting.isEmpty || threads.count == Self.pageSize { progress.coverage = .behind }
        if !progress.unbuilt.isEmpty { progress.coverage = .building }
        return progress
    }

    /// The rows of a table that may concern a scope. It reads the whole table or looks up the scope's channels, whichever is fewer.
    private static func candidates(in table: String) -> String {
        """
        WITH first AS MATERIALIZED (SELECT channel_id, parent_id FROM \(table) ORDER BY channel_id LIMIT cardinality($1) + 1),
            size AS (SELECT count(*) > cardinality($1) AS is_large FROM first)
        SELECT * FROM first WHERE NOT (TABLE size)
        UNION ALL SELECT channel_id, parent_id FROM \(table) WHERE (TABLE size) AND channel_id = ANY ($1)
        UNION ALL SELECT channel_id, parent_id FROM \(table) WHERE (TABLE size) AND parent_id = ANY ($2)
        """
    }

    // The channels that the scope names, and a page of its other threads. One snapshot sees a mark that is being moved to the queue.
    private static let waitingQuery = PreparedQuery(
        "search.waiting",
        """
        WITH waiting AS MATERIALIZED (
            SELECT channel_id, parent_id, channel_id IN (SELECT unnest($1)) AS is_named
            FROM ((\(candidates(in: "search_marks"))) UNION (\(candidates(in: "search_queue")))) found)
        SELECT ARRAY(SELECT channel_id FROM waiting WHERE is_named), ARRAY(
            SELECT channel_id FROM (SELECT channel_id FROM waiting WHERE NOT is_named AND parent_id = ANY ($2) OFFSET 0) w
            WHERE \(ReadableChannels.hasEach("w.channel_id")) LIMIT \(pageSize))
        """, ReadableChannels.types)
}
