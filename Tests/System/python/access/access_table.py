"""Who may use each opcode, and who gets each event. The routes have their entries beside their features' tests."""
from entries import Try, of_route
from entries.places import CHANNELS, CHATS, GROUP, GUILD, HISTORY, STAFF, STAGE, TEXT, VIEW, VOICE, WRITE
from entries.samples import SAY
from entries.table import ENTRIES

JOIN = {"guild_id": "{host}", "channel_id": "{channel}", "self_mute": False, "self_deaf": False}
GUILD_COMMANDS = "/applications/{application}/guilds/{guild}/commands"

OPCODES = {
    4: [Try([GROUP, STAGE], WRITE, JOIN, answer="VOICE_SERVER_UPDATE.*{channel}"),
        Try(VOICE, WRITE, JOIN | {"self_stream": True}, answer="VOICE_SERVER_UPDATE.*{channel}")],
    103: [Try(CHATS, HISTORY, {"type": kind, "channel_id": "{channel}", "after_seq": 0, "nonce": kind + "{channel}"},
              answer=f'op:104 ."nonce": "{kind}{{channel}}", "status": 200') for kind in ("messages", "events")],
    100: [Try(CHATS, WRITE, {**SAY, "channel_id": "{channel}", "nonce": "n"}, answer='op:101.*{channel}.*"seq"')],
    8: [Try(GUILD, VIEW, {"guild_id": "{guild}", "query": "", "limit": 0}, answer="GUILD_MEMBERS_CHUNK.*{user}")],
    31: [Try(GUILD, VIEW, {"guild_ids": ["{guild}"]}, answer="SOUNDBOARD_SOUNDS.*{guild}")],
    43: [Try(GUILD, VIEW, {"guild_id": "{guild}", "fields": ["status"]}, answer="CHANNEL_INFO.*{guild}")],
}

TRIES = sorted([*(one for number, tries in OPCODES.items() for one in of_route(number, tries)),
                *(one for entry in ENTRIES.values() if isinstance(entry.access, list) for one in entry.access)], key=lambda one: one.turn)

# What each event needs in the places whose ids it holds, or in all of them if it has no data. One of the tries, or Scene.cause_events, must cause it.
EVENTS = [
    ([GUILD], VIEW, """GUILD_CREATE GUILD_UPDATE GUILD_DELETE GUILD_ROLE_CREATE GUILD_ROLE_UPDATE GUILD_ROLE_DELETE GUILD_MEMBER_ADD
        GUILD_MEMBER_UPDATE GUILD_MEMBER_REMOVE GUILD_MEMBERS_CHUNK GUILD_BAN_ADD GUILD_BAN_REMOVE GUILD_EMOJIS_UPDATE PRESENCE_UPDATE
        GUILD_STICKERS_UPDATE SOUNDBOARD_SOUNDS GUILD_INTEGRATIONS_UPDATE GUILD_SOUNDBOARD_SOUND_CREATE GUILD_SOUNDBOARD_SOUND_UPDATE
        GUILD_SOUNDBOARD_SOUND_DELETE GUILD_MEMBERS_REFRESH"""),
    ([GUILD], STAFF, """GUILD_AUDIT_LOG_ENTRY_CREATE AUTO_MODERATION_RULE_CREATE AUTO_MODERATION_RULE_UPDATE
        AUTO_MODERATION_RULE_DELETE AUTO_MODERATION_ACTION_EXECUTION REPORT_UPDATE INTEGRATION_CREATE INTEGRATION_DELETE"""),
    ([GUILD, *CHANNELS], VIEW, """CHANNEL_CREATE CHANNEL_UPDATE CHANNEL_DELETE CHANNEL_PINS_UPDATE CHANNEL_RECIPIENT_ADD
        CHANNEL_RECIPIENT_REMOVE MESSAGE_CREATE MESSAGE_UPDATE MESSAGE_DELETE MESSAGE_DELETE_BULK MESSAGE_REACTION_ADD
        MESSAGE_REACTION_REMOVE MESSAGE_REACTION_REMOVE_ALL MESSAGE_REACTION_REMOVE_EMOJI MESSAGE_POLL_VOTE_ADD MESSAGE_POLL_VOTE_REMOVE
        TYPING_START THREAD_CREATE THREAD_UPDATE THREAD_DELETE THREAD_LIST_SYNC THREAD_MEMBER_UPDATE THREAD_MEMBERS_UPDATE WEBHOOKS_UPDATE
        VOICE_STATE_UPDATE VOICE_SERVER_UPDATE CALL_CREATE CALL_UPDATE CALL_DELETE STAGE_INSTANCE_CREATE STAGE_INSTANCE_UPDATE
        STAGE_INSTANCE_DELETE CHANNEL_INFO WATCH_ACK CHANNEL_UNREAD MENTIONS_UPDATE MEMBER_LIST_UPDATE CHANNEL_HISTORY_UPDATE
        VOICE_CHANNEL_EFFECT_SEND VOICE_CHANNEL_STATUS_UPDATE POST_STATE_UPDATE"""),
    ([GUILD, VOICE], VIEW, """GUILD_SCHEDULED_EVENT_CREATE GUILD_SCHEDULED_EVENT_UPDATE GUILD_SCHEDULED_EVENT_DELETE
        GUILD_SCHEDULED_EVENT_USER_ADD GUILD_SCHEDULED_EVENT_USER_REMOVE"""),
    ([GUILD], STAFF, "GUILD_JOIN_REQUEST_CREATE GUILD_JOIN_REQUEST_UPDATE GUILD_JOIN_REQUEST_DELETE GUILD_SAFETY_UPDATE"),
    ([GUILD], STAFF, "GUILD_UNDO_UPDATE GUILD_DELETED_ITEMS_UPDATE GUILD_SUSPENSIONS_UPDATE"),
    ([TEXT], HISTORY, "KEYWORD_HITS_UPDATE"),
    ([GUILD, *CHANNELS], {"block"}, "READ_RECEIPT"),
    ([GUILD, *CHANNELS], STAFF, "INVITE_CREATE INVITE_DELETE"),
]

