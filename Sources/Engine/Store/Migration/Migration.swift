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

    /// - Parameter oldestReader: the step before this one unless said otherwise.
    init(_ number: Int, _ name: String, _ sql: [UInt8], oldestReader: Int? = nil) {
        self.number = number
        self.oldestReader = oldestReader ?? number - 1
        self.name = name
        self.sql = sql
    }

    /// Every step that this version knows: the files of the folder `Migrations`, in order.
    public static let all: [Migration] = [
        Migration(1, "cluster", PackageResources._001_cluster_sql),
        Migration(2, "accounts", PackageResources._002_accounts_sql),
        Migration(3, "guilds", PackageResources._003_guilds_sql),
        Migration(4, "messages", PackageResources._004_messages_sql),
        Migration(5, "people", PackageResources._005_people_sql),
        Migration(6, "membership", PackageResources._006_membership_sql),
        Migration(7, "guild_version", PackageResources._007_guild_version_sql),
        Migration(8, "join", PackageResources._008_join_sql),
        Migration(9, "performed_commands", PackageResources._009_performed_commands_sql),
        Migration(10, "closed_after", PackageResources._010_closed_after_sql),
        Migration(11, "void_index", PackageResources._011_void_index_sql),
        Migration(12, "web_files", PackageResources._012_web_files_sql),
        Migration(13, "emojis", PackageResources._013_emojis_sql, oldestReader: 11),
        Migration(14, "members", PackageResources._014_members_sql, oldestReader: 11),
        Migration(15, "files", PackageResources._015_files_sql, oldestReader: 11),
        Migration(16, "reactions_and_pins", PackageResources._016_reactions_and_pins_sql, oldestReader: 11),
        Migration(17, "refresh", PackageResources._017_refresh_sql, oldestReader: 11),
        Migration(18, "shared_settings", PackageResources._018_shared_settings_sql, oldestReader: 11),
        Migration(19, "file_copies", PackageResources._019_file_copies_sql, oldestReader: 11),
        Migration(20, "webhooks_and_polls", PackageResources._020_webhooks_and_polls_sql, oldestReader: 11),
        Migration(21, "commands", PackageResources._021_commands_sql, oldestReader: 11),
        Migration(22, "threads_and_safety", PackageResources._022_threads_and_safety_sql, oldestReader: 11),
        Migration(23, "groups_and_accounts", PackageResources._023_groups_and_accounts_sql, oldestReader: 11),
        Migration(24, "search", PackageResources._024_search_sql, oldestReader: 11),
        Migration(25, "imports", PackageResources._025_imports_sql, oldestReader: 11),
        Migration(26, "administration", PackageResources._026_administration_sql, oldestReader: 11),
        Migration(27, "voice", PackageResources._027_voice_sql, oldestReader: 11),
        Migration(28, "quarantine", PackageResources._028_quarantine_sql, oldestReader: 11),
        Migration(29, "deletion", PackageResources._029_deletion_sql, oldestReader: 11),
        Migration(30, "quotas", PackageResources._030_quotas_sql, oldestReader: 11),
        Migration(31, "word_forms", PackageResources._031_word_forms_sql, oldestReader: 11),
        Migration(32, "inbox", PackageResources._032_inbox_sql, oldestReader: 11),
        Migration(33, "stickers_and_gifs", PackageResources._033_stickers_and_gifs_sql, oldestReader: 11),
        Migration(
            34, "thread_defaults_and_filters", PackageResources._034_thread_defaults_and_filters_sql, oldestReader: 11),
        Migration(35, "oauth2", PackageResources._035_oauth2_sql, oldestReader: 11),
        Migration(36, "emoji_and_incidents", PackageResources._036_emoji_and_incidents_sql, oldestReader: 11),
        Migration(37, "later", PackageResources._037_later_sql, oldestReader: 11),
        Migration(38, "announcements", PackageResources._038_announcements_sql, oldestReader: 11),
        Migration(39, "scheduled_events", PackageResources._039_scheduled_events_sql, oldestReader: 11),
        Migration(40, "forums", PackageResources._040_forums_sql, oldestReader: 11),
        Migration(41, "new_members", PackageResources._041_new_members_sql, oldestReader: 11),
        Migration(42, "public_pages", PackageResources._042_public_pages_sql, oldestReader: 11),
        Migration(43, "moving", PackageResources._043_moving_sql, oldestReader: 11),
        Migration(44, "soundboard", PackageResources._044_soundboard_sql, oldestReader: 11),
        Migration(45, "sealing", PackageResources._045_sealing_sql, oldestReader: 11),
        Migration(46, "acme", PackageResources._046_acme_sql, oldestReader: 11),
        Migration(47, "passkeys_and_approval", PackageResources._047_passkeys_and_approval_sql, oldestReader: 11),
        Migration(48, "retention", PackageResources._048_retention_sql, oldestReader: 11),
        Migration(49, "partition_lock", PackageResources._049_partition_lock_sql, oldestReader: 11),
        Migration(50, "derived", PackageResources._050_derived_sql, oldestReader: 11),
        Migration(51, "active_conversations", PackageResources._051_active_conversations_sql, oldestReader: 11),
        Migration(52, "history_indexes", PackageResources._052_history_indexes_sql, oldestReader: 11),
        Migration(53, "archived_threads", PackageResources._053_archived_threads_sql, oldestReader: 11),
        Migration(54, "cleanup", PackageResources._054_cleanup_sql, oldestReader: 11),
        Migration(55, "bot_requests", PackageResources._055_bot_requests_sql, oldestReader: 11),
        Migration(56, "orphaned_entries", PackageResources._056_orphaned_entries_sql, oldestReader: 11),
        Migration(57, "member_invites", PackageResources._057_member_invites_sql, oldestReader: 11),
        Migration(58, "mention_periods", PackageResources._058_mention_periods_sql, oldestReader: 11),
        Migration(59, "role_periods", PackageResources._059_role_periods_sql, oldestReader: 11),
        Migration(60, "pairs_by_user", PackageResources._060_pairs_by_user_sql, oldestReader: 11),
        Migration(61, "voice_statuses", PackageResources._061_voice_statuses_sql, oldestReader: 11),
        Migration(62, "bridge_status", PackageResources._062_bridge_status_sql, oldestReader: 11),
        Migration(63, "move_checks", PackageResources._063_move_checks_sql, oldestReader: 11),
        Migration(64, "application_tags", PackageResources._064_application_tags_sql, oldestReader: 11),
        Migration(65, "bridge_retries", PackageResources._065_bridge_retries_sql, oldestReader: 11),
        Migration(66, "homes", PackageResources._066_homes_sql, oldestReader: 11),
        Migration(67, "personal_tokens", PackageResources._067_personal_tokens_sql, oldestReader: 11),
        Migration(68, "pending_home_tokens", PackageResources._068_pending_home_tokens_sql, oldestReader: 11),
    ]
}
