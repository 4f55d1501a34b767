import Glibc

/// SQL text that is prepared once per connection and then run with parameters: the only way to put a question to
/// Postgres, so that no SQL is ever built from input.
///
/// Make one as a `static let`, with `$1`, `$2` … for the parameters:
///
///     static let find = PreparedQuery("users.find", "SELECT id, name FROM users WHERE id = $1", [.int8])
public struct PreparedQuery: Sendable, Hashable {
    /// Unique in the program: it is the statement's name on every connection, in logs and in metrics. At most 63 bytes.
    public let name: String
    /// One SQL command.
    public let sql: String
    /// The type of each parameter, in order.
    public let parameterTypes: [SQLType]
    /// Whether running it twice is harmless. Such a query is repeated when its connection dies under it.
    public let isRepeatable: Bool
    /// Whether its text changes or locks rows. What a function of the schema does is not seen here.
    let writes: Bool
    let planning: Planning

    /// How a query's plan is chosen, by its text.
    enum Planning {
        /// Postgres decides whether to keep a plan.
        case automatic
        /// It reads `messages` by parameters. Postgres prices a generic plan as if it read every partition, so it would plan each
        /// call anew. The connection runs it with `Database.lookUpSettings`, unless its transaction has set the mode.
        case generic
        /// It sets `plan_cache_mode` for the rest of its transaction.
        case setsMode
    }

    /// A query named `name`. Unless `repeatable` says otherwise, a SELECT may be repeated, also behind a WITH that writes nothing.
    public init(_ name: String, _ sql: String, _ parameterTypes: [SQLType] = [], repeatable: Bool? = nil) {
        self.name = name
        self.sql = sql
        self.parameterTypes = parameterTypes
        // The pointer that strstr returns is only compared.
        func has(_ words: String...) -> Bool { words.contains { (word: String) in strstr(sql, word) != nil } }
        let writes = has("INSERT", "UPDATE", "DELETE")
        self.writes = writes
        // A generic plan that changes messages would open every partition for writing. See `MessageChangeQuery`.
        let readsMessages = has("FROM messages", "JOIN messages") && !has("UPDATE messages", "DELETE FROM messages")
        planning = has("plan_cache_mode") ? .setsMode : readsMessages && !parameterTypes.isEmpty ? .generic : .automatic
        let command = sql.drop { !$0.isLetter }.prefix(while: \.isLetter)
        isRepeatable = repeatable ?? (command.uppercased() == "SELECT" || command == "WITH" && !writes)
    }

    public static func == (left: PreparedQuery, right: PreparedQuery) -> Bool {
        left.name == right.name && left.sql == right.sql
    }

    public func hash(into hasher: inout Hasher) { hasher.combine(name) }
}
