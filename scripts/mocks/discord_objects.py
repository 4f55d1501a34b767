"""Completes the short objects that tests write with the fields that Discord's OpenAPI description requires."""
from datetime import datetime, timezone

from mocks.discord_http import Json

TRIGGER_METADATA: dict[int, Json] = {
    1: {"keyword_filter": [], "regex_patterns": [], "allow_list": []}, 4: {"presets": [], "allow_list": []},
    5: {"mention_total_limit": 20, "mention_raid_protection_enabled": False}, 6: {"keyword_filter": [], "regex_patterns": [], "allow_list": []}}


def moment(snowflake: int) -> str:
    return datetime.fromtimestamp(((snowflake >> 22) + 1_420_070_400_000) / 1000, timezone.utc).isoformat()


def nulls(names: str) -> Json:
    return dict.fromkeys(names.split())


def without(short: Json, *names: str) -> Json:
    return {name: value for name, value in short.items() if name not in names}


def user(short: Json) -> Json:
    return {"avatar": None, "global_name": None, "primary_guild": None, "discriminator": "0", "public_flags": 0, "flags": 0} | short


def member(short: Json) -> Json:
    return (nulls("avatar banner communication_disabled_until nick premium_since")
            | {"flags": 0, "joined_at": moment(int(short["user"]["id"])), "pending": False, "mute": False, "deaf": False}
            | short | {"user": user(short["user"])})


def ban(short: Json) -> Json:
    return {"user": user(short["user"]), "reason": short.get("reason")}


def role(short: Json) -> Json:
    colors = {"primary_color": short.get("color", 0), "secondary_color": None, "tertiary_color": None}
    return nulls("icon unicode_emoji") | {"color": 0, "colors": colors, "hoist": False, "managed": False, "mentionable": False, "flags": 0} | short


def guild(short: Json) -> Json:
    usual = nulls("description home_header splash discovery_splash banner application_id afk_channel_id system_channel_id widget_channel_id max_presences "
                  "vanity_url_code rules_channel_id safety_alerts_channel_id public_updates_channel_id incidents_data") | {
        "region": "deprecated", "afk_timeout": 300, "system_channel_flags": 0, "widget_enabled": False, "verification_level": 0, "mfa_level": 0,
        "default_message_notifications": 0, "explicit_content_filter": 0, "max_members": 500_000, "max_stage_video_channel_users": 50, "nsfw": False,
        "max_video_channel_users": 25, "premium_tier": 0, "premium_subscription_count": 0, "preferred_locale": "en-US", "nsfw_level": 0,
        "premium_progress_bar_enabled": False}
    emoji = {"roles": [], "require_colons": True, "managed": False, "animated": False, "available": True}
    sticker = {"type": 2, "tags": "", "description": None, "available": True, "guild_id": short["id"]}
    return usual | short | {"roles": [role(one) for one in short["roles"]], "emojis": [emoji | one for one in short["emojis"]],
                            "stickers": [sticker | one for one in short["stickers"]]}


def channel(short: Json, guild: Json, messages: int) -> Json:
    whole = {"flags": 0, "guild_id": guild["id"]} | short
    if "thread_metadata" not in short:
        return whole
    counts = {"message_count": messages, "total_message_sent": messages, "member_count": len(short.get("member_ids", []))}
    return {"owner_id": guild["owner_id"]} | counts | without(whole, "position", "permission_overwrites", "member_ids")


def reaction(short: Json) -> Json:
    return {"count_details": {"burst": 0, "normal": short["count"]}, "burst_colors": [], "me_burst": False, "me": False} | without(short, "users")


