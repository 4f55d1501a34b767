import FluxCore

/// The queries of the one node that keeps the whole index up to date.
extension SearchIndex {
    /// The number of batches that all lanes have committed; nil unless `node` owns slot 0, whose owner sweeps.
    public func commits(ifSweptBy node: UInt16) async throws(StoreError) -> Int64? {
        try await database.run(Statement(Self.commitsQuery, [.int(node)])).first?.int(0)
    }

    /// The next 500 channels of the server.
    public func channels(after last: ChannelID) async throws(StoreError) -> [ChannelID] {
        try await database.run(Statement(Self.channelsQuery, [.id(last)])).first?.ids(0) ?? []
    }

    /// Removes a piece of the entries of deleted channels. Returns whether there may be more.
    public func purge() async throws(StoreError) -> Bool {
        try await database.run(Statement(Self.purgeQuery)).first?.bool(0) ?? false
    }

    private static let commitsQuery = PreparedQuery(
        "search.commits",
        "SELECT (SELECT coalesce(sum(batch), 0)::bigint FROM lanes) FROM leases WHERE slot = 0 AND node = $1", [.int2])

    private static let channelsQuery = PreparedQuery(
        "search.channels", "SELECT ARRAY(SELECT id FROM channels WHERE id > $1 ORDER BY id LIMIT 500)", [.int8])

    private static let purgeQuery = PreparedQuery(
        "search.purge",
        """
        WITH orphans AS (
            SELECT channel_id AS id FROM search_cursors s WHERE NOT EXISTS (SELECT FROM channels WHERE id = s.channel_id)
            LIMIT 100
        ), gone AS (
            DELETE FROM search_entries WHERE ctid = ANY (ARRAY(
                SELECT e.ctid FROM orphans o CROSS JOIN LATERAL (
                    SELECT ctid FROM search_entries WHERE channel_id = o.id ORDER BY message_id LIMIT 5000) e LIMIT 5000))
            RETURNING 1
        ), done AS (
            DELETE FROM search_cursors WHERE channel_id IN (SELECT id FROM orphans) AND (SELECT count(*) FROM gone) < 5000
        )
        SELECT EXISTS (SELECT FROM orphans)
        """)
}
