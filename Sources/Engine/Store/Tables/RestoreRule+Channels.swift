import FluxCore

/// The rules for channels and their messages that need more than one generic step.
extension RestoreRule {
    private static let movedThreads = """
        SELECT n.id, n.parent_id FROM newer_channels n JOIN channels c USING (id)
        WHERE c.kind IN (10, 11, 12) AND c.deleted_at IS NULL AND n.parent_id <> c.parent_id
        """

    static let channels = RestoreRule(
        "channels (age limits, moved threads, groups' members)",
        copies: [
            Copy(
                "channels",
                [
                    "id", "guild_id", "parent_id", "owner_id", "position", "kind", "nsfw", "name", "recipients",
                    "deleted_at", "is_kept", "forum", "hidden_up_to",
                ])
        ],
        [
            // A purge removes a guild's permissions while some of its channels are left.
            .tidy(
                "DELETE FROM newer_channels WHERE guild_id IN (SELECT id FROM newer_guilds WHERE deleted_at IS NOT NULL AND is_kept IS NOT TRUE)"
            ),
            // A thread has the readers of its parent, so a parent that is newer than the backup comes along, without messages.
            .tidy(
                """
                INSERT INTO channels (id, guild_id, parent_id, position, kind, nsfw, name, forum)
                SELECT id, guild_id, (SELECT id FROM channels WHERE id = n.parent_id AND deleted_at IS NULL), position, kind, nsfw, name, forum
                FROM newer_channels n WHERE id IN (SELECT parent_id FROM (\(movedThreads)) moved) ON CONFLICT DO NOTHING
                """),
            .tidy("SELECT outdate_search(id, ARRAY[id]) FROM (\(movedThreads)) moved"),
            .take(["parent_id", "kind"], where: "t.kind IN (10, 11, 12) AND t.deleted_at IS NULL"),
            .take(["nsfw"]), .take(["hidden_up_to"], where: "t.kind = 3 AND n.hidden_up_to IS NOT NULL"),
            // A group is purged when everybody has left it.
            .run(
                """
                WITH staying AS (
                    SELECT id, ARRAY(SELECT person FROM unnest(t.recipients) AS person WHERE person = ANY (n.recipients)) AS people, n.owner_id
                    FROM channels t LEFT JOIN newer_channels n USING (id)
                    WHERE t.kind = 3 AND t.deleted_at IS NULL AND (n.kind IS NOT NULL OR \(Scope.made(withID: "id"))))
                UPDATE channels t SET recipients = people, deleted_at = CASE WHEN people = '{}' THEN now() END,
                    owner_id = CASE WHEN s.owner_id = ANY (people) THEN s.owner_id WHEN t.owner_id = ANY (people) THEN t.owner_id
                        ELSE coalesce(people[1], t.owner_id) END
                FROM staying s WHERE s.id = t.id AND (people <> t.recipients OR s.owner_id <> t.owner_id)
                """),
        ]
            + ["dm_members", "receipts", "read_states"].map {
                .tidy(
                    "DELETE FROM \($0) t USING channels c WHERE c.id = t.channel_id AND c.kind = 3 AND t.user_id <> ALL (c.recipients)"
                )
            })

