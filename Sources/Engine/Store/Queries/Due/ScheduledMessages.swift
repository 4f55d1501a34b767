import FluxCore

extension DueTable {
    public static let scheduledMessages = DueTable("scheduled_messages", keys: ["channel_id", "id"])
}

/// People's scheduled messages. No actor keeps them, so a row's lock decides between an edit and a try to send it.
public struct ScheduledMessages: Sendable {
    /// What follows a try that sent nothing.
    public enum Next: Sendable {
        /// It waits for its time as before.
        case unchanged
        case retry(afterSeconds: Int)
        /// It waits for its author, who is reminded of it.
        case fail(APIError)
    }

    private static let stopped = APIError(
        status: 403, code: 640_102,
        message: "A device was logged out or the password was changed after this was scheduled.")

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// A person's, the earliest first.
    public func list(of user: UserID) async throws(StoreError) -> [ScheduledMessage] {
        try await database.run(Statement(Queries.list, [.id(user)])).map(Self.columns.read)
    }

    public func find(_ id: Snowflake, of user: UserID) async throws(StoreError) -> ScheduledMessage? {
        try await first(Statement(Queries.find, [.id(id), .id(user)]))
    }

    /// Stores a new one. - Returns: it, or the author's earlier one with this nonce; nil at the limit.
    public func add(_ message: ScheduledMessage, nonce: String?, by login: LoginID? = nil) async throws(StoreError)
        -> ScheduledMessage?
    {
        let answers = try await database.transaction([
            .lockUserRow(message.authorID, requiring: login), .insertScheduledMessage(message, nonce: nonce),
            Statement(Queries.added, [.id(message.id), .id(message.authorID), .text(nonce)]),
        ])
        return try answers.last?.first.map(Self.columns.read)
    }

    /// Stores an edit. False if the message has changed since it was read, or is being sent.
    public func update(_ message: ScheduledMessage, by login: LoginID? = nil) async throws(StoreError) -> Bool {
        let values: [SQLValue] = [
            .timestamp(message.sendAt), .bytes(message.body.encoded()), .bool(message.failure != nil),
        ]
        let answers = try await database.transaction([
            .lockUserRow(message.authorID, requiring: login),
            Statement(Queries.update, message.attempt.values + values),
        ])
        return answers[1].affectedCount > 0
    }

    /// Cancels one. Nil if it is gone, or is being sent.
    public func remove(_ id: Snowflake, of user: UserID) async throws(StoreError) -> ScheduledMessage? {
        try await first(Statement(Queries.remove, [.id(id), .id(user)]))
    }

    /// Takes a file off one. False if it has no such file, has changed since it was read, or is being sent.
    public func remove(file: AttachmentID, from message: ScheduledMessage) async throws(StoreError) -> Bool {
        let kept = message.attachments.filter { $0.id != file }
        guard kept.count < message.attachments.count else { return false }
        let statement = Statement(Queries.setFiles, message.attempt.values + [Self.stored(kept)])
        return try await database.run(statement).affectedCount > 0
    }

    /// Fails a person's waiting ones, because somebody else may have written them.
    static func stoppingAll(of user: UserID) -> Statement {
        Statement(Queries.failOfAuthor, [.id(user), .bytes(stopped.encoded())])
    }

    // MARK: Sending

    /// Begins a try, or joins the one that runs. Nil if the message is gone, or is not due.
    /// - Parameter author: who asks to send it now, whatever its time.
    public func begin(_ id: Snowflake, askedBy author: UserID? = nil) async throws(StoreError) -> ScheduledMessage? {
        try await first(Statement(Queries.begin, [.id(id), .id(author)]))
    }

    /// Whether the try still runs. It does not once its message is stored.
    public func isRunning(_ attempt: ScheduledMessage.Attempt) async throws(StoreError) -> Bool {
        try await !database.run(Statement(Queries.running, attempt.values)).isEmpty
    }

    /// Ends a try, which cannot commit from then on. Without effect if it is over.
    public func end(_ attempt: ScheduledMessage.Attempt, _ next: Next) async throws(StoreError) {
        let statement =
            switch next {
            case .unchanged: Statement(Queries.release, attempt.values)
            case .retry(let seconds): Statement(Queries.retry, attempt.values + [.int(seconds)])
            case .fail(let error): Statement(Queries.fail, attempt.values + [.bytes(error.encoded())])
            }
        try await database.run(statement)
    }

    /// Whether an administrator has locked the account.
    public func isLocked(_ author: UserID) async throws(StoreError) -> Bool {
        try await !database.run(Statement(Queries.locked, [.id(author)])).isEmpty
    }

    /// Whether its channel was published, without its past, after its author last changed it.
    public func predatesPublication(_ id: Snowflake) async throws(StoreError) -> Bool {
        try await !database.run(Statement(Queries.predatesPublication, [.id(id)])).isEmpty
    }

    private func first(_ statement: Statement) async throws(StoreError) -> ScheduledMessage? {
        try await database.run(statement).first.map(Self.columns.read)
    }

    /// The value of the column `files`.
    fileprivate static func stored(_ attachments: [Attachment]) -> SQLValue {
        let files: JSON = ["attachments": .array(attachments.map { MessageExtras.encode($0) })]
        return attachments.isEmpty ? .null : .bytes(files.encoded())
    }

    static let columns = Columns<ScheduledMessage> { row in
        var message = ScheduledMessage(
            id: row["id"], authorID: row["user_id"], channelID: row["channel_id"], sendAt: row["send_at"],
            body: row["body"],
            attachments: (row["files"] as JSON?)?.elements("attachments").compactMap(MessageExtras.attachment) ?? [])
        (message.failure, message.revision, message.retries) = (row["failure"], row["revision"], row["retries"])
        return message
    }

