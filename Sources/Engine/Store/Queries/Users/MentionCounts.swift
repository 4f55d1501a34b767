import FluxCore

/// Asks for a person's unread mentions in one channel of a guild.
package struct MentionQuestion: Sendable, Equatable {
    package var userID: UserID
    package var channelID: ChannelID
    /// How far the person has read, if the caller knows: the stored read state may lag. Nil uses the stored one.
    package var readUpTo: MessageID?
    /// Without any read state, the id after which messages count.
    package var joinedAt: MessageID

    package init(userID: UserID, channelID: ChannelID, readUpTo: MessageID?, joinedAt: MessageID) {
        self.userID = userID
        self.channelID = channelID
        self.readUpTo = readUpTo
        self.joinedAt = joinedAt
    }
}

/// A count of unread mentions, with the head of the channel's log at the same moment.
package struct MentionCount: Sendable, Equatable {
    package var count: Int
    package var head: LogHead

    package init(count: Int, head: LogHead) {
        self.count = count
        self.head = head
    }
}

extension ReadStates {
    /// Counts as `list` and `unopened` do, in the order of the questions. Nil if the channel is gone or the person is no member.
    package func count(_ questions: [MentionQuestion]) async throws(StoreError) -> [MentionCount?] {
        let rows = try await database.lookUp(
            Statement(
                Queries.count,
                [
                    .ids(questions.map(\.userID)), .ids(questions.map(\.channelID)),
                    .boolArray(questions.map { $0.readUpTo != nil }),
                    .ids(questions.map { $0.readUpTo ?? $0.joinedAt }),
                ]))
        var counts = [MentionCount?](repeating: nil, count: questions.count)
        for row in rows {
            let position: Int = try row.integer(0)
            counts[position - 1] = MentionCount(count: try row.integer(1), head: try LogHead.read(row, from: 2))
        }
        return counts
    }
}

extension ReadStates.Queries {
    // OFFSET 0 keeps each lookup a probe of its index.
    static let count = PreparedQuery(
        "readStates.count",
        """
        SELECT asked.position, found.count,
            newest.id, newest.seq, newest.epoch, logged.seq, logged.epoch, f.last_message_id, f.seq, f.epoch
        FROM unnest($1, $2, $3, $4) WITH ORDINALITY AS asked (user_id, channel_id, is_read, after_id, position)
        CROSS JOIN LATERAL (SELECT id, guild_id FROM channels WHERE id = asked.channel_id AND deleted_at IS NULL OFFSET 0) c
        CROSS JOIN LATERAL (SELECT * FROM members WHERE guild_id = c.guild_id AND user_id = asked.user_id OFFSET 0) member
        LEFT JOIN LATERAL (
            SELECT last_message_id FROM read_states
            WHERE user_id = asked.user_id AND channel_id = c.id AND NOT asked.is_read OFFSET 0) stored ON true
        CROSS JOIN LATERAL
            \(mentionCount(of: "asked.user_id", targets: targets, in: "c.id", after: "coalesce(stored.last_message_id, asked.after_id)"))
            AS found (count)
        \(ChannelRow.heads)
        """, [.int8Array, .int8Array, .boolArray, .int8Array])
}
