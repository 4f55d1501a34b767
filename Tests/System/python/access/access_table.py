"""Who may use each route and opcode, and who gets each event. docs/internals/features.md says how to add an entry."""
from dataclasses import dataclass, field

LOSSES = {"kick", "ban", "time-out", "block", "lost role", "demoted", "hidden channel", "no history", "deleted account"}

# What a request needs, as the losses that take it away. Join them with |.
VIEW = set()
HISTORY = {"no history"}
WRITE = {"time-out", "block"}
STAFF = {"time-out", "lost role", "demoted"}


@dataclass(frozen=True, eq=False)
class Place:
    name: str
    closed_by: set  # The losses that take all of it.
    limited_by: set  # The losses that can take a part of it.

    def lost_by(self, need):
        return self.closed_by | (need & self.limited_by)


ANYWHERE = Place("anywhere", {"deleted account"}, LOSSES)
GUILD = Place("guild", {"deleted account", "kick", "ban"}, LOSSES - {"block"})
TEXT, THREAD, VOICE, STAGE, FORUM, POST = (Place(name, GUILD.closed_by | {"lost role", "hidden channel"}, GUILD.limited_by)
                                           for name in ("text", "thread", "voice", "stage", "forum", "post"))
# Nobody is a member of it: they see it by MANAGE_THREADS.
PRIVATE_THREAD = Place("private thread", TEXT.closed_by | {"demoted", "time-out"}, GUILD.limited_by)
DM = Place("DM", {"deleted account"}, {"block"})
GROUP = Place("group", {"deleted account", "kick"}, set())

THREADS = [PRIVATE_THREAD, THREAD]
GUILD_CHATS = [*THREADS, TEXT]
CHATS = [*GUILD_CHATS, DM, GROUP]
CHANNELS = [*CHATS, VOICE, STAGE]


@dataclass(eq=False)
class Entry:
    """A request. In its path, query and body, {name} stands for that attribute of access_scene.Names."""
    route: str | int  # A route of the OpenAPI description, or an opcode.
    need: set
    body: object = None
    query: str = ""
    headers: dict | None = None
    names: dict = field(default_factory=dict)  # Other attributes for the route's segments.
    by: str = "person"  # Or their "bot". With "owner", everybody else is refused.
    filters: bool = False  # It changes nothing shared, and may leave out what is lost instead of refusing.
    answer: str = ""  # Of an opcode: a pattern for the Listener's line that says that it worked.
    places: list = field(default_factory=list)


def entry(route, need, body=None, **options):
    names = {key: options.pop(key) for key in list(options) if key not in Entry.__dataclass_fields__}
    return Entry(route, need, body, names=names, **options)


def at(places, *entries):
    for one in entries:
        one.places = places if isinstance(places, list) else [places]
    return entries


C, G = "/channels/{channel}", "/guilds/{guild}"
M, COMMANDS = C + "/messages/{message}", "/applications/{application}" + G + "/commands"
SAY = {"content": "{secret}"}
COMMAND = {"name": "ping", "description": "Text"}
RULE = {"name": "{staff_secret}", "event_type": 1, "trigger_type": 1, "enabled": True, "actions": [{"type": 1}],
        "trigger_metadata": {"keyword_filter": ["casino"]}}
JOIN = {"guild_id": "{host}", "channel_id": "{channel}", "self_mute": False, "self_deaf": False}
E = G + "/scheduled-events/{event}"

