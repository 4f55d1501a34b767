"""The table of operations, each with its weight. `Operation` explains the columns. A changing route stands here or in exempt.py."""
import bodies as b
from bodies import LATER, POLL, RETENTION, TOMORROW, message, named, picture
from harness.sounds import SILENCE
from steps import Operation as Op, TabOperation
from world import CHATS, GUILD_CHATS, LISTED, PASSWORD

C, G, ME, A = "/channels/{channel}", "/guilds/{guild}", "/users/@me", "/applications/{application}"
M, E, MEMBER, HOOK = C + "/messages/{message}", G + "/scheduled-events/{event}", G + "/members/{user}", "/webhooks/{webhook}/{token}"
REACTION, CLAIMS = M + "/reactions/{emoji}", G + "/imported-authors/{author}"


def key(name, field="id"):
    return lambda answer: {name: answer[field]}


def own_id(d):
    return d.id


def bot_id(d):
    return d.bot.id


def member_or_bot(d):
    return d.bot.id if d.chance(0.15) else d.member.id


TABS = [
    TabOperation(24, "show tab", CHATS, "online", lambda d: d.by.tab.ask("show", d.channel)),
    TabOperation(10, "read tab", "", "online", lambda d: d.by.tab.ask("read")),
    TabOperation(6, "mark-as-read tab", f"{CHATS} forum", "online", lambda d: d.by.tab.ask("markAsRead", d.channel)),
    TabOperation(10, "op-100 tab", CHATS, "online", lambda d: b.send(d, 100, {"channel_id": d.channel, "nonce": d.name, **message(d)})),
    TabOperation(4, "join-voice tab", "voice stage dm group", "online", b.join_voice),
    TabOperation(4, "leave-voice tab", "guild dm", "online", lambda d: b.send(d, 4, {"guild_id": d.thing.get("guild"), "channel_id": None})),
    TabOperation(8, "op-3 tab", "", "online", b.set_presence),
    TabOperation(3, "reconnect tab", "", "online", b.reconnect),
    TabOperation(2, "close tab", "", "online", lambda d: d.by.close_tab()),
    TabOperation(8, "open tab", CHATS, "offline", b.open_tab),
]

