import FluxCore

/// What is stored of many channels, read with one statement for each thousand.
package struct StoredHistory: Sendable {
    private static let pieceSize = 1_000
    private static let timeout = Duration.seconds(600)

    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// Writers that go on where an interrupted first import has stopped. An empty channel has none.
    package func writers(of channels: [ChannelID]) async throws(StoreError) -> [ChannelID: HistoryWriter] {
        var writers: [ChannelID: HistoryWriter] = [:]
        for start in stride(from: 0, to: channels.count, by: Self.pieceSize) {
            let statement = Statement(Self.ends, [.ids(channels[start...].prefix(Self.pieceSize))])
            for row in try await database.run(statement, timeout: Self.timeout) {
                var writer = HistoryWriter(of: try row.id(0))
                writer.first = (try row.id(1), try row.id(2))
                writer.last = (try row.int(3), try row.id(4))
                writers[try row.id(0)] = writer
            }
        }
        return writers
    }

    /// The threads whose parent has a message with their id.
    package func started(among threads: [(id: ChannelID, parentID: ChannelID)]) async throws(StoreError) -> Set<
        ChannelID
    > {
        var found: Set<ChannelID> = []
        for start in stride(from: 0, to: threads.count, by: Self.pieceSize) {
            let piece = threads[start...].prefix(Self.pieceSize)
            let statement = Statement(Self.starters, [.ids(piece.map(\.id)), .ids(piece.map(\.parentID))])
            for row in try await database.run(statement, timeout: Self.timeout) { found.insert(try row.id(0)) }
        }
        return found
    }

    private static let ends = PreparedQuery(
        "past.ends",
        """
        SELECT c.id, oldest.id, oldest.author_id, newest.seq, newest.id FROM unnest($1) AS c (id),
            LATERAL (SELECT id, author_id FROM messages WHERE channel_id = c.id ORDER BY id LIMIT 1) oldest,
            LATERAL (SELECT id, seq FROM messages WHERE channel_id = c.id ORDER BY id DESC LIMIT 1) newest
        """, [.int8Array])

    private static let starters = PreparedQuery(
        "past.starters",
        """
        SELECT t.id FROM unnest($1, $2) AS t (id, parent_id),
            LATERAL (SELECT FROM messages WHERE channel_id = t.parent_id AND id = t.id AND deleted_seq IS NULL LIMIT 1) starter
        """, [.int8Array, .int8Array])
}
