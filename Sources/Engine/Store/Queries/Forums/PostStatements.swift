import FluxCore

/// The writes of posts beyond those of threads, through the lane of the guild's slot.
extension Statement {
    /// Stores a post's details, after `putThread`. An answer that has been deleted is not stored, but one that an import has yet
    /// to bring is. It also stores who wrote last, because an unloaded post may return to the queue without being loaded.
    package static func putPost(_ post: Channel) -> Statement {
        let archivedAt = post.thread.flatMap { $0.isArchived ? $0.changedAt : nil }
        return Statement(
            Queries.put,
            [
                .id(post.id), .id(post.parentID), .id(post.lastMessageID ?? post.id), .id(post.post?.answerID),
                .timestamp(archivedAt), .bool(post.post?.isPinned ?? false), .ids(post.post?.tags ?? []),
                .bool(post.post?.isClosed ?? false), .id(post.post?.duplicateOf),
            ])
    }

    /// Stores who wrote last in a post, from its messages.
    package static func renewAwaitsAuthor(of id: ChannelID) -> Statement { Statement(Queries.renew, [.id(id)]) }

    /// Stores the details of posts that pass no guild's actor, after their threads and messages.
    package static func importPosts(_ posts: [Channel]) -> [Statement] {
        let archived = posts.filter { $0.thread?.isArchived == true }
        let newest = Dictionary(posts.map { ($0.parentID ?? $0.id, $0.id) }, uniquingKeysWith: max)
        return stride(from: 0, to: posts.count, by: 1_000).map { insertPosts(posts[$0...].prefix(1_000)) }
            + newest.map { setNewestPost($0.value, in: $0.key) } + unloadInPieces(archived)
    }

    private static func insertPosts(_ posts: ArraySlice<Channel>) -> Statement {
        let tags = posts.map {
            "{" + ($0.post?.tags ?? []).map { "\(Int64(truncatingIfNeeded: $0.rawValue))" }.joined(separator: ",") + "}"
        }
        return Statement(
            Queries.insert,
            [
                .ids(posts.map(\.id)), .optionalIDs(posts.map(\.parentID)),
                .ids(posts.map { $0.lastMessageID ?? $0.id }),
                .optionalIDs(posts.map(\.post?.answerID)),
                .timestampArray(posts.map { $0.thread?.isArchived == true ? $0.thread?.changedAt : nil }),
                .boolArray(posts.map { $0.post?.isPinned ?? false }), .textArray(tags),
                .boolArray(posts.map { $0.post?.isClosed ?? false }), .optionalIDs(posts.map(\.post?.duplicateOf)),
            ])
    }

    /// Its messages are removed little by little, as those of any channel.
    package static func deletePost(_ id: ChannelID) -> Statement { Statement(Queries.delete, [.id(id)]) }

    /// Raises a forum's `last_message_id`.
    package static func setNewestPost(_ id: ChannelID, in forumID: ChannelID) -> Statement {
        Statement(Queries.setNewest, [.id(forumID), .id(id)])
    }

    private enum Queries {
        static let put = PreparedQuery(
            "posts.put",
            """
            INSERT INTO posts (id, forum_id, last_message_id, answer_id, archived_at, is_pinned, tags, is_closed, duplicate_of)
            VALUES ($1, $2, $3,
                (SELECT $4 WHERE NOT EXISTS (SELECT FROM messages WHERE channel_id = $1 AND id = $4 AND deleted_seq IS NOT NULL)),
                $5, $6, $7, $8, $9)
            ON CONFLICT (id) DO UPDATE SET last_message_id = $3, answer_id = excluded.answer_id, archived_at = $5,
                is_pinned = $6, tags = $7, is_closed = $8, duplicate_of = $9,
                awaits_author = awaits_author($1, (SELECT owner_id FROM channels WHERE id = $1), \(Int64.max))
            """, [.int8, .int8, .int8, .int8, .timestamptz, .bool, .int8Array, .bool, .int8])

        static let renew = PreparedQuery(
            "posts.renewAwaitsAuthor",
            """
            UPDATE posts SET awaits_author = awaits_author IS NOT TRUE
            WHERE id = $1 AND (awaits_author IS TRUE) <> awaits_author($1, (SELECT owner_id FROM channels WHERE id = $1), \(Int64.max))
            """, [.int8])

        static let insert = PreparedQuery(
            "posts.insert",
            """
            INSERT INTO posts (id, forum_id, last_message_id, answer_id, archived_at, is_pinned, tags, is_closed, duplicate_of)
            SELECT p.id, forum_id, last_message_id, CASE WHEN answer_id IS NOT NULL THEN (
                    SELECT m.id FROM messages m WHERE m.channel_id = p.id AND m.id = p.answer_id AND m.deleted_seq IS NULL) END,
                archived_at, is_pinned, tags::bigint[], is_closed, duplicate_of
            FROM unnest($1, $2, $3, $4, $5, $6, $7, $8, $9)
                AS p (id, forum_id, last_message_id, answer_id, archived_at, is_pinned, tags, is_closed, duplicate_of)
            """,
            [
                .int8Array, .int8Array, .int8Array, .int8Array, .timestamptzArray, .boolArray, .textArray, .boolArray,
                .int8Array,
            ])

        static let delete = PreparedQuery(
            "posts.delete",
            "WITH listed AS (DELETE FROM posts WHERE id = $1) UPDATE channels SET deleted_at = now() WHERE id = $1",
            [.int8])

        // A forum has no messages, so every reader of a channel's head finds the id in its floor.
        static let setNewest = PreparedQuery(
            "posts.setNewest",
            """
            INSERT INTO channel_floors AS f (channel_id, seq, epoch, last_message_id) VALUES ($1, 0, 0, $2)
            ON CONFLICT (channel_id) DO UPDATE SET last_message_id = greatest(f.last_message_id, $2)
            """, [.int8, .int8])
    }
}