MESSAGES = [
    Op(90, f"POST {C}/messages", CHATS, "writer", message, makes="message"),
    Op(8, f"POST {C}/messages", "message", "writer", lambda d: {**message(d), "message_reference": {"message_id": d.message}}),
    Op(2, f"POST {C}/messages", "message", "member",
       lambda d: {"message_reference": {"type": 1, "channel_id": d.thing["channel"], "message_id": d.message}}, channel=lambda d: d.text),
    Op(2, f"POST {C}/messages", CHATS, "member", b"A file", makes="file", keeps=lambda answer: {"file": answer["attachments"][0]["id"]}),
    Op(4, f"POST {C}/messages", CHATS, "member", {"poll": POLL}, makes="poll", keeps=key("message")),
    Op(10, f"PATCH {M}", "message", "author", message),
    Op(20, f"DELETE {M}", "message poll", "author", ends=True),
    Op(3, f"POST {C}/messages/bulk-delete", GUILD_CHATS, body=lambda d: {"messages": [d.channel, d.one(*d.ids("message", "channel"))]}),
    Op(25, f"POST {M}/ack", "message", "member", lambda d: {"manual": d.chance(0.3)}),
    Op(2, f"POST {M}/ack", f"{CHATS} forum", "member", {}, message=lambda d: d.one(1, d.channel, 2**62)),
    Op(4, "POST /read-states/ack-bulk", "message", "member", lambda d: {"read_states": [
        {"channel_id": one["channel"], "message_id": one["id"]} for one in (d.thing, *d.some(d.world.all("message")))]}),
    Op(2, f"POST {C}/typing", CHATS, "member"),
    Op(10, f"PUT {REACTION}/{{user}}", "message", "member", makes="reaction", user="@me", emoji=lambda d: d.one("👍", "🎉")),
    Op(3, f"DELETE {REACTION}/{{user}}", "reaction", "author", ends=True),
    Op(1, f"DELETE {REACTION}", "reaction", ends=True),
    Op(1, f"DELETE {M}/reactions", "reaction", ends=True),
    *(Op(3, f"PUT {C}{pins}/{{message}}", "message", makes="pin") for pins in ("/pins", "/messages/pins")),
    *(Op(1, f"DELETE {C}{pins}/{{message}}", "pin", ends=True) for pins in ("/pins", "/messages/pins")),
    Op(4, f"PUT {C}/polls/{{message}}/answers/@me", "poll", "member", lambda d: {"answer_ids": d.some([1, 2], 1)}),
    Op(2, f"POST {C}/polls/{{message}}/expire", "poll", "author", ends=True),
    Op(1, f"POST {C}/followers", "news", body=lambda d: {"webhook_channel_id": d.text}),
    Op(3, f"POST {M}/crosspost", "news", message=lambda d: d.one(*d.ids("message", "channel"))),
    Op(2, f"PUT {ME}/saved-messages/{{channel}}/{{message}}", "message", "member", lambda d: d.one({}, {"due_at": TOMORROW}), makes="saved"),
    Op(1, f"DELETE {ME}/saved-messages/{{channel}}/{{message}}", "saved", "author", ends=True),
    Op(1, f"DELETE {ME}/reminders/{{reminder}}", "saved", "author", reminder=lambda d: d.message),
    Op(1, f"DELETE {ME}/mentions/{{message}}", "message", "member"),
    Op(3, f"POST {ME}/scheduled-messages", CHATS, "member", lambda d: {**message(d), "channel_id": d.channel, "scheduled_timestamp": TOMORROW},
       makes="scheduled", keeps=key("scheduled", "scheduled_message_id")),
    Op(1, f"PATCH {ME}/scheduled-messages/{{scheduled}}", "scheduled", "author", message),
    Op(2, f"POST {ME}/scheduled-messages/{{scheduled}}/send", "scheduled", "author", ends=True),
    Op(1, f"DELETE {ME}/scheduled-messages/{{scheduled}}", "scheduled", "author", ends=True),
]

CHANNELS = [
    *(Op(weight, f"POST {G}/channels", "guild", body=b.channel(number), makes=kind) for weight, kind, number in (
        (4, "text", 0), (1, "voice", 2), (1, "category", 4), (1, "news", 5), (1, "stage", 13), (2, "forum", 15))),
    Op(4, f"PATCH {C}", LISTED, body=lambda d: d.part(name=d.name, position=d.one(0, 1, 2), permission_overwrites=d.some([b.overwrite(d)]))),
    Op(2, f"PATCH {C}", "text news", body=lambda d: d.part(topic=d.one(None, d.name), nsfw=d.chance(0.2), parent_id=d.one(None, *d.ids("category")))),
    Op(2, f"PATCH {C}", "forum", body=lambda d: {"available_tags": [*b.tags(d), {"name": d.name, "emoji_id": d.one(None, *d.ids("emoji"))}]}),
    Op(2, f"PATCH {G}/channels", "text voice forum", body=lambda d: [
        {"id": d.channel, "position": d.one(0, 1, 2), "parent_id": d.one(None, *d.ids("category")), "lock_permissions": d.chance()}]),
    Op(3, f"DELETE {C}", LISTED, ends=True),
    Op(10, f"PUT {C}/permissions/{{overwrite}}", LISTED, body=b.overwrite, makes="overwrite"),
    Op(6, f"PUT {C}/permissions/{{overwrite}}", "text news", body=b.overwrite_in_view, makes="overwrite"),
    Op(10, f"DELETE {C}/permissions/{{overwrite}}", "overwrite", ends=True),
    Op(1, f"PUT {C}/publication", "news forum", body=lambda d: {"include_past": d.chance()}),
    Op(1, f"DELETE {C}/publication", "news forum"),
    Op(1, f"PUT {C}/retention", "text", "owner", RETENTION),
    Op(1, f"DELETE {C}/retention", "text", "owner"),
    Op(5, f"POST {C}/threads", "text", "member", lambda d: {"name": d.name, "type": d.one(11, 12)}, makes="thread"),
    Op(3, f"POST {M}/threads", "text news", "member", named, makes="thread", message=lambda d: d.one(*d.ids("message", "channel"))),
    Op(4, f"POST {C}/threads", "forum", "member", lambda d: {"name": d.name, "message": message(d), **b.applied_tags(d)}, makes="post"),
    Op(5, f"PATCH {C}", "thread post", body={"archived": True}),
    Op(4, f"PATCH {C}", "thread post", body=lambda d: {"archived": False, **d.part(name=d.name, locked=d.chance(0.2), auto_archive_duration=4320)}),
    Op(2, f"PATCH {C}", "post", body=lambda d: d.part(flags=d.one(0, 2), **b.applied_tags(d))),
    Op(4, f"DELETE {C}", "thread post", ends=True),
    Op(2, f"POST {C}/thread-members/{{user}}", "thread post", "member", user="@me"),
    Op(3, f"PUT {C}/thread-members/{{user}}", "thread post", user=member_or_bot),
    Op(4, f"DELETE {C}/thread-members/{{user}}", "thread post", user=member_or_bot),
    Op(2, f"PUT {C}/answer", "post", body=lambda d: {"message_id": d.one(*d.ids("message", "channel"))}),
    Op(1, f"DELETE {C}/answer", "post"),
]

