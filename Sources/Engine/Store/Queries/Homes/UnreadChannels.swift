import FluxCore

/// What people have not read, for a client that has no session. It follows protocol 9.2, and knows nothing of permissions.
package struct UnreadChannels: Sendable {
    /// How many of a person's most recently active DMs are counted.
    static let directLimit = 100

    /// A channel, or a thread that the person has joined, with a message that they have not read.
    package struct Unread: Sendable {
        package let userID: UserID
        /// The channel, then its parents.
        package let path: [ChannelID]
        package let mentions: Int
        /// Whoever views this one views it. For an archived thread, that is its channel.
        package let viewedWith: ChannelID
    }

    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// The unread ones among channels of one guild and their `UnreadThreads`, for some of its members. All share one look at the
    /// channels' ends.
    package func among(_ channels: Set<ChannelID>, of guildID: GuildID, for userIDs: [UserID]) async throws(StoreError)
        -> [Unread]
    {
        try await database.lookUp(Statement(Queries.among, [.id(guildID), .ids(channels), .ids(userIDs)])).list {
            Unread(userID: try $0.id(0), path: try $0.ids(1), mentions: try $0.integer(2), viewedWith: try $0.id(3))
        }
    }

    /// The notification settings of some members for one guild, if they have any.
    package func settings(of userIDs: [UserID], for guildID: GuildID) async throws(StoreError) -> [UserID: JSON] {
        try await database.run(Statement(Queries.settings, [.id(guildID), .ids(userIDs)])).byID {
            (try? JSON.parse($0.bytes(1))) ?? [:]
        }
    }

    /// The number of each person's unread messages in DMs and groups.
    package func directMentions(of userIDs: [UserID], without channel: ChannelID? = nil) async throws(StoreError)
        -> [UserID: Int]
    {
        try await database.lookUp(Statement(Queries.direct, [.ids(userIDs), .id(channel)])).byID { try $0.integer(1) }
    }

    // OFFSET 0 keeps each lookup a probe of its index.
    private enum Queries {
        static let among = PreparedQuery(
            "unread.among",
            """
            WITH ends AS MATERIALIZED (
                SELECT c.id, c.guild_id, c.joined_after, \(DeletedTail.newestID) AS newest,
                    (SELECT archived FROM threads WHERE id = c.id) AS is_archived,
                    array_remove(ARRAY[c.id, c.parent_id, (SELECT parent_id FROM channels WHERE id = c.parent_id)], NULL) AS path
                FROM unnest($2) AS given (id)
                CROSS JOIN LATERAL (SELECT * FROM channels WHERE id = given.id AND deleted_at IS NULL OFFSET 0) c
                \(ChannelRow.heads))
            SELECT member.user_id, c.path, \(ReadStates.Queries.badge(of: "member.user_id", after: "mark.id")), c.id
            FROM unnest($3) AS wanted (id)
            CROSS JOIN LATERAL (SELECT * FROM members WHERE guild_id = $1 AND user_id = wanted.id OFFSET 0) member
            JOIN ends c ON c.newest > 0 AND c.is_archived IS NOT TRUE
            CROSS JOIN LATERAL (
                SELECT coalesce(nullif((SELECT last_message_id FROM read_states WHERE user_id = wanted.id AND channel_id = c.id), 0),
                    \(ReadStates.Queries.arrival))
                OFFSET 0) AS mark (id)
            WHERE c.newest > mark.id
                AND (c.is_archived IS NULL OR (SELECT true FROM thread_members WHERE thread_id = c.id AND user_id = wanted.id))
            UNION ALL
            SELECT member.user_id, c.id || parent.path, \(ReadStates.Queries.badge(of: "member.user_id", after: "mark.id")), parent.id
            FROM unnest($3) AS wanted (id)
            CROSS JOIN LATERAL (SELECT * FROM members WHERE guild_id = $1 AND user_id = wanted.id OFFSET 0) member
            CROSS JOIN LATERAL (\(UnreadThreads.selection(of: "wanted.id"))) unread
            JOIN ends parent ON parent.id = unread.parent_id
            CROSS JOIN LATERAL (SELECT * FROM channels WHERE id = unread.id OFFSET 0) c
            CROSS JOIN LATERAL (
                SELECT coalesce((SELECT last_message_id FROM read_states WHERE user_id = wanted.id AND channel_id = c.id), 0)
                OFFSET 0) AS mark (id)
            WHERE c.kind <> 12 OR reads_private_thread(c.id, wanted.id)
            """, [.int8, .int8Array, .int8Array])

        static let settings = PreparedQuery(
            "unread.settings",
            "SELECT user_id, settings FROM user_guild_settings WHERE guild_id = $1 AND user_id = ANY ($2)",
            [.int8, .int8Array])

        static let direct = PreparedQuery(
            "unread.direct",
            """
            SELECT wanted.id, sum(\(ReadStates.Queries.directBadge(of: "wanted.id", after: "mark.id")))::bigint
            FROM unnest($1) AS wanted (id)
            CROSS JOIN LATERAL (
                SELECT channel_id FROM dm_members WHERE user_id = wanted.id AND is_open AND channel_id IS DISTINCT FROM $2
                ORDER BY active_at DESC LIMIT \(directLimit)) d
            CROSS JOIN LATERAL (SELECT * FROM channels WHERE id = d.channel_id AND deleted_at IS NULL OFFSET 0) c
            CROSS JOIN LATERAL (
                SELECT coalesce((SELECT last_message_id FROM read_states WHERE user_id = wanted.id AND channel_id = c.id), 0)
                OFFSET 0) AS mark (id)
            WHERE (SELECT true FROM message_requests WHERE user_id = wanted.id AND channel_id = c.id) IS NULL
            GROUP BY wanted.id
            """, [.int8Array, .int8])
    }
}
