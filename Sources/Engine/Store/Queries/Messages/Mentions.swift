import FluxCore

/// The messages of guilds in which somebody was mentioned of late.
public struct Mentions: Sendable {
    /// How far back is looked: 30 days, in seconds.
    public static let seconds: Int64 = 30 * 86_400
    /// How many messages that mention anybody are looked at in each channel.
    static let scanLimit = 1_000

    /// Where a message stands.
    public struct Place: Sendable, Equatable {
        public var channelID: ChannelID
        public var messageID: MessageID

        public init(channelID: ChannelID, messageID: MessageID) {
            self.channelID = channelID
            self.messageID = messageID
        }
    }

    /// The mentions that are asked for. Those by name always count.
    public struct Filter: Sendable {
        public var before: MessageID?
        /// Nil stands for all of the person's guilds.
        public var guildID: GuildID?
        public var includesEveryone = true
        public var includesRoles = true

        public init() {}
    }

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// The newest messages that mention a person, except those that they dismissed or whose author they block. Whether they may see
    /// them is not asked here.
    public func list(
        of userID: UserID, _ filter: Filter, limit: Int, at now: Timestamp
    ) async throws(StoreError) -> [Place] {
        let oldest = Snowflake.lowest(atMilliseconds: now.adding(seconds: -Self.seconds).milliseconds)
        let end: SQLValue = filter.before.map { .id($0) } ?? .int(.max)
        let statement = Statement(
            Queries.list,
            [
                .id(userID), .id(filter.guildID), .id(oldest), end, .int(limit), .int(Self.scanLimit),
                .bool(filter.includesEveryone), .bool(filter.includesRoles),
            ])
        var places: [Place] = []
        for row in try await database.run(statement) {
            places.append(Place(channelID: try row.id(0), messageID: try row.id(1)))
        }
        return places
    }

    enum Queries {
        // The first condition on mentions is the index's own, word for word; the index holds only such messages.
        static let list = PreparedQuery(
            "mentions.list",
            """
            SELECT found.channel_id, found.id
            FROM members member CROSS JOIN LATERAL (
                WITH loaded AS (
                    SELECT id, kind FROM channels WHERE guild_id = member.guild_id AND NOT is_unloaded AND deleted_at IS NULL)
                SELECT id FROM loaded UNION SELECT p.id FROM loaded f CROSS JOIN LATERAL (
                    SELECT id FROM posts WHERE forum_id = f.id AND last_message_id >= $3 OFFSET 0) p
                WHERE f.kind IN (15, 16)) c
            CROSS JOIN LATERAL (
                SELECT recent.channel_id, recent.id FROM (
                    SELECT * FROM messages m
                    WHERE m.channel_id = c.id AND m.id >= $3 AND m.id < $4
                        AND (m.mention_everyone OR m.mentions IS NOT NULL OR m.mention_roles IS NOT NULL)
                    ORDER BY m.id DESC LIMIT $6) recent
                WHERE recent.author_id <> member.user_id AND recent.deleted_seq IS NULL
                    AND ($7 AND recent.mention_everyone OR member.user_id = ANY (recent.mentions)
                        OR $8 AND recent.mention_roles && member.roles)
                    AND recent.id NOT IN (SELECT message_id FROM dismissed_mentions WHERE user_id = $1)
                    AND \(ReadStates.Queries.isWelcome("recent", "member.user_id"))
                ORDER BY recent.id DESC LIMIT $5) found
            WHERE member.user_id = $1 AND ($2::bigint IS NULL OR member.guild_id = $2)
            ORDER BY found.id DESC LIMIT $5
            """, [.int8, .int8, .int8, .int8, .int4, .int4, .bool, .bool])
    }
}
