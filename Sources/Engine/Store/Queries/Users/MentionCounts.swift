import FluxCore

/// Asks for a person's read state in one channel.
package struct MentionQuestion: Sendable, Hashable {
    /// Stands in for a channel's id, to ask in which channels of a guild a person must be recounted.
    package enum Search: UInt64, Sendable {
        /// Those with an unread mention, also by somebody blocked.
        case mentioned
        /// Those with a read mark, and the `UnreadThreads`.
        case marked

        package var id: ChannelID { ChannelID(rawValue) }
    }

    /// 0 asks only for the channel's head and newest message.
    package var userID: UserID
    package var channelID: ChannelID
    /// How far the person has read at least, as by a message that is not committed yet. A higher stored mark counts instead.
    package var readUpTo: MessageID?
    /// Only a search needs it.
    package var guildID: GuildID
    /// If there are any, a search for marks may leave out all but the threads of these channels.
    package var parents: [ChannelID] = []

    package var search: Search? { Search(rawValue: channelID.rawValue) }

    package init(
        userID: UserID = UserID(0), channelID: ChannelID, readUpTo: MessageID? = nil, guildID: GuildID = GuildID(0)
    ) {
        self.userID = userID
        self.channelID = channelID
        self.readUpTo = readUpTo
        self.guildID = guildID
    }
}

/// A count of unread mentions, with the state of the channel at the same moment.
package struct MentionCount: Sendable, Equatable {
    package var count: Int
    package var head: LogHead
    /// The read mark; 0 if there is none.
    package var mark = MessageID(0)
    package var deletedTail: DeletedTail?
    /// The channel of a thread.
    package var parentID: ChannelID?
    /// Whether it is a private thread that the person has not joined.
    package var isClosed = false
    /// Whether it is an archived thread that the person follows.
    package var isFollowedArchive = false
    /// The number of the guild's last change.
    package var guildVersion = UInt64.max
    /// The channels and threads that a search has found, each with the channel that decides who may view it.
    package var found: [ChannelID: ChannelID] = [:]

    package init(count: Int, head: LogHead) {
        self.count = count
        self.head = head
    }

    /// The deleted tail, for a caller who knows that a message is gone which may never have been stored.
    package func deletedTail(including deleted: MessageID) -> DeletedTail? {
        DeletedTail(
            after: deletedTail?.newest ?? head.lastMessageID ?? MessageID(0),
            upTo: max(deleted, deletedTail?.upTo ?? deleted))
    }
}

extension ReadStates {
    /// Counts as `list` does, in the order of the questions. Nil if the channel is gone, the person is no member, or a
    /// search finds nothing.
    package func count(_ questions: [MentionQuestion]) async throws(StoreError) -> [MentionCount?] {
        let asked: [SQLValue] = [.ids(questions.map(\.userID)), .ids(questions.map(\.channelID))]
        let marks: [SQLValue] = [
            .boolArray(questions.map { $0.readUpTo != nil }), .ids(questions.map { $0.readUpTo ?? MessageID(0) }),
        ]
        var counts = [MentionCount?](repeating: nil, count: questions.count)
        for row in try await database.lookUp(Statement(Queries.count, asked + marks)) {
            let (position, answer) = try Queries.countColumns.read(row)
            counts[position - 1] = answer
        }
        guard questions.contains(where: { $0.search != nil }) else { return counts }
        let places: [SQLValue] = [
            .ids(questions.map(\.guildID)), .boolArray(questions.map(\.parents.isEmpty)),
            .ids(Array(Set(questions.flatMap(\.parents)))),
        ]
        for row in try await database.lookUp(Statement(Queries.search, asked + places)) {
            let position: Int = try row.integer(0)
            if counts[position - 1] == nil { counts[position - 1] = MentionCount(count: 0, head: LogHead()) }
            counts[position - 1]?.found[try row.id(1)] = try row.id(2)
        }
        return counts
    }

    /// The same for several callers. A question that they share is asked once.
    package func count(lists: [[MentionQuestion]]) async throws(StoreError) -> [[MentionQuestion]: [MentionCount?]] {
        let questions = Array(Set(lists.joined()))
        let answers = Dictionary(uniqueKeysWithValues: zip(questions, try await count(questions))).compactMapValues(
            \.self)
        return Dictionary(lists.map { list in (list, list.map { answers[$0] }) }) { first, _ in first }
    }
}

