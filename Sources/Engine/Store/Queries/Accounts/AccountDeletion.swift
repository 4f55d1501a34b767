import FluxCore

extension Statement {
    /// Does what `Table.all` declares for a deleted account: it removes what belongs to the person alone, and ends their logins.
    /// It follows the change of their name in one transaction, whose lock on the account keeps new rows out.
    public static func forgetPerson(_ userID: UserID) -> Statement { Statement(forgetPersonQuery, [.id(userID)]) }

    /// Replaces a deleted account in the rows that expire by themselves: `last_seen`, interactions, ephemeral messages and commands'
    /// replies. It reads these tables whole, so it is not for a lane.
    public static func forgetRecentCopies(of userID: UserID) -> Statement {
        Statement(forgetRecentCopiesQuery, [.id(userID)])
    }

    private static let forgetRecentCopiesQuery = PreparedQuery(
        "users.forgetRecentCopies",
        """
        WITH person AS (
            SELECT id::text AS key, username, convert_to('"id":"' || id || '"', 'UTF8') AS mark FROM users WHERE id = $1
        ), seen AS (
            DELETE FROM last_seen WHERE user_id = $1
        ), interactions AS (
            UPDATE interactions SET metadata = blank_users(metadata, key, username) FROM person
            WHERE position(mark IN metadata) > 0
        ), ephemeral AS (
            UPDATE ephemeral_messages SET content = blank_users(content, key, username) FROM person
            WHERE position(mark IN content) > 0
        )
        UPDATE performed_commands SET body = blank_users(body, key, username) FROM person WHERE position(mark IN body) > 0
        """, [.int8], repeatable: true)

    // One statement, so that each part sees the rows that the others delete.
    private static let forgetPersonQuery = PreparedQuery(
        "users.forgetPerson", "WITH \(Table.all.compactMap(forgetting).joined(separator: ", ")) SELECT", [.int8])

    private static func forgetting(_ table: Table) -> String? {
        switch table.account {
        case .purge(let column): "of_\(table.name) AS (DELETE FROM \(table.name) WHERE \(column) = $1)"
        case .run(let sql): "of_\(table.name) AS (\(sql))"
        default: nil
        }
    }
}