PEOPLE = [
    Op(4, f"PATCH {ME}", "", "member", lambda d: d.part(global_name=d.one(None, d.name), avatar=d.one(None, picture(d)), bio=d.name, accent_color=d.one(1, 2))),
    Op(5, f"PATCH {ME}/settings", "", "member", lambda d: d.part(
        status=d.one("online", "online", "dnd", "invisible"), custom_status=d.one(None, {"text": d.name}), read_receipts=d.chance(0.8),
        locale=d.one("de", "en-US"))),
    Op(4, f"PATCH {ME}/guilds/{{guild}}/settings", "guild", "member", b.notifications),
    Op(1, f"PUT {ME}/notes/{{user}}", "", "member", lambda d: {"note": d.name}),
    Op(5, f"POST {ME}/relationships", "", "member", lambda d: {"username": d.call(d.other, "GET", ME)["username"]}),
    Op(5, f"PUT {ME}/relationships/{{user}}", "", "member", {}),
    Op(14, f"PUT {ME}/relationships/{{user}}", "", "member", {}, user=lambda d: d.one(*b.related(d, 3))),
    Op(2, f"PUT {ME}/relationships/{{user}}", "", "member", {"type": 2}, makes="block"),
    Op(4, f"DELETE {ME}/relationships/{{user}}", "block", "author", ends=True),
    Op(2, f"DELETE {ME}/relationships/{{user}}", "", "member"),
    Op(1, f"PATCH {ME}/relationships/{{user}}", "", "member", lambda d: {"nickname": d.one(None, d.name)}, user=lambda d: d.one(*b.related(d, 1))),
    Op(4, f"POST {ME}/channels", "", "member", lambda d: {"recipient_id": d.user}, makes="dm", moves=True),
    Op(4, f"POST {ME}/channels", "", "member", b.group, makes="group", moves=True),
    Op(2, f"PUT {C}/recipients/{{user}}", "dm", "member", user="@me"),
    Op(4, f"PUT {C}/recipients/{{user}}", "group", "member", moves=True, user=lambda d: d.one(*b.related(d, 1))),
    Op(1, f"DELETE {C}/recipients/{{user}}", "group", moves=True),
    Op(1, f"PATCH {C}", "group", "member", lambda d: d.part(name=d.name, icon=picture(d))),
    Op(4, f"DELETE {C}", "dm group", "member", moves=True),
    Op(2, "POST /auth/register", "", "anonymous", lambda d: {"username": d.name, "password": PASSWORD, "return_token": True},
       makes="visitor", keeps=b.visitor),
    Op(1, f"POST {ME}/delete", "visitor", "person", {"password": PASSWORD}, ends=True),
    Op(1, f"PATCH {ME}/home", "", "member", lambda d: {"shares_counts": d.chance(0.9)}),
    Op(1, "POST /oauth2/remote/authorize", "", "member", lambda d: {"authorize": True, "counts": d.chance(0.8)}, query="?{link}", link=b.remote_link),
    Op(2, "POST /oauth2/remote/token", "", "member", b.redemption),
    Op(1, f"PATCH {ME}/remotes/{{remote}}", "", "member", lambda d: {"shares_unread": d.chance(0.5)}, remote=b.remote),
    Op(1, f"DELETE {ME}/remotes/{{remote}}", "", "member", remote=b.remote),
    Op(1, f"POST {ME}/mfa/totp/enable", "person", "person", b.totp, makes="totp", keeps=lambda answer: {"code": answer["backup_codes"][0]["code"]}),
    Op(1, f"POST {ME}/mfa/totp/disable", "totp", "person", lambda d: {"code": d.code}, ends=True),
]

