import FluxCore

extension Statement {
    /// Brings along the rows that depend on a thread's parent. They follow the statements that store the moved thread itself.
    package static func finishMove(of thread: Channel, from old: Channel) -> [Statement] {
        let (id, parent) = (SQLValue.id(thread.id), SQLValue.id(thread.parentID))
        let forumID = thread.post == nil ? nil : thread.parentID
        return [
            Statement(MoveQueries.thread, [id, parent, .id(thread.guildID), .id(forumID)]),
            Statement(MoveQueries.pages, [id, parent, .id(old.parentID)]),
        ]
            + (forumID.map {
                [Statement(MoveQueries.post, [id, parent, .bool(old.post == nil)]), .setNewestPost(thread.id, in: $0)]
            } ?? [Statement(MoveQueries.endPost, [id])])
    }

    private enum MoveQueries {
        // A stale entry makes the indexer renew the title, which it keeps by forum and with the starter. Its lock is not for lanes.
        static let thread = PreparedQuery(
            "threadMoves.thread",
            """
            WITH reported AS (UPDATE reports SET forum_id = $4 WHERE guild_id = $3 AND channel_id = $1),
                stale AS (INSERT INTO search_stale VALUES ($1, $1) ON CONFLICT DO NOTHING)
            UPDATE threads SET parent_id = $2 WHERE id = $1
            """, [.int8, .int8, .int8, .int8])

        static let pages = PreparedQuery(
            "threadMoves.pages",
            """
            INSERT INTO public_changes (subject)
            SELECT unnest(ARRAY[$1, channel_id]) FROM publications WHERE channel_id IN ($2, $3) ON CONFLICT DO NOTHING
            """, [.int8, .int8, .int8])

        static let post = PreparedQuery(
            "threadMoves.post", "UPDATE posts SET forum_id = $2, was_thread = was_thread OR $3 WHERE id = $1",
            [.int8, .int8, .bool])

        static let endPost = PreparedQuery(
            "threadMoves.endPost",
            "WITH indexed AS (DELETE FROM search_posts WHERE post_id = $1) DELETE FROM posts WHERE id = $1", [.int8])
    }
}
