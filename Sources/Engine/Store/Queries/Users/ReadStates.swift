import FluxCore

/// A read state as it is stored.
public struct StoredReadState: Sendable, Equatable {
    public var state: ReadState
    /// The guild of the channel; nil of a DM.
    public var guildID: GuildID?
    /// The count that the person's client supplied when it marked the channel unread by hand.
    public var markedCount: Int
    public var version: Int64
    /// The version of the last manual ack, or 0. Only `UserLoading` reads it.
    package var rewoundAt: Int64 = 0
    /// Where the channel itself stands.
    public var head = LogHead()
    public var lastPinAt: Timestamp?
    /// Whether the channel's last message is unread and deleted.
    package var hasDeletedTail = false
}

extension StoredReadState {
    package init(_ state: ReadState, version: Int64, rewoundAt: Int64) {
        self.init(state: state, markedCount: state.mentionCount, version: version, rewoundAt: rewoundAt)
    }
}

/// Reads of read states. No count is stored: they are taken from the index of mentions.
public struct ReadStates: Sendable {
    /// The most read states that one call returns. Those of the most recently active channels are kept.
    public static let pageLimit = 20_000
    /// Where counting stops in one channel; clients show less.
    public static let countLimit = 1_000
    /// How long an archived thread's read state is still listed, so that its last replies show as unread.
    static let archivedDays = 30

    let database: Database

    public init(_ database: Database) { self.database = database }

    /// All of a person's read states with their mention counts, and one for each open DM that was never read.
    public func list(of userID: UserID) async throws(StoreError) -> [StoredReadState] {
        try await list(of: [userID])[userID] ?? []
    }

    /// The same for many people. Those without any are missing.
    public func list(of userIDs: [UserID]) async throws(StoreError) -> [UserID: [StoredReadState]] {
        let states = try await database.lookUp(Self.statement(of: userIDs)).map(Self.columns.read)
        return Dictionary(grouping: states, by: \.state.userID)
    }

    /// How often people are mentioned in channels that they have never opened. Where nobody is, nothing is said.
    public func unopened(_ questions: [UnopenedChannels]) async throws(StoreError) -> [UserID: [ChannelID: Int]] {
        let asked = questions.flatMap { question in
            question.channels.map { (userID: question.userID, channelID: $0.key, after: $0.value) }
        }
        guard !asked.isEmpty else { return [:] }
        let rows = try await database.lookUp(
            Statement(
                Queries.unopened, [.ids(asked.map(\.userID)), .ids(asked.map(\.channelID)), .ids(asked.map(\.after))]))
        var counts: [UserID: [ChannelID: Int]] = [:]
        for row in rows { counts[try row.id(0), default: [:]][try row.id(1)] = try row.integer(2) }
        return counts
    }

    static func statement(of userIDs: [UserID]) -> Statement {
        Statement(Queries.list, [.ids(userIDs), .int(pageLimit)])
    }

    /// How far people have read, without counts, heads and guilds.
    static func marks(of userIDs: [UserID]) -> Statement { Statement(Queries.marks, [.ids(userIDs), .int(pageLimit)]) }

    static let markColumns = Columns<StoredReadState> { row in
        let (channelID, last): (ChannelID, MessageID) = (row["k.channel_id"], row["k.last_message_id"])
        let state = ReadState(
            userID: row["wanted.id"], channelID: channelID, lastMessageID: last, mentionCount: 0,
            updatedAt: last.timestamp)
        return StoredReadState(state: state, markedCount: row["k.mention_count"], version: row["k.version"])
    }

    static let ackColumns = Columns<StoredReadState> { row in
        var stored = row.read(markColumns)
        stored.rewoundAt = row["k.rewound_at"]
        return stored
    }

