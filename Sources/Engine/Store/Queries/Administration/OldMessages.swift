import FluxCore

/// The messages below an id that meet each condition that is set. Only their channels' owners may delete them.
public struct OldMessages: Sendable {
    /// Counting stops here, so that its cost does not grow with the history.
    public static let countLimit = 10_000

    /// A message in the order of a walk: by channel, then by id. One author's messages come by id first.
    public typealias Place = (channel: ChannelID, message: MessageID)

    public let before: MessageID
    public var guild: GuildID?
    public var channel: ChannelID?
    public var author: UserID?
    public var includesPinned = false
    private let database: Database

    public init(before: MessageID, _ database: Database) {
        self.before = before
        self.database = database
    }

    /// The number of messages with the restorable ones, and of those in DMs among them.
    public func count() async throws(StoreError) -> (all: Int, direct: Int) {
        let row = try await read(Statement(author == nil ? Queries.count : Queries.countOfAuthor, parameters)).first
        let kept: Int = try await database.run(Statement(Queries.countKept, parameters)).first?.integer(0) ?? 0
        return (try kept + (row?.integer(0) ?? 0), try row?.integer(1) ?? 0)
    }

    /// The next messages. A walk that names its last place reads no tombstone twice.
    public func page(after place: Place?, limit: Int) async throws(StoreError) -> [Place] {
        let start = place ?? (ChannelID(0), MessageID(0))
        let rows = try await read(
            Statement(
                author == nil ? Queries.page : Queries.pageOfAuthor,
                parameters + [.id(start.channel), .id(start.message), .int(limit)]))
        return try rows.map { row throws(StoreError) in (try row.id(0), try row.id(1)) }
    }

    /// Erases those that are deleted already and still restorable, and counts them.
    package func eraseKept() async throws(StoreError) -> Int {
        try await KeptMessages(database).erase("oldMessages.eraseKept", where: Queries.kept, parameters, Queries.types)
    }

    // The current partition has no index by author. A look-up would read all of it through another index, in random order.
    private func read(_ statement: Statement) async throws(StoreError) -> Rows {
        if author == nil { return try await database.run(statement) }
        return try await database.replanned(statement)
    }

    private var parameters: [SQLValue] { [.id(before), .id(guild), .id(channel), .id(author), .bool(includesPinned)] }

    enum Queries {
        static let types: [SQLType] = [.int8, .int8, .int8, .int8, .bool]
        private static let channels = """
            SELECT c.id, c.guild_id FROM channels c LEFT JOIN guilds g ON g.id = c.guild_id
            WHERE (c.deleted_at IS NULL OR c.is_kept) AND (g.deleted_at IS NULL OR g.is_kept)
                AND ($2 IS NULL OR c.guild_id = $2) AND ($3 IS NULL OR c.id = $3)
            """
        private static let messages = """
            SELECT id FROM messages WHERE channel_id = c.id AND id < $1 AND deleted_at IS NULL
                AND ($5 OR pinned_at IS NULL) AND \(MessageSpans.bound(in: "c.id"))
            """
        private static let authored = """
            SELECT channel_id, id FROM messages WHERE author_id = $4 AND id < $1 AND deleted_at IS NULL
                AND kind <> \(MessageKind.autoModerationAction.rawValue) AND ($5 OR pinned_at IS NULL)
            """
        static let kept = """
            m.message_id < $1 AND ($2 IS NULL OR m.guild_id = $2) AND ($3 IS NULL OR m.channel_id = $3)
                AND ($4 IS NULL OR m.user_id = $4) AND ($5 OR NOT m.former_row ? 'pinned_at')
            """
        static let countKept = PreparedQuery(
            "oldMessages.countKept",
            "SELECT count(*) FROM (SELECT FROM deleted_messages m WHERE part = 0 AND \(kept) LIMIT \(countLimit)) found",
            types)
        private static let itsChannel = "LATERAL (\(channels) AND c.id = m.channel_id OFFSET 0) c"

        static let countOfAuthor = PreparedQuery(
            "oldMessages.countOfAuthor",
            """
            SELECT count(*), count(*) FILTER (WHERE guild_id IS NULL)
            FROM (SELECT c.guild_id FROM (\(authored)) m, \(itsChannel) LIMIT \(countLimit)) found
            """, types)
        static let pageOfAuthor = PreparedQuery(
            "oldMessages.pageOfAuthor",
            """
            SELECT c.id, m.id FROM (\(authored) AND id >= $7 AND (id > $7 OR channel_id > $6)) m, \(itsChannel)
            ORDER BY m.id, m.channel_id LIMIT $8
            """, types + [.int8, .int8, .int4])
        static let count = PreparedQuery(
            "oldMessages.count",
            """
            SELECT count(*), count(*) FILTER (WHERE guild_id IS NULL)
            FROM (SELECT c.guild_id FROM (\(channels) AND \(MessageSpans.mayBegin("c.id", before: "$1"))) c,
                LATERAL (\(messages) LIMIT \(countLimit)) m LIMIT \(countLimit)) found
            """, types)
        // A lateral join is a nested loop, which keeps both orders. An outer ORDER BY would read all later channels for each page.
        static let page = PreparedQuery(
            "oldMessages.page",
            """
            SELECT c.id, m.id FROM (\(channels) AND c.id >= $6 ORDER BY c.id) c,
                LATERAL (\(messages) AND id > CASE c.id WHEN $6 THEN $7 ELSE 0 END ORDER BY id LIMIT $8) m
            LIMIT $8
            """, types + [.int8, .int8, .int4])
    }
}
