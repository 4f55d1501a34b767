import FluxCore

extension DueTable {
    /// Plugins' messages that must be deleted, or whose request was never answered.
    package static let pluginPosts = DueTable("plugin_posts", keys: ["channel_id", "id"])
}

extension Statement {
    /// Marks for deletion what plugins have posted for these members within a time.
    package static func withdrawPluginPosts(
        for userIDs: [UserID], in guildID: GuildID, since: Timestamp, until: Timestamp
    ) -> Statement {
        Statement(withdrawPosts, [.ids(userIDs), .id(guildID), .timestamp(since), .timestamp(until)])
    }

    private static let withdrawPosts = PreparedQuery(
        "pluginPosts.withdraw",
        """
        UPDATE plugin_posts SET is_withdrawn = true, due = coalesce(due, now())
        WHERE user_id = ANY ($1) AND guild_id = $2 AND created_at BETWEEN $3 AND $4
        """, [.int8Array, .int8, .timestamptz, .timestamptz])
}