GUILDS = [
    Op(1, "POST /guilds", "", "online", named, makes="guild", moves=True),
    Op(1, "POST /guilds/templates/{code}", "", "online", named, makes="guild", moves=True, code=lambda d: d.one(*d.world.all("template"))["id"]),
    Op(1, "POST /guilds/templates", "", "online", {"name": "Copy", "serialized_source_guild": {
        "roles": [{"id": 0, "name": "@everyone"}], "channels": [{"id": 1, "name": "talk"}]}}, makes="guild", moves=True),
    Op(1, f"DELETE {G}", "guild", "owner", ends=True),
    Op(1, f"POST {G}/delete", "guild", "owner", ends=True),
    Op(3, f"PATCH {G}", "guild", body=lambda d: d.part(
        name=d.name, icon=d.one(None, picture(d)), system_channel_id=d.one(None, *d.ids("text")), rules_channel_id=d.one(None, *d.ids("text")),
        afk_channel_id=d.one(None, *d.ids("voice")), default_message_notifications=d.one(0, 1))),
    Op(1, f"PATCH {G}", "guild", "owner", lambda d: {"owner_id": d.online.id}, moves=True),
    Op(1, f"PUT {G}/retention", "guild", "owner", lambda d: d.one({}, RETENTION)),
    Op(4, f"POST {G}/roles", "guild", body=b.role, makes="role"),
    Op(4, f"PATCH {G}/roles/{{role}}", "role", body=b.role),
    Op(1, f"PATCH {G}/roles", "role", body=lambda d: [{"id": d.role, "position": d.one(1, 2)}]),
    Op(3, f"DELETE {G}/roles/{{role}}", "role", ends=True),
    Op(1, f"POST {G}/templates", "guild", body=named, makes="template", keeps=key("code", "code")),
    Op(1, f"PUT {G}/templates/{{code}}", "template"),
    Op(1, f"PATCH {G}/templates/{{code}}", "template", body=named),
    Op(1, f"DELETE {G}/templates/{{code}}", "template", ends=True),
    Op(2, f"POST {G}/emojis", "guild", body=lambda d: {"name": d.name, "image": picture(d), "roles": d.some(d.ids("role"))}, makes="emoji"),
    Op(1, f"POST {G}/stickers", "guild", body=lambda d: {"name": d.name, "tags": "a", "file": picture(d)}, makes="sticker"),
    Op(3, f"POST {G}/soundboard-sounds", "guild", body=lambda d: {"name": d.name, "sound": SILENCE}, makes="sound", keeps=key("sound", "sound_id")),
    Op(1, f"POST {G}/auto-moderation/rules", "guild", body=b.rule, makes="rule"),
    Op(3, f"POST {G}/scheduled-events", "guild", body=b.event, makes="event"),
    *(operation for path, kind in (("emojis", "emoji"), ("stickers", "sticker"), ("soundboard-sounds", "sound"), ("auto-moderation/rules", "rule"),
                                   ("scheduled-events", "event"))
      for operation in (Op(1, f"PATCH {G}/{path}/{{{kind}}}", kind, body=named), Op(1, f"DELETE {G}/{path}/{{{kind}}}", kind, ends=True))),
    Op(1, f"PATCH {E}", "event", body=lambda d: {"status": d.one(2, 2, 3, 4)}),
    Op(2, f"PUT {E}/users/@me", "event", "member"),
    Op(1, f"DELETE {E}/users/@me", "event", "member"),
    Op(2, f"POST {E}/exceptions", "event", body={"original_scheduled_start_time": TOMORROW, "scheduled_end_time": LATER},
       makes="exception", keeps=key("exception", "event_exception_id")),
    Op(1, f"PATCH {E}/exceptions/{{exception}}", "exception", body=lambda d: {"is_canceled": d.chance()}),
    Op(1, f"DELETE {E}/exceptions/{{exception}}", "exception", ends=True),
]

