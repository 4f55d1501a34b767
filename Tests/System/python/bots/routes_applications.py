"""The routes of applications and their bots."""
from entries import NO_BODY, Op, Read, Try, Valid, route
from entries.draws import bot_id, named
from entries.places import GUILD, STAFF
from entries.reasons import ALWAYS_EMPTY, CREDENTIAL, NOT_IN_READY, NOT_MADE, OWN_APPLICATION
from entries.samples import fresh
from harness.dashboard import REDIRECT

route("GET /guilds/{guild}/integrations", access=Try(GUILD, STAFF), cost=NO_BODY, driver=Read("guild"))
route("DELETE /guilds/{guild}/integrations/{integration}",
      access=Try(GUILD, STAFF, integration="spare_bot"),
      cost=NO_BODY,
      driver=Op(1, "guild", integration=lambda d: d.one(*d.call(d.owner, "GET", "/guilds/{guild}/integrations"))["id"]))
route("GET /applications", access=OWN_APPLICATION, cost=NO_BODY, driver=Read("person"))
route("POST /applications", access=OWN_APPLICATION, cost=lambda w: {"name": fresh()}, driver=Op(2, "", "member", named, makes="application"))
route("GET /applications/@me", access=OWN_APPLICATION, cost=NO_BODY, driver=Read("person"))
route("PATCH /applications/@me",
      access=OWN_APPLICATION, cost=lambda w: Valid({"description": "Hello"}, by="bot"), driver=Op(1, "", "bot", lambda d: {"description": d.name}))
route("GET /applications/{application}", access=OWN_APPLICATION, cost=NO_BODY, driver=Read("application"))
route("PATCH /applications/{application}",
      access=OWN_APPLICATION, cost=lambda w: {"description": "Hello", "redirect_uris": [REDIRECT]}, driver=Op(1, "application", "author", named))
route("DELETE /applications/{application}", access=OWN_APPLICATION, cost=NO_BODY, driver=Op(1, "application", "author", ends=True))
route("POST /applications/{application}/bot",
      access=OWN_APPLICATION, cost=NO_BODY, driver=Op(3, "application", "author", makes="guest", keeps=lambda answer: {}))
route("PATCH /applications/{application}/bot",
      access=OWN_APPLICATION,
      cost=lambda w: {"username": fresh()},
      driver=Op(1, "", "administrator", lambda d: {"username": d.name}, application=bot_id))
route("POST /applications/{application}/bot/reset", access=OWN_APPLICATION, cost=NO_BODY, driver=CREDENTIAL)
route("GET /applications/{application}/emojis", access=OWN_APPLICATION, cost=NO_BODY, driver=Read("application"))
route("POST /applications/{application}/emojis", access=OWN_APPLICATION, cost=lambda w: {"name": fresh(), "image": w.image}, driver=NOT_IN_READY)
route("GET /applications/{application}/emojis/{emoji}", access=OWN_APPLICATION, cost=NO_BODY, driver=NOT_MADE)
route("PATCH /applications/{application}/emojis/{emoji}",
      access=OWN_APPLICATION, cost=lambda w: Valid({"name": fresh()}, path={"emoji": w.application_emoji}), driver=NOT_IN_READY)
route("DELETE /applications/{application}/emojis/{emoji}", access=OWN_APPLICATION, cost=NO_BODY, driver=NOT_IN_READY)
route("GET /applications/{application}/entitlements", access=ALWAYS_EMPTY, cost=NO_BODY, driver=Read("application"))
route("GET /applications/{application}/role-connections/metadata", access=ALWAYS_EMPTY, cost=NO_BODY, driver=Read("application"))
route("POST /applications/{application}/secret", access=OWN_APPLICATION, cost=NO_BODY, driver=CREDENTIAL)
route("GET /applications/{application}/skus", access=ALWAYS_EMPTY, cost=NO_BODY, driver=Read("application"))
route("GET /oauth2/applications/@me", access=OWN_APPLICATION, cost=NO_BODY, driver=Read("person"))
