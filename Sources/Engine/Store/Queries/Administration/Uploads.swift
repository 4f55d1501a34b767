import FluxCore

/// The attachments of all messages, sent or scheduled, by their authors, and the quotas on them. Triggers keep the list.
public struct Uploads: Sendable {
    /// A choice of files. Each condition that is set must hold.
    public struct Filter: Sendable, Equatable {
        public var file: AttachmentID?
        public var user: UserID?
        public var guild: GuildID?
        /// Only files of messages below this id.
        public var before: MessageID?
        /// Only files of more bytes.
        public var largerThan: Int?

        /// All files.
        public init() {}

        fileprivate var parameters: [SQLValue] { [.id(file), .id(user), .id(guild), .id(before), .int(largerThan)] }
    }

    /// A file in the order of a walk. Neighbours lie in one partition, so that a lane changes their messages in one statement.
    public typealias Place = (channel: ChannelID, message: MessageID, file: AttachmentID)

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// The bytes that an author may still add; nil without a quota. A bot or a webhook without a quota of its own uses its owner's.
    public func room(of user: UserID) async throws(StoreError) -> Int64? {
        try await database.run(Statement(Queries.room, [.id(user)])).first?.optionalInt(0)
    }

    /// Counts files against an author's quota, after `StoredFiles.beginUpload`. False, and none counts, if they do not fit.
    package func charge(_ files: [(name: String, bytes: Int64)], to author: UserID, areAttachments: Bool)
        async throws(StoreError) -> Bool
    {
        let values: [SQLValue] = [
            .id(author), .textArray(files.map { $0.name }), .intArray(files.map { $0.bytes }), .bool(areAttachments),
        ]
        return try await database.run(Statement(Queries.charge, values)).first?.bool(0) == true
    }

    /// Sets a user's quota, or without a user the default. Nil bytes remove it.
    public func setQuota(_ bytes: Int?, of user: UserID?) async throws(StoreError) {
        let id = SQLValue.id(user ?? UserID(0))
        try await database.run(
            bytes == nil ? Statement(Queries.removeQuota, [id]) : Statement(Queries.setQuota, [id, .int(bytes)]))
    }

    /// The quota of those who have none of their own.
    public func defaultQuota() async throws(StoreError) -> Int? {
        try await database.run(Statement(Queries.defaultQuota)).first?.integer(0)
    }

    /// The users who store most.
    public func usage(limit: Int) async throws(StoreError) -> [JSON] {
        try await database.listing(Queries.usage, [.int(limit)])
    }

    /// The largest files of a choice.
    public func list(_ filter: Filter, limit: Int) async throws(StoreError) -> [JSON] {
        try await database.listing(Queries.list, filter.parameters + [.int(limit)])
    }

    /// The next files of a choice, with their authors.
    public func page(_ filter: Filter, after place: Place?, limit: Int) async throws(StoreError)
        -> [(place: Place, author: UserID)]
    {
        let start: Place = place ?? (ChannelID(0), MessageID(0), AttachmentID(0))
        let values: [SQLValue] = [.id(start.channel), .id(start.message), .id(start.file), .int(limit)]
        var files: [(place: Place, author: UserID)] = []
        for row in try await database.replanned(Statement(Queries.page, filter.parameters + values)) {
            let place: Place = (try row.id(0), try row.id(1), try row.id(2))
            files.append((place, try row.id(3)))
        }
        return files
    }

    /// The number and the bytes of all files of a choice.
    public func total(_ filter: Filter) async throws(StoreError) -> (count: Int, bytes: Int) {
        let row = try await database.run(Statement(Queries.total, filter.parameters)).first
        return (try row?.integer(0) ?? 0, try row?.integer(1) ?? 0)
    }

    enum Queries {
        static let room = PreparedQuery("uploads.room", "SELECT quota_room($1)", [.int8])
        static let charge = PreparedQuery(
            "uploads.charge", "SELECT charge_files($1, $2, $3, $4)", [.int8, .textArray, .int8Array, .bool],
            repeatable: true)
        static let setQuota = PreparedQuery(
            "uploads.setQuota",
            "INSERT INTO file_quotas VALUES ($1, $2) ON CONFLICT (user_id) DO UPDATE SET bytes = $2", [.int8, .int8])
        static let removeQuota = PreparedQuery(
            "uploads.removeQuota", "DELETE FROM file_quotas WHERE user_id = $1", [.int8])
        static let defaultQuota = PreparedQuery(
            "uploads.defaultQuota", "SELECT bytes FROM file_quotas WHERE user_id = 0")
        static let usage = PreparedQuery(
            "uploads.usage",
            """
            SELECT f.user_id, u.username, f.count, f.bytes, q.bytes AS quota_bytes
            FROM (SELECT user_id, count(*), sum(bytes)::bigint AS bytes FROM all_uploads GROUP BY 1 ORDER BY 3 DESC, 1 LIMIT $1) f
            LEFT JOIN users u ON u.id = f.user_id LEFT JOIN file_quotas q USING (user_id) ORDER BY f.bytes DESC, f.user_id
            """, [.int4])

        // Files of channels and guilds that are being purged are left out. A scheduled message outlives both.
        private static let chosen = """
            FROM (TABLE all_uploads UNION ALL SELECT file.*, false FROM deleted_messages d,
                LATERAL uploads_of_message(d.channel_id, d.message_id, d.user_id, d.extras) file
                WHERE position('"attachments":'::bytea IN d.extras) > 0) f
            LEFT JOIN channels c ON c.id = f.channel_id
            LEFT JOIN guilds g ON g.id = c.guild_id LEFT JOIN users u ON u.id = f.user_id
            WHERE (f.is_scheduled OR c.id IS NOT NULL AND (c.deleted_at IS NULL OR c.is_kept) AND (g.deleted_at IS NULL OR g.is_kept))
                AND ($1 IS NULL OR f.id = $1) AND ($2 IS NULL OR f.user_id = $2)
                AND ($3 IS NULL OR c.guild_id = $3) AND ($4 IS NULL OR f.message_id < $4) AND ($5 IS NULL OR f.bytes > $5)
            """
        private static let filter = [SQLType](repeating: .int8, count: 5)

        // Id, channel and name together make a file's address, so the name of a file in a DM is withheld.
        static let filename = "CASE WHEN c.guild_id IS NOT NULL THEN f.filename END AS filename"
        static let list = PreparedQuery(
            "uploads.list",
            """
            SELECT f.id, \(filename), f.bytes, f.user_id, u.username,
                c.guild_id, f.channel_id, f.message_id, f.id IN (SELECT id FROM quarantined_files) AS quarantined,
                to_timestamp(((f.message_id >> 22) + \(Snowflake.discordEpochMilliseconds)) / 1000) AS created_at
            \(chosen) ORDER BY f.bytes DESC, f.message_id, f.id LIMIT $6
            """, filter + [.int4])
        static let page = PreparedQuery(
            "uploads.page",
            """
            SELECT f.channel_id, f.message_id, f.id, f.user_id \(chosen) AND (f.channel_id, f.message_id, f.id) > ($6, $7, $8)
            ORDER BY 1, 2, 3 LIMIT $9
            """, filter + [.int8, .int8, .int8, .int4])
        static let total = PreparedQuery(
            "uploads.total", "SELECT count(*), coalesce(sum(f.bytes), 0)::bigint \(chosen)", filter)
    }
}
