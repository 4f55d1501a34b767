/// What a restore takes over from the database that it replaces, for one table. `RestoredAccess` runs the rules.
///
/// In their SQL, `t` is a restored row, and `n` the replaced database's row with the same key. `newer_X` is a copy of that database's table X.
///
/// A restore takes a missing row for revoked only if the replaced database has its guild, channel or account, and has
/// not lost the time at which the row was made.
struct RestoreRule: Sendable {
    /// A copy of rows of the replaced database. Columns that its schema lacks are null, and a table that it lacks is empty.
    struct Copy: Sendable {
        let table: String
        /// Nil for all.
        let columns: [String]?
        let condition: String
        let name: String

        init(_ table: String, _ columns: [String]? = nil, where condition: String = "true", as name: String? = nil) {
            (self.table, self.columns, self.condition) = (table, columns, condition)
            self.name = "newer_" + (name ?? table)
        }
    }

    enum Step: Sendable {
        /// Deletes the rows that the replaced database lacks.
        case remove(where: String)
        /// Takes the values of these columns, or with nil of all that were copied.
        case take([String]?, where: String = "true")
        /// Gives a column the value of an expression.
        case set(String, to: String, where: String = "true")
        /// Inserts the rows that the restored database lacks. The condition calls them `t`.
        case add(where: String)
        /// A statement whose rows count as changes.
        case run(String)
        /// A statement that only keeps other rows consistent.
        case tidy(String)
    }

    /// What the operator's summary calls the rows.
    let label: String
    /// Nil for the primary key.
    var key: [String]?
    /// The first is of the table itself. Nil for the whole table.
    var copies: [Copy]?
    let steps: [Step]

    init(_ label: String, key: [String]? = nil, copies: [Copy]? = nil, _ steps: [Step]) {
        (self.label, self.key, self.copies, self.steps) = (label, key, copies, steps)
    }

    /// The rows are as in the backup: content, what is derived from it, and work that is waiting.
    static let backup = RestoreRule("", [])

    /// The rows change only with another table, through its rule or its triggers.
    static let follows = backup

    /// A row gives access. It goes if the replaced database no longer has it.
    /// - Parameter columns: those that can revoke it too, or nil for all.
    static func grant(_ label: String, of scope: Scope..., key: [String]? = nil, taking columns: [String]? = [])
        -> RestoreRule
    {
        RestoreRule(label, key: key, [.remove(where: Scope.all(scope)), .take(columns)])
    }

    /// A row takes access away. Those of both databases hold.
    static func restriction(_ label: String, of scope: Scope...) -> RestoreRule {
        RestoreRule(label, [.take(nil), .add(where: Scope.all(scope))])
    }

    /// Adding a row revokes as well as removing one does, so the rows are as in the replaced database.
    static func current(_ label: String, of scope: Scope..., key: [String]? = nil) -> RestoreRule {
        let condition = Scope.all(scope)
        return RestoreRule(
            label, key: key, [.remove(where: condition), .take(nil, where: condition), .add(where: condition)])
    }
}

extension RestoreRule {
    /// The rows that the replaced database can judge. It lacks others because their guild or channel was deleted, which a restore undoes,
    /// or because it was itself restored from an earlier backup.
    struct Scope: Sendable, CustomStringConvertible {
        /// A condition on `t`.
        let description: String

        init(_ condition: String) { description = condition }

        static let user = user("user_id")
        static let guild = guild("guild_id")
        static let channel = channel("channel_id")
        static let plugin = Scope(
            """
            EXISTS (SELECT FROM guild_plugins p WHERE (p.guild_id, p.plugin_id) = (t.guild_id, t.plugin_id)
                AND \(made(withID: "coalesce(p.bot_id, 0)")))
            """)

        static func user(_ column: String) -> Scope { shared("users", column, "true") }
        static func guild(_ column: String) -> Scope { shared("guilds", column, isWhole) }
        static func channel(_ column: String) -> Scope { shared("channels", column, isWhole) }

        /// Rows that were made at a time that the replaced database has seen.
        static func made(at time: String) -> Scope { Scope("\(time) <= (SELECT seen_until FROM restore_times)") }
        static func made(withID id: String) -> Scope {
            made(at: "to_timestamp(((\(id) >> 22) + 1420070400000) / 1000.0)")
        }

        /// Rows whose parent is in the restored table, which has these columns too.
        static func within(_ table: String, _ columns: String...) -> Scope {
            Scope(
                "EXISTS (SELECT FROM \(table) p WHERE \(columns.map { "p.\($0) = t.\($0)" }.joined(separator: " AND ")))"
            )
        }

        static func all(_ scopes: [Scope]) -> String {
            (scopes.map { "(\($0))" } + ["true"]).joined(separator: " AND ")
        }

        /// Its purge has not begun.
        private static let isWhole = "(s.deleted_at IS NULL OR s.is_kept)"

        private static func shared(_ table: String, _ column: String, _ condition: String) -> Scope {
            Scope(
                [table, "newer_" + table].map {
                    "EXISTS (SELECT FROM \($0) s WHERE s.id = t.\(column) AND \(condition))"
                }.joined(separator: " AND "))
        }
    }
}
