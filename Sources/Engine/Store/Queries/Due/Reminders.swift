import FluxCore

extension DueTable {
    public static let reminders = DueTable("pending_reminders", keys: ["user_id", "subject_id"])
    public static let reminderPushes = DueTable("reminder_pushes", keys: ["user_id", "subject_id", "login_id"])
}

/// The reminders that wait to fire, and their pushes. Triggers fill and empty both queues (`0037_later.sql`).
public struct Reminders: Sendable {
    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// A reminder whose time has come and that has not fired.
    public func due(_ id: Snowflake, of user: UserID) async throws(StoreError) -> Reminder? {
        guard let row = try await database.run(Statement(Queries.due, [.id(user), .id(id)])).first,
            let kind = Reminder.Kind(rawValue: try row.integer(0))
        else { return nil }
        return Reminder(id: id, kind: kind, scopeID: try row.id(1), dueAt: try row.timestamp(2))
    }

    /// Removes a reminder without firing it, unless it has got another time.
    public func drop(_ reminder: Reminder, of user: UserID) async throws(StoreError) {
        try await database.run(Statement(Queries.drop, [.id(user), .id(reminder.id), .timestamp(reminder.dueAt)]))
    }

    /// The reminder of a row of `DueTable.reminderPushes`, and when it fired. Nil if it was dismissed or pushed meanwhile.
    public func push(_ item: DueTable.Item) async throws(StoreError) -> (reminder: Reminder, firedAt: Timestamp)? {
        guard let row = try await database.run(Statement(Queries.push, item.keys.map { .id($0) })).first,
            let reminder = (try? JSON.parse(row.bytes(0))).flatMap(Reminder.init(json:))
        else { return nil }
        return (reminder, try row.timestamp(1))
    }

    /// The push has failed, and is tried again after so many seconds.
    public func postponePush(_ item: DueTable.Item, bySeconds seconds: Int64) async throws(StoreError) {
        try await database.run(Statement(Queries.postponePush, item.keys.map { SQLValue.id($0) } + [.int(seconds)]))
    }

    /// The push was sent, or given up.
    public func finishPush(_ item: DueTable.Item) async throws(StoreError) {
        try await database.run(Statement(Queries.finishPush, item.keys.map { .id($0) }))
    }

    enum Queries {
        static let due = PreparedQuery(
            "reminders.due",
            "SELECT kind, scope_id, due_at FROM pending_reminders WHERE user_id = $1 AND subject_id = $2 AND due_at <= now()",
            [.int8, .int8])
        static let drop = PreparedQuery(
            "reminders.drop", "DELETE FROM pending_reminders WHERE user_id = $1 AND subject_id = $2 AND due_at = $3",
            [.int8, .int8, .timestamptz], repeatable: true)
        static let push = PreparedQuery(
            "reminders.push",
            """
            SELECT reminder, created_at FROM reminder_pushes JOIN reminders USING (user_id, subject_id)
            WHERE user_id = $1 AND subject_id = $2 AND login_id = $3
            """, [.int8, .int8, .int8])
        static let postponePush = PreparedQuery(
            "reminders.postponePush",
            """
            UPDATE reminder_pushes SET due = now() + $4 * interval '1 second'
            WHERE user_id = $1 AND subject_id = $2 AND login_id = $3
            """, [.int8, .int8, .int8, .int8], repeatable: true)
        static let finishPush = PreparedQuery(
            "reminders.finishPush",
            "DELETE FROM reminder_pushes WHERE user_id = $1 AND subject_id = $2 AND login_id = $3",
            [.int8, .int8, .int8], repeatable: true)
    }
}
