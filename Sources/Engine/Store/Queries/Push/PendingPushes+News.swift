import FluxCore

/// The messages of a channel that a person wants pushed.
package struct PushFilter: OptionSet, Sendable {
    package let rawValue: Int64

    package init(rawValue: Int64) { self.rawValue = rawValue }

    package static let all = PushFilter(rawValue: 1)
    package static let user = PushFilter(rawValue: 2)
    package static let roles = PushFilter(rawValue: 4)
    package static let everyone = PushFilter(rawValue: 8)
}

/// A channel's wanted and unread messages, of which a device has not heard all.
package struct PushNews: Sendable {
    /// Counts stop here.
    package static let countLimit = 100

    /// The newest new mention, or else the newest message.
    package let shown: MessageID
    package let newest: MessageID
    /// The first that is new to the device; nil if there are too many to tell.
    package let oldest: MessageID?
    package let count: Int
    /// How many of the new ones add to the badge.
    package let mentions: Int
}

extension PendingPushes {
    /// The news as they stand now, without what is deleted, read, blocked or in a message request. Access is not checked.
    /// - Parameter quiet: the people whose quiet hours it is. Only new messages of those whom they allow count for them.
    package func news(for asked: [(push: PendingPush, filter: PushFilter)], quiet: [UserID: QuietHours])
        async throws(StoreError)
        -> [PendingPush.Key: PushNews]
    {
        guard !asked.isEmpty else { return [:] }
        let authors = asked.map { one in
            quiet[one.push.user].map {
                "{\($0.allowed.map { "\(Int64(truncatingIfNeeded: $0.rawValue))" }.joined(separator: ","))}"
            }
        }
        let values: [SQLValue] = [
            .ids(asked.map(\.push.key.login)), .ids(asked.map(\.push.key.subject)), .ids(asked.map(\.push.user)),
            .intArray(asked.map(\.filter.rawValue)), .textArray(authors),
        ]
        let found = try await database.lookUp(Statement(Queries.news, values)).map(Self.newsColumns.read)
        return Dictionary(found) { first, _ in first }
    }

    /// The names of a guild, of some of its roles, and of users as they are called there. Outside guilds, the reader's nicknames count.
    package func names(users: [UserID], roles: [RoleID], in guild: GuildID?, for reader: UserID)
        async throws(StoreError) -> (
            guild: String?, users: [UserID: String], roles: [RoleID: String]
        )
    {
        let rows = try await database.lookUp([
            Statement(Queries.guildName, [.id(guild)]),
            Statement(Queries.userNames, [.id(guild), .ids(users), .id(reader)]),
            Statement(Queries.roleNames, [.id(guild), .ids(roles)]),
        ])
        return (try rows[0].first?.text(0), try rows[1].byID { try $0.text(1) }, try rows[2].byID { try $0.text(1) })
    }

    /// The guilds of a person.
    package func guilds(of user: UserID) async throws(StoreError) -> [GuildID] {
        try await database.run(Statement(Queries.guilds, [.id(user)])).list { try $0.id(0) }
    }

    static let newsColumns = Columns<(PendingPush.Key, PushNews)> { row in
        (
            PendingPush.Key(login: row["p.login_id"], subject: row["p.subject_id"]),
            PushNews(
                shown: row["coalesce(n.mention, n.newest)"], newest: row["n.newest"],
                oldest: row["CASE WHEN n.added < \(PushNews.countLimit) THEN n.oldest END"],
                count: row["least(n.unread, \(PushNews.countLimit))"], mentions: row["n.mentions"])
        )
    }
}

// OFFSET 0 keeps each lookup a probe of its index.
extension PendingPushes.Queries {
    private static func wants(_ filter: PushFilter) -> String { "asked.filter & \(filter.rawValue) <> 0" }

    private static let notifies = """
        (m.kind IN (0, 19, 20, 23) OR m.kind = 200 AND asked.user_id = ANY (m.mentions))
            AND m.deleted_at IS NULL AND m.flags & 4096 = 0 AND m.author_id <> ALL (reader.ignored)
            AND (reader.authors IS NULL OR m.author_id = ANY (reader.authors))
        """

