import FluxCore

/// The queries that keep the index up to date in the background.
extension SearchIndex {
    /// The channels that are looked at together.
    public static let pageSize = 500
    /// The most entries that one purge removes.
    private static let purgeLimit = 5_000

    /// The work that belongs to no lane.
    public struct Backlog: Sendable {
        /// The number of batches that all lanes have committed.
        public let batches: Int64
        public let hasMarks: Bool
        public let hasQueue: Bool
        public let hasRemovals: Bool
        public let hasRechecks: Bool
    }

    /// Nil unless `node` owns slot 0, whose owner does that work.
    public func backlog(of node: UInt16) async throws(StoreError) -> Backlog? {
        guard let row = try await database.lookUp(Statement(Self.backlogQuery, [.int(node)])).first else { return nil }
        return Backlog(
            batches: try row.int(0), hasMarks: try row.bool(1), hasQueue: try row.bool(2), hasRemovals: try row.bool(3),
            hasRechecks: try row.bool(4))
    }

    /// Moves the marks to the queue, but for those on which an open transaction relies.
    public func queueMarked() async throws(StoreError) { try await database.run(Statement(Self.queueMarkedQuery)) }

    /// The next page of the queue.
    public func queued(after last: Int64) async throws(StoreError) -> [(id: Int64, channel: ChannelID)] {
        try await database.run(Statement(Self.queuedQuery, [.int(last)]))
            .map { row throws(StoreError) in (try row.int(0), try row.id(1)) }
    }

    public func dequeue(_ ids: [Int64]) async throws(StoreError) {
        try await database.run(Statement(Self.dequeueQuery, [.intArray(ids)]))
    }

    /// Removes a piece of the entries of those channels that no longer exist. Returns the ones that may have more.
    public func purge(among channels: [ChannelID]) async throws(StoreError) -> [ChannelID] {
        try await database.run(Statement(Self.purgeQuery, [.ids(channels)])).first?.ids(0) ?? []
    }

    /// Drops some of the words and titles that have lost their last entry. Returns whether more may be waiting.
    public func forgetRemoved() async throws(StoreError) -> Bool { try await SearchVocabulary.forget(in: database) }

    /// Ends the work of `inBulk`. If that is cut off, the next ordinary step merges the list.
    public func mergePendingList() async throws(StoreError) {
        try await database.run(Statement(Self.mergeQuery), timeout: .seconds(120))
    }

    private static let mergeQuery = PreparedQuery(
        "search.mergePendingList", "SELECT gin_clean_pending_list('search_entries_terms')")

    private static let backlogQuery = PreparedQuery(
        "search.backlog",
        """
        SELECT (SELECT coalesce(sum(batch), 0)::bigint FROM lanes),
            (SELECT max(channel_id) FROM search_marks) IS NOT NULL, (SELECT max(id) FROM search_queue) IS NOT NULL,
            (SELECT max(id) FROM search_removed) IS NOT NULL,
            (SELECT max(recheck_up_to) FROM search_cursors WHERE recheck_up_to > 0) IS NOT NULL
        FROM leases WHERE slot = 0 AND node = $1
        """, [.int2])

    private static let queueMarkedQuery = PreparedQuery(
        "search.queueMarked",
        """
        WITH moved AS (
            DELETE FROM search_marks WHERE ctid = ANY (ARRAY(SELECT ctid FROM search_marks FOR UPDATE SKIP LOCKED))
            RETURNING channel_id, parent_id)
        INSERT INTO search_queue (channel_id, parent_id) TABLE moved
        """)

    private static let queuedQuery = PreparedQuery(
        "search.queued", "SELECT id, channel_id FROM search_queue WHERE id > $1 ORDER BY id LIMIT \(pageSize)", [.int8])

    private static let dequeueQuery = PreparedQuery(
        "search.dequeue", "DELETE FROM search_queue WHERE id = ANY ($1)", [.int8Array])

    // Deleting a cursor may wait for a step whose entries this statement cannot see, so one more purge follows.
    private static let purgeQuery = PreparedQuery(
        "search.purge",
        """
        WITH orphans AS (
            SELECT id FROM unnest($1) AS asked (id) WHERE (SELECT true FROM channels WHERE id = asked.id) IS NULL
        ), gone AS (
            DELETE FROM search_entries WHERE ctid = ANY (ARRAY(
                SELECT e.ctid FROM orphans o CROSS JOIN LATERAL (
                    SELECT ctid FROM search_entries WHERE channel_id = o.id ORDER BY message_id LIMIT \(purgeLimit)) e
                LIMIT \(purgeLimit))) AND EXISTS (SELECT FROM orphans)
            RETURNING 1
        ), done AS (
            DELETE FROM search_cursors WHERE channel_id = ANY (ARRAY(TABLE orphans)) AND (SELECT count(*) FROM gone) < \(purgeLimit)
            RETURNING 1
        )
        SELECT ARRAY(SELECT id FROM orphans WHERE (SELECT count(*) FROM gone) = \(purgeLimit) OR EXISTS (SELECT FROM done))
        """, [.int8Array])
}