# The routes that each OAuth2 scope opens, beside GET /oauth2/@me. All others refuse an application's token.
SCOPES = {
    "identify": {"GET /users/@me"},
    "connections": {"GET /users/@me/connections"},
    "guilds": {"GET /users/@me/guilds"},
    "guilds.members.read": {"GET /users/@me/guilds/{guild}/member"},
    "applications.commands.update": {
        f"{method} {commands}{one}" for commands in ("/applications/{application}/commands", GUILD_COMMANDS)
        for one, methods in (("", "GET PUT POST"), ("/{command}", "GET PATCH DELETE")) for method in methods.split()},
    **dict.fromkeys(["email", "guilds.join", "applications.commands", "bot", "webhook.incoming"], set()),
}

# The opcodes and events that are not tried, by reason.
EXEMPT = {
    "It concerns only the caller's own account.": """
        RECENT_MENTION_DELETE SAVED_MESSAGE_CREATE SAVED_MESSAGE_DELETE SCHEDULED_MESSAGE_UPDATE REMINDER_CREATE REMINDER_DELETE
        USER_REMOTES_UPDATE USER_UPDATE USER_SETTINGS_UPDATE USER_GUILD_SETTINGS_UPDATE USER_NOTE_UPDATE SESSIONS_REPLACE MESSAGE_ACK
        RELATIONSHIP_ADD RELATIONSHIP_UPDATE RELATIONSHIP_REMOVE USER_DRAFT_UPDATE op:3""",
    "It concerns only the caller's own application.": "APPLICATION_COMMAND_PERMISSIONS_UPDATE",
    "Its announcement is the same for everybody; test_alerts.py tries its alerts as an ordinary person, and after a demotion.": "ANNOUNCEMENT_UPDATE",
    "It answers the caller's own request, which has an entry.": """
        INTERACTION_CREATE INTERACTION_SUCCESS INTERACTION_FAILURE INTERACTION_MODAL_CREATE APPLICATION_COMMAND_AUTOCOMPLETE_RESPONSE
        VOICE_REFUSAL STREAM_REFUSAL op:101 op:104""",
    "It keeps the connection and carries no data of its own.": "op:0 op:1 op:7 op:9 op:10 op:11 op:105",
    "It is ignored.": "op:13 op:37 op:41",
    "test_access.py opens and resumes a session after each loss.": "op:2 op:6 READY RESUMED",
    "It needs a node's death. test_rollback.py tries it with a member who may not view the channel.": "CHANNEL_ROLLBACK",
    "It is itself the news of a block. test_same_state.py tries who gets it.": "READ_RECEIPTS_UPDATE",
    "Scene.watch sends it before and after each loss.": "op:14 op:102",
}
