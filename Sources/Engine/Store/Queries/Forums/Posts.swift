import FluxCore

/// Reads of posts, whether or not their guild holds them in memory. `PostSearch` makes the lists.
package struct Posts: Sendable {
    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// The first messages of posts, without those that are deleted.
    package func firstMessages(of ids: [ChannelID], guildID: GuildID?) async throws(StoreError) -> [Message] {
        let rows = try await database.lookUp(Statement(Queries.firstMessages, [.ids(ids)]))
        return try await MessageColumns.decodeAll(rows, guildID: guildID).map(\.message)
    }

    /// The post that an earlier try made: under this id, or else from `first` on with this nonce (I4).
    package func earlierTry(
        _ id: ChannelID, nonce: JSON?, by author: UserID, in forum: ChannelID, from first: ChannelID
    ) async throws(StoreError) -> ChannelID? {
        let text = nonce.map { String(decoding: $0.encoded(), as: UTF8.self) }
        let statement = Statement(Queries.earlierTry, [.id(id), .text(text), .id(author), .id(forum), .id(first)])
        return try await database.run(statement).first?.id(0)
    }

    /// The newest post of each member who has posted from `first` on. For slow mode.
    /// - Parameter limit: how many of the newest posts are read.
    package func newest(in forum: ChannelID, from first: ChannelID, limit: Int) async throws(StoreError)
        -> [(authorID: UserID, id: MessageID)]
    {
        try await database.run(Statement(Queries.newest, [.id(forum), .id(first), .int(limit)]))
            .map { row throws(StoreError) in (try row.id(0), try row.id(1)) }
    }

    /// What `renewAwaitsAuthor` has stored.
    package func awaitsAuthor(_ id: ChannelID) async throws(StoreError) -> Bool {
        try await database.run(Statement(Queries.awaitsAuthor, [.id(id)])).first?.bool(0) ?? false
    }

    private enum Queries {
        static let awaitsAuthor = PreparedQuery(
            "posts.awaitsAuthor", "SELECT awaits_author IS TRUE FROM posts WHERE id = $1", [.int8])

        static let firstMessages = PreparedQuery.forEach(
            "posts.firstMessages", order: nil, [],
            """
            SELECT \(MessageColumns.columns) FROM messages m
            WHERE m.channel_id = wanted.id AND m.id = wanted.id AND m.deleted_seq IS NULL LIMIT 1
            """)

        static let earlierTry = PreparedQuery(
            "posts.earlierTry",
            """
            SELECT id FROM channels WHERE id = $1 AND parent_id = $4 AND owner_id = $3
            UNION ALL
            SELECT p.id FROM posts p CROSS JOIN LATERAL (
                SELECT FROM messages WHERE channel_id = p.id AND id = p.id AND author_id = $3 AND nonce = $2 LIMIT 1) m
            WHERE $2 IS NOT NULL AND p.forum_id = $4 AND p.id >= $5
            LIMIT 1
            """, [.int8, .text, .int8, .int8, .int8])

        static let newest = PreparedQuery(
            "posts.newest",
            """
            SELECT owner_id, max(id) FROM (
                SELECT id, (SELECT owner_id FROM channels WHERE id = p.id) FROM posts p
                WHERE forum_id = $1 AND id >= $2 ORDER BY id DESC LIMIT $3) recent
            GROUP BY owner_id
            """, [.int8, .int8, .int4])
    }
}
