/// The archived threads that a person follows and has not read (protocol 9.2). Their guilds do not hold them, so Postgres finds them.
///
/// A membership names its unloaded thread's last message, so the threads that are read cost no lookup. Permissions are left to the caller.
enum UnreadThreads {
    /// The most of one person. Those with the newest messages are kept.
    static let limit = 500
    /// The most that are looked into. Active threads are among them, because their memberships name no last message.
    private static let candidateLimit = 2_000

    /// A query for their `id`, `guild_id` and `parent_id`. OFFSET 0 keeps each lookup a probe of its index, in this order.
    static func selection(of user: String) -> String {
        """
        SELECT thread.id, thread.guild_id, thread.parent_id FROM (
            SELECT id, max(mark) FROM (
                SELECT thread_id, coalesce(last_message_id, \(Int64.max)), 0 FROM thread_members WHERE user_id = \(user)
                UNION ALL
                SELECT channel_id, 0, last_message_id FROM read_states
                WHERE user_id = \(user) AND EXISTS (SELECT FROM thread_members WHERE user_id = \(user))) own (id, newest, mark)
            GROUP BY id HAVING max(newest) > max(mark) ORDER BY max(newest) DESC LIMIT \(candidateLimit)) followed (id, mark)
        CROSS JOIN LATERAL (SELECT followed.mark FROM threads WHERE id = followed.id AND archived OFFSET 0) seen (id)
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
