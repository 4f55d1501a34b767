import FluxCore

/// What the moves by token have read of a guild, and how much of it is stored. What people have deleted or changed here is not counted.
package struct MoveManifest: Sendable {
    /// A message as it was read, by its id on Discord.
    package struct Entry: Sendable {
        package let id: MessageID
        package let filesRead: Int
        /// When the message was written.
        package let filesStored: Int
        package let isPinned: Bool
        /// Its files may have been changed here in a way that their number does not show.
        package let isChanged: Bool

        package init(_ id: MessageID, filesRead: Int, filesStored: Int, isPinned: Bool, isChanged: Bool) {
            (self.id, self.filesRead, self.filesStored) = (id, filesRead, filesStored)
            (self.isPinned, self.isChanged) = (isPinned, isChanged)
        }
    }

    /// A channel or a thread.
    package struct MovedChannel: Sendable {
        package let id: ChannelID
        package let name: String
        package let isThread: Bool
        package let isUnread: Bool
        package let isStored: Bool
        package let overwritesRead: Int
        package let overwritesStored: Int
    }

    /// Up to `pageSize` messages of a channel.
    package struct Page: Sendable {
        /// Nil after the last page.
        package let next: MessageID?
        package let count: Int
        package let missing: Set<MessageID>
        /// Those that have files or a pin.
        package let entries: [Entry]
    }

    /// Channels or messages of one query.
    package static let pageSize = 1_000

    package let guild: GuildID
    private let database: Database

    package init(of guild: GuildID, in database: Database) {
        self.guild = guild
        self.database = database
    }

    /// The first statement of a run that reads the whole guild. Channels that the last one could not read are read from their beginning.
    package func begin(mayMissChannels: Bool) -> Statement {
        Statement(Queries.begin, [.id(guild), .bool(mayMissChannels)])
    }

    /// Lets a later import bring the channels that are gone without having been deleted.
    package func releaseMissingChannels() async throws(StoreError) {
        try await database.run(Statement(Queries.release, [.id(guild)]), timeout: .seconds(60))
    }

    /// Lists channels. One that was moved before there was a manifest loses its cursor, so that it is read again.
    /// - Parameters:
    ///   - areStored: whether their rows are written already. One that has been deleted since is then left out.
    ///   - isNew: whether this run brings a channel. The others keep the overwrites that they have here.
    package func add(_ channels: [Channel], areStored: Bool, isUnread: (Channel) -> Bool, isNew: (Channel) -> Bool)
        -> [Statement]
    {
        let (ids, new) = (SQLValue.ids(channels.map(\.id)), channels.filter(isNew))
        let given = new.flatMap { channel in channel.overwrites.map { (channel: channel.id, overwrite: $0) } }
        let columns: [SQLValue] = [
            .boolArray(channels.map(\.kind.isThread)), .boolArray(channels.map(isUnread)),
            .textArray(channels.map { $0.name }), .bool(areStored),
        ]
        let overwrites: [SQLValue] = [
            .ids(given.map(\.channel)), .ids(given.map(\.overwrite.id)),
            .intArray(given.map { Int64(truncatingIfNeeded: $0.overwrite.allow.rawValue) }),
            .intArray(given.map { Int64(truncatingIfNeeded: $0.overwrite.deny.rawValue) }),
            .boolArray(given.map { $0.overwrite.kind == .role }),
        ]
        return [
            Statement(Queries.rewind, [.id(guild), ids]), Statement(Queries.addChannels, [.id(guild), ids] + columns),
            Statement(Queries.dropOverwrites, [.ids(new.map(\.id))]),
            Statement(Queries.addOverwrites, [.id(guild)] + overwrites),
        ]
    }

    package static func markUnread(_ channel: ChannelID) -> Statement { Statement(Queries.markUnread, [.id(channel)]) }

    /// - Parameter replacing: false to leave the messages that are listed already as they are.
    package static func add(_ entries: [Entry], in channel: ChannelID, replacing: Bool) -> [Statement] {
        let values: [SQLValue] = [
            .id(channel), .ids(entries.map(\.id)), .intArray(entries.map { Int64($0.filesRead) }),
            .intArray(entries.map { Int64($0.filesStored) }), .boolArray(entries.map(\.isPinned)),
            .boolArray(entries.map(\.isChanged)), .bool(replacing),
        ]
        return entries.isEmpty ? [] : [Statement(Queries.addMessages, values)]
    }

    package static func remove(_ ids: [MessageID], in channel: ChannelID) -> [Statement] {
        ids.isEmpty ? [] : [Statement(Queries.removeMessages, [.id(channel), .ids(ids)])]
    }

    /// Whether the last move's bot may not have seen every channel.
    package func mayMissChannels() async throws(StoreError) -> Bool {
        try await database.run(Statement(Queries.mayMissChannels, [.id(guild)])).first?.bool(0) ?? false
    }

    /// The next `pageSize`, by id.
    package func channels(after last: ChannelID) async throws(StoreError) -> [MovedChannel] {
        try await database.run(Statement(Queries.channels, [.id(guild), .id(last)]), timeout: .seconds(60))
            .map(Self.columns.read)
    }

    package func page(of channel: ChannelID, after last: MessageID) async throws(StoreError) -> Page {
        let statement = Statement(Queries.page, [.id(guild), .id(channel), .id(last)])
        guard let row = try await database.run(statement, timeout: .seconds(60)).first else {
            throw .corrupt("moved_messages: no row")
        }
        let (ids, read, stored) = (try row.ids("ids"), try row.ints("files_read"), try row.ints("files_stored"))
        let (pinned, changed) = (Set(try row.ids("pinned")), Set(try row.ids("changed")))
        return Page(
            next: try row.optionalID("next"), count: try row.integer("count"), missing: Set(try row.ids("missing")),
            entries: zip(ids, zip(read, stored)).map { id, files in
                Entry(
                    id, filesRead: Int(files.0), filesStored: Int(files.1), isPinned: pinned.contains(id),
                    isChanged: changed.contains(id))
            })
    }

    /// The files of these messages that have their row.
    package func uploads(of ids: [MessageID], in channel: ChannelID) async throws(StoreError) -> Set<AttachmentID> {
        Set(try await database.run(Statement(Queries.uploads, [.id(channel), .ids(ids)])).first?.ids(0) ?? [])
    }

    package func quarantined(among files: [AttachmentID]) async throws(StoreError) -> Set<AttachmentID> {
        Set(try await database.run(Statement(Queries.quarantined, [.ids(files)])).first?.ids(0) ?? [])
    }

    static let columns = Columns<MovedChannel> { row in
        // A role takes its overwrites along.
        let overwrites = """
            SELECT count(*) FROM moved_overwrites o WHERE o.channel_id = m.channel_id
                AND (NOT o.is_role OR EXISTS (SELECT FROM roles WHERE guild_id = $1 AND id = o.target_id))
            """
        let isSame = """
            EXISTS (SELECT FROM overwrites s WHERE s.guild_id = $1 AND s.channel_id = o.channel_id
                AND s.target_id = o.target_id AND s.allow_bits = o.allow_bits AND s.deny_bits = o.deny_bits)
            """
        return MovedChannel(
            id: row["m.channel_id"], name: row["coalesce(c.name, m.name)"], isThread: row["m.is_thread"],
            isUnread: row["m.is_unread"],
            isStored: row["(c.id IS NOT NULL AND (NOT m.is_thread OR EXISTS (SELECT FROM threads WHERE id = c.id)))"],
            overwritesRead: row["(\(overwrites))"], overwritesStored: row["(\(overwrites) AND \(isSame))"])
    }

    enum Queries {
        static let begin = PreparedQuery(
            "manifest.begin",
            """
            WITH unread AS (UPDATE moved_channels SET is_unread = false WHERE guild_id = $1 AND is_unread RETURNING channel_id),
                rewound AS (DELETE FROM import_cursors WHERE guild_id = $1 AND channel_id IN (SELECT channel_id FROM unread))
            UPDATE imports SET may_miss_channels = $2 WHERE guild_id = $1
            """, [.int8, .bool])

        // The purge of a deleted channel takes it out of the manifest before it removes its row.
        static let release = PreparedQuery(
            "manifest.release",
            """
            DELETE FROM imported_ids WHERE guild_id = $1 AND kind = 1 AND id = ANY (ARRAY(
                SELECT channel_id FROM moved_channels m
                WHERE guild_id = $1 AND (SELECT true FROM channels WHERE id = m.channel_id) IS NULL))
            """, [.int8])

        static let rewind = PreparedQuery(
            "manifest.rewind",
            """
            DELETE FROM import_cursors c WHERE guild_id = $1 AND channel_id = ANY ($2)
                AND (SELECT true FROM moved_channels WHERE channel_id = c.channel_id) IS NULL
            """, [.int8, .int8Array])

        static let addChannels = PreparedQuery(
            "manifest.addChannels",
            """
            INSERT INTO moved_channels SELECT $1, * FROM unnest($2, $3, $4, $5) AS read (id, is_thread, is_unread, name)
            WHERE NOT $6 OR (SELECT deleted_at IS NULL FROM channels c WHERE c.id = read.id FOR KEY SHARE)
            ON CONFLICT (channel_id) DO UPDATE SET guild_id = $1, is_unread = excluded.is_unread, name = excluded.name
            """, [.int8, .int8Array, .boolArray, .boolArray, .textArray, .bool])

        static let dropOverwrites = PreparedQuery(
            "manifest.dropOverwrites", "DELETE FROM moved_overwrites WHERE channel_id = ANY ($1)", [.int8Array])

        // The overwrite of an account here, or of an author whom one has claimed, is that account's and goes with it.
        static let addOverwrites = PreparedQuery(
            "manifest.addOverwrites",
            """
            INSERT INTO moved_overwrites SELECT * FROM unnest($2, $3, $4, $5, $6) AS o (channel, target, allow, deny, is_role)
            WHERE (SELECT true FROM moved_channels WHERE channel_id = channel)
                AND (is_role OR (SELECT claimed_by FROM imported_authors WHERE guild_id = $1 AND user_id = target) IS NULL
                    AND (SELECT strpos(username, '~') > 0 OR is_bot FROM users WHERE id = target) IS NOT FALSE)
            ON CONFLICT DO NOTHING
            """, [.int8, .int8Array, .int8Array, .int8Array, .int8Array, .boolArray])

        static let markUnread = PreparedQuery(
            "manifest.markUnread", "UPDATE moved_channels SET is_unread = true WHERE channel_id = $1", [.int8])

        static let addMessages = PreparedQuery(
            "manifest.addMessages",
            """
            INSERT INTO moved_messages SELECT $1, * FROM unnest($2, $3, $4, $5, $6)
            ON CONFLICT (channel_id, id) DO UPDATE SET files_read = excluded.files_read, files_stored = excluded.files_stored,
                is_pinned = excluded.is_pinned, is_changed = excluded.is_changed WHERE $7
            """, [.int8, .int8Array, .int8Array, .int8Array, .boolArray, .boolArray, .bool])

        static let removeMessages = PreparedQuery(
            "manifest.removeMessages", "DELETE FROM moved_messages WHERE channel_id = $1 AND id = ANY ($2)",
            [.int8, .int8Array])

        static let mayMissChannels = PreparedQuery(
            "manifest.mayMissChannels", "SELECT may_miss_channels FROM imports WHERE guild_id = $1", [.int8])

        static let channels = PreparedQuery(
            "manifest.channels",
            """
            SELECT \(columns) FROM moved_channels m
                LEFT JOIN LATERAL (
                    SELECT id, name, deleted_at IS NOT NULL OR \(DeletedItems.isKept) AS is_deleted
                    FROM channels c WHERE id = m.channel_id LIMIT 1) c ON true
            WHERE m.guild_id = $1 AND m.channel_id > $2 AND c.is_deleted IS NOT TRUE ORDER BY m.channel_id LIMIT \(pageSize)
            """, [.int8, .int8])

        // `imported_ids` knows the deleted messages, also after their rows have gone. The bridge's copy counts only while it stands.
        static let page = PreparedQuery(
            "manifest.page",
            """
            WITH page AS (
                SELECT * FROM moved_messages WHERE channel_id = $2 AND id > $3
                    AND NOT EXISTS (SELECT FROM channels WHERE id = $2 AND deleted_at IS NOT NULL)
                ORDER BY id LIMIT \(pageSize)),
            found AS MATERIALIZED (
                SELECT p.*, coalesce((SELECT deleted_seq IS NULL FROM messages WHERE channel_id = $2 AND id = p.id),
                    (SELECT (SELECT deleted_seq IS NULL FROM messages WHERE channel_id = $2 AND id = b.local_id)
                        FROM bridged_messages b WHERE channel_id = $2 AND remote_id = p.id)) AS stands FROM page p),
            wanted AS (
                SELECT *, files_read > 0 OR is_pinned AS has_parts FROM found f
                WHERE stands OR (SELECT true FROM imported_ids i WHERE guild_id = $1 AND kind = 3 AND i.id = f.id) IS NULL
                    AND (SELECT true FROM bridged_messages WHERE channel_id = $2 AND remote_id = f.id) IS NULL)
            SELECT (SELECT max(id) FROM page HAVING count(*) = \(pageSize)) AS next, count(*) AS count,
                coalesce(array_agg(id) FILTER (WHERE stands IS NOT TRUE), '{}') AS missing,
                coalesce(array_agg(id) FILTER (WHERE is_pinned), '{}') AS pinned,
                coalesce(array_agg(id) FILTER (WHERE is_changed), '{}') AS changed,
                coalesce(array_agg(id ORDER BY id) FILTER (WHERE has_parts), '{}') AS ids,
                coalesce(array_agg(files_read::bigint ORDER BY id) FILTER (WHERE has_parts), '{}') AS files_read,
                coalesce(array_agg(files_stored::bigint ORDER BY id) FILTER (WHERE has_parts), '{}') AS files_stored
            FROM wanted
            """, [.int8, .int8, .int8])

        static let quarantined = PreparedQuery(
            "manifest.quarantined", "SELECT ARRAY(SELECT id FROM quarantined_files WHERE id = ANY ($1))", [.int8Array])

        static let uploads = PreparedQuery(
            "manifest.uploads", "SELECT ARRAY(SELECT id FROM uploads WHERE channel_id = $1 AND message_id = ANY ($2))",
            [.int8, .int8Array])
    }
}
