import CEmbedded

/// One numbered step of the schema, embedded in the program. Once released, a step is never changed: the next one
/// corrects it. Steps expand first and contract a release later, so that two versions of a node can run side by side.
public struct Migration: Sendable {
    /// Counts from 1, without gaps.
    public let number: Int
    /// The migration's topic; the rest of the file's name.
    public let name: String
    /// The SQL text in UTF-8.
    let sql: [UInt8]
    /// A program that knows the steps up to this one works on a database that has this step: a step that only expands names
    /// the one before it, one that contracts the step from which on nobody uses what it takes away (I10).
    let oldestReader: Int

    /// - Parameter sql: the embedded file with this number unless said otherwise.
    /// - Parameter oldestReader: the step before this one unless said otherwise.
    init(_ number: Int, _ name: String, _ sql: [UInt8]? = nil, oldestReader: Int? = nil) {
        self.number = number
        self.oldestReader = oldestReader ?? number - 1
        self.name = name
        self.sql = sql ?? Array(String(cString: flux_migration(number)).utf8)
    }

    /// Every step that this version knows: the files of the folder `Migrations`, in order.
    public static let all: [Migration] = [
        Migration(1, "cluster"),
        Migration(2, "accounts"),
        Migration(3, "guilds"),
        Migration(4, "messages"),
        Migration(5, "people"),
        Migration(6, "membership"),
        Migration(7, "guild_version"),
        Migration(8, "join"),
        Migration(9, "performed_commands"),
        Migration(10, "closed_after"),
        Migration(11, "void_index"),
        Migration(12, "web_files"),
        Migration(13, "emojis", oldestReader: 11),
        Migration(14, "members", oldestReader: 11),
        Migration(15, "files", oldestReader: 11),
        Migration(16, "reactions_and_pins", oldestReader: 11),
        Migration(17, "refresh", oldestReader: 11),
        Migration(18, "shared_settings", oldestReader: 11),
        Migration(19, "file_copies", oldestReader: 11),
        Migration(20, "webhooks_and_polls", oldestReader: 11),
        Migration(21, "commands", oldestReader: 11),
        Migration(22, "threads_and_safety", oldestReader: 11),
        Migration(23, "groups_and_accounts", oldestReader: 11),
        Migration(24, "search", oldestReader: 11),
        Migration(25, "imports", oldestReader: 11),
        Migration(26, "administration", oldestReader: 11),
        Migration(27, "voice", oldestReader: 11),
        Migration(28, "quarantine", oldestReader: 11),
        Migration(29, "deletion", oldestReader: 11),
        Migration(30, "quotas", oldestReader: 11),
        Migration(31, "word_forms", oldestReader: 11),
        Migration(32, "inbox", oldestReader: 11),
        Migration(33, "stickers_and_gifs", oldestReader: 11),
        Migration(34, "thread_defaults_and_filters", oldestReader: 11),
        Migration(35, "oauth2", oldestReader: 11),
        Migration(36, "emoji_and_incidents", oldestReader: 11),
        Migration(37, "later", oldestReader: 11),
        Migration(38, "announcements", oldestReader: 11),
        Migration(39, "scheduled_events", oldestReader: 11),
        Migration(40, "forums", oldestReader: 11),
        Migration(41, "new_members", oldestReader: 11),
        Migration(42, "public_pages", oldestReader: 11),
        Migration(43, "moving", oldestReader: 11),
        Migration(44, "soundboard", oldestReader: 11),
        Migration(45, "sealing", oldestReader: 11),
        Migration(46, "acme", oldestReader: 11),
        Migration(47, "passkeys_and_approval", oldestReader: 11),
        Migration(48, "retention", oldestReader: 11),
        Migration(49, "partition_lock", oldestReader: 11),
        Migration(50, "derived", oldestReader: 11),
        Migration(51, "active_conversations", oldestReader: 11),
        Migration(52, "history_indexes", oldestReader: 11),
        Migration(53, "archived_threads", oldestReader: 11),
        Migration(54, "cleanup", oldestReader: 11),
        Migration(55, "bot_requests", oldestReader: 11),
        Migration(56, "orphaned_entries", oldestReader: 11),
        Migration(57, "member_invites", oldestReader: 11),
        Migration(58, "mention_periods", oldestReader: 11),
        Migration(59, "role_periods", oldestReader: 11),
        Migration(60, "pairs_by_user", oldestReader: 11),
        Migration(61, "voice_statuses", oldestReader: 11),
        Migration(62, "bridge_status", oldestReader: 11),
        Migration(63, "move_checks", oldestReader: 11),
        Migration(64, "application_tags", oldestReader: 11),
        Migration(65, "bridge_retries", oldestReader: 11),
        Migration(66, "homes", oldestReader: 11),
        Migration(67, "personal_tokens", oldestReader: 11),
        Migration(68, "pending_home_tokens", oldestReader: 11),
        Migration(69, "raids_and_blocks", oldestReader: 11),
        Migration(70, "pin_cursors", oldestReader: 11),
        Migration(71, "worker_ids", oldestReader: 11),
        Migration(72, "token_limits", oldestReader: 11),
        Migration(73, "derived_logins", oldestReader: 11),
        Migration(74, "rings", oldestReader: 11),
        Migration(75, "lost_files_and_tokens", oldestReader: 11),
        Migration(76, "one_history", oldestReader: 11),
        Migration(77, "voice_activity", oldestReader: 11),
        Migration(78, "pending_pushes", oldestReader: 11),
        Migration(79, "resumable_uploads", oldestReader: 11),
        Migration(80, "manual_acks", oldestReader: 11),
        Migration(81, "page_reads", oldestReader: 11),
        Migration(82, "plugins", oldestReader: 11),
        Migration(83, "origins_and_writers", oldestReader: 11),
        Migration(84, "plugin_roles", oldestReader: 11),
        Migration(85, "alerts", oldestReader: 11),
        Migration(86, "occupied_future", oldestReader: 11),
        Migration(87, "dm_heads", oldestReader: 11),
        Migration(88, "search_words", oldestReader: 11),
    ]
}
