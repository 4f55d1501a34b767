import FluxCore

/// The threads of a guild in rows.
enum ThreadRow {
    /// The guild is `wanted.id`, as in every `GuildPart`.
    static let ofGuild = "\(all) AND c.guild_id = wanted.id AND NOT c.is_unloaded ORDER BY c.id"

    /// Every thread that is not deleted. More conditions may follow. OFFSET 0 keeps Postgres from walking all threads to join them.
    static let all = """
        SELECT \(ChannelRow.columns), t.created_at, t.changed_at, t.idle_minutes, t.archived, t.locked, t.invitable,
            t.message_count + later.standing, t.total_sent + later.sent, t.unarchived_by, p.tags, p.is_pinned, p.answer_id
        FROM channels c CROSS JOIN LATERAL (SELECT * FROM threads WHERE id = c.id OFFSET 0) t
        LEFT JOIN LATERAL (SELECT * FROM posts WHERE id = c.id OFFSET 0) p ON true \(ChannelRow.heads)
        CROSS JOIN LATERAL (
            SELECT count(*) AS sent, count(*) - count(deleted_seq) AS standing FROM messages
            WHERE channel_id = c.id AND id > t.counted_up_to AND id <= newest.id) later
        WHERE c.deleted_at IS NULL AND c.kind BETWEEN 10 AND 12
        """

    static let members = """
        SELECT m.thread_id, m.user_id, m.joined_at FROM channels c
        CROSS JOIN LATERAL (SELECT * FROM thread_members WHERE thread_id = c.id OFFSET 0) m
        WHERE c.guild_id = wanted.id AND NOT c.is_unloaded AND c.deleted_at IS NULL
        """

    static func read(_ rows: [Row], members memberRows: [Row]) throws(StoreError) -> [Channel] {
        func at(_ offset: Int) -> Column { .position(ChannelRow.count + offset) }
        var members: [ChannelID: [UserID: Timestamp]] = [:]
        for row in memberRows { members[try row.id(0), default: [:]][try row.id(1)] = try row.timestamp(2) }
        var threads: [Channel] = []
        for row in rows {
            var channel = try ChannelRow.read(row)
            var details = ThreadDetails(createdAt: try row.timestamp(at(0)))
            details.changedAt = try row.timestamp(at(1))
            details.idleMinutes = try row.integer(at(2))
            details.isArchived = try row.bool(at(3))
            details.isLocked = try row.bool(at(4))
            details.isInvitable = try row.bool(at(5))
            details.messageCount = try row.integer(at(6))
            details.totalSent = try row.integer(at(7))
            details.unarchivedBy = try row.optionalID(at(8))
            if try !row.isNull(at(9)) {
                details.post = PostDetails(
                    tags: try row.ids(at(9)), isPinned: try row.bool(at(10)), answerID: try row.optionalID(at(11)))
            }
            details.members = members[channel.id] ?? [:]
            channel.thread = details
            threads.append(channel)
        }
        return threads
    }
}
