import FluxCore

/// Read marks alone, without counts and heads.
extension ReadStates {
    /// The stored marks in the channels of each request.
    package func marks(_ requests: [ReadStateRequest]) async throws(StoreError)
        -> [ReadStateRequest: [ChannelID: MessageID]]
    {
        let asked = requests.indices.flatMap { index in requests[index].channels.keys.map { (index, $0) } }
        let parameters: [SQLValue] = [
            .intArray(asked.map { Int64($0.0) }), .ids(asked.map { requests[$0.0].userID }), .ids(asked.map(\.1)),
        ]
        var marks = [[ChannelID: MessageID]](repeating: [:], count: requests.count)
        for row in try await database.run(Statement(MarkQueries.find, parameters)) {
            marks[try row.integer(0)][try row.id(1)] = try row.id(2)
        }
        return Dictionary(zip(requests, marks)) { first, _ in first }
    }

    enum MarkQueries {
        static let find = PreparedQuery(
            "readStates.findMarks",
            """
            SELECT wanted.request, wanted.channel_id, r.last_message_id
            FROM unnest(\(PreparedQuery.unsized("$1")), $2, $3) AS wanted (request, id, channel_id)
            CROSS JOIN LATERAL (
                SELECT last_message_id FROM read_states WHERE user_id = wanted.id AND channel_id = wanted.channel_id OFFSET 0) r
            """, [.int8Array, .int8Array, .int8Array])

        // A mark of this membership names a later message than the join, or has a later ack, whose version is its time.
        // Somebody who was kicked or banned keeps theirs, because an undo gives them that membership back.
        static let former = PreparedQuery(
            "readStates.formerMarks",
            """
            SELECT r.channel_id, r.last_message_id FROM read_states r
            CROSS JOIN LATERAL (SELECT guild_id FROM channels WHERE id = r.channel_id AND guild_id = ANY ($2) OFFSET 0) c
            LEFT JOIN LATERAL (SELECT joined_at FROM members WHERE guild_id = c.guild_id AND user_id = $1 OFFSET 0) member ON true
            WHERE r.user_id = $1 AND (
                r.last_message_id >= \(Queries.arrival) OR r.version > date_part('epoch', member.joined_at) * 1000) IS NOT TRUE
                AND (member.joined_at IS NOT NULL OR (SELECT true FROM removals WHERE user_id = $1 AND guild_id = c.guild_id LIMIT 1) IS NULL)
            """, [.int8, .int8Array])

        static let delete = PreparedQuery(
            "readStates.deleteMarks",
            """
            DELETE FROM read_states WHERE user_id = $1 AND channel_id = ANY ($2)
                AND (channel_id, last_message_id) IN (SELECT * FROM unnest($2, $3))
            """, [.int8, .int8Array, .int8Array])
    }
}

extension Statement {
    /// Deletes a person's marks, except those that a message of theirs has moved since they were read.
    package static func deleteMarks(_ marks: [ChannelID: MessageID], of userID: UserID) -> Statement {
        Statement(ReadStates.MarkQueries.delete, [.id(userID), .ids(Array(marks.keys)), .ids(Array(marks.values))])
    }
}