    /// A thread that was deleted by itself stays deleted like a message. One that went with its channel returns with it.
    static let threads = RestoreRule(
        "threads",
        copies: [
            Copy("threads", ["id", "locked", "invitable", "parent_id", "is_private"]), Copy("deleted_overwrites"),
            Copy("deleted_items", where: "kind = 1", as: "deleted_threads"),
        ],
        [
            .take(nil, where: "t.id IN (SELECT id FROM channels WHERE deleted_at IS NULL)"),
            // Flux 0.6 has neither column.
            .tidy(
                "UPDATE newer_deleted_threads SET is_restoring = false, purge_at = coalesce(purge_at, deleted_at + interval '7 days')"
            ),
            .run(
                """
                WITH gone AS (
                    UPDATE channels t SET deleted_at = now(), is_kept = EXISTS (SELECT FROM newer_deleted_threads WHERE guild_id = t.guild_id AND id = t.id)
                    WHERE kind IN (10, 11, 12) AND deleted_at IS NULL AND \(Scope.made(withID: "t.id"))
                        AND EXISTS (SELECT FROM newer_channels WHERE id = t.parent_id AND deleted_at IS NULL)
                        AND NOT EXISTS (SELECT FROM newer_channels WHERE id = t.id AND deleted_at IS NULL)
                    RETURNING id
                ), listed AS (DELETE FROM posts WHERE id IN (TABLE gone)
                ), items AS (INSERT INTO deleted_items SELECT * FROM newer_deleted_threads WHERE id IN (TABLE gone) ON CONFLICT DO NOTHING
                ), readers AS (
                    INSERT INTO deleted_overwrites SELECT * FROM newer_deleted_overwrites WHERE channel_id IN (TABLE gone) ON CONFLICT DO NOTHING)
                TABLE gone
                """),
        ])

    /// Only a move changes whether a thread is a post, and in which forum.
    static let posts = RestoreRule(
        "moved posts",
        [
            .tidy(
                "DELETE FROM search_posts WHERE post_id IN (SELECT id FROM posts JOIN channels USING (id) WHERE forum_id <> parent_id)"
            ),
            .run("DELETE FROM posts t USING channels c WHERE c.id = t.id AND t.forum_id <> c.parent_id"),
            .add(where: "(t.id, t.forum_id) IN (SELECT id, parent_id FROM channels WHERE deleted_at IS NULL)"),
        ])

    private static let isSame = "(m.channel_id, m.id) = (n.channel_id, n.id)"

    /// Taking a file off a message sets no time of editing, but `MessageExtras.encodeChanged` shows it. Retention will expire its files again.
    private static let hasChanged =
        #"position('"mentions":{"users":'::bytea IN extras) > 0 AND flags & \#(Retention.filesExpiredFlag) = 0"#

