import FluxCore

/// A table in which a person keeps one value for each of some ids. Its primary key is `(user_id, key)`.
///
/// The tables in `all` are loaded with the account, go into its archive and are deleted with it.
public struct PersonalTable: Sendable, Hashable {
    public static let notes = PersonalTable("notes", key: "other_id", value: "note", limit: 5_000)
    public static let guildSettings = PersonalTable(
        "user_guild_settings", key: "guild_id", value: "settings", isJSON: true, limit: 1_000, guild: .sweep("guild_id")
    )
    public static let savedMessages = PersonalTable(
        "saved_messages", key: "message_id", value: "save_data", isJSON: true, limit: 500, guild: .orphaned)
    public static let dismissedMentions = PersonalTable(
        "dismissed_mentions", key: "message_id", value: "dismissed_at", limit: 2_000, guild: .keep("only ids"))
    public static let reminders = PersonalTable(
        "reminders", key: "subject_id", value: "reminder", isJSON: true, limit: 200, guild: .orphaned)
    public static let messageRequests = PersonalTable(
        "message_requests", key: "channel_id", value: "sender_id", limit: 1_000)

    public static let all = [notes, guildSettings, savedMessages, dismissedMentions, reminders, messageRequests]

    /// One person's values, in UTF-8.
    public typealias Entries = [Snowflake: [UInt8]]

    let table: Table
    public var name: String { table.name }
    /// Whether the values are JSON in a `bytea` column. Otherwise they are `text`.
    public let isJSON: Bool
    /// The most entries of one person.
    public let limit: Int
    private let selection: String
    private let put, remove, forget: PreparedQuery

    private init(
        _ name: String, key: String, value: String, isJSON: Bool = false, limit: Int, guild: Table.Deletion? = nil
    ) {
        table = Table(name, guild: guild, account: .code("PersonalTable.forgetting"), export: .person)
        self.isJSON = isJSON
        self.limit = limit
        let bytes = isJSON ? value : "convert_to(\(value), 'UTF8')"
        selection = "\(key), \(bytes) FROM \(name) WHERE user_id = wanted.id ORDER BY \(key) LIMIT \(limit)"
        put = PreparedQuery(
            "\(name).set",
            """
            INSERT INTO \(name) (user_id, \(key), \(value)) VALUES ($1, $2, $3)
            ON CONFLICT (user_id, \(key)) DO UPDATE SET \(value) = excluded.\(value)
            """, [.int8, .int8, isJSON ? .bytea : .text])
        remove = PreparedQuery(
            "\(name).remove", "DELETE FROM \(name) WHERE user_id = $1 AND \(key) = $2", [.int8, .int8])
        forget = PreparedQuery("\(name).forget", "DELETE FROM \(name) WHERE user_id = $1", [.int8])
    }

    public static func == (left: Self, right: Self) -> Bool { left.name == right.name }

    public func hash(into hasher: inout Hasher) { hasher.combine(name) }

    /// Stores a value; nil removes it.
    public func setting(_ id: Snowflake, to value: [UInt8]?, of userID: UserID) -> Statement {
        guard let value else { return Statement(remove, [.id(userID), .id(id)]) }
        return Statement(
            put, [.id(userID), .id(id), isJSON ? .bytes(value) : .text(String(decoding: value, as: UTF8.self))])
    }

    /// Removes all of a person's entries.
    public func forgetting(_ userID: UserID) -> Statement { Statement(forget, [.id(userID)]) }

    private static let list = PreparedQuery.forEach(
        "personalTables.list", order: nil, [],
        all.enumerated().map { "(SELECT \($0.offset), \($0.element.selection))" }.joined(separator: " UNION ALL "))

    /// The entries of all tables.
    static func listing(_ userIDs: [UserID]) -> Statement { Statement(list, [.ids(userIDs)]) }

    static func read(_ rows: some Sequence<Row>) throws(StoreError) -> [PersonalTable: Entries] {
        var entries: [PersonalTable: Entries] = [:]
        for row in rows {
            entries[all[try row.integer(0, as: Int.self)], default: [:]][try row.id(1)] = try row.bytes(2)
        }
        return entries
    }
}
