import FluxCore

/// Stored webhooks. No actor holds them: each use reads the row, so a deleted webhook's token fails at once on every node.
public struct Webhooks: Sendable {
    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// Nil if there is none, or its channel or guild is deleted.
    public func find(_ id: WebhookID) async throws(StoreError) -> Webhook? {
        try Self.read(try await database.run(Statement(Queries.find, [.id(id)]))).first
    }

    /// A guild's webhooks by growing id.
    public func list(in guildID: GuildID) async throws(StoreError) -> [Webhook] {
        try Self.read(try await database.run(Statement(Queries.list, [.id(guildID)])))
    }

    /// Stores a new or changed webhook together with its audit entry.
    /// - Returns: the refusal, if its channel or guild is full or it was deleted meanwhile.
    public func put(_ webhook: Webhook, replacing former: Webhook?, with audit: [Statement]) async throws -> APIError? {
        let (id, guild, channel) = (
            SQLValue.id(webhook.id), SQLValue.id(webhook.guildID), SQLValue.id(webhook.channelID)
        )
        let row: [SQLValue] = [
            id, guild, channel, .id(webhook.creator.id), .text(webhook.face.name), .text(webhook.face.avatar),
            .text(webhook.token), .bool(webhook.channelID != former?.channelID),
        ]
        let pictures = webhook.face.avatar.map { [Statement(Queries.keepPicture, [channel, .text($0)])] } ?? []
        return try await database.transaction { transaction throws(StoreError) -> APIError? in
            let answers = try transaction.run([
                Statement(Queries.lock, [guild]), Statement(Queries.count, [id, guild, channel]),
            ])
            guard let counts = answers[1].first else { throw .corrupt("no count of webhooks") }
            if try counts.int(0) == 0, former != nil { return .unknownWebhook }
            if try counts.int(1) >= Webhook.perChannel { return .tooManyWebhooks }
            if try counts.int(2) >= Webhook.perGuild { return .tooManyGuildWebhooks }
            _ = try transaction.run([Statement(Queries.put, row)] + pictures + audit)
            return nil
        }
    }

    public func delete(_ webhook: Webhook, with audit: [Statement]) async throws(StoreError) {
        _ = try await database.transaction(
            [Statement(Queries.lock, [.id(webhook.guildID)]), Statement(Queries.delete, [.id(webhook.id)])] + audit)
    }

    /// Keeps an avatar for as long as the channel exists, because a message there is about to show it.
    public func keepPicture(_ hash: String, in channelID: ChannelID) async throws(StoreError) {
        try await database.run(Statement(Queries.keepPicture, [.id(channelID), .text(hash)]))
    }

    /// Whether a channel is a thread of another one.
    public func isThread(_ id: ChannelID, of parentID: ChannelID) async throws(StoreError) -> Bool {
        try await !database.run(Statement(Queries.thread, [.id(id), .id(parentID)])).isEmpty
    }

    private static func read(_ rows: Rows) throws(StoreError) -> [Webhook] {
        try rows.map { row throws(StoreError) in
            Webhook(
                id: try row.id(0), guildID: try row.id(1), channelID: try row.id(2),
                creator: try UserRow.read(row, from: 6),
                face: WebhookFace(name: try row.text(3), avatar: try row.optionalText(4)), token: try row.text(5))
        }
    }

    enum Queries {
        private static let standing = """
            SELECT w.id, w.guild_id, w.channel_id, w.name, w.avatar, w.token, \(UserRow.columns)
            FROM webhooks w JOIN users u ON u.id = w.creator_id
                JOIN channels c ON c.id = w.channel_id AND c.deleted_at IS NULL
                JOIN guilds g ON g.id = w.guild_id AND g.deleted_at IS NULL
            """

        static let find = PreparedQuery("webhooks.find", "\(standing) WHERE w.id = $1", [.int8])
        static let list = PreparedQuery("webhooks.list", "\(standing) WHERE w.guild_id = $1 ORDER BY w.id", [.int8])

        static let lock = PreparedQuery(
            "webhooks.lock", "SELECT pg_advisory_xact_lock(hashtext('webhooks'), hashint8($1))", [.int8])

        static let count = PreparedQuery(
            "webhooks.count",
            """
            SELECT count(*) FILTER (WHERE id = $1), count(*) FILTER (WHERE id <> $1 AND channel_id = $3),
                count(*) FILTER (WHERE id <> $1)
            FROM webhooks WHERE guild_id = $2
            """, [.int8, .int8, .int8])

        // A slow rename by the token's holder must not undo a manager's move.
        static let put = PreparedQuery(
            "webhooks.put",
            """
            INSERT INTO webhooks (id, guild_id, channel_id, creator_id, name, avatar, token) VALUES ($1, $2, $3, $4, $5, $6, $7)
            ON CONFLICT (id) DO UPDATE SET channel_id = CASE WHEN $8 THEN $3 ELSE webhooks.channel_id END, name = $5, avatar = $6
            """, [.int8, .int8, .int8, .int8, .text, .text, .text, .bool])

        static let delete = PreparedQuery("webhooks.delete", "DELETE FROM webhooks WHERE id = $1", [.int8])

        static let keepPicture = PreparedQuery(
            "webhooks.keepPicture", "INSERT INTO webhook_pictures VALUES ($1, $2) ON CONFLICT DO NOTHING",
            [.int8, .text],
            repeatable: true)

        // Only threads have a parent that holds messages.
        static let thread = PreparedQuery(
            "webhooks.thread", "SELECT id FROM channels WHERE id = $1 AND parent_id = $2", [.int8, .int8])
    }
}
