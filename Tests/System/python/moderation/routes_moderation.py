"""The routes of bans, AutoMod, safety and the audit log."""
from entries import LATE, NO_BODY, Op, Read, Try, Valid, route
from entries.draws import TOMORROW, named
from entries.places import GUILD, STAFF
from entries.reasons import NOT_MADE
from entries.samples import RULE

STAFF_RULE = {"name": "{staff_secret}", "event_type": 1, "trigger_type": 1, "enabled": True, "actions": [{"type": 1}],
        "trigger_metadata": {"keyword_filter": ["casino"]}}


def new_rule(w):
    """A guild has room for six."""
    path = f"/guilds/{w.guild}/auto-moderation/rules"
    for id in {one["id"] for one in w.owner.get(path)} - {w.rule}:
        w.owner.delete(f"{path}/{id}")
    return RULE


def random_rule(d):
    action = d.one({"type": 1}, {"type": 2, "metadata": {"channel_id": d.text}})
    return {"name": d.name, "event_type": 1, "trigger_type": 1, "enabled": True, "actions": [action], "exempt_roles": d.some(d.ids("role")),
            "trigger_metadata": {"keyword_filter": ["casino"]}}


route("GET /guilds/{guild}/bans", access=Try(GUILD, STAFF), cost=NO_BODY, driver=Read("guild"))
route("GET /guilds/{guild}/safety", access=Try(GUILD, STAFF), cost=NO_BODY, driver=Read("guild"))
route("GET /guilds/{guild}/auto-moderation/rules", access=Try(GUILD, STAFF), cost=NO_BODY, driver=Read("guild"))
route("GET /guilds/{guild}/auto-moderation/rules/{rule}", access=Try(GUILD, STAFF), cost=NO_BODY, driver=Read("rule"))
route("GET /guilds/{guild}/prune", access=Try(GUILD, STAFF), cost=NO_BODY, driver=Read("guild"))
route("GET /guilds/{guild}/bans/search", access=Try(GUILD, STAFF), cost=NO_BODY, driver=Read("guild", "?query=p&content=hello"))
route("GET /guilds/{guild}/audit-logs", access=Try(GUILD, STAFF), cost=NO_BODY, driver=Read("guild"))
route("GET /guilds/{guild}/bans/{user}", access=Try(GUILD, STAFF, user="banned"), cost=NO_BODY, driver=NOT_MADE)
route("POST /guilds/{guild}/auto-moderation/rules",
      access=Try(GUILD, STAFF, STAFF_RULE), cost=new_rule, driver=Op(1, "guild", body=random_rule, makes="rule"))
route("PATCH /guilds/{guild}/auto-moderation/rules/{rule}",
      access=Try(GUILD, STAFF, {"enabled": False}), cost=lambda w: RULE, driver=Op(1, "rule", body=named))
route("DELETE /guilds/{guild}/auto-moderation/rules/{rule}", access=Try(GUILD, STAFF), cost=NO_BODY, driver=Op(1, "rule", ends=True))
route("PATCH /guilds/{guild}/safety",
      access=Try(GUILD, STAFF, {"new_member_mentions": 5}),
      cost=lambda w: {"new_member_minutes": 0},
      driver=Op(1, "guild", body=lambda d: {"new_member_mentions": d.one(5, 10)}))
route("PUT /guilds/{guild}/lockdown",
      access=Try(GUILD, STAFF, {"joined_within_minutes": 0}),
      cost=lambda w: {"joined_within_minutes": 0},
      driver=Op(1, "guild", body={"joined_within_minutes": 0}, makes="lockdown", keeps=lambda answer: {}))
route("DELETE /guilds/{guild}/lockdown", access=Try(GUILD, STAFF), cost=NO_BODY, driver=Op(10, "lockdown", ends=True))
route("PUT /guilds/{guild}/incident-actions",
      access=Try(GUILD, STAFF, {"invites_disabled_until": None}),
      cost=lambda w: {"invites_disabled_until": "2020-01-01T00:00:00Z"},
      driver=Op(2, "guild", body=lambda d: {"dms_disabled_until": d.one(None, None, TOMORROW)}))
route("POST /guilds/{guild}/prune",
      access=Try(GUILD, STAFF, {}),
      cost=lambda w: {"days": 7, "include_roles": [w.role], "reason": "Away"},
      driver=Op(1, "guild", body={"days": 1}, moves=True))
route("DELETE /guilds/{guild}/bans/{user}",
      access=Try(GUILD, STAFF, user="banned"),
      cost=NO_BODY,
      driver=Op(10, "guild", user=lambda d: d.one(*d.call(d.owner, "GET", "/guilds/{guild}/bans"))["user"]["id"]))
route("POST /guilds/{guild}/bulk-ban",
      access=Try(GUILD, STAFF, {"user_ids": ["{banned}"]}),
      cost=lambda w: Valid({"user_ids": ["1"], "delete_message_seconds": 0}, refusal=400),
      driver=Op(1, "guild", body=lambda d: {"user_ids": [d.user]}, moves=True))
route("PUT /guilds/{guild}/bans/{user}",
      access=Try(GUILD, STAFF, {}, turn=LATE),
      cost=lambda w: Valid({"delete_message_seconds": 0}, path={"user": w.friend}),
      driver=Op(1, "guild", body=lambda d: {"delete_message_seconds": d.one(0, 3600), "delete_invites": True, "delete_webhooks": True}, moves=True))
