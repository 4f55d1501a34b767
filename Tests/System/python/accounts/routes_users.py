"""The routes of profiles, settings and relationships."""
from driver.world import PASSWORD
from entries import NO_BODY, Op, Read, Try, Valid, route
from entries.draws import picture, related
from entries.places import ANYWHERE, GUILD, VIEW
from entries.reasons import CREDENTIAL, NOT_IN_READY, NOT_MADE, OWN_ACCOUNT, SAME_FOR_ALL
from entries.samples import WRONG_PASSWORD


def notifications(d):
    overrides = [{"channel_id": id, "muted": d.chance(), "message_notifications": d.one(0, 1, 2, 3)} for id in d.some(d.ids("text thread category"))]
    return d.part(muted=d.chance(0.3), message_notifications=d.one(0, 1, 2), suppress_everyone=d.chance(), channel_overrides=overrides)


route("GET /users/@me/relationships", access=Try(ANYWHERE, VIEW), cost=NO_BODY, driver=Read("person"))
route("GET /users/{user}/profile",
      access=[Try(ANYWHERE, VIEW, query="with_mutual_guilds=true&guild_id={guild}", user="owner", filters=True),
              Try(GUILD, VIEW, query="guild_id={guild}")],
      cost=NO_BODY,
      driver=Read("person"))
route("GET /users/{user}", access=SAME_FOR_ALL, cost=NO_BODY, driver=Read("person"))
route("PUT /users/@me/relationships/{user}",
      access=Try(ANYWHERE, {"block"}, {}, user="owner"),
      cost=lambda w: Valid({"type": 1}, path={"user": w.friend}),
      driver=[Op(5, "", "member", {}),
              Op(14, "", "member", {}, user=lambda d: d.one(*related(d, 3))),
              Op(2, "", "member", {"type": 2}, makes="block")])
route("PATCH /users/@me/relationships/{user}",
      access=OWN_ACCOUNT,
      cost=lambda w: Valid({"nickname": "Nick"}, path={"user": w.friend}),
      driver=Op(1, "", "member", lambda d: {"nickname": d.one(None, d.name)}, user=lambda d: d.one(*related(d, 1))))
route("DELETE /users/@me/relationships/{user}", access=OWN_ACCOUNT, cost=NO_BODY, driver=[Op(4, "block", "author", ends=True), Op(2, "", "member")])
route("POST /users/@me/relationships",
      access=Try(ANYWHERE, {"block"}, {"username": "{owner_name}"}),
      cost=lambda w: {"username": w.member.name},
      driver=Op(5, "", "member", lambda d: {"username": d.call(d.other, "GET", "/users/@me")["username"]}))
route("GET /users/@me", access=OWN_ACCOUNT, cost=NO_BODY, driver=Read("person"))
route("PATCH /users/@me",
      access=OWN_ACCOUNT,
      cost=lambda w: {"bio": "Hello"},
      driver=Op(4, "", "member", lambda d: d.part(global_name=d.one(None, d.name), avatar=d.one(None, picture(d)), bio=d.name,
          accent_color=d.one(1, 2))))
route("POST /users/@me/archive", access=OWN_ACCOUNT, cost=lambda w: Valid(WRONG_PASSWORD, refusal=400), driver=CREDENTIAL)
route("GET /users/@me/archive/{code}", access=OWN_ACCOUNT, cost=NO_BODY, driver=NOT_MADE)
route("GET /users/@me/connections", access=OWN_ACCOUNT, cost=NO_BODY, driver=Read("person"))
route("POST /users/@me/delete",
      access=OWN_ACCOUNT, cost=lambda w: Valid(WRONG_PASSWORD, refusal=400), driver=Op(1, "visitor", "person", {"password": PASSWORD}, ends=True))
route("PUT /users/@me/drafts/{channel}",
      access=OWN_ACCOUNT,
      cost=lambda w: {"content": "Hello", "title": "Hi", "previous": {"content": "", "title": ""}},
      driver=Op(2, "text", "member", lambda d: {"content": d.one("", "a", "b"), "previous": {"content": d.one("", "a", "b")}}))
route("PATCH /users/@me/guilds/{guild}/settings",
      access=OWN_ACCOUNT,
      cost=lambda w: {"channel_overrides": [{"channel_id": w.channel, "muted": True}]},
      driver=Op(4, "guild", "member", notifications))
route("GET /users/@me/notes/{user}", access=OWN_ACCOUNT, cost=NO_BODY, driver=Read("person"))
route("PUT /users/@me/notes/{user}", access=OWN_ACCOUNT, cost=lambda w: {"note": "Hello"}, driver=Op(1, "", "member", lambda d: {"note": d.name}))
route("DELETE /users/@me/notices/{notice}", access=OWN_ACCOUNT, cost=NO_BODY, driver=NOT_IN_READY)
route("GET /users/@me/server", access=OWN_ACCOUNT, cost=NO_BODY, driver=Read("person"))
route("GET /users/@me/settings", access=OWN_ACCOUNT, cost=NO_BODY, driver=Read("person"))
route("PATCH /users/@me/settings",
      access=OWN_ACCOUNT,
      cost=lambda w: {"theme": "dark", "restricted_guilds": ["1"]},
      driver=Op(5, "", "member", lambda d: d.part(status=d.one("online", "online", "dnd", "invisible"), custom_status=d.one(None, {"text": d.name}),
          read_receipts=d.chance(0.8), locale=d.one("de", "en-US"))))