    static let columns = Columns<StoredReadState> { row in
        var stored = row.read(markColumns)
        var badge: String { Queries.badge(of: "wanted.id", after: "k.last_message_id") }
        stored.state.mentionCount = row["CASE WHEN newest.id > k.last_message_id THEN \(badge) ELSE 0 END"]
        stored.head = row.read(LogHead.columns)
        (stored.lastPinAt, stored.guildID) = (row["c.last_pin_at"], row["c.guild_id"])
        stored.hasDeletedTail =
            row["(greatest(newest.id, f.last_message_id) > k.last_message_id AND \(DeletedTail.exists)) IS TRUE"]
        return stored
    }

    enum Queries {
        /// The condition of the index `messages_mentioning`, word for word: it holds only such messages.
        static let mentionsAnybody = "m.mention_everyone OR m.mentions IS NOT NULL OR m.mention_roles IS NOT NULL"

        /// Whether the person has not blocked the author.
        static func isWelcome(_ message: String, _ user: String) -> String {
            """
            NOT EXISTS (SELECT FROM relationships r
                WHERE r.user_id = \(user) AND r.other_id = \(message).author_id AND r.own_blocks)
            """
        }

        /// The one definition of a badge (protocol 9.2): the messages after an id in `channels c` that count, up to `countLimit`.
        /// In a guild it needs `members member`.
        static func badge(of user: String, after: String) -> String {
            """
            CASE WHEN c.guild_id IS NULL THEN \(directBadge(of: user, after: after))
            ELSE \(mentionCount(of: user, after: "greatest(\(after), \(arrival))")) END
            """
        }

        /// A DM's half of `badge`.
        static func directBadge(of user: String, after: String) -> String {
            """
            (SELECT count(*) FROM (
                SELECT FROM messages m
                WHERE m.channel_id = c.id AND m.id > greatest(\(after), (c.joined_after ->> \(user)::text)::bigint)
                    AND \(MessageSpans.bound("m.id", in: "c.id"))
                    AND m.author_id <> \(user) AND m.deleted_seq IS NULL AND \(isWelcome("m", user))
                LIMIT \(countLimit)) direct)
            """
        }

        /// A guild's half of `badge`.
        ///
        /// Only the primary key can serve the row comparisons. With a plain range of ids, Postgres expects one row from either index, and may
        /// take `mentions_recent`, which reads the target's mentions in all channels.
        /// - Parameter condition: leaves out a `target` that is known to have no mention there.
        private static func mentionCount(of user: String, after: String, where condition: String = "true") -> String {
            """
            (SELECT least(count(DISTINCT message_id), \(countLimit)) FROM (
                SELECT message_id FROM (
                    SELECT message_id, author_id
                    FROM unnest(\(allTargets), member.period_starts, member.period_ends) AS held (target, after, up_to)
                    CROSS JOIN LATERAL (
                        SELECT message_id, author_id FROM mentions
                        WHERE target_id = target AND channel_id <= c.id
                            AND (channel_id, message_id) > (c.id, greatest(\(after), held.after))
                            AND (channel_id, message_id) <= (c.id, coalesce(held.up_to, \(Int64.max))) OFFSET 0) named
                    WHERE \(condition) AND (held.after IS NOT NULL OR target <> ALL (member.period_roles))
                        AND \(Backfill.mentions.hasPassed("c.id"))
                    UNION ALL
                    SELECT * FROM unindexed_mentions(c.id, \(targets), \(after)) WHERE c.id >= \(Backfill.mentions.position)
                    OFFSET 0) m
                WHERE m.author_id <> \(user) AND \(isWelcome("m", user))
                LIMIT \(countLimit) * cardinality(\(allTargets))) mentioning)
            """
        }

        /// The targets in `mentions` that stand for `members member`.
        static let targets = "(member.roles || ARRAY[member.user_id, member.guild_id, 0])"
        /// The same behind the roles of the member's periods, so some come twice.
        static let allTargets = "(member.period_roles || \(targets))"
        /// Below the ids of all messages since `members member` joined.
        static let arrival = "((floor(date_part('epoch', member.joined_at) * 1000)::bigint - 1420070400000) << 22)"

