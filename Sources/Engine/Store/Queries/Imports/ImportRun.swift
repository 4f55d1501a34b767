import FluxCore

/// One run of a guild's import. A first import writes past the actors, which is safe because the guild does not exist until `finish`.
public struct ImportRun: Sendable {
    public enum Start: Sendable, Equatable {
        case fresh, resumed
        /// An interrupted import had other messages. They were removed.
        case restarted
        /// The guild came by an earlier import, and this one adds to it.
        /// - Parameter wasInterrupted: the last run may have written what no actor knows of.
        case adding(wasInterrupted: Bool)
        /// The guild or one of its channels exists without an import, or is still being deleted.
        case taken
    }

    /// The kinds of ids that no import brings a second time. `GuildPicture.Kind` has the numbers 5 to 9.
    package enum Known: Int, Sendable {
        /// A channel, role, emoji, sticker or filter.
        case part = 1
        case ban = 2
        /// A webhook of the bridge, whose messages are copies.
        case webhook = 4
        /// An account or an author who was kicked or banned here, and to whom a proof gives no access (`Removals.isStanding`).
        case removed = 10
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
    /// - Parameter fingerprint: not 0.
    public func begin(channels: [ChannelID], fingerprint: UInt64) async throws(StoreError) -> Start {
        let digest = Int64(bitPattern: fingerprint)
        let answers = try await database.transaction([
            Statement(Queries.takeOver, [.id(guild), .int(run)]),
            Statement(Queries.exists, [.id(guild), .ids(channels)]),
        ])
        guard let earlier = answers[0].first, let exists = answers[1].first else { throw .corrupt("imports: no row") }
        let (former, begun) = (try earlier.int(0), try earlier.ids(1))
        if former != 0, try exists.bool(1) {
            try await write([Statement(Queries.beginAdding, [.id(guild)])])
            return .adding(wasInterrupted: try earlier.bool(2))
        }
        if try exists.bool(0) { return .taken }
        guard former == digest, !begun.isEmpty else {
            try await clear(begun, begun + channels)
            try await write([Statement(Queries.note, [.id(guild), .int(digest), .ids(channels)])])
            return begun.isEmpty ? .fresh : .restarted
        }
        // The source may have lost channels meanwhile.
        try await empty(Array(Set(begun).symmetricDifference(channels)))
        try await write([Statement(Queries.note, [.id(guild), .int(digest), .ids(channels)])])
        return .resumed
    }

    /// Removes what an interrupted first import has written.
    package func abandon() async throws(StoreError) {
        let answers = try await database.transaction([
            Statement(Queries.takeOver, [.id(guild), .int(run)]), Statement(Queries.exists, [.id(guild), .ids([])]),
        ])
        guard let begun = try answers[0].first?.ids(1), try answers[1].first?.bool(0) == false else { return }
        try await clear(begun, begun)
        try await write([
            Statement(Queries.note, [.id(guild), .int(0), .ids([])]),
            Statement(Queries.releasePlaceholders, [.id(guild)]),
        ])
    }

    /// The fingerprint goes first: nothing may resume from a half-removed past.
    private func clear(_ begun: [ChannelID], _ channels: [ChannelID]) async throws(StoreError) {
        try await write([Statement(Queries.note, [.id(guild), .int(0), .ids(begun)])])
        try await empty(channels)
        try await write([Statement(Queries.reset, [.id(guild)])])
    }

    /// Removes the channels' history in pieces. Their cursors go first, so that an interrupted run reads them again.
    private func empty(_ channels: [ChannelID]) async throws(StoreError) {
        guard !channels.isEmpty else { return }
        try await write([Statement(Queries.forgetChannels, [.id(guild), .ids(channels)])])
        for query in Queries.clear {
            let piece =
                [Statement(Database.lookUpSettings), Statement(Database.replanning)]
                + [Statement(query, [.ids(channels), .int(Maintenance.pieceSize)])]
            while try await write(piece)[2].affectedCount > 0 {}
        }
    }

    /// Runs one transaction. Throws `.fenced` if another run has taken over.
    @discardableResult
    public func write(_ statements: [Statement]) async throws(StoreError) -> [Rows] {
        do {
            let fence = Statement(Queries.fence, [.id(guild), .int(run)])
            return Array(try await database.transaction([fence] + statements, timeout: Self.timeout).dropFirst())
        } catch {
            if case .refused(LaneFence.refusalState, _) = error { throw .fenced }
            throw error
        }
    }

    /// Those of the ids that an emoji or a sticker of this server has already. Their pictures share one folder.
    public func existing(emojis: [EmojiID]) async throws(StoreError) -> Set<EmojiID> {
        Set(try await database.run(Statement(Queries.emojis, [.ids(emojis)])).first?.ids(0) ?? [])
    }

    /// Of these channels: those that are in use in this guild, and those that are deleted or another guild's.
    package func existing(channels: [ChannelID]) async throws(StoreError) -> (
        own: Set<ChannelID>, taken: Set<ChannelID>
    ) {
        guard let row = try await database.run(Statement(Queries.channels, [.id(guild), .ids(channels)])).first else {
            return ([], [])
        }
        return (Set(try row.ids(0)), Set(try row.ids(1)))
    }

    package func known(_ kind: Known) async throws(StoreError) -> Set<Snowflake> {
        Set(try await database.run(Statement(Queries.known, [.id(guild), .int(kind.rawValue)])).first?.ids(0) ?? [])
    }

    package func remember(_ ids: [Snowflake], as kind: Known) -> Statement {
        Statement(Queries.remember, [.id(guild), .int(kind.rawValue), .ids(ids)])
    }

    /// Changes the lists of channels and roles whose permissions wait for an administrator.
    package func review(adding open: (channels: [ChannelID], roles: [RoleID]), removing settled: [Snowflake])
        -> Statement
    {
        Statement(Queries.review, [.id(guild), .ids(open.channels), .ids(open.roles), .ids(settled)])
    }

    /// For each channel, the last message that a move by token has read.
    package func cursors() async throws(StoreError) -> [ChannelID: MessageID] {
        try await database.run(Statement(Queries.cursors, [.id(guild)])).byID { try $0.id(1) }
    }

    /// It stops where a bridge has begun, which may end before it has carried the rest.
    package func advance(_ channel: ChannelID, to message: MessageID) -> Statement {
        Statement(Queries.advance, [.id(guild), .id(channel), .id(message)])
    }

    /// The time of the newest pin that a move has read in the channel.
    package func pinCursor(of channel: ChannelID) async throws(StoreError) -> Timestamp? {
        try await database.run(Statement(Queries.pinCursor, [.id(guild), .id(channel)])).first?.optionalTimestamp(0)
    }

    package func advancePins(of channel: ChannelID, to moment: Timestamp) -> Statement {
        Statement(Queries.advancePins, [.id(guild), .id(channel), .timestamp(moment)])
    }

    /// Nobody but these is a member at the source any more.
    package func keepMembers(_ ids: [UserID]) -> Statement { Statement(Queries.keepMembers, [.id(guild), .ids(ids)]) }

    /// The last statement of a run. It counts each author's messages, and adds the authors that only an interrupted run has seen.
    /// - Parameters:
    ///   - isNew: whether the guild's own rows are written in this transaction.
    ///   - nobody: the id that stands for all deleted accounts.
    package func finish(isNew: Bool, nobody: UserID) -> Statement {
        Statement(Queries.finish, [.id(guild), .bool(isNew), .id(nobody)])
    }

    /// Keeps these people's placeholders from being forgotten until the guild is deleted. Run it before reading them.
    package static func usePlaceholders(_ ids: [UserID], in guild: GuildID) -> Statement {
        Statement(Queries.usePlaceholders, [.id(guild), .ids(ids)])
    }

    /// Makes placeholders, or gives them the names and the avatars that they lack. Only the change to a picture takes its file up.
    package static func putPlaceholders(_ users: [User], avatars: [UserID: String]) -> [Statement] {
        guard !users.isEmpty else { return [] }
        let names: [SQLValue] = [
            .ids(users.map(\.id)), .textArray(users.map(\.username)), .textArray(users.map(\.globalName)),
        ]
        let rest: [SQLValue] = [
            .textArray(users.map(\.discriminator)), .boolArray(users.map(\.isBot)),
            .timestampArray(users.map(\.createdAt)),
        ]
        let pictures: [SQLValue] = [.ids(Array(avatars.keys)), .textArray(Array(avatars.values))]
        return [Statement(Queries.insertUsers, names + rest), Statement(Queries.nameAgain, names)]
            + (avatars.isEmpty ? [] : [Statement(Queries.setAvatars, pictures)])
    }

    /// Makes uploads go with the forwards that show them. They have no message of their own.
    public static func leaveToForwards(_ files: [AttachmentID]) -> Statement {
        Statement(Queries.leave, [.textArray(files.map(\.description))])
    }

    /// The avatars that the webhooks' messages in these channels show.
    package func webhookPictures(in channels: [ChannelID]) async throws(StoreError) -> [(
        hash: String, channel: ChannelID
    )] {
        try await database.run(Statement(Queries.webhookPictures, [.ids(channels)]), timeout: Self.timeout).map {
            row throws(StoreError) in (try row.text(0), try row.id(1))
        }
    }

    private enum Queries {
        static let takeOver = PreparedQuery(
            "imports.takeOver",
            """
            INSERT INTO imports (guild_id, fingerprint, run, channels) VALUES ($1, 0, $2, '{}')
            ON CONFLICT (guild_id) DO UPDATE SET run = $2 RETURNING fingerprint, channels, is_adding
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

        static let beginAdding = PreparedQuery(
            "imports.beginAdding", "UPDATE imports SET is_adding = true WHERE guild_id = $1", [.int8])

        static let fence = PreparedQuery(
            "imports.fence",
            "SELECT 1 / count(*) FROM (SELECT FROM imports WHERE guild_id = $1 AND run = $2 FOR NO KEY UPDATE) held",
            [.int8, .int8])

        // A deleted guild with the same ids may have left its log and its index behind.
        static let clear = [
            "messages", "reactions", "channel_log", "channel_floors", "search_entries", "search_cursors",
            "moved_messages", "moved_channels",
        ].map { DeletedRows.removal("import", from: $0, where: "channel_id = ANY ($1)", skipsLocked: false) }

        static let forgetChannels = PreparedQuery(
            "imports.forgetChannels", "DELETE FROM import_cursors WHERE guild_id = $1 AND channel_id = ANY ($2)",
            [.int8, .int8Array])

        static let reset = PreparedQuery(
            "imports.reset",
            """
            WITH read AS (DELETE FROM import_cursors WHERE guild_id = $1)
            UPDATE imports SET closed_channels = '{}', blank_roles = '{}', client_id = NULL WHERE guild_id = $1
            """, [.int8])

        static let emojis = PreparedQuery(
            "imports.emojis",
            """
            SELECT ARRAY(SELECT id FROM emojis WHERE id = ANY ($1) UNION SELECT id FROM stickers WHERE id = ANY ($1)
                UNION SELECT id FROM application_emojis WHERE id = ANY ($1)
                UNION SELECT id FROM soundboard_sounds WHERE id = ANY ($1))
            """,
            [.int8Array])

        static let channels = PreparedQuery(
            "imports.channels",
            """
            SELECT coalesce(array_agg(id) FILTER (WHERE is_own), '{}'), coalesce(array_agg(id) FILTER (WHERE NOT is_own), '{}')
            FROM (SELECT id, (guild_id = $1 AND deleted_at IS NULL AND NOT \(DeletedItems.isKept)) IS TRUE AS is_own
                FROM channels c WHERE id = ANY ($2)) found
            """, [.int8, .int8Array])

        static let known = PreparedQuery(
            "imports.known", "SELECT ARRAY(SELECT id FROM imported_ids WHERE guild_id = $1 AND kind = $2)",
            [.int8, .int2])

        static let remember = PreparedQuery(
            "imports.remember", "INSERT INTO imported_ids SELECT $1, $2, unnest($3) ON CONFLICT DO NOTHING",
            [.int8, .int2, .int8Array])

        static let review = PreparedQuery(
            "imports.review",
            """
            UPDATE imports SET closed_channels = ARRAY(SELECT unnest(closed_channels || $2) EXCEPT SELECT unnest($4)),
                blank_roles = ARRAY(SELECT unnest(blank_roles || $3) EXCEPT SELECT unnest($4))
            WHERE guild_id = $1
            """, [.int8, .int8Array, .int8Array, .int8Array])

        static let cursors = PreparedQuery(
            "imports.cursors",
            "SELECT channel_id, message_id FROM import_cursors WHERE guild_id = $1 AND message_id > 0", [.int8])

        static let pinCursor = PreparedQuery(
            "imports.pinCursor", "SELECT pinned_at FROM import_cursors WHERE guild_id = $1 AND channel_id = $2",
            [.int8, .int8])

        static let advancePins = PreparedQuery(
            "imports.advancePins",
            """
            INSERT INTO import_cursors AS c VALUES ($1, $2, 0, $3)
            ON CONFLICT (guild_id, channel_id) DO UPDATE SET pinned_at = greatest(c.pinned_at, $3)
            """, [.int8, .int8, .timestamptz])

        static let advance = PreparedQuery(
            "imports.advance",
            """
            INSERT INTO import_cursors VALUES ($1, $2, least($3, (SELECT start_id FROM bridged_channels WHERE channel_id = $2)))
            ON CONFLICT (guild_id, channel_id) DO UPDATE SET message_id = excluded.message_id
            """, [.int8, .int8, .int8])

        static let keepMembers = PreparedQuery(
            "imports.keepMembers",
            """
            UPDATE imported_authors SET is_member = false, roles = '{}', threads = '{}'
            WHERE guild_id = $1 AND is_member AND user_id IN (
                SELECT user_id FROM imported_authors WHERE guild_id = $1 EXCEPT SELECT unnest($2))
            """, [.int8, .int8Array])

        static let insertUsers = PreparedQuery(
            "imports.insertUsers",
            """
            INSERT INTO users (id, username, global_name, discriminator, is_bot, created_at)
            SELECT * FROM unnest($1, $2, $3, $4, $5, $6) ON CONFLICT DO NOTHING
            """, [.int8Array, .textArray, .textArray, .textArray, .boolArray, .timestamptzArray])

        static let nameAgain = PreparedQuery(
            "imports.nameAgain",
            """
            UPDATE users SET username = $2[array_position($1, id)], global_name = $3[array_position($1, id)]
            WHERE id = ANY ($1) AND username = '\(User.placeholderSign)' || id
            """, [.int8Array, .textArray, .textArray])

        // The lock waits for `forget_placeholders`, or makes that wait.
        static let usePlaceholders = PreparedQuery(
            "imports.usePlaceholders",
            """
            WITH held AS (SELECT FROM users WHERE id = ANY ($2) ORDER BY id FOR SHARE),
                used AS (INSERT INTO placeholder_uses SELECT $1, unnest($2) ON CONFLICT DO NOTHING)
            SELECT count(*) FROM held
            """, [.int8, .int8Array], repeatable: true)

        static let releasePlaceholders = PreparedQuery(
            "imports.releasePlaceholders", "DELETE FROM placeholder_uses WHERE guild_id = $1", [.int8])

        static let setAvatars = PreparedQuery(
            "imports.setAvatars",
            "UPDATE users SET avatar = $2[array_position($1, id)] WHERE id = ANY ($1) AND avatar IS NULL",
            [.int8Array, .textArray])

        static let leave = PreparedQuery(
            "imports.leave", "UPDATE files SET holds = holds - 1, is_left = true WHERE name = ANY ($1)", [.textArray])

        static let webhookPictures = PreparedQuery(
            "imports.webhookPictures",
            #"""
            SELECT DISTINCT hash, channel_id FROM messages,
                substring(encode(extras, 'escape') FROM '"avatar":"((?:a_)?[0-9a-f]{32})"\}') AS hash
            WHERE channel_id = ANY ($1) AND position('"face":'::bytea IN extras) > 0 AND hash IS NOT NULL
            """#, [.int8Array])

        private static let lastPin =
            "SELECT max(pinned_at) FROM messages WHERE channel_id = c.id AND pinned_at IS NOT NULL"

        static let finish = PreparedQuery(
            "imports.finish",
            """
            WITH done AS (UPDATE imports SET channels = '{}', is_adding = false, is_new = is_new OR $2 WHERE guild_id = $1),
                pins AS (
                    UPDATE channels c SET last_pin_at = (\(lastPin))
                    WHERE guild_id = $1 AND $2 AND last_pin_at IS DISTINCT FROM (\(lastPin)))
            INSERT INTO imported_authors AS a (guild_id, user_id, name, roles, message_count)
            SELECT $1, u.id, split_part(u.username, '~', 1), '{}', written.count FROM (
                SELECT coalesce(former_author, author_id) AS id, count(*) FROM messages
                WHERE channel_id = ANY (ARRAY(SELECT id FROM channels WHERE guild_id = $1)) GROUP BY 1
            ) written JOIN users u USING (id)
            WHERE u.id <> $3 AND (strpos(u.username, '~') > 0 OR u.id IN (SELECT user_id FROM imported_authors WHERE guild_id = $1))
            ON CONFLICT (guild_id, user_id) DO UPDATE SET message_count = excluded.message_count
            WHERE a.message_count <> excluded.message_count
            """, [.int8, .bool, .int8])
    }
}
