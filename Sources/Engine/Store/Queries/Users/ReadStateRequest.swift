import FluxCore

/// Asks Postgres for the read states that cannot be made from memory.
package struct ReadStateRequest: Sendable, Hashable {
    package static let unbounded = MessageID(UInt64(Int64.max))

    package let userID: UserID
    /// Each with the last message that may count. With 0, all count in a DM or thread, and none in a guild's channel.
    /// A thread that was archived long ago is left out then.
    package var channels: [ChannelID: MessageID] = [:]

    package init(userID: UserID) { self.userID = userID }

    static let columns = Columns<(request: Int, StoredReadState)> { row in
        let upTo = "CASE WHEN wanted.up_to = 0 AND t.id IS NOT NULL THEN \(Int64.max) ELSE wanted.up_to END"
        var stored = ReadStates.read(&row, upTo: upTo)
        stored.parentID = row["CASE WHEN t.id IS NOT NULL THEN c.parent_id END"]
        stored.isArchived = row["t.archived IS TRUE"]
        stored.isClosed = row["c.kind = 12 AND NOT reads_private_thread(c.id, wanted.id)"]
        return (row["wanted.request"], stored)
    }

    // Most of what is asked for are old threads, so they drop out at the first probe.
    static let query = PreparedQuery(
        "readStates.find",
        """
        SELECT \(columns) FROM unnest($1, $2, $3, $4) AS wanted (request, id, channel_id, up_to)
        LEFT JOIN LATERAL (SELECT id, archived, changed_at FROM threads WHERE id = wanted.channel_id OFFSET 0) t ON true
        CROSS JOIN LATERAL (
            SELECT * FROM channels WHERE id = wanted.channel_id AND deleted_at IS NULL
                AND (wanted.up_to = 0 AND t.archived AND t.changed_at < now() - interval '\(ReadStates.archivedDays) days') IS NOT TRUE
            OFFSET 0) c
        CROSS JOIN LATERAL (
            SELECT c.id, coalesce(max(last_message_id), 0), coalesce(max(mention_count), 0), coalesce(max(version), 0)
            FROM read_states WHERE user_id = wanted.id AND channel_id = c.id) k (channel_id, last_message_id, mention_count, version)
        \(ChannelRow.heads)
        LEFT JOIN LATERAL (SELECT * FROM members WHERE guild_id = c.guild_id AND user_id = wanted.id OFFSET 0) member ON true
        WHERE c.guild_id IS NULL OR member.user_id IS NOT NULL
        """, [.int8Array, .int8Array, .int8Array, .int8Array])
}

extension ReadStates {
    /// Leaves out deleted channels, and guilds that the person has left. A channel without a mark has the mark 0.
    package func find(_ requests: [ReadStateRequest]) async throws(StoreError) -> [ReadStateRequest: [StoredReadState]]
    {
        let asked = requests.indices.flatMap { index in requests[index].channels.map { (index: index, channel: $0) } }
        let parameters: [SQLValue] = [
            .intArray(asked.map { Int64($0.index) }), .ids(asked.map { requests[$0.index].userID }),
            .ids(asked.map(\.channel.key)), .ids(asked.map(\.channel.value)),
        ]
        var states = [[StoredReadState]](repeating: [], count: requests.count)
        for row in try await database.lookUp(Statement(ReadStateRequest.query, parameters)) {
            let (index, state) = try ReadStateRequest.columns.read(row)
            states[index].append(state)
        }
        return Dictionary(zip(requests, states)) { first, _ in first }
    }
}