MEMBERS = [
    Op(1, f"POST {C}/invites", "text", body={"unique": True}, makes="invite", keeps=key("code", "code")),
    Op(1, "DELETE /invites/{code}", "invite", ends=True),
    Op(24, "POST /invites/{code}", "guild", "outsider", moves=True, code=b.invite),
    Op(2, f"PUT {MEMBER}", "guild", "bot", b.join_token, moves=True),
    Op(3, f"DELETE {ME}/guilds/{{guild}}", "guild", "member", moves=True),
    Op(2, f"DELETE {MEMBER}", "guild", moves=True),
    Op(1, f"PUT {G}/bans/{{user}}", "guild", body=lambda d: {
        "delete_message_seconds": d.one(0, 3600), "delete_invites": True, "delete_webhooks": True}, moves=True),
    Op(1, f"POST {G}/bulk-ban", "guild", body=lambda d: {"user_ids": [d.user]}, moves=True),
    Op(10, f"DELETE {G}/bans/{{user}}", "guild", user=lambda d: d.one(*d.call(d.owner, "GET", f"{G}/bans"))["user"]["id"]),
    Op(1, f"POST {G}/prune", "guild", body={"days": 1}, moves=True),
    Op(8, f"PUT {MEMBER}/roles/{{role}}", "role", user=member_or_bot),
    Op(4, f"DELETE {MEMBER}/roles/{{role}}", "role", user=member_or_bot),
    Op(5, f"PATCH {MEMBER}", "guild", body=lambda d: d.part(
        nick=d.one(None, d.name), roles=d.some(d.ids("role")), communication_disabled_until=d.one(None, None, None, TOMORROW))),
    Op(1, f"PATCH {MEMBER}", "guild", "member", lambda d: d.part(avatar=d.one(None, picture(d)), bio=d.name), user="@me"),
    Op(1, f"PATCH {MEMBER}/nick", "guild", "member", lambda d: {"nick": d.name}, user="@me"),
    Op(2, f"PATCH {G}/member-verification", "guild", body=b.screening),
    Op(10, f"PUT {G}/requests/@me", "guild", body=b.application, makes="request", keeps=lambda answer: {"request": answer.get("id")}, moves=True),
    Op(8, f"PATCH {G}/requests/{{request}}", "request", body=lambda d: {"action": d.one("APPROVED", "APPROVED", "REJECTED")}, ends=True, moves=True),
    Op(3, f"DELETE {G}/requests/@me", "request", "author", ends=True),
    Op(1, f"PUT {G}/onboarding", "guild", body=b.onboarding),
    Op(2, f"PUT {G}/onboarding-responses", "guild", "member", b.onboarding_responses),
    Op(1, f"PATCH {G}/welcome-screen", "guild", body=lambda d: {"enabled": d.chance(), "welcome_channels": [{"channel_id": d.text, "description": d.name}]}),
    Op(1, f"PATCH {G}/safety", "guild", body=lambda d: {"new_member_mentions": d.one(5, 10)}),
    Op(1, f"PUT {G}/lockdown", "guild", body={"joined_within_minutes": 0}, makes="lockdown", keeps=lambda answer: {}),
    Op(10, f"DELETE {G}/lockdown", "lockdown", ends=True),
    Op(2, f"PUT {G}/incident-actions", "guild", body=lambda d: {"dms_disabled_until": d.one(None, None, TOMORROW)}),
    Op(1, f"POST {M}/reports", "message", "member", {"category": "spam"}),
    Op(1, "POST /users/{user}/reports", "guild", "member", lambda d: {"category": "spam", "guild_id": d.guild, "queue": "guild"}, makes="report"),
    Op(1, f"PATCH {G}/reports/{{report}}", "report", body={"state": "resolved"}),
    Op(1, f"PATCH {G}/import", "imported", "owner", lambda d: {"client_id": d.one("1", "2")}),
    Op(4, f"PUT {CLAIMS}/claims/{{user}}", "imported", "member", makes="claim", keeps=lambda answer: {}, author=own_id, user=lambda d: d.by.id),
    Op(1, f"DELETE {CLAIMS}/claims/{{user}}", "claim", "owner", ends=True, author=lambda d: d.within[-1]["id"]),
    Op(1, f"POST {CLAIMS}/claims/{{user}}/confirm", "claim", "owner", ends=True, author=lambda d: d.within[-1]["id"]),
    Op(1, f"POST {G}/author-claims/confirm", "claim", "owner", lambda d: {"claims": [{"author_id": d.within[-1]["id"], "user_id": d.user}]}, ends=True),
    Op(2, f"DELETE {CLAIMS}/claim", "imported", "owner", author=own_id),
]

