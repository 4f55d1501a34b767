import FluxCore

/// Reads of read states. No count is stored: they are taken from the index of mentions.
public struct ReadStates: Sendable {
    /// The most read states that one call returns. Those of the most recently active channels are kept.
    public static let pageLimit = 20_000
    /// Where counting stops in one channel; clients show less.
    public static let countLimit = 1_000
    /// How long an archived thread's read state is still listed. That of one of the `UnreadThreads` always is.
    static let archivedDays = 30

    let database: Database

    public init(_ database: Database) { self.database = database }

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

    static func read(_ row: inout RowReader, upTo: String) -> StoredReadState {
        var stored = row.read(markColumns)
        var badge: String { Queries.badge(of: "wanted.id", after: "k.last_message_id", upTo: upTo) }
        stored.state.mentionCount = row["CASE WHEN newest.id > k.last_message_id THEN \(badge) ELSE 0 END"]
        stored.head = row.read(LogHead.columns)
        (stored.lastPinAt, stored.guildID) = (row["c.last_pin_at"], row["c.guild_id"])
        stored.hasDeletedTail =
            row["(greatest(newest.id, f.last_message_id) > k.last_message_id AND \(DeletedTail.exists)) IS TRUE"]
        return stored
    }

    enum Queries {
        /// Whether the person has not blocked the author.
        static func isWelcome(_ message: String, _ user: String) -> String {
            """
            NOT EXISTS (SELECT FROM relationships r
                WHERE r.user_id = \(user) AND r.other_id = \(message).author_id AND r.own_blocks)
            """
        }

        /// A badge (protocol 9.2): the messages after an id in `channels c` that count, up to `countLimit`.
        /// In a guild it needs `members member` and ends at `upTo`, and `MentionCounter` must agree with it.
        static func badge(of user: String, after: String, upTo: String = "NULL") -> String {
            """
            CASE WHEN c.guild_id IS NULL THEN \(directBadge(of: user, after: after))
            ELSE \(mentionCount(of: user, after: "greatest(\(after), \(arrival))", upTo: upTo)) END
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
        private static func mentionCount(of user: String, after: String, upTo: String) -> String {
            """
            (SELECT least(count(DISTINCT message_id), \(countLimit)) FROM (
                SELECT message_id FROM (
                    SELECT message_id, author_id
                    FROM unnest(\(allTargets), member.period_starts, member.period_ends) AS held (target, after, up_to)
                    CROSS JOIN LATERAL (
                        SELECT message_id, author_id FROM mentions
                        WHERE target_id = target AND channel_id <= c.id
                            AND (channel_id, message_id) > (c.id, greatest(\(after), held.after))
                            AND (channel_id, message_id) <= (c.id, least(held.up_to, \(upTo), \(Int64.max))) OFFSET 0) named
                    WHERE held.after IS NOT NULL OR target <> ALL (member.period_roles)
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

        /// Whether `channels c` is a channel, or a thread that was not archived long ago.
        static let isRecent = """
            (c.kind NOT IN (10, 11, 12) OR (
                SELECT archived AND changed_at < now() - interval '\(archivedDays) days' FROM threads WHERE id = c.id) IS NOT TRUE)
            """

        static let marks = PreparedQuery.forEach(
            "readStates.marks", order: 1, [.int4],
            "SELECT \(ackColumns) FROM read_states k WHERE user_id = wanted.id ORDER BY last_message_id DESC LIMIT $2")
    }
}
