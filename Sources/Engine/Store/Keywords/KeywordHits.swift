import FluxCore

/// The messages of guilds that contain somebody's keyword. The search indexer stores them (docs/internals/push.md).
package struct KeywordHits: Sendable {
    /// A person's unread hits in one channel.
    package struct Unread: Sendable {
        package let guild: GuildID
        package let channel: ChannelID
        /// The newest first.
        package let messages: [MessageID]
    }

    /// The hits of one keyword have changed in a guild.
    package struct Change: Sendable {
        package let guild: GuildID
        /// The members who have the keyword.
        package let holders: [UserID]
        /// Each with the author of its messages, or 0 if there are several.
        package let channels: [(id: ChannelID, author: UserID)]
    }

    /// The most unread hits that are listed for a channel.
    package static let countLimit = 100
    /// How many of a keyword's newest hits in a guild are searched for unread ones.
    package static let searchLimit = 1_000

    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// Without the person's own messages, dismissed ones and those of people whom they block. Access is not checked.
    package func unread(of user: UserID, at now: Timestamp) async throws(StoreError) -> [Unread] {
        try await database.lookUp(Statement(Queries.unread, [.id(user), .id(Mentions.oldest(at: now))])).list {
            Unread(guild: try $0.id(0), channel: try $0.id(1), messages: try $0.ids(2))
        }
    }

    /// Those of the channels that are in `readable`.
    package func channels(among ids: [ChannelID], in readable: ReadableChannels) async throws(StoreError)
        -> Set<ChannelID>
    {
        let rows = try await database.lookUp(Statement(Queries.readable, readable.parameters + [.ids(ids)]))
        return Set(try rows.list { try $0.id(0) })
    }

    /// The changes since an earlier call, and the `snapshot` for the next one. A first call has none.
    /// `isInUse` says whether anybody has a keyword.
    package func changes(since snapshot: String?) async throws(StoreError)
        -> (changes: [Change], snapshot: String?, isInUse: Bool)
    {
        let rows = try await database.lookUp(Statement(Queries.changes, [.text(snapshot)]))
        var changes: [Change] = []
        for row in rows {
            guard let guild = try row.optionalID(1) else { continue }
            let channels = zip(try row.ids(3), try row.ids(4)).map { (id: $0, author: $1) }
            changes.append(Change(guild: guild, holders: try row.ids(2), channels: channels))
        }
        return (changes, try rows.first?.text(0), try rows.first?.bool(5) == true)
    }

    /// Deletes the hits that are no longer listed, and the changes that every node has read.
    package func purge() async throws(StoreError) {
        let cutoff = database.purgeCutoff
        try await database.purge(Queries.purgeHits, [.id(Mentions.oldest(at: cutoff))])
        try await database.purge(Queries.purgeChanges, [.timestamp(cutoff.adding(seconds: -600))])
    }

    enum Queries {
        /// Whether `keyword_hits h` counts for the person who has `keywords k` and is `members member`.
        static let counts = """
            h.keyword_id = k.id AND h.guild_id = member.guild_id AND h.message_id >= greatest(k.first_id, \(ReadStates.Queries.arrival))
                AND h.author_id <> k.user_id
            """

        static let unread = PreparedQuery(
            "keywordHits.unread",
            """
            SELECT guild_id, channel_id, unread FROM (
                SELECT member.guild_id, h.channel_id, array_agg(DISTINCT h.message_id) AS ids FROM keywords k
                CROSS JOIN LATERAL (SELECT * FROM members WHERE user_id = k.user_id OFFSET 0) member
                CROSS JOIN LATERAL (
                    SELECT * FROM keyword_hits h WHERE \(counts) AND h.message_id > $2 ORDER BY message_id DESC LIMIT \(searchLimit)) h
                WHERE k.user_id = $1 AND h.author_id NOT IN (SELECT other_id FROM relationships WHERE user_id = $1 AND own_blocks)
                    AND h.message_id NOT IN (SELECT message_id FROM dismissed_mentions WHERE user_id = $1)
                GROUP BY 1, 2) c
            CROSS JOIN LATERAL (
                SELECT ARRAY(
                    SELECT id FROM unnest(ids) AS id
                    WHERE id > coalesce((SELECT last_message_id FROM read_states WHERE user_id = $1 AND channel_id = c.channel_id), 0)
                    ORDER BY id DESC LIMIT \(countLimit)) AS unread OFFSET 0) u
            WHERE unread <> '{}' ORDER BY unread[1] DESC
            """, [.int8, .int8])

        static let readable = PreparedQuery(
            "keywordHits.readable", "SELECT c.id FROM unnest($5) AS c (id) WHERE \(ReadableChannels.has("c.id"))",
            ReadableChannels.types + [.int8Array])

        static let changes = PreparedQuery(
            "keywordHits.changes",
            """
            SELECT snapshot::text, c.guild_id,
                ARRAY(SELECT user_id FROM keywords k WHERE id = c.keyword_id
                    AND (SELECT true FROM members WHERE guild_id = c.guild_id AND user_id = k.user_id)), c.channels, c.authors,
                (SELECT max(id) FROM keywords) IS NOT NULL
            FROM pg_current_snapshot() AS snapshot LEFT JOIN (
                SELECT keyword_id, guild_id, array_agg(channel_id) AS channels, array_agg(coalesce(author_id, 0)) AS authors
                FROM keyword_changes WHERE \(PreparedQuery.isCommitted(since: "$1")) GROUP BY 1, 2) c ON true
            """, [.text])

        static let purgeHits = PreparedQuery.purge(
            "keyword_hits", key: "channel_id, message_id, keyword_id", where: "message_id < $1", [.int8])
        static let purgeChanges = PreparedQuery.purge(
            "keyword_changes", key: "xid, keyword_id, channel_id", where: "created_at < $1", [.timestamptz])
    }
}