    /// Deletions and edits hold. What the guild's owner could restore, they still can.
    static let messages = RestoreRule(
        "messages (deletions, edits)",
        copies: [
            Copy(
                "messages",
                [
                    "channel_id", "id", "deleted_at", "edited_at", "content", "extras", "mention_everyone", "mentions",
                    "mention_roles",
                ], where: "deleted_at IS NOT NULL OR edited_at IS NOT NULL OR \(hasChanged)"),
            Copy("deleted_items", where: "kind = 4"), Copy("deleted_messages", where: "part = 0"),
            Copy("channel_floors"),
            Copy(
                "messages", ["channel_id", "id"],
                where: "id <= (SELECT last_message_id FROM channel_floors f WHERE f.channel_id = messages.channel_id)",
                as: "old_messages"),
            Copy(
                "messages", ["id", "edited_at", "content", "extras"],
                where: "id = channel_id AND flags & \(MessageLimits.movedFlag) <> 0 AND deleted_at IS NULL",
                as: "moved_messages"),
            Copy(
                "audit_entries", ["body"], where: #"action = 111 AND position('"message_id":' IN body::text) > 0"#,
                as: "message_moves"),
        ],
        [
            // A deleted message's row is purged in time, which raises its channel's floor. Before that time, a row can only be lost by damage.
            .tidy(
                """
                INSERT INTO newer_messages (channel_id, id, deleted_at)
                SELECT t.channel_id, t.id, now() FROM messages t JOIN newer_channel_floors f USING (channel_id)
                WHERE (SELECT backup_at FROM restore_times) < now() - interval '\(Maintenance.logSeconds) seconds'
                    AND t.id <= f.last_message_id AND \(Scope.all([.channel, .made(withID: "t.id")]))
                    AND NOT EXISTS (SELECT FROM newer_old_messages o WHERE (o.channel_id, o.id) = (t.channel_id, t.id))
                """),
            // A move into a forum deletes the original, and the backup lacks the post. So the original stays, with the post's text.
            .tidy(
                """
                UPDATE newer_messages n SET deleted_at = NULL, edited_at = f.edited_at, content = f.content,
                    mention_everyone = m.mention_everyone, mentions = m.mentions, mention_roles = m.mention_roles,
                    extras = CASE WHEN NOT EXISTS (SELECT filename FROM files_of_message(m.extras)
                        EXCEPT SELECT filename FROM files_of_message(f.extras)) THEN m.extras END
                FROM newer_message_moves a, newer_moved_messages f, newer_channels post, messages m
                WHERE \(isSame) AND n.id = substring(a.body::text FROM '"message_id":"([0-9]+)"')::bigint
                    AND f.id = substring(a.body::text FROM '"target_id":"([0-9]+)"')::bigint AND post.id = f.id AND post.deleted_at IS NULL
                """),
            .tidy(
                """
                DELETE FROM newer_messages n WHERE NOT EXISTS (SELECT FROM messages m WHERE \(isSame) AND m.deleted_seq IS NULL
                    AND (n.deleted_at IS NOT NULL OR n.edited_at > coalesce(m.edited_at, '-infinity') OR EXISTS (
                        SELECT id FROM uploads WHERE (channel_id, message_id) = (n.channel_id, n.id)
                        EXCEPT SELECT id FROM uploads_of_message(n.channel_id, n.id, 0, n.extras))))
                """),
            .tidy("ANALYZE newer_messages"),
            .tidy(
                """
                WITH kept AS (
                    SELECT d.* FROM newer_deleted_messages d JOIN newer_messages n ON (n.channel_id, n.id) = (d.channel_id, d.message_id)
                    JOIN newer_deleted_items i ON (i.guild_id, i.id) = (d.guild_id, d.item_id)
                ), items AS (
                    INSERT INTO deleted_items (guild_id, id, kind, deleted_by, deleted_at, lifetime, details, purge_at, is_restoring)
                    SELECT guild_id, id, kind, deleted_by, deleted_at, lifetime, details, purge_at, is_restoring FROM newer_deleted_items
                    WHERE (guild_id, id) IN (SELECT guild_id, item_id FROM kept) ON CONFLICT DO NOTHING)
                INSERT INTO deleted_messages (guild_id, channel_id, message_id, item_id, user_id, part, former_row, extras)
                SELECT guild_id, channel_id, message_id, item_id, user_id, part, former_row, extras FROM kept
                """),
            .run(
                """
                UPDATE messages m SET deleted_seq = m.seq, deleted_at = now(), content = '', mention_everyone = false,
                    mentions = NULL, mention_roles = NULL, extras = NULL, pinned_at = NULL
                FROM newer_messages n WHERE \(isSame) AND n.deleted_at IS NOT NULL
                """),
            .take(
                ["edited_at", "content", "extras", "mention_everyone", "mentions", "mention_roles"],
                where: "n.deleted_at IS NULL"),
            .tidy(
                """
                DELETE FROM reactions r USING newer_messages n
                WHERE (r.channel_id, r.message_id) = (n.channel_id, n.id) AND n.deleted_at IS NOT NULL AND NOT is_kept_message(n.channel_id, n.id)
                """),
            .tidy(
                """
                UPDATE channel_log l SET payload = without_words(l), is_outdated = true FROM newer_messages n
                WHERE (l.channel_id, l.message_id) = (n.channel_id, n.id) AND l.kind = 21 AND NOT l.is_outdated
                """),
            .tidy(
                """
                UPDATE threads t SET message_count = greatest(0, message_count - (SELECT count(*) FROM newer_messages
                    WHERE channel_id = t.id AND deleted_at IS NOT NULL AND id <= t.counted_up_to AND id <> t.id))
                WHERE id IN (SELECT channel_id FROM newer_messages)
                """),
            .tidy(
                """
                DELETE FROM search_entries e USING newer_messages n
                WHERE (e.channel_id, e.message_id) = (n.channel_id, n.id) AND n.deleted_at IS NOT NULL
                """),
            .tidy("SELECT outdate_search(channel_id, array_agg(id)) FROM newer_messages GROUP BY channel_id"),
        ])
}
