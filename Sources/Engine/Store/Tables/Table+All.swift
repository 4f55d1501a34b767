extension Table {
    /// Every table. A purge takes them in this order, so each stands before those that it refers to or that its triggers fill.
    static let all: [Table] = [
        ofChannels, ofGuilds, ofAccounts, PersonalTable.allCases.map(\.table), ofServer, unrelated,
    ]
    .flatMap(\.self)

    private static let ofChannels: [Table] = [
        Table("messages", guild: .purge("channel_id"), account: .shared, export: .both, restore: .messages),
        Table("deleted_messages", guild: .purge("channel_id"), account: .shared, export: .omitted, restore: .follows),
        Table("reactions", guild: .purge("channel_id"), account: .shared, export: .guild, restore: .follows),
        Table("reaction_counts", guild: .purge("channel_id"), export: .omitted, restore: .follows),
        Table("channel_log", guild: .purge("channel_id"), account: .expire, export: .omitted, restore: .backup),
        Table("channel_floors", guild: .purge("channel_id"), export: .omitted, restore: .backup),
        Table(
            "read_states", guild: .sweep("channel_id"), account: .purge("user_id"), export: .omitted, restore: .backup),
        Table(
            "receipts", guild: .sweep("channel_id"), account: .run(deleteReceipts), export: .omitted, restore: .backup),
        Table("poll_votes", guild: .purge("channel_id"), account: .shared, export: .omitted, restore: .backup),
        Table("polls", guild: .purge("channel_id"), export: .guild, restore: .backup),
        Table("bridged_messages", guild: .purge("channel_id"), export: .omitted, restore: .backup),
        Table("moved_messages", guild: .purge("channel_id"), export: .omitted, restore: .backup),
        Table("moved_overwrites", guild: .cascade, export: .omitted, restore: .backup),
        Table("moved_channels", guild: .purge("channel_id"), export: .omitted, restore: .backup),
        Table("crosspost_copies", guild: .purge("channel_id"), account: .shared, export: .omitted, restore: .backup),
        Table("search_stale", guild: .purge("channel_id"), export: .omitted, restore: .follows),
        Table(
            "thread_members", guild: .purge("thread_id"), account: .onLeaving, export: .omitted,
            restore: .grant(
                "members of threads", of: .channel("thread_id"), .made(at: "t.joined_at"), taking: ["only_follows"])),
        Table("deleted_overwrites", guild: .cascade, account: .alsoOfBots, export: .omitted, restore: .backup),
        Table(
            "channels", guild: .code("DeletedRows"), account: .shared, export: .both, files: .pictures(["icon"]),
            restore: .channels),
        Table("threads", guild: .cascade, account: .shared, export: .both, restore: .threads),
        Table("posts", guild: .cascade, export: .guild, restore: .posts),
        Table(
            "publications", guild: .cascade, export: .omitted,
            restore: .grant(
                "public pages", of: .made(at: "t.published_at"), taking: ["after_id", "includes_past", "published_at"])),
        Table("bridged_channels", guild: .cascade, export: .omitted, restore: .grant("bridged channels", of: .channel)),
        Table("bridge_retries", guild: .cascade, export: .omitted, restore: .backup),
        Table(
            "webhooks", guild: .cascade, account: .shared, export: .omitted, files: .pictures(["avatar"]),
            restore: .webhooks),
        Table("webhook_pictures", guild: .cascade, export: .guild, files: .pictures(["picture"]), restore: .backup),
        Table("uploads", guild: .trigger("follow_uploads"), account: .shared, export: .both, restore: .follows),
        Table("borrowed_files", guild: .trigger("follow_borrowed_files"), export: .omitted, restore: .follows),
        Table("mentions", guild: .trigger("index_mentions"), account: .shared, export: .omitted, restore: .follows),
        Table(
            "keyword_hits", guild: .trigger("forget_keyword_hits"), account: .shared, export: .omitted,
            restore: .follows),
        Table("keyword_changes", guild: .expire, account: .expire, export: .omitted, restore: .backup),
        Table("message_spans", guild: .trigger("forget_message_span"), export: .omitted, restore: .backup),
        Table("search_posts", guild: .cascade, export: .omitted, restore: .follows),
        Table(
            "search_entries", guild: .code("SearchIndex.purge"), account: .shared, export: .omitted, restore: .follows),
        Table("search_cursors", guild: .code("SearchIndex.purge"), export: .omitted, restore: .backup),
        Table(
            "search_titles", guild: .code("SearchIndex.forgetRemoved"), account: .shared, export: .omitted,
            restore: .backup),
        Table(
            "search_words", guild: .code("SearchIndex.forgetRemoved"), account: .shared, export: .omitted,
            restore: .backup),
        Table("search_removed", guild: .expire, export: .omitted, restore: .backup),
        Table("search_words_version", export: .omitted, restore: .backup),
        Table("search_marks", guild: .expire, export: .omitted, restore: .backup),
        Table("search_queue", guild: .expire, export: .omitted, restore: .backup),
        Table("crossposts", guild: .expire, export: .omitted, restore: .backup),
        Table("interactions", guild: .expire, account: .expire, export: .omitted, restore: .backup),
        Table("ephemeral_messages", guild: .expire, account: .expire, export: .omitted, restore: .backup),
    ]

    private static let ofGuilds: [Table] = [
        Table(
            "emojis", guild: .purge("guild_id"), account: .shared, export: .guild, files: .expression,
            restore: RestoreRule("emoji's roles", [.take(["roles"])])),
        Table(
            "stickers", guild: .purge("guild_id"), account: .shared, export: .guild, files: .expression,
            restore: .backup),
        Table(
            "soundboard_sounds", guild: .sweep("guild_id"), account: .shared, export: .omitted, files: .expression,
            restore: .backup),
        Table("guild_event_users", guild: .purge("guild_id"), account: .cascade, export: .person, restore: .backup),
        Table(
            "members", guild: .purge("guild_id"), account: .onLeaving, export: .both,
            files: .pictures(["avatar", "banner"]), restore: .members),
        Table(
            "bans", guild: .sweep("guild_id"), account: .shared, export: .guild,
            restore: .restriction("bans", of: .guild, .user)),
        Table("overwrites", guild: .sweep("guild_id"), account: .alsoOfBots, export: .guild, restore: .overwrites),
        Table(
            "deleted_items", guild: .purge("guild_id"), account: .alsoOfBots, export: .omitted,
            files: .pictures(["icon"]), restore: .backup),
        Table("restored_roles", guild: .cascade, account: .expire, export: .omitted, restore: .backup),
        Table("roles", guild: .purge("guild_id"), export: .guild, files: .pictures(["icon"]), restore: .roles),
        Table("audit_entries", guild: .purge("guild_id"), account: .expire, export: .omitted, restore: .auditEntries),
        Table("undo_results", guild: .purge("guild_id"), account: .expire, export: .omitted, restore: .backup),
        Table("undos", guild: .purge("guild_id"), account: .expire, export: .omitted, restore: .backup),
        Table(
            "former_pictures", guild: .purge("guild_id"), export: .omitted, files: .pictures(["picture"]),
            restore: .backup),
        Table(
            "join_requests", guild: .purge("guild_id"), account: .purge("user_id"), export: .person,
            restore: .grant("requests to join", of: .guild, .made(withID: "t.id"), taking: nil)),
        Table(
            "time_outs", guild: .purge("guild_id"), account: .expire, export: .guild,
            restore: .restriction("timeouts of former members", of: .guild, .user)),
        Table(
            "former_members", guild: .purge("guild_id"), account: .expire, export: .omitted,
            restore: .restriction("former members", of: .guild, .user)),
        Table(
            "removals", guild: .purge("guild_id"), account: .purge("user_id"), export: .omitted,
            restore: .restriction("removals that can be undone", of: .guild, .user)),
        Table(
            "absent_mutes", guild: .purge("guild_id"), account: .alsoOfBots, export: .omitted,
            restore: .restriction("mutes of former members", of: .guild, .user)),
        Table(
            "lost_nicknames", guild: .purge("guild_id"), account: .purge("user_id"), export: .omitted, restore: .backup),
        Table("voice_states", guild: .purge("host_id"), account: .onLeaving, export: .omitted, restore: .follows),
        Table("imported_ids", guild: .purge("guild_id"), export: .omitted, restore: .backup),
        Table(
            "foreign_emojis", guild: .purge("guild_id"), export: .omitted,
            files: .keys("SELECT DISTINCT format('emojis/%s', id) FROM foreign_emojis"), restore: .backup),
        Table(
            "imported_authors", guild: .purge("guild_id"), account: .run(forgetClaims), export: .guild,
            restore: .importedAuthors),
        Table(
            "placeholder_uses", guild: .purge("guild_id"), account: .keep("only an id"), export: .omitted,
            restore: .backup),
        Table("import_cursors", guild: .purge("guild_id"), export: .omitted, restore: .backup),
        Table("imports", guild: .purge("guild_id"), export: .omitted, restore: .backup),
        Table("plugin_data", guild: .purge("guild_id"), account: .alsoOfBots, export: .guild, restore: .backup),
        Table("plugin_timers", guild: .purge("guild_id"), account: .alsoOfBots, export: .guild, restore: .backup),
        Table("plugin_joins", guild: .cascade, account: .cascade, export: .omitted, restore: .backup),
        Table("plugin_messages", guild: .cascade, export: .omitted, restore: .backup),
        Table(
            "plugin_posts", guild: .purge("guild_id"), account: .run(withdrawPosts), export: .omitted, restore: .backup
        ),
        Table(
            "plugin_secrets", guild: .cascade, export: .omitted,
            restore: .current("plugins' secrets", of: .guild, .plugin)),
        Table(
            "plugin_addresses", guild: .cascade, export: .omitted,
            restore: .current("plugins' addresses", of: .guild, .plugin)),
        Table(
            "plugin_roles", guild: .cascade, export: .omitted, restore: .current("plugins' roles", of: .guild, .plugin)),
        Table("plugin_logs", guild: .purge("guild_id"), account: .expire, export: .omitted, restore: .backup),
        Table("guild_plugins", guild: .purge("guild_id"), export: .guild, restore: .plugins),
        Table(
            "guilds", guild: .code("DeletedRows"), export: .both, files: .pictures(["icon", "splash", "banner"]),
            restore: .guilds),
        Table("invites", guild: .code("Statement.deleteGuild"), account: .shared, export: .omitted, restore: .invites),
        Table(
            "guild_events", guild: .cascade, account: .shared, export: .guild, files: .pictures(["image"]),
            restore: .backup),
        Table(
            "guild_templates", guild: .cascade, account: .shared, export: .omitted,
            restore: .grant(
                "templates", of: .guild, .made(at: "t.created_at"), key: ["guild_id", "code"],
                taking: ["source", "suspension"])),
        Table(
            "suspended_bots", guild: .cascade, account: .code("ApplicationService.delete"), export: .omitted,
            restore: .restriction("suspended bots", of: .guild, .user("bot_id"))),
        Table("suspension_notices", guild: .cascade, export: .omitted, restore: .backup),
        Table(
            "sponsor_reviews", guild: .expire, account: .run(reviewSponsor), export: .omitted,
            restore: .restriction("pending suspensions", of: .guild, .user)),
        Table(
            "moderator_warnings", guild: .cascade, account: .purge("user_id"), export: .omitted,
            restore: .restriction("holds and warnings", of: .guild, .user)),
        Table(
            "allowed_guilds", guild: .cascade, export: .omitted,
            restore: .grant("guilds whose invites make accounts", of: .guild)),
        Table("guild_safety", guild: .cascade, export: .guild, restore: .restriction("safety settings", of: .guild)),
        Table(
            "moderation_rules", guild: .cascade, account: .shared, export: .guild,
            restore: .restriction("AutoMod rules", of: .guild)),
        Table(
            "new_member_settings", guild: .cascade, export: .guild,
            restore: .restriction("settings for new members", of: .guild)),
        Table("onboarding_responses", guild: .cascade, account: .cascade, export: .person, restore: .backup),
        Table("stage_instances", guild: .cascade, export: .omitted, restore: .backup),
        Table("voice_statuses", guild: .cascade, export: .omitted, restore: .backup),
        Table(
            "retentions", guild: .cascade, export: .omitted,
            restore: .restriction(
                "retention policies", of: .guild,
                .init("t.channel_id = 0 OR \(RestoreRule.Scope.channel)"))),
        Table("application_commands", guild: .cascade, account: .cascade, export: .omitted, restore: .backup),
        Table("command_permissions", guild: .cascade, account: .shared, export: .omitted, restore: .commandPermissions),
        Table(
            "author_claims", guild: .cascade, account: .cascade, export: .omitted,
            restore: .grant("requests for imported authors", of: .guild)),
        Table("proofs", guild: .cascade, export: .omitted, restore: .grant("claim links", of: .guild, taking: nil)),
        Table(
            "bridges", guild: .trigger("forget_moves"), export: .omitted,
            restore: .grant("bridges", of: .guild, taking: ["token"])),
        Table("bridge_remains", guild: .expire, export: .omitted, restore: .backup),
        Table("moves", guild: .trigger("forget_moves"), account: .shared, export: .omitted, restore: .moves),
    ]

    private static let ofAccounts: [Table] = [
        Table(
            "users", account: .run(clearFactor), export: .both, files: .pictures(["avatar", "banner"]), restore: .users),
        Table("logins", account: .run(endLogins), export: .person, restore: .logins),
        Table("refresh_tokens", account: .expire, export: .omitted, restore: .refreshTokens),
        Table("passwords", account: .purge("user_id"), export: .omitted, restore: .passwords),
        Table("password_tries", account: .expire, export: .omitted, restore: .restriction("failed logins")),
        Table(
            "second_factors", account: .purge("user_id"), export: .omitted,
            restore: .current("second factors", of: .user)),
        Table(
            "passkeys", account: .trigger("forget_passkeys"), export: .person, restore: .current("passkeys", of: .user)),
        Table(
            "identities", account: .purge("user_id"), export: .person,
            restore: .current("linked identities", of: .user, key: ["issuer", "subject", "user_id"])),
        Table(
            "home_tokens", account: .trigger("forget_home_token"), export: .omitted,
            restore: .current("home servers' tokens", of: .within("identities", "issuer", "subject"))),
        Table(
            "remotes", account: .purge("user_id"), export: .person,
            restore: .grant("remote servers", of: .user, .made(at: "t.created_at"), taking: nil)),
        Table(
            "remote_logins", account: .run(revokeRemoteLogins), export: .omitted,
            restore: .restriction("logins on remote servers")),
        Table(
            "home_logins", account: .purge("user_id"), export: .omitted,
            restore: .grant("logins through home servers", taking: nil)),
        Table(
            "former_identities", account: .expire, export: .omitted,
            restore: .restriction("unlinked identities", of: .user)),
        Table("reserved_usernames", account: .expire, export: .omitted, restore: .restriction("reserved usernames")),
        Table(
            "verified_emails", account: .purge("user_id"), export: .omitted,
            restore: .current("verified email addresses", of: .user, key: ["user_id", "email"])),
        Table(
            "account_tickets", account: .run("DELETE FROM account_tickets WHERE holder = $1::text"), export: .omitted,
            restore: .grant("links in emails", taking: nil)),
        Table(
            "calendar_feeds", account: .purge("user_id"), export: .omitted,
            restore: .current("calendar links", of: .user)),
        Table(
            "stream_keys", guild: .trigger("forget_stream_keys"), account: .purge("user_id"), export: .omitted,
            restore: .grant("stream keys", key: ["login_id", "digest"])),
        Table(
            "user_settings", guild: .keep("only the person edits them"), account: .purge("user_id"), export: .person,
            restore: .current("people's settings", of: .user)),
        Table(
            "keywords", account: .purge("user_id"), export: .omitted, restore: .current("people's keywords", of: .user)),
        Table(
            "relationships", account: .purge("user_id"), export: .person,
            restore: .current("friends and blocks", of: .user, .user("other_id"))),
        Table("dm_members", account: .purge("user_id"), export: .person, restore: .follows),
        Table("dm_heads", guild: .cascade, export: .omitted, restore: .backup),
        Table("dm_pairs", account: .shared, export: .omitted, restore: .backup),
        Table("last_seen", account: .code("Statement.forgetRecentCopies"), export: .omitted, restore: .backup),
        Table(
            "scheduled_messages", guild: .orphaned, account: .purge("user_id"), export: .person,
            files: .keys(scheduledFiles), restore: .scheduledMessages),
        Table("pending_reminders", guild: .expire, account: .purge("user_id"), export: .omitted, restore: .backup),
        Table("reminder_pushes", guild: .cascade, account: .cascade, export: .omitted, restore: .backup),
        Table("orphaned_entries", guild: .expire, account: .expire, export: .omitted, restore: .backup),
        Table("push_events", guild: .expire, account: .expire, export: .omitted, restore: .backup),
        Table("push_fanouts", guild: .expire, export: .omitted, restore: .backup),
        Table("pending_pushes", guild: .expire, account: .expire, export: .omitted, restore: .backup),
        Table(
            "push_subscriptions", account: .purge("user_id"), export: .omitted,
            restore: .grant("push subscriptions", key: ["login_id", "endpoint"])),
        Table(
            "administrators", account: .purge("user_id"), export: .omitted,
            restore: .grant("administrators", of: .user)),
        Table(
            "account_locks", account: .purge("user_id"), export: .omitted,
            restore: .restriction("account locks", of: .user)),
        Table(
            "file_quotas", account: .purge("user_id"), export: .omitted,
            restore: .restriction("quotas", of: .init("t.user_id = 0 OR \(RestoreRule.Scope.user)"))),
        Table("charged_files", account: .expire, export: .omitted, restore: .backup),
        Table("author_owners", account: .shared, export: .omitted, restore: .backup),
        Table("upload_chunks", account: .cascade, export: .omitted, restore: .backup),
        Table("resumable_uploads", account: .alsoOfBots, export: .omitted, restore: .backup),
        Table("server_notices", account: .purge("user_id"), export: .omitted, restore: .backup),
        Table("account_origins", account: .purge("user_id"), export: .person, restore: .backup),
        Table(
            "guild_creators", account: .purge("user_id"), export: .omitted,
            restore: .grant("people who may create guilds", of: .user)),
        Table("guild_reservations", guild: .expire, account: .expire, export: .omitted, restore: .backup),
        Table(
            "applications", account: .code("Applications.delete"), export: .omitted, files: .pictures(["icon"]),
            restore: .applications),
        Table("bot_tokens", account: .code("Applications.delete"), export: .omitted, restore: .botTokens),
        Table("application_emojis", account: .cascade, export: .omitted, files: .expression, restore: .backup),
        Table(
            "oauth_grants", account: .purge("user_id"), export: .person,
            restore: .grant("authorized apps", of: .user, .made(at: "t.created_at"), taking: ["scopes"])),
        Table(
            "oauth_codes", guild: .expire, account: .cascade, export: .omitted,
            restore: .grant("OAuth2 codes", taking: ["is_used"])),
        Table(
            "oauth_tokens", account: .cascade, export: .omitted,
            restore: .current("OAuth2 tokens", of: .user, .within("oauth_grants", "user_id", "application_id"))),
    ]

    private static let ofServer: [Table] = [
        Table("reports", guild: .keep("evidence"), account: .keep("evidence"), export: .omitted, restore: .backup),
        Table("reported_files", export: .omitted, restore: .backup),
        Table("alert_deliveries", account: .expire, export: .omitted, restore: .backup),
        Table("outbox", guild: .expire, account: .expire, export: .omitted, restore: .backup),
        Table("performed_commands", guild: .expire, account: .expire, export: .omitted, restore: .backup),
        Table("public_changes", guild: .expire, account: .expire, export: .omitted, restore: .backup),
        Table("pending_repairs", guild: .keep("only a name"), export: .omitted, restore: .backup),
        Table("files", guild: .expire, export: .omitted, files: .keys(forwardedFiles), restore: .backup),
        Table("file_copies", guild: .expire, export: .omitted, restore: .backup),
        Table("lost_files", guild: .expire, export: .omitted, restore: .backup),
    ]

    /// These name no guild, account or file in use.
    private static let unrelated: [Table] = [
        Table("schema_migrations", export: .omitted, restore: .backup),
        Table("cluster", export: .omitted, restore: .backup),
        Table("cluster_version", export: .omitted, restore: .backup),
        Table("node_versions", export: .omitted, restore: .backup),
        Table("nodes", export: .omitted, restore: .nodes),
        Table("leases", export: .omitted, restore: .backup),
        Table("lanes", export: .omitted, restore: .backup),
        Table("verdicts", export: .omitted, restore: .backup),
        Table("node_certificates", export: .omitted, restore: .backup),
        Table("join_tokens", export: .omitted, restore: .joinTokens),
        Table("signing_keys", export: .omitted, restore: .current("signing keys")),
        Table("sealing", export: .omitted, restore: .backup),
        Table("push_key", export: .omitted, restore: .backup),
        Table("acme_certificates", export: .omitted, restore: .backup),
        Table("shared_settings", export: .omitted, restore: .settings),
        Table("configured_settings", export: .omitted, restore: .backup),
        Table("server_orders", export: .omitted, restore: .current("announcements and log levels")),
        Table("address_bans", export: .omitted, restore: .restriction("address bans")),
        Table(
            "registrations", export: .omitted,
            restore: RestoreRule("rejected registrations", [.take(nil, where: "n.is_rejected")])),
        Table("web_files", export: .omitted, restore: .backup),
        Table("file_stores", export: .omitted, restore: .backup),
        Table("quarantined_files", export: .omitted, restore: .restriction("quarantined files")),
        Table("last_backup", export: .omitted, restore: .backup),
        Table("message_span_limit", export: .omitted, restore: .backup),
        Table("commit_counts", export: .omitted, restore: .backup),
        Table("rollbacks", export: .omitted, restore: .backup),
        Table("plugins", export: .omitted, restore: .grant("installed plugins", taking: nil)),
        Table("alerts", export: .omitted, restore: .backup),
        Table("system_account", export: .omitted, restore: .backup),
    ]

    private static let clearFactor = "UPDATE users SET mfa_enabled = false WHERE id = $1"
    private static let endLogins = "UPDATE logins SET ended_at = now() WHERE user_id = $1 AND ended_at IS NULL"
    private static let forgetClaims = "UPDATE imported_authors SET is_forgotten = true WHERE claimed_by = $1"
    private static let deleteReceipts =
        "DELETE FROM receipts WHERE user_id = $1 AND channel_id = ANY (ARRAY(SELECT channel_id FROM dm_members WHERE user_id = $1))"
    private static let withdrawPosts =
        "UPDATE plugin_posts SET is_withdrawn = true, due = coalesce(due, now()), user_id = NULL WHERE user_id = $1"
    private static let revokeRemoteLogins =
        "UPDATE remote_logins SET user_id = NULL, is_revoked = true, ended_at = now(), due = now() WHERE user_id = $1"
    private static let reviewSponsor = """
        INSERT INTO sponsor_reviews AS r (guild_id, user_id) SELECT guild_id, user_id FROM members WHERE user_id = $1 \
        UNION SELECT guild_id, sponsor_id FROM sponsored_items WHERE sponsor_id = $1 \
        ON CONFLICT (user_id, guild_id) DO UPDATE SET revision = r.revision + 1, due = now()
        """
    private static let scheduledFiles =
        "SELECT key FROM scheduled_uploads JOIN files ON name = id::text WHERE key IS NOT NULL"
    private static let forwardedFiles =
        "SELECT key FROM files WHERE is_left AND holds > 0 AND removal = 0 AND key LIKE 'attachments/%'"
}

extension Table.Deletion {
    fileprivate static let shared = keep("they belong to a guild or a conversation")
    /// Bots have such rows too, and a bot is deleted in many ways.
    fileprivate static let alsoOfBots = trigger("forget_account")
    fileprivate static let onLeaving = code("the person's departure")
    static let orphaned = code("OrphanedEntries")
}