# The member who keeps access makes these in order, so an entry that destroys something stands after those that use it.
ENTRIES = [
    *at(GUILD, entry(f"GET {G}/plugins", STAFF)),
    *at(TEXT,
        entry(f"GET {G}/plugins/{{plugin}}/log", VIEW, by="owner"),
        entry(f"PATCH {G}/plugins/{{plugin}}", STAFF | HISTORY, {"settings": {}}),
        entry(f"DELETE {G}/plugins/{{plugin}}", STAFF | HISTORY)),
    *at(DM,
        entry(f"POST {C}/call/ring", WRITE, {}),
        entry(f"POST {C}/call/stop-ringing", WRITE, {"recipients": ["{owner}"]})),
    *at([GROUP, STAGE], entry(4, WRITE, JOIN, answer="VOICE_SERVER_UPDATE.*{channel}")),
    *at(VOICE, entry(4, WRITE, JOIN | {"self_stream": True}, answer="VOICE_SERVER_UPDATE.*{channel}")),
    *at(VOICE, entry(f"POST {C}/send-soundboard-sound", WRITE, {"sound_id": "{sound}"})),
    *at(VOICE, entry(f"PUT {C}/stream-preview", WRITE, {"image": None})),
    *at([DM, GROUP, STAGE, VOICE], entry(f"GET {C}/stream-previews/{{user}}", WRITE)),
    *at(VOICE, entry(f"PUT {C}/voice-status", STAFF, {"status": "{secret} 2"})),
    *at(CHANNELS, entry(f"GET {C}", VIEW)),
    *at(TEXT, entry(f"GET {C}/threads/active", VIEW)),
    *at(GUILD, entry(f"PUT {G}/retention", VIEW, {"file_seconds": 315_360_000}, by="owner"), entry(f"GET {G}/retention/preview", VIEW, by="owner")),
    *at(TEXT, entry(f"PUT {C}/retention", VIEW, {}, by="owner"), entry(f"DELETE {C}/retention", VIEW, by="owner")),
    *at(GUILD, entry(f"PUT {C}/publication", STAFF, {}, channel="open_news"), entry(f"DELETE {C}/publication", STAFF, channel="open_news")),
    *at(GUILD_CHATS, entry(f"GET {G}/gifs", HISTORY, query="q={gif}", filters=True)),
    *at(CHATS,
        entry(f"GET {C}/messages", HISTORY),
        entry(f"GET {C}/messages/search", HISTORY, query="content=old"),
        entry(f"GET {C}/events", HISTORY, query="after_seq=0"),
        *(entry(103, HISTORY, {"type": kind, "channel_id": "{channel}", "after_seq": 0, "nonce": kind + "{channel}"},
                answer=f'op:104 ."nonce": "{kind}{{channel}}", "status": 200') for kind in ("messages", "events")),
        entry("POST /channels/events", HISTORY, {"channels": [{"id": "{channel}", "after_seq": 0}]}, filters=True),
        entry("GET /channels/last-messages", HISTORY, query="channel_id={channel}", filters=True),
        entry(f"GET {C}/pins", HISTORY),
        entry(f"GET {C}/messages/pins", HISTORY),
        entry(f"GET {M}", HISTORY),
        entry(f"GET {M}/reactions/{{emoji}}", HISTORY, emoji="thumb"),
        entry(f"GET {C}/polls/{{message}}/answers/{{answer}}", HISTORY, message="poll"),
        entry(f"GET {C}/application-command-index", VIEW),
        entry(f"POST {M}/ack", VIEW, {}, filters=True),
        entry("POST /read-states/ack-bulk", VIEW, {"read_states": [{"channel_id": "{channel}", "message_id": "{message}"}]},
              filters=True),
        entry("PUT /users/@me/saved-messages/{channel}/{message}", HISTORY),
        entry("PUT /users/@me/saved-messages/{channel}/{message}", HISTORY, {"due_at": "{tomorrow}"}),
        entry("GET /users/@me/saved-messages", HISTORY, filters=True),
        entry("GET /users/@me/reminders", HISTORY, query="upcoming=true", filters=True),
        entry("POST /users/@me/scheduled-messages", {"time-out"},
              {"channel_id": "{channel}", "content": "later", "scheduled_timestamp": "{tomorrow}"}),
        entry("POST /users/@me/scheduled-messages/{scheduled}/send", WRITE),
        entry(f"POST {M}/reports", HISTORY, {"category": "spam"}),
        entry(f"POST {C}/typing", WRITE),
        entry(f"POST {C}/uploads", {"time-out"}, headers={"Upload-Length": "1"}),
        entry(f"POST {C}/messages", WRITE, SAY),
        entry(f"POST {C}/messages", WRITE | HISTORY, {**SAY, "message_reference": {"message_id": "{message}"}}),
        entry(f"POST {C}/messages", HISTORY, {"message_reference": {"type": 1, "channel_id": "{channel}", "message_id": "{message}"}},
              channel="own_channel"),
        entry(100, WRITE, {**SAY, "channel_id": "{channel}", "nonce": "n"}, answer='op:101.*{channel}.*"seq"'),
        entry(f"PATCH {M}", WRITE, SAY, message="own_message"),
        entry(f"PUT {M}/reactions/{{emoji}}/{{user}}", WRITE | HISTORY, emoji="thumb", user="me"),
        entry(f"DELETE {M}/reactions/{{emoji}}/{{user}}", VIEW, emoji="thumb", user="me"),
        entry(f"PUT {C}/polls/{{message}}/answers/@me", WRITE | HISTORY, {"answer_ids": ["1"]}, message="poll"),
        entry(f"PUT {C}/polls/{{message}}/answers/@me", WRITE | HISTORY, {"answer_ids": []}, message="poll"),
        entry(f"POST {C}/polls/{{message}}/expire", WRITE, message="own_poll"),
        entry(f"DELETE {C}/pins/{{message}}", STAFF | HISTORY),
        entry(f"PUT {C}/pins/{{message}}", WRITE | STAFF | HISTORY),
        entry(f"DELETE {C}/messages/pins/{{message}}", STAFF | HISTORY),
        entry(f"PUT {C}/messages/pins/{{message}}", WRITE | STAFF | HISTORY),
        entry(f"DELETE {M}", VIEW, message="own_message")),
    *at([DM, GROUP], entry(f"GET {C}/receipts", VIEW)),
    *at(GUILD_CHATS,
        entry("POST /interactions", WRITE,
              {"type": 2, "application_id": "{app}", "channel_id": "{channel}", "data": {"id": "{app_command}"}}),
        entry(f"PATCH {M}", STAFF | HISTORY, {"flags": 4}),
        entry(f"DELETE {M}/reactions/{{emoji}}/{{user}}", STAFF, emoji="heart", user="owner"),
        entry(f"DELETE {M}/reactions/{{emoji}}", STAFF, emoji="thumb"),
        entry(f"DELETE {M}/reactions", STAFF),
        entry(f"DELETE {M}", STAFF, message="spare_message"),
        entry(f"POST {C}/messages/bulk-delete", STAFF, {"messages": ["{poll}", "1999999999999999999"]})),
    *at(POST,
        entry(f"GET {C}", VIEW),
        entry(f"GET {M}", HISTORY),
        entry(f"PUT {C}/answer", STAFF | HISTORY, {"message_id": "{message}"}),
        entry(f"DELETE {C}/answer", STAFF),
        entry(f"PATCH {C}", STAFF, {"flags": 2})),
    *at(FORUM,
        entry(f"GET {C}/threads/search", HISTORY),
        entry(f"GET {C}/threads/similar", HISTORY, query="name=old"),
        entry(f"GET {C}/threads/archived/public", HISTORY),
        entry(f"POST {C}/threads", WRITE, {"name": "{secret}", "message": SAY})),
    *at(THREADS,
        entry(f"GET {C}/thread-members", VIEW),
        entry(f"GET {C}/thread-members/{{user}}", VIEW, user="owner"),
        entry(f"POST {C}/thread-members/{{user}}", VIEW, user="me"),
        entry(f"PUT {C}/thread-members/{{user}}", WRITE),
        entry(f"DELETE {C}/thread-members/{{user}}", STAFF),
        entry(f"PATCH {C}", STAFF, {"archived": True}),
        entry(f"PATCH {C}", WRITE, {"archived": False})),
    *at(TEXT,
        entry(f"GET {C}/threads/archived/public", HISTORY),
        entry(f"GET {C}/threads/archived/private", HISTORY | STAFF),
        entry(f"GET {C}/users/@me/threads/archived/private", HISTORY),
        entry(f"POST {C}/threads", WRITE, {"name": "{secret}", "type": 11}),
        entry(f"POST {M}/threads", WRITE | HISTORY, {"name": "{secret}"}),
        entry(f"PATCH {C}", STAFF, {"topic": "{secret}"}),
        entry(f"PATCH {G}/channels", STAFF, [{"id": "{channel}", "parent_id": "{category}"}]),
        entry(f"GET {C}/members/{{user}}/permissions", VIEW, user="me"),
        entry(f"GET {C}/members/{{user}}/permissions", STAFF),
        entry(f"POST {G}/permissions/preview", STAFF, {"channel": {"id": "{channel}", "permission_overwrites": []}}),
        entry(f"PUT {C}/permissions/{{overwrite}}", STAFF, {"type": 1, "allow": "64"}, overwrite="user"),
        entry(f"DELETE {C}/permissions/{{overwrite}}", STAFF, overwrite="user"),
        entry(f"GET {C}/invites", STAFF),
        entry(f"POST {C}/invites", WRITE, {"unique": True}),
        entry(f"GET {C}/webhooks", STAFF),
        entry("POST /oauth2/authorize", STAFF, {"webhook_channel_id": "{channel}"},
              query="client_id={dashboard}&response_type=code&scope=webhook.incoming"),
        entry(f"POST {C}/webhooks", STAFF, {"name": "{secret}"}),
        entry(f"POST {C}/followers", STAFF, {"webhook_channel_id": "{channel}"}, channel="open_news"),
        entry("GET /webhooks/{webhook}", STAFF),
        entry("PATCH /webhooks/{webhook}", STAFF, {"name": "New"}),
        entry("DELETE /webhooks/{webhook}", STAFF),
        entry(f"PATCH {G}/reports/{{report}}", STAFF | HISTORY, {"state": "resolved"})),
    *at(TEXT,
        entry(f"POST {C}/followers", HISTORY, {"webhook_channel_id": "{own_channel}"}, channel="news"),
        entry(f"POST {M}/crosspost", STAFF | HISTORY, channel="news", message="announcement"),
        entry(f"POST {M}/crosspost", WRITE, channel="news", message="own_announcement")),
    *at(DM, entry(f"PUT {C}/recipients/{{user}}", VIEW, user="me")),
    *at([GUILD, VOICE],
        entry(f"GET {G}/scheduled-events", VIEW, filters=True),
        entry("GET /calendars/{feed}/events.ics", VIEW, filters=True),
        *(entry(f"GET {E}{path}", VIEW) for path in ("", "/users", "/users/counts", "/{exception}/users", "/calendar.ics")),
        entry(f"POST {G}/scheduled-events", STAFF, "{new_event}"),
        entry(f"PATCH {E}", STAFF, {"description": "{secret}"}),
        entry(f"PUT {E}/users/@me", WRITE),
        entry(f"DELETE {E}/users/@me", VIEW),
        entry(f"POST {E}/exceptions", STAFF, {"original_scheduled_start_time": "{tomorrow}"}),
        entry(f"PATCH {E}/exceptions/{{exception}}", STAFF, {"is_canceled": True}),
        entry(f"DELETE {E}/exceptions/{{exception}}", STAFF),
        entry(f"DELETE {E}", STAFF)),
    *at(STAGE,
        entry("GET /stage-instances/{channel}", VIEW),
        entry("PATCH /stage-instances/{channel}", STAFF, {"topic": "New"}),
        entry("DELETE /stage-instances/{channel}", STAFF),
        entry("POST /stage-instances", STAFF, {"channel_id": "{channel}", "topic": "{secret}"}),
        entry(f"GET {G}/voice-states/{{user}}", VIEW),
        entry(f"PATCH {G}/voice-states/{{user}}", STAFF, {"channel_id": "{channel}", "suppress": False}),
        entry(f"PATCH {G}/members/{{user}}", STAFF, {"mute": True}),
        entry(f"PATCH {G}/members/{{user}}", STAFF, {"channel_id": None})),
    *at(GROUP,
        entry(f"PATCH {C}", VIEW, {"name": "{secret} 2"}),
        entry(f"PUT {C}/recipients/{{user}}", VIEW, user="friend"),
        entry(f"DELETE {C}/recipients/{{user}}", VIEW, user="friend", by="owner")),
    *at(ANYWHERE,
        entry("GET /users/@me/guilds", VIEW),
        entry("GET /users/@me/channels", VIEW),
        entry("GET /users/@me/mentions", VIEW),
        entry("GET /users/@me/messages/search", VIEW, query="content=old"),
        entry("GET /users/@me/messages/authors", VIEW, query="query=p"),
        entry("GET /users/@me/relationships", VIEW),
        entry("GET /oauth2/authorize", VIEW, query="client_id={app}"),
        entry("GET /users/{user}/profile", VIEW, query="with_mutual_guilds=true&guild_id={guild}", user="owner", filters=True),
        entry("PUT /users/@me/relationships/{user}", {"block"}, {}, user="owner"),
        entry("POST /users/@me/relationships", {"block"}, {"username": "{owner_name}"}),
        entry("POST /users/@me/channels", {"block"}, {"recipients": ["{owner}", "{friend}"]}),
        entry("POST /invites/{code}", {"ban"}, {})),
    *at(GUILD,
        *(entry(f"GET {G}{path}", VIEW) for path in (
            "", "/channels", "/roles", "/members/{user}", "/emojis", "/emojis/{emoji}", "/threads/active",
            "/application-command-index", "/imported-authors", "/author-claims", "/stickers", "/stickers/{sticker}",
            "/soundboard-sounds", "/soundboard-sounds/{sound}",
            "/regions", "/roles/{role}", "/roles/{role}/member-ids", "/roles/member-counts", "/preview")),
        *(entry(f"GET {G}{path}", STAFF) for path in (
            "/bans", "/safety", "/webhooks", "/reports", "/auto-moderation/rules", "/auto-moderation/rules/{rule}",
            "/integrations", "/vanity-url", "/prune", "/members-search", "/bans/search")),
        entry(f"GET {G}/audit-logs", STAFF),
        entry(f"GET {G}/invites", STAFF),
        entry(f"GET {G}/templates", STAFF),
        entry(f"GET {G}/bans/{{user}}", STAFF, user="banned"),
        entry(f"GET {G}/members", VIEW, query="limit=100"),
        entry(f"GET {G}/members/search", VIEW, query="query=p&limit=100"),
        entry(f"GET {G}/messages/search", VIEW, query="content=old"),
        entry("GET /users/@me/guilds/{guild}/member", VIEW),
        entry("GET /users/{user}/profile", VIEW, query="guild_id={guild}"),
        entry("POST /users/{user}/reports", VIEW, {"category": "spam", "guild_id": "{guild}"}),
        entry(8, VIEW, {"guild_id": "{guild}", "query": "", "limit": 0}, answer="GUILD_MEMBERS_CHUNK.*{user}"),
        entry(31, VIEW, {"guild_ids": ["{guild}"]}, answer="SOUNDBOARD_SOUNDS.*{guild}"),
        entry(43, VIEW, {"guild_id": "{guild}", "fields": ["status"]}, answer="CHANNEL_INFO.*{guild}"),
        entry(f"PATCH {G}", STAFF, {"description": "{secret}"}),
        entry(f"POST {G}/channels", STAFF, {"name": "{secret}"}),
        entry(f"POST {G}/roles", STAFF, {"name": "{secret}", "permissions": "0"}),
        entry(f"POST {G}/permissions/preview", STAFF, {"deleted_role_id": "{role}"}),
        entry(f"POST {G}/permissions/view-as", STAFF, {"role_ids": ["{role}"]}),
        entry(f"PATCH {G}/roles", STAFF, [{"id": "{role}", "position": 1}]),
        entry(f"PATCH {G}/roles/{{role}}", STAFF, {"hoist": True}),
        entry(f"PUT {G}/members/{{user}}/roles/{{role}}", STAFF),
        entry(f"DELETE {G}/members/{{user}}/roles/{{role}}", STAFF),
        entry(f"DELETE {G}/roles/{{role}}", STAFF),
        entry(f"PATCH {G}/members/{{user}}", STAFF, {"nick": "New"}),
        entry(f"PATCH {G}/members/{{user}}", WRITE, {"nick": "New"}, user="me"),
        entry(f"PATCH {G}/members/{{user}}", WRITE, {"bio": "New"}, user="me"),
        entry(f"PATCH {G}/members/{{user}}/nick", WRITE, {"nick": "Newer"}, user="me"),
        entry(f"POST {G}/emojis", STAFF, {"name": "{secret}2", "image": "{picture}"}),
        entry(f"PATCH {G}/emojis/{{emoji}}", STAFF, {"name": "renamed"}),
        entry(f"DELETE {G}/emojis/{{emoji}}", STAFF),
        entry("GET /stickers/{sticker}", VIEW),
        entry(f"POST {C}/messages", VIEW, {"sticker_ids": ["{sticker}"]}, channel="own_channel"),
        entry(f"POST {G}/stickers", STAFF, {"name": "{secret}2", "tags": "a", "file": "{picture}"}),
        entry(f"PATCH {G}/stickers/{{sticker}}", STAFF, {"tags": "b"}),
        entry(f"DELETE {G}/stickers/{{sticker}}", STAFF),
        entry(f"POST {G}/soundboard-sounds", STAFF, {"name": "{secret}2", "sound": "{sound_file}"}),
        entry(f"PATCH {G}/soundboard-sounds/{{sound}}", STAFF, {"volume": 0.5}),
        entry(f"DELETE {G}/soundboard-sounds/{{sound}}", STAFF),
        entry(f"POST {G}/auto-moderation/rules", STAFF, RULE),
        entry(f"PATCH {G}/auto-moderation/rules/{{rule}}", STAFF, {"enabled": False}),
        entry(f"DELETE {G}/auto-moderation/rules/{{rule}}", STAFF),
        *(entry(f"GET {G}/{path}", VIEW) for path in ("member-verification", "onboarding", "welcome-screen", "new-member-welcome")),
        entry(f"PATCH {G}/member-verification", STAFF, {"description": "{secret}"}),
        entry(f"PUT {G}/onboarding", STAFF, {"mode": 1}),
        entry(f"PUT {G}/onboarding-responses", WRITE, {"onboarding_responses": ["{option}"]}),
        entry(f"PATCH {G}/welcome-screen", STAFF, {"description": "New"}),
        entry(f"GET {G}/requests", STAFF),
        entry(f"PATCH {G}/requests/{{request}}", STAFF, {"action": "REJECTED"}),
        entry(f"PATCH {G}/safety", STAFF, {"new_member_mentions": 5}),
        entry(f"PUT {G}/lockdown", STAFF, {"joined_within_minutes": 0}),
        entry(f"DELETE {G}/lockdown", STAFF),
        entry(f"PUT {G}/incident-actions", STAFF, {"invites_disabled_until": None}),
        entry(f"POST {G}/prune", STAFF, {}),
        entry("DELETE /invites/{code}", STAFF),
        entry(f"PUT {G}/members/{{user}}", WRITE, {"access_token": "{join_token}"}, user="newcomer", by="bot"),
        entry("POST /oauth2/authorize", STAFF, {"guild_id": "{guild}", "permissions": "0", "authorize": True},
              query="client_id={spare_app}&scope=bot"),
        entry(f"DELETE {G}/integrations/{{integration}}", STAFF, integration="spare_bot"),
        entry(f"GET {COMMANDS}", VIEW, by="bot", filters=True),
        entry(f"GET {COMMANDS}/{{command}}", VIEW, by="bot"),
        entry(f"POST {COMMANDS}", VIEW, {**COMMAND, "name": "pong"}, by="bot"),
        entry(f"PATCH {COMMANDS}/{{command}}", VIEW, {"description": "New"}, by="bot"),
        entry(f"DELETE {COMMANDS}/{{command}}", VIEW, by="bot"),
        entry(f"PUT {COMMANDS}", VIEW, [COMMAND], by="bot"),
        entry(f"GET {COMMANDS}/permissions", STAFF, application="app"),
        entry(f"GET {COMMANDS}/{{command}}/permissions", STAFF, application="app", command="app_command"),
        entry(f"PUT {COMMANDS}/{{command}}/permissions", STAFF, {"permissions": []}, application="app", command="app_command"),
        entry(f"PUT {G}/imported-authors/{{author}}/claims/{{user}}", VIEW, user="me"),
        entry(f"DELETE {G}/imported-authors/{{author}}/claims/{{user}}", VIEW, user="me"),
        entry(f"POST {G}/imported-authors/{{author}}/claims/{{user}}/confirm", VIEW, by="owner"),
        entry(f"POST {G}/author-claims/confirm", VIEW, {"claims": [{"author_id": "{author}", "user_id": "{user}"}]}, by="owner"),
        entry(f"DELETE {G}/imported-authors/{{author}}/claim", VIEW, by="owner"),
        entry(f"GET {G}/import", VIEW, guild="imported"),
        entry(f"PATCH {G}/import", VIEW, {"client_id": "1"}, guild="imported", by="owner"),
        entry(f"GET {G}/bridge", VIEW, by="owner"),
        entry(f"DELETE {G}/bridge", VIEW, by="owner"),
        entry(f"PUT {G}/templates/{{code}}", STAFF, code="template"),
        entry(f"PATCH {G}/templates/{{code}}", STAFF, {"name": "New"}, code="template"),
        entry(f"DELETE {G}/templates/{{code}}", STAFF, code="template"),
        entry(f"POST {G}/templates", STAFF, {"name": "{secret}"}),
        entry(f"DELETE {G}/bans/{{user}}", STAFF, user="banned"),
        entry(f"POST {G}/bulk-ban", STAFF, {"user_ids": ["{banned}"]}),
        entry(f"DELETE {G}/members/{{user}}", STAFF),
        entry(f"PUT {G}/bans/{{user}}", STAFF, {})),
    *at([*GUILD_CHATS, VOICE, STAGE], entry(f"DELETE {C}", STAFF)),
    *at([DM, GROUP], entry(f"DELETE {C}", VIEW)),
]