VOICE = [
    Op(2, "POST /stage-instances", "stage", body=lambda d: {"channel_id": d.channel, "topic": d.name}, makes="live"),
    Op(1, "PATCH /stage-instances/{channel}", "live", body=lambda d: {"topic": d.name}),
    Op(1, "DELETE /stage-instances/{channel}", "live", ends=True),
    Op(3, f"PUT {C}/voice-status", "voice", body=lambda d: {"status": d.one(d.name, d.name, None)}),
    Op(1, f"PATCH {G}/voice-states/{{user}}", "stage", body=lambda d: {"channel_id": d.channel, "suppress": d.chance()}, user=b.in_voice),
    Op(2, f"PATCH {MEMBER}", "voice", body=lambda d: d.part(mute=d.chance(), channel_id=d.one(None, *d.ids("voice stage"))), user=b.in_voice),
    Op(2, f"POST {C}/send-soundboard-sound", "voice", "online", lambda d: {"sound_id": d.sound}, user=b.caller),
    Op(1, f"POST {C}/call/ring", "dm group", "online", {}, user=b.caller),
    Op(1, f"POST {C}/call/stop-ringing", "dm group", "online", lambda d: {"recipients": [d.other.id]}, user=b.caller),
]

BOTS = [
    Op(2, f"POST {C}/webhooks", "text", body=named, makes="webhook", keeps=lambda answer: {"webhook": answer["id"], "token": answer["token"]}),
    Op(1, "PATCH /webhooks/{webhook}", "webhook", body=named),
    Op(1, f"PATCH {HOOK}", "webhook", "anonymous", named),
    Op(1, "DELETE /webhooks/{webhook}", "webhook", ends=True),
    Op(1, f"DELETE {HOOK}", "webhook", "anonymous", ends=True),
    Op(4, f"POST {HOOK}", "webhook", "anonymous", message, query="?wait=true", makes="hooked", keeps=key("message")),
    Op(1, f"POST {HOOK}/slack", "webhook", "anonymous", {"text": "hello"}),
    Op(1, f"POST {HOOK}/github", "webhook", "anonymous", {"action": "started", "repository": {"full_name": "a/b"}, "sender": {"login": "a"}},
       headers={"X-GitHub-Event": "watch"}),
    Op(1, f"PATCH {HOOK}/messages/{{message}}", "hooked", "anonymous", message),
    Op(1, f"DELETE {HOOK}/messages/{{message}}", "hooked", "anonymous", ends=True),
    Op(2, "POST /applications", "", "member", named, makes="application"),
    Op(3, f"POST {A}/bot", "application", "author", makes="guest", keeps=lambda answer: {}),
    Op(1, f"PATCH {A}", "application", "author", named),
    Op(1, f"DELETE {A}", "application", "author", ends=True),
    Op(1, f"PATCH {A}/bot", "", "administrator", lambda d: {"username": d.name}, application=bot_id),
    Op(1, "PATCH /applications/@me", "", "bot", lambda d: {"description": d.name}),
    Op(5, "POST /oauth2/authorize", "guild", body=lambda d: {"guild_id": d.guild, "permissions": d.one("0", "8", "8192"), "authorize": True},
       query="?scope=bot&client_id={client}", client=lambda d: d.one(d.bot.id, d.bot.id, *(one["application"] for one in d.world.all("guest")))),
    Op(1, f"DELETE {G}/integrations/{{integration}}", "guild", integration=lambda d: d.one(*d.call(d.owner, "GET", f"{G}/integrations"))["id"]),
    Op(2, "PUT /admin/plugins/{plugin}", "", "administrator", b.plugin_code, makes="installed", plugin=lambda d: d.one("first", "second")),
    Op(1, "DELETE /admin/plugins/{plugin}", "installed", "administrator", ends=True),
    Op(4, f"PATCH {G}/plugins/{{plugin}}", "text", body=b.plugin_change, plugin=b.installed_plugin),
    Op(1, f"DELETE {G}/plugins/{{plugin}}", "guild", plugin=b.installed_plugin),
    Op(2, f"POST {A}/commands", "", "bot", b.command, makes="command", application=bot_id),
    Op(1, f"PUT {A}{G}/commands/{{command}}/permissions", "role", body=lambda d: {"permissions": [{"id": d.role, "type": 1, "permission": True}]},
       application=bot_id, command=lambda d: d.one(*d.world.all("command"))["id"]),
    Op(1, "POST /interactions", GUILD_CHATS, "member", b.interaction),
    Op(2, "POST /interactions/{interaction}/{token}/callback", GUILD_CHATS, "anonymous", b.callback),
]