        /// Whether `channels c` is a channel, or a thread that READY still lists.
        static let isListed = """
            c.deleted_at IS NULL AND (c.kind NOT IN (10, 11, 12) OR (
                SELECT archived AND changed_at < now() - interval '\(archivedDays) days' FROM threads WHERE id = c.id) IS NOT TRUE)
            """

        /// Each of `asked.channels` with the targets that may be mentioned there. Most targets have so few mentions that reading them
        /// all is cheaper than a lookup in every channel.
        private static let targetsByChannel = """
            SELECT place.id, array_agg(target) AS targets FROM (SELECT DISTINCT unnest(\(allTargets))) AS own (target)
            CROSS JOIN LATERAL (
                SELECT count(*) < \(countLimit) AND \(Backfill.mentions.position) IS NULL AS is_all,
                    array_agg(DISTINCT channel_id) FILTER (WHERE message_id > asked.after_id AND channel_id = ANY (asked.channels)) AS channels
                FROM (SELECT channel_id, message_id FROM mentions WHERE target_id = target ORDER BY channel_id LIMIT \(countLimit)) m) seen
            CROSS JOIN LATERAL unnest(CASE WHEN seen.is_all THEN seen.channels ELSE asked.channels END) AS place (id)
            GROUP BY place.id
            """

        static let marks = PreparedQuery.forEach(
            "readStates.marks", order: 1, [.int4],
            "SELECT \(ackColumns) FROM read_states k WHERE user_id = wanted.id ORDER BY last_message_id DESC LIMIT $2")

        // OFFSET 0 fixes the order of the join. Without statistics the planner would read every channel for each person.
        static let list = PreparedQuery.forEach(
            "readStates.list", order: 1, [.int4],
            """
            WITH known AS (
                SELECT channel_id, last_message_id, mention_count, version, true AS is_open, NULL::bigint AS closed_after
                FROM read_states WHERE user_id = wanted.id
                UNION ALL
                SELECT d.channel_id, 0, 0, 0, d.is_open, d.closed_after FROM dm_members d
                WHERE d.user_id = wanted.id
                    AND NOT EXISTS (SELECT FROM read_states r WHERE r.user_id = wanted.id AND r.channel_id = d.channel_id OFFSET 0)
            )
            SELECT \(columns)
            FROM known k CROSS JOIN LATERAL (SELECT * FROM channels c WHERE id = k.channel_id AND \(isListed) OFFSET 0) c
            \(ChannelRow.heads)
            LEFT JOIN LATERAL (SELECT * FROM members WHERE guild_id = c.guild_id AND user_id = wanted.id OFFSET 0) member ON true
            WHERE (c.guild_id IS NULL OR member.user_id IS NOT NULL) AND (k.is_open OR newest.id > k.closed_after)
            ORDER BY greatest(newest.id, f.last_message_id, c.id) DESC LIMIT $2
            """)

        static let unopened = PreparedQuery(
            "readStates.unopened",
            """
            SELECT asked.user_id, c.id, found.count FROM (
                SELECT user_id, (SELECT guild_id FROM channels WHERE id = channel_id), after_id, array_agg(channel_id) AS channels
                FROM unnest($1, $2, $3) AS given (user_id, channel_id, after_id) GROUP BY 1, 2, 3) asked
            CROSS JOIN LATERAL (SELECT * FROM members WHERE guild_id = asked.guild_id AND user_id = asked.user_id OFFSET 0) member
            CROSS JOIN LATERAL (\(targetsByChannel)) c
            CROSS JOIN LATERAL \(mentionCount(of: "asked.user_id", after: "asked.after_id", where: "target = ANY (c.targets)"))
                AS found (count)
            WHERE found.count > 0
            """, [.int8Array, .int8Array, .int8Array])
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
