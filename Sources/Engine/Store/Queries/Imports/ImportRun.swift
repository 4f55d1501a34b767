import FluxCore

/// One run of a guild's import. It writes past the actors, which is safe because the guild does not exist until `finish`.
public struct ImportRun: Sendable {
    public enum Start: Sendable, Equatable {
        case fresh, resumed
        /// An interrupted import had other messages. They were removed.
        case restarted
        /// The same messages were imported before.
        case finished
        /// The guild or one of its channels exists, or is still being deleted.
        case taken
    }

    private static let timeout = Duration.seconds(600)

    private let database: Database
    private let guild: GuildID
    private let run: Int64

    public init(of guild: GuildID, in database: Database) {
        self.database = database
        self.guild = guild
        run = .random(in: 1 ... .max)
    }

    /// Takes the import over from every earlier run.
    public func begin(channels: [ChannelID], fingerprint: UInt64) async throws(StoreError) -> Start {
        let digest = Int64(bitPattern: fingerprint)
        let answers = try await database.transaction([
            Statement(Queries.takeOver, [.id(guild), .int(run)]),
            Statement(Queries.exists, [.id(guild), .ids(channels)]),
        ])
        guard let earlier = answers[0].first, let exists = answers[1].first else { throw .corrupt("imports: no row") }
        let (isSame, begun) = (try earlier.int(0) == digest, try earlier.ids(1))
        if isSame, try exists.bool(1) { return .finished }
        if try exists.bool(0) { return .taken }
        if isSame, !begun.isEmpty { return .resumed }
        // The fingerprint goes first: nothing may resume from a half-removed past.
        try await write([Statement(Queries.note, [.id(guild), .int(0), .ids(begun)])])
        try await write([
            Statement(Queries.clear, [.ids(begun + channels)]),
            Statement(Queries.note, [.id(guild), .int(digest), .ids(channels)]),
        ])
        return begun.isEmpty ? .fresh : .restarted
    }

    /// Runs one transaction. Throws `.fenced` if another run has taken over.
    public func write(_ statements: [Statement]) async throws(StoreError) {
        do {
            try await database.transaction(
                [Statement(Queries.fence, [.id(guild), .int(run)])] + statements, timeout: Self.timeout)
        } catch {
            if case .refused(LaneFence.refusalState, _) = error { throw .fenced }
            throw error
        }
    }

    /// Those of the ids that an emoji or a sticker of this server has already. Their pictures share one folder.
    public func existing(emojis: [EmojiID]) async throws(StoreError) -> Set<EmojiID> {
        Set(try await database.run(Statement(Queries.emojis, [.ids(emojis)])).first?.ids(0) ?? [])
    }

    /// Writes the guild's own rows, which makes it visible.
    public func finish(_ rows: [Statement], authors: [ImportedAuthor]) async throws(StoreError) {
        let roles = authors.map { "{" + $0.roles.map(\.description).joined(separator: ",") + "}" }
        try await write(
            rows + [
                Statement(
                    Queries.finish,
                    [.id(guild), .ids(authors.map(\.user.id)), .textArray(authors.map(\.name)), .textArray(roles)])
            ])
    }

    /// Makes uploads go with the forwards that show them. They have no message of their own.
    public static func leaveToForwards(_ files: [AttachmentID]) -> Statement {
        Statement(Queries.leave, [.textArray(files.map(\.description))])
    }

    /// Keeps a webhook's avatar as long as the channel whose messages show it.
    public static func keepWebhookPicture(_ hash: String, in channel: ChannelID) -> Statement {
        Statement(Webhooks.Queries.keepPicture, [.id(channel), .text(hash)])
    }

    private enum Queries {
        static let takeOver = PreparedQuery(
            "imports.takeOver",
            """
            INSERT INTO imports (guild_id, fingerprint, run, channels) VALUES ($1, 0, $2, '{}')
            ON CONFLICT (guild_id) DO UPDATE SET run = $2 RETURNING fingerprint, channels
            """, [.int8, .int8])

        static let exists = PreparedQuery(
            "imports.exists",
            """
            SELECT EXISTS (SELECT FROM guilds WHERE id = $1) OR EXISTS (SELECT FROM channels WHERE id = ANY ($2))
                    OR EXISTS (SELECT FROM imports WHERE guild_id <> $1 AND channels && $2),
                EXISTS (SELECT FROM guilds WHERE id = $1 AND deleted_at IS NULL)
            """, [.int8, .int8Array])

        static let note = PreparedQuery(
            "imports.note", "UPDATE imports SET fingerprint = $2, channels = $3 WHERE guild_id = $1",
            [.int8, .int8, .int8Array])

        static let fence = PreparedQuery(
            "imports.fence",
            "SELECT 1 / count(*) FROM (SELECT FROM imports WHERE guild_id = $1 AND run = $2 FOR UPDATE) held",
            [.int8, .int8])

        // A deleted guild with the same ids may have left its log and its index behind.
        static let clear = PreparedQuery(
            "imports.clear",
            """
            WITH reactions AS (DELETE FROM reactions WHERE channel_id = ANY ($1)),
                log AS (DELETE FROM channel_log WHERE channel_id = ANY ($1)),
                floors AS (DELETE FROM channel_floors WHERE channel_id = ANY ($1)),
                entries AS (DELETE FROM search_entries WHERE channel_id = ANY ($1)),
                cursors AS (DELETE FROM search_cursors WHERE channel_id = ANY ($1))
            DELETE FROM messages WHERE channel_id = ANY ($1)
            """, [.int8Array])

        static let emojis = PreparedQuery(
            "imports.emojis",
            """
            SELECT ARRAY(SELECT id FROM emojis WHERE id = ANY ($1) UNION SELECT id FROM stickers WHERE id = ANY ($1)
                UNION SELECT id FROM application_emojis WHERE id = ANY ($1)
                UNION SELECT id FROM soundboard_sounds WHERE id = ANY ($1))
            """,
            [.int8Array])

        static let leave = PreparedQuery(
            "imports.leave", "UPDATE files SET holds = holds - 1, is_left = true WHERE name = ANY ($1)", [.textArray])

        static let finish = PreparedQuery(
            "imports.finish",
            """
            WITH done AS (UPDATE imports SET channels = '{}', is_new = true WHERE guild_id = $1),
                pins AS (
                    UPDATE channels c SET last_pin_at = (
                        SELECT max(pinned_at) FROM messages WHERE channel_id = c.id AND pinned_at IS NOT NULL)
                    WHERE guild_id = $1)
            INSERT INTO imported_authors (guild_id, user_id, name, roles, message_count)
            SELECT $1, a.id, a.name, a.roles::bigint[], coalesce(written.count, 0)
            FROM unnest($2, $3, $4) AS a (id, name, roles) LEFT JOIN (
                SELECT author_id, count(*) FROM messages
                WHERE channel_id = ANY (ARRAY(SELECT id FROM channels WHERE guild_id = $1)) GROUP BY 1
            ) written ON author_id = a.id
            """, [.int8, .int8Array, .textArray, .textArray])
    }
}