ADMINISTRATION = [Op(1, route.replace(" ", " /admin"), on, "administrator", body, **more) for route, on, body, more in (
    (f"DELETE {M}", "message", None, {"ends": True}),
    ("DELETE /messages", "guild", None, {"query": "?user={user}&guild_id={guild}&older_than_seconds=1"}),
    ("DELETE /files", "file", None, {"query": "?user={user}&older_than_seconds=1", "user": lambda d: d.author.id, "ends": True}),
    ("PUT /quarantine/{file}", "file", {"reason": "Spam"}, {"makes": "quarantine", "keeps": lambda answer: {}}),
    ("DELETE /quarantine/{file}", "quarantine", None, {"ends": True}),
    (f"PATCH {G}", "guild", lambda d: {"owner": d.online.id}, {"moves": True}),
    (f"DELETE {G}", "guild", None, {"ends": True}),
    (f"PUT {G}/retention", "guild", lambda d: d.one({}, RETENTION), {}),
    (f"PUT {G}{C}/retention", "text", RETENTION, {}),
    (f"DELETE {G}{C}/retention", "text", None, {}),
    ("PATCH /users/{user}", "", lambda d: {"administrator": d.chance()}, {}),
    ("PATCH /users/{user}/profile", "", lambda d: d.part(username=d.name, global_name=d.name, avatar=None), {}),
    ("DELETE /users/{user}", "visitor", None, {"user": own_id, "ends": True}),
    ("POST /bulk/users", "visitor", lambda d: {"action": "lock", "user_ids": [d.id], "reason": "Spam"}, {"ends": True}),
    ("POST /users/{user}/notices", "", {"text": "Hello"}, {}),
)]

OPERATIONS = TABS + MESSAGES + CHANNELS + PEOPLE + GUILDS + MEMBERS + VOICE + BOTS + ADMINISTRATION
