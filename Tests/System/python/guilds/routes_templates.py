"""The routes of guild templates."""
from entries import NO_BODY, Op, Read, Try, Valid, route
from entries.draws import key, named
from entries.places import GUILD, STAFF
from entries.reasons import BY_TOKEN

TEMPLATE = {"roles": [{"id": 0, "name": "@everyone"}],
            "channels": [{"id": 1, "name": "talk", "permission_overwrites": [{"id": 0, "type": 0, "deny": "2048"}]}]}

route("GET /guilds/{guild}/templates", access=Try(GUILD, STAFF), cost=NO_BODY, driver=Read("guild"))
route("PUT /guilds/{guild}/templates/{code}", access=Try(GUILD, STAFF, code="template"), cost=NO_BODY, driver=Op(1, "template"))
route("PATCH /guilds/{guild}/templates/{code}",
      access=Try(GUILD, STAFF, {"name": "New"}, code="template"),
      cost=lambda w: Valid({"name": "Clubs", "description": "Text"}, path={"code": w.template}),
      driver=Op(1, "template", body=named))
route("DELETE /guilds/{guild}/templates/{code}", access=Try(GUILD, STAFF, code="template"), cost=NO_BODY, driver=Op(1, "template", ends=True))
route("POST /guilds/{guild}/templates",
      access=Try(GUILD, STAFF, {"name": "{secret}"}),
      cost=lambda w: Valid({"name": "Clubs", "description": "Text"}, path={"guild": w.without_template()}),
      driver=Op(1, "guild", body=named, makes="template", keeps=key("code", "code")))
route("POST /guilds/templates",
      access=BY_TOKEN,
      cost=lambda w: Valid({"name": "Copy", "serialized_source_guild": TEMPLATE}, by="founder"),
      driver=Op(1, "", "online", {"name": "Copy", "serialized_source_guild": {"roles": [{"id": 0, "name": "@everyone"}],
          "channels": [{"id": 1, "name": "talk"}]}}, makes="guild", moves=True))
route("GET /guilds/templates/{code}", access=BY_TOKEN, cost=NO_BODY, driver=Read("template"))
route("POST /guilds/templates/{code}",
      access=BY_TOKEN,
      cost=lambda w: Valid({"name": "Copy"}, by="founder", path={"code": w.template}),
      driver=Op(1, "", "online", named, makes="guild", moves=True, code=lambda d: d.one(*d.world.all("template"))["id"]))
