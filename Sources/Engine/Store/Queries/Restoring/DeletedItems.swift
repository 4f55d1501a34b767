import FluxCore

/// Reads the restorable channels, threads and roles, and ends their period.
///
/// A guild's own row has the id 0. Overwrites wait in `deleted_overwrites` until both their channel and their role
/// exist, so the order of restorations does not matter. A restorable channel's actor still removes content, so bans and
/// retention use their usual code.
package struct DeletedItems: Sendable {
    /// Items that one statement releases. Each may have over a thousand threads.
    private static let pieceSize = 20

    /// Whether `channels c` is restorable, by itself, with its guild, or as an unloaded thread of a restorable channel.
    static let isKept = """
        (c.is_kept OR c.deleted_at IS NULL AND (SELECT is_kept FROM channels WHERE id = c.parent_id AND c.is_unloaded) IS TRUE
            OR c.deleted_at IS NULL AND (SELECT is_kept FROM guilds WHERE id = c.guild_id) IS TRUE)
        """

    /// Whether its forum's publication covers a post, given as a row with `id` and `parent_id`.
    static func isPublic(post: String) -> String {
        """
        EXISTS (SELECT FROM publications p WHERE p.channel_id = \(post).parent_id AND \(post).id > \(PublicContent.Queries.afterID))
        """
    }

    package static let nextExpiry = NextDue(
        "deletedItems", "SELECT min(purge_at) FROM deleted_items WHERE NOT is_restoring")

    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// A guild's items that were deleted before a time, the latest first.
    /// - Parameter ofMessages: the deletions of messages instead of all other items.
    package func list(in guild: GuildID, before: Timestamp?, limit: Int, ofMessages: Bool = false)
        async throws(StoreError)
        -> [DeletedItem.Summary]
    {
        try await database.run(
            Statement(Queries.list, [.id(guild), .timestamp(before), .int(limit), .bool(ofMessages)])
        ).map(Self.summary)
    }

    /// Nil if it cannot be restored.
    package func find(_ id: Snowflake, in guild: GuildID) async throws(StoreError) -> DeletedItem? {
        let key: [SQLValue] = [.id(guild), .id(id)]
        guard let row = try await database.run(Statement(Queries.find, key)).first else { return nil }
        let summary = try Self.summary(row)
        let content: DeletedItem.Content? =
            switch summary.kind {
            case .channel: try await channel(row, key).map { .channel($0) }
            case .thread: try await thread(id, row, key)
            case .role: try await role(row, key).map { .role($0) }
            case .guild: nil
            case .messages: .messages
            }
        return content.map { DeletedItem(summary: summary, content: $0) }
    }

    /// The restorable threads among these channels, with those of restorable channels. A post may lack its details.
    package func threads(among ids: [ChannelID]) async throws(StoreError) -> [Channel] {
        guard !ids.isEmpty else { return [] }
        let answers = try await database.lookUp([
            Statement(Queries.threads, [.ids(ids)]), Statement(Threads.Queries.members, [.ids(ids)]),
        ])
        var threads = try answers[0].map(ThreadRow.columns.read)
        try ThreadRow.read(members: Array(answers[1]), into: &threads)
        return threads
    }

    /// Starts the purge of some items whose period is over, and returns their guilds.
    package func expire() async throws(StoreError) -> [(guild: GuildID, owner: UserID)] {
        let cutoff = [SQLValue.timestamp(database.purgeCutoff)]
        while try await database.purgePiece(Queries.expireMessages, cutoff, upTo: 500).count > 0, !Task.isCancelled {}
        return try await database.run(Statement(Queries.expire, cutoff)).map { row throws(StoreError) in
            (try row.id(0), try row.id(1))
        }
    }

    private static func summary(_ row: Row) throws(StoreError) -> DeletedItem.Summary {
        guard let kind = DeletedItem.Kind(rawValue: try row.integer("kind")) else { throw .corrupt("deleted item") }
        var summary = DeletedItem.Summary(
            id: try row.id("id"), kind: kind, name: try row.text("name"), deletedBy: try row.id("deleted_by"),
            deletedAt: try row.timestamp("deleted_at"), purgeAt: try row.timestamp("purge_at"),
            channelKind: try row.optionalInt("channel_kind").flatMap { ChannelKind(rawValue: Int($0)) },
            parentID: try row.optionalID("parent_id"))
        if kind == .messages {
            (summary.messageCount, summary.details) = (try row.integer("count"), try row.parsed("details"))
        }
        return summary
    }

    private static func permissions(_ row: Row, _ column: Column) throws(StoreError) -> Permissions {
        Permissions(rawValue: UInt64(bitPattern: try row.int(column)))
    }

    private static func access(_ row: Row, overwrites: Rows) throws(StoreError) -> FormerAccess {
        let held = try row.ids("role_permissions").map { Permissions(rawValue: $0.rawValue) }
        var access = FormerAccess(
            roles: Dictionary(zip(try row.ids("roles"), held)) { first, _ in first },
            deletedRoles: Set(try row.ids("deleted_roles")))
        for row in overwrites {
            let overwrite = try OverwriteRow.read(row).overwrite
            access.overwrites.append(overwrite)
            guard access.deletedRoles.contains(overwrite.id) else { continue }
            access.earlierDenials[overwrite.id] = try permissions(row, "everyone_deny")
        }
        return access
    }

    private func channel(_ item: Row, _ key: [SQLValue]) async throws(StoreError) -> DeletedChannel? {
        let answers = try await database.lookUp(
            [Queries.channel, Queries.overwrites, Queries.around, Queries.retention, Queries.publication].map {
                Statement($0, key)
            })
        guard let row = answers[0].first, let around = answers[2].first else { return nil }
        var channel = try ChannelRow.columns.read(row)
        channel.parentID = try item.optionalID("parent_id")
        channel.retention = try answers[3].first.map(Retentions.columns.read)
        if let row = answers[4].first {
            channel.publication = Publication(publishedAt: try row.timestamp(0), includesPast: try row.bool(1))
        }
        let (details, children) = (try item.parsed("details"), try item.ids("children"))
        var deleted = DeletedChannel(
            channel: channel, access: try Self.access(item, overwrites: answers[1]),
            details: DeletedChannel.Details(
                settings: details.elements("settings").compactMap(\.stringValue),
                invites: details["invites"]?.intValue ?? 0, events: details["events"]?.intValue ?? 0))
        if channel.kind == .category {
            deleted.children = children
        } else {
            deleted.threads = try await threads(among: children)
        }
        deleted.hasPrivateThreads = try around.bool(0)
        deleted.webhookCount = try around.integer(1)
        deleted.restorableRoles = Set(try around.ids(2))
        return deleted
    }

    private func thread(_ id: ChannelID, _ item: Row, _ key: [SQLValue]) async throws(StoreError)
        -> DeletedItem.Content?
    {
        guard var thread = try await threads(among: [id]).first else { return nil }
        let answers = try await database.lookUp([Statement(Queries.overwrites, key), Statement(Queries.post, key)])
        var access = try Self.access(item, overwrites: answers[0])
        if let row = answers[1].first {
            thread.thread?.post = PostDetails(
                tags: try row.ids(0), isPinned: try row.bool(1), answerID: try row.optionalID(2))
            access.isPublishedSince = try row.bool(3)
            thread.post?.duplicateOf = try row.optionalID(4)
            thread.post?.isClosed = try row.bool(5)
            thread.post?.awaitsAuthor = try row.bool(6)
        }
        return .thread(thread, access)
    }

    private func role(_ item: Row, _ key: [SQLValue]) async throws(StoreError) -> DeletedRole? {
        let answers = try await database.lookUp([Statement(Queries.role, key), Statement(Queries.ofRole, key)])
        guard let row = answers[0].first else { return nil }
        var deleted = DeletedRole(role: try Role.columns.read(row))
        (deleted.holders, deleted.emojis) = (try item.ids("holders"), try item.ids("children"))
        (deleted.lower, deleted.higher) = (try item.ids("lower_roles"), try item.ids("higher_roles"))
        for row in answers[1] {
            let (channelID, overwrite) = try OverwriteRow.read(row)
            var placed = DeletedRole.Placed(
                channelID: channelID, overwrite: overwrite, everyoneDeny: try Self.permissions(row, "everyone_deny"))
            if try !row.isNull("closed_bits") {
                placed.closure = DeletedRole.Closure(
                    everyone: Overwrite(
                        id: deleted.role.guildID, kind: .role, allow: try Self.permissions(row, "open_allow"),
                        deny: try Self.permissions(row, "open_deny")),
                    closed: try Self.permissions(row, "closed_bits"),
                    deniedByOthers: try Self.permissions(row, "others_deny"))
            }
            deleted.overwrites.append(placed)
        }
        return deleted
    }

    enum Queries {
        private static func ofItem(_ name: String, _ sql: String) -> PreparedQuery {
            PreparedQuery("deletedItems.\(name)", sql, [.int8, .int8])
        }

        // A thread goes with its channel, whose purge may have begun.
        private static func summaries(_ more: String = "") -> String {
            """
            SELECT d.id, d.kind, coalesce(c.name, d.former_row ->> 'name', '') AS name, d.deleted_by, d.deleted_at, d.purge_at,
                c.kind AS channel_kind, d.parent_id, d.details, CASE d.kind WHEN 4 THEN \(KeptMessages.Queries.count) END AS count \(more)
            FROM deleted_items d LEFT JOIN LATERAL (SELECT name, kind FROM channels WHERE id = d.id AND d.kind <> 2 OFFSET 0) c ON true
            WHERE d.guild_id = $1 AND (d.kind <> 1 OR (SELECT deleted_at IS NULL OR is_kept FROM channels WHERE id = d.parent_id))
                AND (d.kind <> 4 OR NOT d.is_restoring AND d.purge_at > 'epoch')
            """
        }

        static let list = PreparedQuery(
            "deletedItems.list",
            """
            \(summaries()) AND d.deleted_at < coalesce($2, 'infinity') AND (d.kind = 4) = $4
                AND (NOT $4 OR EXISTS (SELECT FROM deleted_messages WHERE guild_id = $1 AND item_id = d.id OFFSET 0)
                    OR EXISTS (SELECT FROM plugin_posts WHERE hidden_by = d.id OFFSET 0))
            ORDER BY d.deleted_at DESC LIMIT $3
            """, [.int8, .timestamptz, .int4, .bool])

        static let find = ofItem(
            "find",
            summaries(", children, roles, role_permissions, deleted_roles, holders, lower_roles, higher_roles")
                + " AND d.id = $2")

        static let channel = ofItem(
            "channel",
            "SELECT \(ChannelRow.columns) FROM channels c \(ChannelRow.heads) WHERE c.id = $2 AND c.guild_id = $1 AND c.is_kept"
        )

        static let overwrites = ofItem(
            "overwrites",
            "SELECT \(OverwriteRow.columns), everyone_deny FROM deleted_overwrites o WHERE guild_id = $1 AND channel_id = $2 ORDER BY target_id"
        )

        static let around = ofItem(
            "around",
            """
            SELECT EXISTS (SELECT FROM threads WHERE parent_id = $2 AND archived AND is_private)
                    OR EXISTS (SELECT FROM channels WHERE guild_id = $1 AND NOT is_unloaded AND parent_id = $2 AND kind = 12),
                (SELECT count(*) FROM webhooks WHERE channel_id = $2),
                ARRAY(SELECT id FROM deleted_items WHERE guild_id = $1 AND kind = 2)
            """)

        static let retention = ofItem(
            "retention", "SELECT \(Retentions.columns) FROM retentions WHERE guild_id = $1 AND channel_id = $2")

        static let publication = ofItem(
            "publication",
            "SELECT published_at, includes_past FROM publications WHERE guild_id = $1 AND channel_id = $2")

        static let threads = PreparedQuery.forEach(
            "deletedItems.threads", order: nil, [], "\(ThreadRow.stored) AND c.id = wanted.id AND \(isKept) LIMIT 1")

        static let post = ofItem(
            "post",
            """
            SELECT p.tags, p.is_pinned, (SELECT id FROM messages WHERE channel_id = $2 AND id = p.answer_id AND deleted_seq IS NULL),
                NOT d.was_public AND \(isPublic(post: "d")), p.duplicate_of, p.is_closed IS TRUE AND p.archived_at IS NOT NULL,
                awaits_author($2, (SELECT owner_id FROM channels WHERE id = $2), \(Int64.max))
            FROM deleted_items d, jsonb_populate_record(NULL::posts, d.former_row) p
            WHERE d.guild_id = $1 AND d.id = $2 AND d.former_row IS NOT NULL
            """)

        static let role = ofItem(
            "role",
            """
            SELECT \(Role.columns) FROM deleted_items d, jsonb_populate_record(NULL::roles, d.former_row) r
            WHERE d.guild_id = $1 AND d.id = $2
            """)

        static let ofRole = ofItem(
            "ofRole",
            """
            SELECT \(OverwriteRow.columns), o.everyone_deny, e.closed_bits, e.allow_bits AS open_allow, e.deny_bits AS open_deny,
                (SELECT coalesce(bit_or(deny_bits), 0) FROM deleted_overwrites
                    WHERE channel_id = e.channel_id AND target_id NOT IN ($1, $2)) AS others_deny
            FROM deleted_overwrites o LEFT JOIN LATERAL (
                SELECT * FROM deleted_overwrites WHERE channel_id = o.channel_id AND target_id = $1 AND closed_bits <> 0 OFFSET 0) e ON true
            WHERE o.guild_id = $1 AND o.target_id = $2 AND (SELECT deleted_at IS NULL FROM channels WHERE id = o.channel_id)
            ORDER BY o.channel_id
            """)

        private static let isOver = "purge_at <= $1 AND NOT is_restoring"

        static let expireMessages = PreparedQuery(
            "deletedItems.expireMessages",
            """
            DELETE FROM deleted_messages WHERE ctid = ANY (ARRAY(
                SELECT m.ctid FROM deleted_items d, LATERAL (
                    SELECT ctid FROM deleted_messages WHERE guild_id = d.guild_id AND item_id = d.id LIMIT $2 FOR UPDATE SKIP LOCKED) m
                WHERE \(isOver) LIMIT $2))
            """, [.timestamptz, .int4])

        static let expire = PreparedQuery(
            "deletedItems.expire",
            """
            WITH gone AS (
                DELETE FROM deleted_items WHERE ctid = ANY (ARRAY(
                    SELECT ctid FROM deleted_items d WHERE \(isOver)
                        AND (SELECT true FROM deleted_messages WHERE guild_id = d.guild_id AND item_id = d.id LIMIT 1) IS NULL
                    ORDER BY purge_at LIMIT \(pieceSize) FOR UPDATE SKIP LOCKED))
                RETURNING guild_id)
            SELECT id, owner_id FROM guilds WHERE id = ANY (ARRAY(SELECT guild_id FROM gone))
            """, [.timestamptz])
    }
}
