import FluxCore

/// A table in which a person keeps one value for each of some ids. Its primary key is `(user_id, key)`.
///
/// Each is loaded with the account, goes into its archive and is deleted with it. The raw value names the table between nodes, in
/// commands and in digests, so it never changes. A new table takes the number after the highest.
public enum PersonalTable: UInt8, Sendable, CaseIterable {
    case notes = 4
    case guildSettings = 3
    case savedMessages = 8
    case dismissedMentions = 9
    case reminders = 10
    case messageRequests = 11
    case drafts = 12

    private var declaration: Definition {
        switch self {
        case .notes: Definition("notes", key: "other_id", value: "note", limit: 5_000)
        case .guildSettings:
            Definition(
                "user_guild_settings", key: "guild_id", value: "settings", isJSON: true, limit: 1_000,
                guild: .orphaned)
        case .savedMessages:
            Definition(
                "saved_messages", key: "message_id", value: "save_data", isJSON: true, limit: 500, guild: .orphaned)
        case .dismissedMentions:
            Definition(
                "dismissed_mentions", key: "message_id", value: "dismissed_at", limit: 2_000, guild: .keep("only ids"))
        case .reminders:
            Definition("reminders", key: "subject_id", value: "reminder", isJSON: true, limit: 200, guild: .orphaned)
        case .messageRequests: Definition("message_requests", key: "channel_id", value: "sender_id", limit: 1_000)
        case .drafts:
            Definition(
                "drafts", key: "channel_id", value: "draft", isJSON: true, limit: 100,
                guild: .keep("the person's own unsent words"))
        }
    }

    /// Built once, because each holds the text of its queries.
    private static let definitions = Dictionary(uniqueKeysWithValues: allCases.map { ($0, $0.declaration) })
    private var definition: Definition { Self.definitions[self] ?? declaration }

    /// One person's values, in UTF-8.
    public typealias Entries = [Snowflake: [UInt8]]

    var table: Table { definition.table }
    public var name: String { table.name }
    /// Whether the values are JSON in a `bytea` column. Otherwise they are `text`.
    public var isJSON: Bool { definition.isJSON }
    /// The most entries of one person.
    public var limit: Int { definition.limit }

    /// Stores a value; nil removes it.
    public func setting(_ id: Snowflake, to value: [UInt8]?, of userID: UserID) -> Statement {
        guard let value else { return Statement(definition.remove, [.id(userID), .id(id)]) }
        return Statement(
            definition.put,
            [.id(userID), .id(id), isJSON ? .bytes(value) : .text(String(decoding: value, as: UTF8.self))])
    }

    private static let list = PreparedQuery.forEach(
        "personalTables.list", order: nil, [],
        allCases.enumerated().map { "(SELECT \($0.offset), \($0.element.definition.selection))" }.joined(
            separator: " UNION ALL "))

    /// The entries of all tables.
    static func listing(_ userIDs: [UserID]) -> Statement { Statement(list, [.ids(userIDs)]) }

    static func read(_ rows: some Sequence<Row>) throws(StoreError) -> [PersonalTable: Entries] {
        var entries: [PersonalTable: Entries] = [:]
        for row in rows {
            entries[allCases[try row.integer(0, as: Int.self)], default: [:]][try row.id(1)] = try row.bytes(2)
        }
        return entries
    }
}

private struct Definition {
    let table: Table
    let isJSON: Bool
    let limit: Int
    let selection: String
    let put, remove: PreparedQuery

    init(
        _ name: String, key: String, value: String, isJSON: Bool = false, limit: Int, guild: Table.Deletion? = nil
    ) {
        table = Table(name, guild: guild, account: .purge("user_id"), export: .person, restore: .backup)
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
    }
}