    static let news = PreparedQuery(
        "pendingPushes.news",
        """
        SELECT \(PendingPushes.newsColumns) FROM unnest($1, $2, $3, $4, $5) AS asked (login_id, channel_id, user_id, filter, authors)
        CROSS JOIN LATERAL (SELECT * FROM pending_pushes WHERE login_id = asked.login_id AND subject_id = asked.channel_id OFFSET 0) p
        CROSS JOIN LATERAL (SELECT * FROM channels WHERE id = asked.channel_id AND deleted_at IS NULL OFFSET 0) c
        CROSS JOIN LATERAL (
            SELECT greatest(p.first_id - 1, (c.joined_after ->> asked.user_id::text)::bigint,
                    CASE WHEN asked.authors IS NOT NULL THEN p.message_id - 1 END,
                    (SELECT last_message_id FROM read_states WHERE user_id = asked.user_id AND channel_id = c.id)) AS mark,
                greatest(p.message_id - 1, p.pushed_id) AS told, asked.authors::bigint[] AS authors,
                asked.user_id || ARRAY(SELECT other_id FROM relationships WHERE user_id = asked.user_id AND own_blocks) AS ignored,
                ARRAY[asked.user_id] || CASE WHEN \(wants(.everyone)) THEN ARRAY[c.guild_id, 0] END
                    || (SELECT roles FROM members WHERE \(wants(.roles)) AND guild_id = c.guild_id AND user_id = asked.user_id) AS targets
            WHERE (SELECT true FROM message_requests WHERE user_id = asked.user_id AND channel_id = c.id) IS NULL OFFSET 0) reader
        CROSS JOIN LATERAL (
            SELECT count(*) AS unread, max(id) AS newest, count(*) FILTER (WHERE is_new) AS added, min(id) FILTER (WHERE is_new) AS oldest,
                count(*) FILTER (WHERE is_new AND is_mention) AS mentions, max(id) FILTER (WHERE is_new AND is_mention) AS mention
            FROM (
                SELECT id, id > reader.told AS is_new, bool_or(is_mention) AS is_mention FROM (
                    (SELECT id, c.guild_id IS NULL AS is_mention FROM messages m
                    WHERE \(wants(.all)) AND channel_id = c.id AND id > reader.mark AND \(notifies)
                    ORDER BY id DESC LIMIT \(PushNews.countLimit))
                    UNION ALL
                    SELECT m.id, true FROM unnest(reader.targets) AS target CROSS JOIN LATERAL (
                        SELECT message_id FROM mentions
                        WHERE target_id = target AND channel_id <= c.id AND (channel_id, message_id) > (c.id, reader.mark)
                        ORDER BY channel_id DESC, message_id DESC LIMIT \(PushNews.countLimit)) named
                    CROSS JOIN LATERAL (SELECT * FROM messages WHERE channel_id = c.id AND id = named.message_id OFFSET 0) m
                    WHERE \(notifies)
                    UNION ALL
                    SELECT m.id, false FROM keywords k
                    CROSS JOIN LATERAL (SELECT * FROM members WHERE guild_id = c.guild_id AND user_id = k.user_id OFFSET 0) member
                    CROSS JOIN LATERAL (
                        SELECT message_id FROM keyword_hits h
                        WHERE \(KeywordHits.Queries.counts) AND h.channel_id + 0 = c.id AND h.message_id > reader.mark
                        ORDER BY message_id DESC LIMIT \(PushNews.countLimit)) hit
                    CROSS JOIN LATERAL (SELECT * FROM messages WHERE channel_id = c.id AND id = hit.message_id OFFSET 0) m
                    WHERE k.user_id = asked.user_id AND \(notifies)) found
                GROUP BY id) wanted) n
        WHERE n.added > 0
        """, Array(repeating: .int8Array, count: 4) + [.textArray])

    static let guildName = PreparedQuery("pendingPushes.guildName", "SELECT name FROM guilds WHERE id = $1", [.int8])
    static let userNames = PreparedQuery(
        "pendingPushes.userNames",
        """
        SELECT id, coalesce((SELECT nick FROM members WHERE guild_id = $1 AND user_id = u.id),
            (SELECT nickname FROM relationships WHERE $1 IS NULL AND user_id = $3 AND other_id = u.id), global_name, username)
        FROM users u WHERE id = ANY ($2)
        """, [.int8, .int8Array, .int8])
    static let roleNames = PreparedQuery(
        "pendingPushes.roleNames", "SELECT id, name FROM roles WHERE guild_id = $1 AND id = ANY ($2)",
        [.int8, .int8Array])
    static let guilds = PreparedQuery(
        "pendingPushes.guilds",
        "SELECT guild_id FROM members m WHERE user_id = $1 AND (SELECT deleted_at IS NULL FROM guilds WHERE id = m.guild_id)",
        [.int8])
}
