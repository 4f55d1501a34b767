#include "embedded.h"

#include <string.h>

#pragma clang diagnostic ignored "-Wc23-extensions"

// In order, each followed by a NUL. An empty text ends the list.
static const unsigned char migrations[] = {
#embed "../../Engine/Store/Migrations/0001_cluster.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0002_accounts.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0003_guilds.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0004_messages.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0005_people.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0006_membership.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0007_guild_version.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0008_join.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0009_performed_commands.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0010_closed_after.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0011_void_index.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0012_web_files.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0013_emojis.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0014_members.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0015_files.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0016_reactions_and_pins.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0017_refresh.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0018_shared_settings.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0019_file_copies.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0020_webhooks_and_polls.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0021_commands.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0022_threads_and_safety.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0023_groups_and_accounts.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0024_search.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0025_imports.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0026_administration.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0027_voice.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0028_quarantine.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0029_deletion.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0030_quotas.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0031_word_forms.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0032_inbox.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0033_stickers_and_gifs.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0034_thread_defaults_and_filters.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0035_oauth2.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0036_emoji_and_incidents.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0037_later.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0038_announcements.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0039_scheduled_events.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0040_forums.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0041_new_members.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0042_public_pages.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0043_moving.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0044_soundboard.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0045_sealing.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0046_acme.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0047_passkeys_and_approval.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0048_retention.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0049_partition_lock.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0050_derived.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0051_active_conversations.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0052_history_indexes.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0053_archived_threads.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0054_cleanup.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0055_bot_requests.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0056_orphaned_entries.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0057_member_invites.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0058_mention_periods.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0059_role_periods.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0060_pairs_by_user.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0061_voice_statuses.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0062_bridge_status.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0063_move_checks.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0064_application_tags.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0065_bridge_retries.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0066_homes.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0067_personal_tokens.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0068_pending_home_tokens.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0069_raids_and_blocks.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0070_pin_cursors.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0071_worker_ids.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0072_token_limits.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0073_derived_logins.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0074_rings.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0075_lost_files_and_tokens.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0076_one_history.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0077_voice_activity.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0078_pending_pushes.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0079_resumable_uploads.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0080_manual_acks.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0081_page_reads.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0082_plugins.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0083_origins_and_writers.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0084_plugin_roles.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0085_alerts.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0086_occupied_future.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0087_dm_heads.sql" suffix(, 0,)
#embed "../../Engine/Store/Migrations/0088_search_words.sql" suffix(, 0,)
    0,
};

const char *flux_migration(long number) {
    const char *sql = (const char *)migrations;
    // Safe: it stops at the empty text, which is the array's last byte.
    for (; number != 1 && *sql; number--) sql += strlen(sql) + 1;
    return sql;
}

const char *const flux_html_entities = (const char *)(const unsigned char[]){
#embed "../../Node/API/Features/Previews/Resources/html_entities.txt" suffix(, 0)
};

const char *const flux_slack_emoji = (const char *)(const unsigned char[]){
#embed "../../Node/Data/Slack/Resources/slack_emoji.txt" suffix(, 0)
};

const char *const flux_preload_source = (const char *)(const unsigned char[]){
#embed "../../Node/BotRun/Preload/preload.c" suffix(, 0)
};
