import FluxCore

/// Decides which channels a search reads.
extension MessageSearch {
    /// Up to this many threads are named like channels.
    private static let namedThreadLimit = 100

    /// The same channels, without parents if their threads are few.
    func simplify(_ scope: ReadableChannels) async throws(StoreError) -> ReadableChannels {
        guard !scope.parents.isEmpty else { return scope }
        let threads = try await run(Self.threads, scope.parameters).first?.ids(0) ?? []
        return threads.count > Self.namedThreadLimit ? scope : ReadableChannels(scope.ids + threads)
    }

    /// The threads beyond `scope.ids` that may have entries in a range of ids.
    func threads(of scope: ReadableChannels, from first: MessageID, to last: MessageID, limit: Int)
        async throws(StoreError)
        -> [ChannelID]
    {
        try await run(Self.threadsInRange, scope.parameters + [.id(first), .id(last), .int(limit)]).first?.ids(0) ?? []
    }

    /// Pins are not indexed: a pin's row is written after its log entry, so the index could miss it.
    func pins(in scope: ReadableChannels) async throws(StoreError) -> [Mentions.Place] {
        try await run(Self.pins, scope.parameters).map(Mentions.Place.read)
    }

    private static let threads = PreparedQuery(
        "search.threads",
        """
        SELECT ARRAY(SELECT id FROM channels thread WHERE \(ReadableChannels.hasThread) AND id <> ALL ($1) LIMIT \(namedThreadLimit + 1))
        """, ReadableChannels.types)

    // A thread's messages are no older than its id.
    private static let threadsInRange = PreparedQuery(
        "search.threadsInRange",
        """
        SELECT ARRAY(
            SELECT thread.id FROM search_cursors s JOIN channels thread ON thread.id = s.channel_id
            WHERE s.title IS NOT NULL AND s.message_id >= $5 AND thread.id <= $6 AND \(ReadableChannels.hasThread)
                AND thread.id <> ALL ($1)
            LIMIT $7)
        """, ReadableChannels.types + [.int8, .int8, .int4])

    // OFFSET 0 keeps the planner from planning the access check for each partition.
    private static let pins = PreparedQuery(
        "search.pins",
        """
        SELECT channel_id, id FROM (
            SELECT channel_id, id FROM messages
            WHERE pinned_at IS NOT NULL AND ($2 <> '{}' OR channel_id = ANY (\(PreparedQuery.unsized("$1")))) OFFSET 0) m
        WHERE \(ReadableChannels.has("m.channel_id"))
        """, ReadableChannels.types)
}
