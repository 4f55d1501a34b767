import FluxCore

/// A custom emoji that only its application's bot may use. Its picture is served under its id.
public struct ApplicationEmoji: Sendable, Equatable {
    /// The most emoji of one application.
    public static let limit = 2_000

    public let id: EmojiID
    public let name: String
    public let animated: Bool
    public let creator: User

    /// Writes the emoji object, which is that of a guild's emoji without roles.
    public func write(to writer: inout JSONWriter) {
        GuildEmoji(id: id, guildID: GuildID(0), name: name, animated: animated).write(to: &writer, creator: creator)
    }
}

/// The emoji of applications. They are deleted with their application. Changes lock its row, so the limit and unique names hold.
public struct ApplicationEmojis: Sendable {
    /// Why a change was not made.
    public enum Refusal: Sendable {
        case nameTaken, full
    }

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// By growing id.
    public func list(of applicationID: ApplicationID) async throws(StoreError) -> [ApplicationEmoji] {
        try await database.run(Statement(Queries.list, [.id(applicationID)])).map(Self.columns.read)
    }

    public func find(_ id: EmojiID, of applicationID: ApplicationID) async throws(StoreError) -> ApplicationEmoji? {
        try await database.run(Statement(Queries.find, [.id(applicationID), .id(id)])).map(Self.columns.read).first
    }

    /// Adds an emoji, unless the application is gone.
    public func create(
        _ id: EmojiID, named name: String, animated: Bool, by creatorID: UserID, of applicationID: ApplicationID
    ) async throws(StoreError) -> Refusal? {
        let key: [SQLValue] = [.id(applicationID), .id(id), .text(name)]
        let (isTaken, count) = try await change(
            Statement(Queries.insert, key + [.id(creatorID), .bool(animated)]), key)
        return isTaken ? .nameTaken : count >= ApplicationEmoji.limit ? .full : nil
    }

    /// Renames an emoji, if it exists.
    public func rename(_ id: EmojiID, to name: String, of applicationID: ApplicationID) async throws(StoreError)
        -> Refusal?
    {
        let key: [SQLValue] = [.id(applicationID), .id(id), .text(name)]
        return try await change(Statement(Queries.rename, key), key).isTaken ? .nameTaken : nil
    }

    /// - Returns: whether it existed.
    public func delete(_ id: EmojiID, of applicationID: ApplicationID) async throws(StoreError) -> Bool {
        try await !database.run(Statement(Queries.delete, [.id(applicationID), .id(id)])).isEmpty
    }

    /// Runs a change under the lock. - Returns: whether another emoji has the name, and how many others there are.
    private func change(_ statement: Statement, _ key: [SQLValue]) async throws(StoreError) -> (
        isTaken: Bool, count: Int
    ) {
        let answers = try await database.transaction([
            Statement(Queries.lock, [key[0]]), statement, Statement(Queries.others, key),
        ])
        guard let row = answers.last?.first else { throw .corrupt("count of an application's emoji") }
        return (try row.bool(0), try row.integer(1))
    }

    static let columns = Columns<ApplicationEmoji> { row in
        ApplicationEmoji(
            id: row["e.id"], name: row["e.name"], animated: row["e.animated"], creator: row.read(User.columns))
    }

    enum Queries {
        private static let ofApplication =
            "SELECT \(columns) FROM application_emojis e JOIN users u ON u.id = e.creator_id WHERE e.application_id = $1"
        private static let isTaken =
            "EXISTS (SELECT FROM application_emojis WHERE application_id = $1 AND id <> $2 AND name = $3)"
        private static let count = "(SELECT count(*) FROM application_emojis WHERE application_id = $1 AND id <> $2)"

        static let list = PreparedQuery("applicationEmojis.list", "\(ofApplication) ORDER BY e.id", [.int8])
        static let find = PreparedQuery("applicationEmojis.find", "\(ofApplication) AND e.id = $2", [.int8, .int8])
        static let lock = PreparedQuery(
            "applicationEmojis.lock", "SELECT 1 FROM applications WHERE id = $1 FOR NO KEY UPDATE", [.int8])
        static let others = PreparedQuery(
            "applicationEmojis.others", "SELECT \(isTaken), \(count)", [.int8, .int8, .text])

        static let insert = PreparedQuery(
            "applicationEmojis.insert",
            """
            INSERT INTO application_emojis (application_id, id, name, creator_id, animated)
            SELECT id, $2, $3, $4, $5 FROM applications WHERE id = $1 AND \(count) < \(ApplicationEmoji.limit)
            ON CONFLICT DO NOTHING
            """, [.int8, .int8, .text, .int8, .bool])

        static let rename = PreparedQuery(
            "applicationEmojis.rename",
            "UPDATE application_emojis SET name = $3 WHERE application_id = $1 AND id = $2 AND NOT \(isTaken)",
            [.int8, .int8, .text])

        static let delete = PreparedQuery(
            "applicationEmojis.delete",
            "DELETE FROM application_emojis WHERE application_id = $1 AND id = $2 RETURNING 1", [.int8, .int8])
    }
}
