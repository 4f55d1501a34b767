"""The routes of reports."""
from entries import NO_BODY, Op, Read, Try, Valid, route
from entries.places import CHATS, GUILD, HISTORY, STAFF, TEXT, VIEW
from entries.reasons import ADMINISTRATORS, NOT_IN_READY

route("POST /channels/{channel}/messages/{message}/reports",
      access=Try(CHATS, HISTORY, {"category": "spam"}),
      cost=lambda w: Valid({"category": "spam"}, path={"message": w.spam}),
      driver=Op(1, "message", "member", {"category": "spam"}))
route("PATCH /guilds/{guild}/reports/{report}",
      access=Try(TEXT, STAFF | HISTORY, {"state": "resolved"}), cost=lambda w: {"note": "Seen"}, driver=Op(1, "report", body={"state": "resolved"}))
route("GET /guilds/{guild}/reports", access=Try(GUILD, STAFF), cost=NO_BODY, driver=Read("guild"))
route("POST /users/{user}/reports",
      access=Try(GUILD, VIEW, {"category": "spam", "guild_id": "{guild}"}),
      cost=lambda w: {"category": "spam"},
      driver=Op(1, "guild", "member", lambda d: {"category": "spam", "guild_id": d.guild, "queue": "guild"}, makes="report"))
route("GET /admin/reports", access=ADMINISTRATORS, cost=NO_BODY, driver=Read("person"))
route("GET /admin/reports/{report}", access=ADMINISTRATORS, cost=NO_BODY, driver=Read("report"))
route("PATCH /admin/reports/{report}", access=ADMINISTRATORS, cost=lambda w: {"note": "Seen"}, driver=NOT_IN_READY)
