import FluxCore

/// Walks through one author's messages, by channel and id. It reads the current partition, and the others by `AuthorIndexes`.
public struct AuthoredMessages: Sendable {
    /// Finding messages costs the same however few are taken, so many ids are kept: 4 MB at most.
    private static let placeLimit = 250_000

    private let database: Database
    private let authorID: UserID
    private var places: ArraySlice<OldMessages.Place> = []
    /// Where the next query for places starts; nil after the last.
    private var start: OldMessages.Place? = (ChannelID(0), MessageID(0))

    public init(_ database: Database, authorID: UserID) {
        self.database = database
        self.authorID = authorID
    }

    /// The next 0 to 200 messages, or nil at the end.
    public mutating func next() async throws(StoreError) -> [Message]? {
        if places.isEmpty, let after = start {
            let statement = Statement(Self.find, [.id(authorID), .id(after.channel), .id(after.message)])
            let rows = try await database.run(statement, timeout: .seconds(60))
            places = try rows.map { row throws(StoreError) -> OldMessages.Place in (try row.id(0), try row.id(1)) }[...]
            start = places.count == Self.placeLimit ? places.last : nil
        }
        let page = places.prefix(200)
        guard !page.isEmpty else { return nil }
        let rows = try await database.lookUp(
            Statement(Self.read, [.ids(page.map(\.channel)), .ids(page.map(\.message))]))
        places.removeFirst(page.count)
        return try MessageColumns.readAll(rows, guildID: nil).map(\.message).filter { $0.belongs(to: authorID) }
    }

    // OFFSET 0 keeps the planner from walking all messages in the order of their primary key.
    private static let find = PreparedQuery(
        "messages.findAuthored",
        """
        SELECT * FROM (SELECT channel_id, id FROM messages WHERE author_id = $1 AND deleted_seq IS NULL OFFSET 0) m
        WHERE (channel_id, id) > ($2, $3) AND (SELECT \(DeletedItems.isKept) FROM channels c WHERE c.id = m.channel_id) IS NOT TRUE
        ORDER BY channel_id, id LIMIT \(placeLimit)
        """, [.int8, .int8, .int8])

    private static let read = PreparedQuery(
        "messages.readAuthored",
        """
        SELECT \(MessageColumns.columns) FROM unnest($1, $2) AS asked (channel_id, id) CROSS JOIN LATERAL (
            SELECT * FROM messages WHERE channel_id = asked.channel_id AND id = asked.id AND deleted_seq IS NULL LIMIT 1) m
        ORDER BY m.channel_id, m.id
        """, [.int8Array, .int8Array])
}