    enum Queries {
        private static func query(_ name: String, _ sql: String, _ types: [SQLType]) -> PreparedQuery {
            PreparedQuery("scheduledMessages.\(name)", sql, types)
        }

        /// Changes a row that is still at the revision $2.
        private static func revising(_ changes: String) -> String {
            "UPDATE scheduled_messages SET revision = revision + 1, is_sending = false, \(changes) WHERE id = $1 AND revision = $2"
        }

        /// Fails the rows of a condition with an error, and reminds their authors.
        private static func failing(_ condition: String, with error: String) -> String {
            """
            WITH failed AS (
                UPDATE scheduled_messages SET revision = revision + 1, is_sending = false, failure = \(error), due = NULL
                WHERE \(condition) RETURNING id, user_id, channel_id)
            INSERT INTO pending_reminders
            SELECT user_id, id, \(Reminder.Kind.scheduledMessage.rawValue), channel_id, now(), now() FROM failed
            ON CONFLICT DO NOTHING
            """
        }

        static let list = query(
            "list", "SELECT \(columns) FROM scheduled_messages WHERE user_id = $1 ORDER BY send_at, id", [.int8])
        static let find = query(
            "find", "SELECT \(columns) FROM scheduled_messages WHERE id = $1 AND user_id = $2", [.int8, .int8])
        static let insert = query(
            "insert",
            """
            INSERT INTO scheduled_messages (id, user_id, channel_id, send_at, due, body, files, nonce)
            SELECT $1, id, $3, $4, $4, $5, $6, $7 FROM users WHERE id = $2 AND NOT is_deleted_person(is_bot, username)
                AND (SELECT count(*) FROM scheduled_messages WHERE user_id = $2) < \(ScheduledMessage.limit)
            ON CONFLICT DO NOTHING
            """, [.int8, .int8, .int8, .timestamptz, .bytea, .bytea, .text])
        static let added = query(
            "added", "SELECT \(columns) FROM scheduled_messages WHERE user_id = $2 AND (id = $1 OR nonce = $3)",
            [.int8, .int8, .text])
        static let update = query(
            "update",
            revising(
                """
                send_at = $3, body = $4, changed_at = now(), retries = 0,
                failure = CASE WHEN $5 THEN failure END, due = CASE WHEN NOT $5 THEN $3 END
                """)
                + " AND NOT is_sending", [.int8, .int8, .timestamptz, .bytea, .bool])
        static let setFiles = query("setFiles", revising("files = $3") + " AND NOT is_sending", [.int8, .int8, .bytea])
        static let remove = query(
            "remove",
            "DELETE FROM scheduled_messages WHERE id = $1 AND user_id = $2 AND NOT is_sending RETURNING \(columns)",
            [.int8, .int8])
        // A row that was taken keeps its time. After a crash it would otherwise come behind the later messages that were taken with it.
        static let begin = query(
            "begin",
            """
            UPDATE scheduled_messages SET is_sending = true,
                due = CASE WHEN $2 IS NULL AND due > now() THEN due ELSE now() + interval '\(DueTable.retrySeconds) seconds' END
            WHERE id = $1 AND coalesce(user_id = $2, is_sending OR failure IS NULL AND send_at <= now()) RETURNING \(columns)
            """, [.int8, .int8])
        static let running = query(
            "running", "SELECT FROM scheduled_messages WHERE id = $1 AND revision = $2", [.int8, .int8])
        static let release = query(
            "release", revising("due = CASE WHEN failure IS NULL THEN send_at END"), [.int8, .int8])
        // Not before the author's earlier messages that wait for the same limit, so that their order stays.
        static let retry = query(
            "retry",
            revising(
                """
                failure = NULL, retries = retries + 1, send_at = least(send_at, now()),
                due = greatest(now() + $3 * interval '1 second', (
                    SELECT max(e.due) FROM scheduled_messages e
                    WHERE (e.user_id, e.channel_id) = (scheduled_messages.user_id, scheduled_messages.channel_id)
                        AND e.id < $1 AND e.send_at <= now() AND NOT e.is_sending))
                """), [.int8, .int8, .int4])
        static let fail = query("fail", failing("id = $1 AND revision = $2", with: "$3"), [.int8, .int8, .bytea])
        static let failOfAuthor = query(
            "failOfAuthor", failing("user_id = $1 AND failure IS NULL", with: "$2"), [.int8, .bytea])
        static let finish = query("finish", "SELECT finish_scheduled_message($1, $2)", [.int8, .int8])
        // A post needs no check: one that is older than the publication stays private with all its replies.
        static let predatesPublication = query(
            "predatesPublication",
            """
            SELECT FROM scheduled_messages s JOIN publications p USING (channel_id)
            WHERE s.id = $1 AND NOT p.includes_past AND p.published_at > s.changed_at
            """, [.int8])
        static let locked = query("locked", "SELECT FROM account_locks WHERE user_id = $1", [.int8])
    }
}

extension ScheduledMessage.Attempt {
    fileprivate var values: [SQLValue] { [.id(id), .int(revision)] }
}

extension Statement {
    /// Stores a scheduled message, unless its author has reached the limit or has one with this nonce.
    public static func insertScheduledMessage(_ message: ScheduledMessage, nonce: String? = nil) -> Statement {
        Statement(
            ScheduledMessages.Queries.insert,
            [
                .id(message.id), .id(message.authorID), .id(message.channelID), .timestamp(message.sendAt),
                .bytes(message.body.encoded()), ScheduledMessages.stored(message.attachments), .text(nonce),
            ])
    }

    /// Removes the scheduled message of a try. Postgres refuses it if the try is over.
    static func finish(_ attempt: ScheduledMessage.Attempt) -> Statement {
        Statement(ScheduledMessages.Queries.finish, attempt.values)
    }
}
