import FluxCore

/// What a person's badges in guilds depend on, besides the mentions of roles and `@everyone`.
package struct BadgeSources: Sendable {
    /// The messages in which the mention of a target counts for a member.
    package struct Period: Sendable {
        let target: Snowflake
        let isPersonal: Bool
        let after: MessageID
        let upTo: MessageID
    }

    package let userID: UserID
    package let marks: [ChannelID: MessageID]
    /// The ids of `UnreadThreads`, by guild.
    package var unreadThreads: [GuildID: [ChannelID]] = [:]
    let mentions: MentionList
    /// The person, and those whom they block.
    let ignoredAuthors: Set<UserID>
    private(set) var periods: [GuildID: [Period]] = [:]

    package init(userID: UserID, marks: [ChannelID: MessageID], mentions: MentionList, blocked: [UserID] = []) {
        (self.userID, self.marks, self.mentions) = (userID, marks, mentions)
        ignoredAuthors = Set(blocked + [userID])
    }

    package mutating func addPeriod(
        of target: Snowflake, in guildID: GuildID, after: MessageID, upTo: MessageID = ReadStateRequest.unbounded
    ) {
        periods[guildID, default: []].append(
            Period(target: target, isPersonal: target == userID, after: after, upTo: upTo))
    }

    /// The lists that `MentionCounter` needs in a guild.
    package func keys(in guildID: GuildID, at version: MentionCache.Version?) -> [MentionCache.Key] {
        (periods[guildID] ?? []).filter { !$0.isPersonal }.map { MentionCache.Key(target: $0.target, version: version) }
    }

    static let columns = Columns<BadgeSources> { row in
        let (channels, marks): ([ChannelID], [MessageID]) = (
            row["coalesce(marks.channels, '{}')"], row["coalesce(marks.ids, '{}')"]
        )
        var sources = BadgeSources(
            userID: row["wanted.id"], marks: Dictionary(zip(channels, marks)) { first, _ in first },
            mentions: row.read(MentionList.columns),
            blocked: row["ARRAY(SELECT other_id FROM relationships WHERE user_id = wanted.id AND own_blocks)"])
        let held: [Snowflake] = row[heldTargets]
        for at in stride(from: 0, to: held.count - 3, by: 4) {
            sources.addPeriod(of: held[at], in: held[at + 1], after: held[at + 2], upTo: held[at + 3])
        }
        let unread: [Snowflake] = row[
            "ARRAY(SELECT unnest(ARRAY[guild_id, id]) FROM (\(UnreadThreads.selection(of: "wanted.id"))) unread)"]
        for at in stride(from: 0, to: unread.count - 1, by: 2) {
            sources.unreadThreads[unread[at], default: []].append(unread[at + 1])
        }
        return sources
    }

    /// Four numbers for each period. A target without a stored period was always held.
    private static let heldTargets = """
        ARRAY(SELECT unnest(ARRAY[
                target, member.guild_id, greatest(held.after, \(ReadStates.Queries.arrival)), coalesce(held.up_to, \(Int64.max))])
            FROM members member,
                unnest(\(ReadStates.Queries.allTargets), member.period_starts, member.period_ends) AS held (target, after, up_to)
            WHERE member.user_id = wanted.id AND target <> 0 AND (held.after IS NOT NULL OR target <> ALL (member.period_roles)))
        """

    // A person has a mark in each thread that they ever wrote in. `ReadStateRequest` would drop the old ones, at a probe each.
    static let query = PreparedQuery.forEach(
        "readStates.sources", order: nil, [],
        """
        SELECT \(columns) FROM \(MentionList.aggregate(MentionList.selection(of: "wanted.id"))), (
            SELECT array_agg(channel_id), array_agg(last_message_id) FROM (
                SELECT channel_id, last_message_id FROM read_states WHERE user_id = wanted.id AND channel_id NOT IN (
                    SELECT thread_id FROM thread_members
                    WHERE user_id = wanted.id AND archived_at < now() - interval '\(ReadStates.archivedDays) days')
                ORDER BY last_message_id DESC LIMIT \(ReadStates.pageLimit)) newest) marks (channels, ids)
        """)
}

extension ReadStates {
    package func sources(of userIDs: [UserID]) async throws(StoreError) -> [UserID: BadgeSources] {
        let all = try await database.lookUp(Statement(BadgeSources.query, [.ids(userIDs)])).map(
            BadgeSources.columns.read)
        return Dictionary(all.map { ($0.userID, $0) }) { first, _ in first }
    }
}
