import FluxCore

/// The threads of a guild in rows.
enum ThreadRow {
    /// The guild is `wanted.id`, as in every `GuildPart`.
    static let ofGuild = "\(all) AND c.guild_id = wanted.id AND NOT c.is_unloaded ORDER BY c.id"

    /// Every thread that is not deleted. More conditions may follow.
    static let all = "\(stored) AND c.deleted_at IS NULL"

    /// The same with the deleted ones. OFFSET 0 keeps Postgres from walking all threads to join them.
    static let stored = """
        SELECT \(columns) FROM channels c CROSS JOIN LATERAL (SELECT * FROM threads WHERE id = c.id OFFSET 0) t
        LEFT JOIN LATERAL (SELECT * FROM posts WHERE id = c.id OFFSET 0) p ON true \(ChannelRow.heads)
        CROSS JOIN LATERAL (
            SELECT count(*) AS sent, count(*) - count(deleted_seq) AS standing FROM messages
            WHERE channel_id = c.id AND id > t.counted_up_to AND id <= newest.id) later
        WHERE c.kind BETWEEN 10 AND 12
        """

    static let members = """
        SELECT m.thread_id, m.user_id, m.joined_at, m.only_follows FROM channels c
        CROSS JOIN LATERAL (SELECT * FROM thread_members WHERE thread_id = c.id OFFSET 0) m
        WHERE c.guild_id = wanted.id AND NOT c.is_unloaded AND c.deleted_at IS NULL
        """

    static let columns = Columns<Channel> { row in
        var channel = row.read(ChannelRow.columns)
        var details = ThreadDetails(createdAt: row["t.created_at"])
        (details.changedAt, details.idleMinutes) = (row["t.changed_at"], row["t.idle_minutes"])
        (details.isArchived, details.unarchivedBy) = (row["t.archived"], row["t.unarchived_by"])
        (details.isLocked, details.isInvitable) = (row["t.locked"], row["t.invitable"])
        details.messageCount = row["t.message_count + later.standing"]
        details.totalSent = row["t.total_sent + later.sent"]
        let leavers: [UserID] = row["t.leavers"]
        details.leavers = Set(leavers)
        details.post = row.readIfPresent(post)
        channel.thread = details
        return channel
    }

    private static let post = Columns<PostDetails> { row in
        var post = PostDetails(tags: row["p.tags"], isPinned: row["p.is_pinned"], answerID: row["p.answer_id"])
        post.duplicateOf = row["p.duplicate_of"]
        post.isClosed = row["CASE WHEN p.id IS NOT NULL THEN p.is_closed IS TRUE AND t.archived END"]
        post.awaitsAuthor = row["CASE WHEN p.id IS NOT NULL THEN awaits_author(c.id, c.owner_id, newest.id) END"]
        return post
    }

    static func read(members rows: [Row], into threads: inout [Channel]) throws(StoreError) {
        var members: [ChannelID: [UserID: Timestamp]] = [:]
        var followers: [ChannelID: Set<UserID>] = [:]
        for row in rows {
            let (id, userID) = (try row.id(0), try row.id(1))
            members[id, default: [:]][userID] = try row.timestamp(2)
            if try row.bool(3) { followers[id, default: []].insert(userID) }
        }
        for (index, id) in threads.map(\.id).enumerated() {
            threads[index].thread?.members = members[id] ?? [:]
            threads[index].thread?.followers = followers[id] ?? []
        }
    }
}
