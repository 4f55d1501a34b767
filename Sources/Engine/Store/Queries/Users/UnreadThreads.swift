/// The archived threads that a person follows and has not read (protocol 9.2). Their guilds do not hold them, so Postgres finds them.
///
/// They come from the person's own memberships, so a guild's other archived threads cost nothing. Permissions are left to the caller.
enum UnreadThreads {
    /// The most of one person. Those with the newest messages are kept.
    static let limit = 500

    /// A query for their `id`, `guild_id` and `parent_id`. OFFSET 0 keeps each lookup a probe of its index, in this order.
    static func selection(of user: String) -> String {
        """
        SELECT thread.id, thread.guild_id, thread.parent_id FROM (
            SELECT thread_id AS id FROM thread_members WHERE user_id = \(user)
            ORDER BY thread_id DESC LIMIT \(ReadStates.pageLimit)) followed
        CROSS JOIN LATERAL (
            SELECT coalesce((SELECT last_message_id FROM read_states WHERE user_id = \(user) AND channel_id = followed.id), 0)
            FROM threads WHERE id = followed.id AND archived OFFSET 0) seen (id)
        CROSS JOIN LATERAL (
            SELECT id FROM messages WHERE channel_id = followed.id AND id > seen.id AND deleted_seq IS NULL
                AND \(MessageSpans.bound(in: "followed.id")) ORDER BY id DESC LIMIT 1) unseen
        CROSS JOIN LATERAL (
            SELECT c.id, c.guild_id, c.parent_id FROM channels c
            WHERE c.id = followed.id AND c.deleted_at IS NULL AND (
                SELECT seen.id > 0 OR unseen.id > \(ReadStates.Queries.arrival) FROM members member
                WHERE member.guild_id = c.guild_id AND member.user_id = \(user)) OFFSET 0) thread
        ORDER BY unseen.id DESC LIMIT \(limit)
        """
    }
}
