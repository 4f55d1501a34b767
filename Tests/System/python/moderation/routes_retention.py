"""The routes of retention."""
from entries import NO_BODY, Op, Read, Try, route
from entries.places import GUILD, TEXT, VIEW
from entries.reasons import ADMINISTRATORS

RETENTION = {"message_seconds": 315_360_000}

route("PUT /guilds/{guild}/retention",
      access=Try(GUILD, VIEW, {"file_seconds": 315_360_000}, by="owner"),
      cost=lambda w: {"message_seconds": 315_360_000, "keep_pinned": True},
      driver=Op(1, "guild", "owner", lambda d: d.one({}, RETENTION)))
route("GET /guilds/{guild}/retention/preview", access=Try(GUILD, VIEW, by="owner"), cost=NO_BODY, driver=Read("guild"))
route("PUT /channels/{channel}/retention",
      access=Try(TEXT, VIEW, {}, by="owner"),
      cost=lambda w: {"message_seconds": 315_360_000, "keep_pinned": True},
      driver=Op(1, "text", "owner", RETENTION))
route("DELETE /channels/{channel}/retention", access=Try(TEXT, VIEW, by="owner"), cost=NO_BODY, driver=Op(1, "text", "owner"))
route("PUT /admin/guilds/{guild}/channels/{channel}/retention",
      access=ADMINISTRATORS, cost=lambda w: {"message_seconds": 315_360_000, "keep_pinned": True}, driver=Op(1, "text", "administrator", RETENTION))
route("DELETE /admin/guilds/{guild}/channels/{channel}/retention", access=ADMINISTRATORS, cost=NO_BODY, driver=Op(1, "text", "administrator"))
route("GET /admin/guilds/{guild}/retention", access=ADMINISTRATORS, cost=NO_BODY, driver=Read("guild"))
route("PUT /admin/guilds/{guild}/retention",
      access=ADMINISTRATORS,
      cost=lambda w: {"message_seconds": 315_360_000, "keep_pinned": True},
      driver=Op(1, "guild", "administrator", lambda d: d.one({}, RETENTION)))
route("GET /admin/guilds/{guild}/retention/preview", access=ADMINISTRATORS, cost=NO_BODY, driver=Read("guild"))