def content(short: Json, timestamp: str) -> Json:
    """What a message shares with the snapshot in a forward."""
    whole: Json = {"type": 0, "content": "", "attachments": [], "mention_roles": [], "flags": 0, "components": [], "timestamp": timestamp,
             "edited_timestamp": None} | short
    if "sticker_items" in short:
        whole["sticker_items"] = [{key: one[key] for key in ("id", "name", "format_type")} for one in short["sticker_items"]]
    return whole | {"mentions": [user(one) for one in short.get("mentions", [])], "embeds": [{"type": "rich"} | one for one in short.get("embeds", [])]}


def message(short: Json, channel: str) -> Json:
    whole: Json = {"channel_id": channel, "mention_everyone": False, "tts": False} | content(short, short["timestamp"]) | {"author": user(short["author"])}
    if reactions := whole.pop("reactions", None):
        whole["reactions"] = [reaction(one) for one in reactions]
    if "message_reference" in short:
        whole["message_reference"] = {"type": 0, "channel_id": channel} | short["message_reference"]
    if "message_snapshots" in short:
        whole["message_snapshots"] = [{"message": content(one["message"], short["timestamp"])} for one in short["message_snapshots"]]
    return without(whole, "pinned_at", "allowed_mentions")


def rule(short: Json, guild: Json) -> Json:
    return {"guild_id": guild["id"], "creator_id": guild["owner_id"], "exempt_roles": [], "exempt_channels": []} | short | {
        "actions": [{"metadata": {}} | one for one in short["actions"]],
        "trigger_metadata": TRIGGER_METADATA.get(short["trigger_type"], {}) | short.get("trigger_metadata", {})}


def event(short: Json, guild: Json) -> Json:
    whole: Json = nulls("description channel_id creator_id image scheduled_end_time entity_id entity_metadata recurrence_rule") | {
        "guild_id": guild["id"], "status": 1, "privacy_level": 2} | short
    if repeats := whole["recurrence_rule"]:
        whole["recurrence_rule"] = nulls("end by_weekday by_n_weekday by_month by_month_day by_year_day count") | {
            "start": short["scheduled_start_time"], "interval": 1} | repeats
    exception = nulls("scheduled_start_time scheduled_end_time") | {"event_id": short["id"], "is_canceled": False}
    return whole | {"guild_scheduled_event_exceptions": [exception | one for one in short.get("guild_scheduled_event_exceptions", [])]}


def template(short: Json, guild: Json) -> Json:
    source, made = short["serialized_source_guild"], moment(int(guild["id"]))
    settings = nulls("description region afk_channel_id system_channel_id") | {
        "verification_level": 0, "default_message_notifications": 0, "explicit_content_filter": 0, "preferred_locale": "en-US", "afk_timeout": 300,
        "system_channel_flags": 0}
    channel = nulls("position topic parent_id default_auto_archive_duration available_tags default_reaction_emoji default_thread_rate_limit_per_user "
                    "default_sort_order default_forum_layout default_tag_setting theme_color") | {
        "bitrate": 64_000, "user_limit": 0, "nsfw": False, "rate_limit_per_user": 0, "permission_overwrites": [], "template": ""}
    parts = {"roles": [without(role(one), "managed", "flags") for one in source["roles"]], "channels": [channel | one for one in source["channels"]]}
    usual = nulls("description creator is_dirty") | {
        "usage_count": 0, "creator_id": guild["owner_id"], "created_at": made, "updated_at": made, "source_guild_id": guild["id"]}
    return usual | short | {"serialized_source_guild": settings | source | parts}


def application(id: str, flags: int = 0) -> Json:
    return {"id": id, "name": "Mover", "icon": None, "description": "", "type": None, "verify_key": "0" * 64, "flags": flags, "flags_new": str(flags)}


def own_application(bot: Json, flags: int) -> Json:
    return application(bot["id"], flags) | nulls("interactions_endpoint_url role_connections_verification_url team") | {
        "redirect_uris": [], "owner": user(bot), "approximate_guild_count": 1, "approximate_user_install_count": 0,
        "approximate_user_authorization_count": 0, "explicit_content_filter": 0, "eligible_oauth2_scopes": []}