// OFFSET 0 keeps each lookup a probe of its index.
extension ReadStates.Queries {
    static let countColumns = Columns<(position: Int, MentionCount)> { row in
        let position: Int = row["asked.position"]
        let isCounted = "asked.user_id <> 0 AND (thread.id IS NULL OR mark.id IS NOT NULL OR thread.is_joined)"
        let mark = "coalesce(mark.id, 0)"
        let count: Int = row["CASE WHEN \(isCounted) THEN \(badge(of: "asked.user_id", after: mark)) ELSE 0 END"]
        var answer = MentionCount(count: count, head: row.read(LogHead.columns))
        (answer.mark, answer.deletedTail) = (row[mark], row.read(DeletedTail.columns))
        answer.parentID = row["CASE WHEN thread.id IS NOT NULL THEN c.parent_id END"]
        answer.isClosed = row["c.kind = 12 AND NOT reads_private_thread(c.id, asked.user_id)"]
        answer.isFollowedArchive = row["(thread.is_joined AND thread.archived) IS TRUE"]
        answer.guildVersion = UInt64(bitPattern: row["coalesce((SELECT version FROM guilds WHERE id = c.guild_id), 0)"])
        return (position, answer)
    }

    static let count = PreparedQuery(
        "readStates.count",
        """
        SELECT \(countColumns)
        FROM unnest($1, $2, $3, $4) WITH ORDINALITY AS asked (user_id, channel_id, is_read, after_id, position)
        CROSS JOIN LATERAL (SELECT * FROM channels WHERE id = asked.channel_id AND deleted_at IS NULL OFFSET 0) c
        LEFT JOIN LATERAL (SELECT * FROM members WHERE guild_id = c.guild_id AND user_id = asked.user_id OFFSET 0) member ON true
        LEFT JOIN LATERAL (
            SELECT id, archived, (SELECT true FROM thread_members WHERE thread_id = c.id AND user_id = asked.user_id) AS is_joined
            FROM threads WHERE id = c.id OFFSET 0) thread ON true
        CROSS JOIN LATERAL (
            SELECT greatest(CASE WHEN asked.is_read THEN asked.after_id END,
                (SELECT last_message_id FROM read_states WHERE user_id = asked.user_id AND channel_id = c.id)) OFFSET 0) AS mark (id)
        \(ChannelRow.heads)
        WHERE asked.user_id = 0 OR member.user_id IS NOT NULL OR asked.user_id = ANY (c.recipients)
        """, [.int8Array, .int8Array, .boolArray, .int8Array])

    /// The most threads that a search lists, to spare it the channel of every read mark.
    private static let threadLimit = 5_000

    // `newest` steps through a target's channels, so it reads one mention of each.
    static let search = PreparedQuery(
        "readStates.search",
        """
        WITH below AS (
            SELECT t.id FROM unnest($5) AS parent (id) CROSS JOIN LATERAL (
                SELECT id FROM channels WHERE parent_id = parent.id AND deleted_at IS NULL AND kind IN (10, 11, 12) OFFSET 0) t
            LIMIT \(threadLimit))
        SELECT asked.position, c.id, CASE WHEN c.kind IN (10, 11, 12) THEN c.parent_id ELSE c.id END
        FROM unnest($1, $2, $3, $4) WITH ORDINALITY AS asked (user_id, search, guild_id, is_anywhere, position)
        CROSS JOIN LATERAL (SELECT * FROM members WHERE guild_id = asked.guild_id AND user_id = asked.user_id OFFSET 0) member
        CROSS JOIN LATERAL (
            WITH RECURSIVE newest (target, channel_id, message_id) AS (
                SELECT DISTINCT unnest(\(allTargets)), \(Int64.max), 0::bigint
                WHERE asked.search = \(MentionQuestion.Search.mentioned.rawValue)
                UNION ALL
                SELECT n.target, m.* FROM newest n CROSS JOIN LATERAL (
                    SELECT channel_id, message_id FROM mentions WHERE target_id = n.target AND channel_id < n.channel_id
                    ORDER BY channel_id DESC, message_id DESC LIMIT 1) m)
            SELECT channel_id, (SELECT true FROM thread_members WHERE thread_id = n.channel_id AND user_id = asked.user_id) AS is_followed
            FROM newest n WHERE message_id > greatest(\(arrival),
                (SELECT last_message_id FROM read_states WHERE user_id = asked.user_id AND channel_id = n.channel_id))
            UNION
            SELECT id, true FROM (\(UnreadThreads.selection(of: "asked.user_id"))) unread
            WHERE asked.search = \(MentionQuestion.Search.marked.rawValue) AND (asked.is_anywhere OR EXISTS (SELECT FROM below))
            UNION
            SELECT channel_id, false FROM read_states
            WHERE user_id = asked.user_id AND asked.search = \(MentionQuestion.Search.marked.rawValue)
                AND (asked.is_anywhere OR EXISTS (SELECT FROM below))
                AND (asked.is_anywhere OR (SELECT count(*) FROM below) = \(threadLimit) OR channel_id IN (SELECT id FROM below))) found
        CROSS JOIN LATERAL (
            SELECT * FROM channels c WHERE id = found.channel_id AND deleted_at IS NULL AND (found.is_followed OR \(isRecent)) OFFSET 0) c
        WHERE c.guild_id = asked.guild_id AND (asked.is_anywhere OR c.parent_id = ANY ($5))
        """, [.int8Array, .int8Array, .int8Array, .boolArray, .int8Array])
}