# These follow the check of the events, because they end the guild for those who listen.
LAST_ENTRIES = [
    *at(GUILD,
        entry("DELETE /users/@me/guilds/{guild}", VIEW),
        entry(f"DELETE {G}", VIEW, by="owner"),
        entry(f"POST {G}/delete", VIEW, by="owner", guild="spare_guild")),
]

# What each event needs in the places whose ids it holds. One of the entries, or Scene.cause_events, must cause it.
EVENTS = [
    ([GUILD], VIEW, """GUILD_CREATE GUILD_UPDATE GUILD_DELETE GUILD_ROLE_CREATE GUILD_ROLE_UPDATE GUILD_ROLE_DELETE GUILD_MEMBER_ADD
        GUILD_MEMBER_UPDATE GUILD_MEMBER_REMOVE GUILD_MEMBERS_CHUNK GUILD_BAN_ADD GUILD_BAN_REMOVE GUILD_EMOJIS_UPDATE PRESENCE_UPDATE
        GUILD_STICKERS_UPDATE SOUNDBOARD_SOUNDS GUILD_INTEGRATIONS_UPDATE GUILD_SOUNDBOARD_SOUND_CREATE GUILD_SOUNDBOARD_SOUND_UPDATE
        GUILD_SOUNDBOARD_SOUND_DELETE"""),
    ([GUILD], STAFF, """GUILD_AUDIT_LOG_ENTRY_CREATE AUTO_MODERATION_RULE_CREATE AUTO_MODERATION_RULE_UPDATE
        AUTO_MODERATION_RULE_DELETE AUTO_MODERATION_ACTION_EXECUTION REPORT_UPDATE INTEGRATION_CREATE INTEGRATION_DELETE"""),
    ([GUILD, *CHANNELS], VIEW, """CHANNEL_CREATE CHANNEL_UPDATE CHANNEL_DELETE CHANNEL_PINS_UPDATE CHANNEL_RECIPIENT_ADD
        CHANNEL_RECIPIENT_REMOVE MESSAGE_CREATE MESSAGE_UPDATE MESSAGE_DELETE MESSAGE_DELETE_BULK MESSAGE_REACTION_ADD
        MESSAGE_REACTION_REMOVE MESSAGE_REACTION_REMOVE_ALL MESSAGE_REACTION_REMOVE_EMOJI MESSAGE_POLL_VOTE_ADD MESSAGE_POLL_VOTE_REMOVE
        TYPING_START THREAD_CREATE THREAD_UPDATE THREAD_DELETE THREAD_LIST_SYNC THREAD_MEMBER_UPDATE THREAD_MEMBERS_UPDATE WEBHOOKS_UPDATE
        VOICE_STATE_UPDATE VOICE_SERVER_UPDATE CALL_CREATE CALL_UPDATE CALL_DELETE STAGE_INSTANCE_CREATE STAGE_INSTANCE_UPDATE
        STAGE_INSTANCE_DELETE CHANNEL_INFO WATCH_ACK CHANNEL_UNREAD MENTIONS_UPDATE MEMBER_LIST_UPDATE CHANNEL_HISTORY_UPDATE
        VOICE_CHANNEL_EFFECT_SEND VOICE_CHANNEL_STATUS_UPDATE"""),
    ([GUILD, VOICE], VIEW, """GUILD_SCHEDULED_EVENT_CREATE GUILD_SCHEDULED_EVENT_UPDATE GUILD_SCHEDULED_EVENT_DELETE
        GUILD_SCHEDULED_EVENT_USER_ADD GUILD_SCHEDULED_EVENT_USER_REMOVE"""),
    ([GUILD], STAFF, "GUILD_JOIN_REQUEST_CREATE GUILD_JOIN_REQUEST_UPDATE GUILD_JOIN_REQUEST_DELETE GUILD_SAFETY_UPDATE"),
    ([GUILD, *CHANNELS], {"block"}, "READ_RECEIPT"),
    ([GUILD, *CHANNELS], STAFF, "INVITE_CREATE INVITE_DELETE"),
]

