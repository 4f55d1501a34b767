import FluxCore

/// Walks through one author's messages, by channel and id.
///
/// An index by author would slow every write for a rare read. So this passes all messages, in short queries.
public struct AuthoredMessages: Sendable {
    private let database: Database
    private let authorID: UserID
    private var passed = (channel: ChannelID(0), message: MessageID(0))

    public init(_ database: Database, authorID: UserID) {
        self.database = database
        self.authorID = authorID
    }

    /// The next 0 to 200 messages, or nil at the end.
    public mutating func next() async throws(StoreError) -> [Message]? {
        let rows = try await database.run(
            Statement(Self.page, [.id(authorID), .id(passed.channel), .id(passed.message)]))
        let page = try MessageColumns.readAll(rows, guildID: nil)
        guard let last = page.last?.message else { return nil }
        passed = (last.channelID, last.id)
        return page.filter { $0.deletedSeq == nil && $0.message.belongs(to: authorID) }.map(\.message)
    }

    // The last row that was looked at comes along, whoever wrote it: the next query starts there.
    private static let page = PreparedQuery(
        "messages.authored",
        """
        SELECT \(MessageColumns.columns) FROM (
            SELECT *, row_number() OVER (ORDER BY channel_id, id) AS place FROM messages
            WHERE (channel_id, id) > ($2, $3) ORDER BY channel_id, id LIMIT 10000
        ) m WHERE m.author_id = $1 OR m.place = 10000 ORDER BY m.channel_id, m.id LIMIT 200
        """, [.int8, .int8, .int8])
}
