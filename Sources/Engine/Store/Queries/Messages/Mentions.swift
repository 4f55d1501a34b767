import FluxCore

/// The messages of guilds in which somebody was mentioned of late.
public struct Mentions: Sendable {
    /// How far back is looked: 30 days, in seconds.
    public static let seconds: Int64 = 30 * 86_400

    /// Below the ids of the messages that are listed.
    static func oldest(at now: Timestamp) -> MessageID {
        .lowest(atMilliseconds: now.adding(seconds: -seconds).milliseconds)
    }

    /// Where a message stands.
    public struct Place: Sendable, Equatable {
        public var channelID: ChannelID
        public var messageID: MessageID

        public init(channelID: ChannelID, messageID: MessageID) {
            self.channelID = channelID
            self.messageID = messageID
        }

        static func read(_ row: Row) throws(StoreError) -> Place {
            Place(channelID: try row.id(0), messageID: try row.id(1))
        }
    }

    /// The mentions that are asked for. Those by name always count.
    public struct Filter: Sendable {
        public var before: MessageID?
        /// Nil stands for all of the person's guilds.
        public var guildID: GuildID?
        public var includesEveryone = true
        public var includesRoles = true
        public var includesKeywords = true
        /// In these guilds only the mentions in `readable` count.
        public var checkedGuilds: Set<GuildID> = []
        public var readable = ReadableChannels()

        public init() {}
    }

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// The newest messages that mention a person or have a keyword of theirs, except those that they dismissed or whose author they block.
    public func list(
        of userID: UserID, _ filter: Filter, limit: Int, at now: Timestamp
    ) async throws(StoreError) -> [Place] {
        let end: SQLValue = filter.before.map { .id($0) } ?? .int(.max)
        var readable = filter.readable
        readable.reader = userID
        let conditions: [SQLValue] = [
            .id(filter.guildID), .id(Self.oldest(at: now)), end, .int(limit), .bool(filter.includesEveryone),
            .bool(filter.includesRoles),
            .ids(Array(filter.checkedGuilds)), .bool(filter.includesKeywords),
        ]
        return try await database.lookUp(Statement(Queries.list, readable.parameters + conditions)).map(Place.read)
    }

    enum Queries {
        /// Joins a row of `mentions` or `keyword_hits` with its channel `c`, and begins the condition for listing it.
        private static func listed(_ row: String) -> String {
            """
            CROSS JOIN LATERAL (SELECT id, guild_id, deleted_at FROM channels WHERE id = \(row).channel_id OFFSET 0) c
            WHERE \(row).message_id > $6 AND \(row).message_id < $7 AND \(ReadStates.Queries.isWelcome(row, "$4"))
                AND \(row).message_id NOT IN (SELECT message_id FROM dismissed_mentions WHERE user_id = $4)
                AND c.deleted_at IS NULL AND (c.guild_id <> ALL ($11) OR \(ReadableChannels.has("c.id")))
            """
        }

        // The newest of each target and keyword are merged.
        static let list = PreparedQuery(
            "mentions.list",
            """
            WITH own AS (
                SELECT guild_id, joined_at,
                    ARRAY[user_id] || CASE WHEN $9 THEN ARRAY[guild_id, 0] END || CASE WHEN $10 THEN roles END AS targets
                FROM members WHERE user_id = $4 AND ($5 IS NULL OR guild_id = $5)
                    AND (SELECT deleted_at FROM guilds WHERE id = guild_id) IS NULL)
            SELECT found.* FROM (SELECT target, array_agg(guild_id) AS guilds FROM own, unnest(targets) AS target GROUP BY target) t
            CROSS JOIN LATERAL (
                SELECT m.channel_id, m.message_id FROM mentions m \(listed("m"))
                    AND m.target_id = t.target AND c.guild_id = ANY (t.guilds) AND m.author_id <> $4
                ORDER BY m.message_id DESC LIMIT $8) found
            UNION
            SELECT found.* FROM keywords k CROSS JOIN own member CROSS JOIN LATERAL (
                SELECT h.channel_id, h.message_id FROM keyword_hits h \(listed("h")) AND \(KeywordHits.Queries.counts)
                ORDER BY h.message_id DESC LIMIT $8) found
            WHERE $12 AND k.user_id = $4
            ORDER BY 2 DESC LIMIT $8
            """, ReadableChannels.types + [.int8, .int8, .int8, .int4, .bool, .bool, .int8Array, .bool])
    }
}
