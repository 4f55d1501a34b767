import FluxCore

/// A read state as it is stored.
public struct StoredReadState: Sendable, Equatable {
    public var state: ReadState
    /// The guild of the channel; nil of a DM.
    public var guildID: GuildID?
    /// The count that the person's client supplied when it marked the channel unread by hand.
    public var markedCount: Int
    public var version: Int64
    /// Where the channel itself stands.
    public var head: LogHead
    public var lastPinAt: Timestamp?

    public init(
        state: ReadState, guildID: GuildID? = nil, markedCount: Int, version: Int64, head: LogHead = LogHead(),
        lastPinAt: Timestamp? = nil
    ) {
        self.state = state
        self.guildID = guildID
        self.markedCount = markedCount
        self.version = version
        self.head = head
        self.lastPinAt = lastPinAt
    }
}

/// Reads of read states. Mentions are stored once, in the message, and counted here.
public struct ReadStates: Sendable {
    /// The most read states that one call returns.
    public static let pageLimit = 20_000
    /// Where counting stops in one channel; clients show less.
    public static let countLimit = 1_000
    /// How many of the newest mentions, of whomever, are looked at in a channel that was never opened: it may go on so for years.
    public static let unopenedLimit = 250

    let database: Database

    public init(_ database: Database) { self.database = database }

    /// All of a person's read states with their mention counts, and one for each open DM that was never read.
    ///
    /// In a guild a message counts that mentions the person, one of the person's roles there, or everyone; in a DM every
    /// one does; one's own never do, nor those of people whom one has blocked.
    public func list(of userID: UserID) async throws(StoreError) -> [StoredReadState] {
        try Self.readAll(try await database.run(Self.statement(of: [userID])), of: userID)
    }

    /// How often people are mentioned in channels that they have never opened. Where nobody is, nothing is said.
    public func unopened(_ questions: [UnopenedChannels]) async throws(StoreError) -> [UserID: [ChannelID: Int]] {
        let asked = questions.flatMap { question in
            question.channels.map { (userID: question.userID, channelID: $0.key, after: $0.value) }
        }
        guard !asked.isEmpty else { return [:] }
        let rows = try await database.run(
            Statement(
                Queries.unopened,
                [
                    .ids(asked.map(\.userID)), .ids(asked.map(\.channelID)), .ids(asked.map(\.after)),
                    .int(Self.unopenedLimit),
                ]))
        var counts: [UserID: [ChannelID: Int]] = [:]
        for row in rows { counts[try row.id(0), default: [:]][try row.id(1)] = try row.integer(2) }
        return counts
    }

    static func statement(of userIDs: [UserID]) -> Statement {
        Statement(Queries.list, [.ids(userIDs), .int(countLimit), .int(pageLimit)])
    }

    static func readAll(_ rows: some Collection<Row>, of userID: UserID) throws(StoreError) -> [StoredReadState] {
        var states: [StoredReadState] = []
        states.reserveCapacity(rows.count)
        for row in rows {
            let lastMessageID = try row.id(1)
            states.append(
                StoredReadState(
                    state: ReadState(
                        userID: userID, channelID: try row.id(0), lastMessageID: lastMessageID,
                        mentionCount: try row.integer(4), updatedAt: lastMessageID.timestamp),
                    guildID: try row.optionalID(14), markedCount: try row.integer(2), version: try row.int(3),
                    head: try LogHead.read(row, from: 5), lastPinAt: try row.optionalTimestamp(13)))
        }
        return states
    }

    enum Queries {
        /// The condition of the index on mentions, word for word: it holds only such messages.
        static let mentionsAnybody = "m.mention_everyone OR m.mentions IS NOT NULL OR m.mention_roles IS NOT NULL"

        /// Whether the person has not blocked the author.
        static func isWelcome(_ message: String, _ user: String) -> String {
            """
            NOT EXISTS (SELECT FROM relationships r
                WHERE r.user_id = \(user) AND r.other_id = \(message).author_id AND r.own_blocks)
            """
        }

        // OFFSET 0 fixes the order of the join. Without statistics the planner would read every channel for each person.
        static let list = PreparedQuery.forEach(
            "readStates.list", order: 1, [.int4, .int4],
            """
            WITH known AS (
                SELECT channel_id, last_message_id, mention_count, version FROM read_states WHERE user_id = wanted.id
                UNION ALL
                SELECT d.channel_id, 0, 0, 0 FROM dm_members d
                WHERE d.user_id = wanted.id AND \(DirectMessages.Queries.isOpen)
                    AND NOT EXISTS (SELECT FROM read_states r WHERE r.user_id = wanted.id AND r.channel_id = d.channel_id)
            )
            SELECT k.channel_id, k.last_message_id, k.mention_count, k.version,
                CASE WHEN c.guild_id IS NULL THEN (
                    SELECT count(*) FROM (
                        SELECT FROM messages m
                        WHERE m.channel_id = k.channel_id AND m.id > k.last_message_id AND m.author_id <> wanted.id
                            AND m.deleted_seq IS NULL AND \(isWelcome("m", "wanted.id"))
                        LIMIT $2) direct)
                ELSE (
                    SELECT count(*) FROM (
                        SELECT FROM messages m
                        WHERE m.channel_id = k.channel_id AND m.id > k.last_message_id AND m.author_id <> wanted.id
                            AND (\(mentionsAnybody))
                            AND (m.mention_everyone OR wanted.id = ANY (m.mentions) OR m.mention_roles && member.roles)
                            AND \(isWelcome("m", "wanted.id"))
                        LIMIT $2) mentioning)
                END,
                newest.id, newest.seq, newest.epoch, logged.seq, logged.epoch, f.last_message_id, f.seq, f.epoch,
                c.last_pin_at, c.guild_id
            FROM known k CROSS JOIN LATERAL (SELECT * FROM channels WHERE id = k.channel_id AND deleted_at IS NULL OFFSET 0) c
            \(ChannelRow.heads)
            LEFT JOIN members member ON member.guild_id = c.guild_id AND member.user_id = wanted.id
            WHERE c.guild_id IS NULL OR member.user_id IS NOT NULL
            ORDER BY k.channel_id LIMIT $3
            """)

        static let unopened = PreparedQuery(
            "readStates.unopened",
            """
            SELECT asked.user_id, asked.channel_id, found.count
            FROM unnest($1, $2, $3) AS asked (user_id, channel_id, after_id)
            JOIN channels c ON c.id = asked.channel_id
            JOIN members member ON member.guild_id = c.guild_id AND member.user_id = asked.user_id
            CROSS JOIN LATERAL (
                SELECT count(*) FROM (
                    SELECT m.author_id, m.mention_everyone, m.mentions, m.mention_roles FROM messages m
                    WHERE m.channel_id = asked.channel_id AND m.id > asked.after_id AND (\(mentionsAnybody))
                    ORDER BY m.id DESC LIMIT $4) recent
                WHERE recent.author_id <> asked.user_id
                    AND (recent.mention_everyone OR asked.user_id = ANY (recent.mentions)
                        OR recent.mention_roles && member.roles)
                    AND \(isWelcome("recent", "asked.user_id"))) found
            WHERE found.count > 0
            """, [.int8Array, .int8Array, .int8Array, .int4])
    }
}

/// Channels that a person has never opened, though somebody is mentioned in them.
public struct UnopenedChannels: Sendable, Hashable {
    public var userID: UserID
    /// Each with the id behind which messages count: those before the person came do not.
    public var channels: [ChannelID: MessageID]

    public init(userID: UserID, channels: [ChannelID: MessageID]) {
        self.userID = userID
        self.channels = channels
    }
}