# Routes (a path stands for all its methods, * for any text), opcodes and events without an entry, by reason.
# The routes that each OAuth2 scope opens, beside GET /oauth2/@me. All others refuse an application's token.
SCOPES = {
    "identify": {"GET /users/@me"},
    "connections": {"GET /users/@me/connections"},
    "guilds": {"GET /users/@me/guilds"},
    "guilds.members.read": {"GET /users/@me/guilds/{guild}/member"},
    "applications.commands.update": {
        f"{method} {commands}{one}" for commands in ("/applications/{application}/commands", COMMANDS)
        for one, methods in (("", "GET PUT POST"), ("/{command}", "GET PATCH DELETE")) for method in methods.split()},
    **dict.fromkeys(["email", "guilds.join", "applications.commands", "bot", "webhook.incoming"], set()),
}

EXEMPT = {
    "It concerns only the caller's own account.": """
        /auth/* /users/@me /users/@me/archive /users/@me/archive/{code} /users/@me/connections /users/@me/delete /users/@me/mfa/*
        /users/@me/notes/{user} /users/@me/notices/{notice} /users/@me/oidc/* /users/@me/push /users/@me/push/test /users/@me/security
        /users/@me/server /users/@me/settings /users/@me/guilds/{guild}/settings DELETE:/users/@me/relationships/{user}
        PATCH:/users/@me/relationships/{user} POST:/guilds /users/@me/mentions/{message} /users/@me/saved-messages/ids
        DELETE:/users/@me/saved-messages/{channel}/{message} RECENT_MENTION_DELETE SAVED_MESSAGE_CREATE SAVED_MESSAGE_DELETE
        GET:/users/@me/scheduled-messages /users/@me/scheduled-messages/{scheduled} /users/@me/reminders/{reminder} /users/@me/uploads/{upload}
        SCHEDULED_MESSAGE_UPDATE REMINDER_CREATE REMINDER_DELETE
        /oauth2/tokens /oauth2/tokens/{application} /users/@me/calendar /users/@me/passkeys /users/@me/passkeys/*
        /users/@me/tokens /users/@me/tokens/{login} /users/@me/home /users/@me/home/* /oauth2/remote/* /users/@me/remotes/{remote}
        /users/@me/remotes USER_REMOTES_UPDATE
        USER_UPDATE USER_SETTINGS_UPDATE USER_GUILD_SETTINGS_UPDATE USER_NOTE_UPDATE SESSIONS_REPLACE MESSAGE_ACK RELATIONSHIP_ADD
        RELATIONSHIP_UPDATE RELATIONSHIP_REMOVE op:3""",
    "It concerns only the caller's own application.": """
        /applications /applications/@me /applications/{application} /applications/{application}/bot /applications/{application}/bot/reset
        /applications/{application}/commands /applications/{application}/commands/{command} /oauth2/applications/@me
        /applications/{application}/emojis /applications/{application}/emojis/{emoji}
        /applications/{application}/secret /oauth2/@me /oauth2/token /oauth2/token/revoke APPLICATION_COMMAND_PERMISSIONS_UPDATE""",
    "It is for those who are not full members yet; test_new_members.py tries it as a stranger, and after a kick and a ban.":
        "/guilds/{guild}/requests/@me /users/@me/join-request-guilds",
    "It is the same for everybody.": "/gateway /gateway/bot /gifs/provider /gifs/search /openapi.json /public-pages /users/{user}",
    "Its announcement is the same for everybody; test_alerts.py tries its alerts as an ordinary person, and after a demotion.": "ANNOUNCEMENT_UPDATE",
    "Its token or code is the permission, and no member owns that.": """
        GET:/invites/{code} /webhooks/{webhook}/{token} /webhooks/{webhook}/{token}/github /webhooks/{webhook}/{token}/slack
        /webhooks/{webhook}/{token}/messages/{message} /interactions/{interaction}/{token}/callback
        /guilds/templates /guilds/templates/{code}""",
    "It is for those who are not members yet; test_proofs.py tries it after a kick and a ban.": "/guilds/{guild}/proof /proofs/{code}",
    "It needs Discord and the server's administrator; test_move_by_token.py, test_move_check.py and test_bridge.py try it without that right.":
        "/moves /moves/preview /moves/{guild} /moves/{guild}/check PUT:/guilds/{guild}/bridge",
    "It is for the server's administrators; test_access.py tries every such route without that right.": "/admin/*",
    "Flux lacks the feature, so the response is always empty.": """
        /sticker-packs/{pack} /applications/{application}/entitlements /applications/{application}/skus
        /applications/{application}/role-connections/metadata /soundboard-default-sounds /sticker-packs /voice/regions""",
    "It answers the caller's own request, which has an entry.": """
        INTERACTION_CREATE INTERACTION_SUCCESS INTERACTION_FAILURE INTERACTION_MODAL_CREATE APPLICATION_COMMAND_AUTOCOMPLETE_RESPONSE
        VOICE_REFUSAL op:101 op:104""",
    "It keeps the connection and carries no data of its own.": "op:0 op:1 op:7 op:9 op:10 op:11 op:105",
    "It is ignored.": "op:13 op:37 op:41",
    "test_access.py opens and resumes a session after each loss.": "op:2 op:6 READY RESUMED",
    "It needs a node's death. test_rollback.py tries it with a member who may not view the channel.": "CHANNEL_ROLLBACK",
    "It is itself the news of a block. test_same_state.py tries who gets it.": "READ_RECEIPTS_UPDATE",
    "Scene.watch sends it before and after each loss.": "op:14 op:102",
}
