"""The routes of imports, moves and the bridge."""
from entries import NO_BODY, Op, Read, Skip, Try, Valid, route
from entries.draws import own_id
from entries.places import GUILD, VIEW
from entries.reasons import CHANGES_NOTHING, NOT_MADE

NEEDS_DISCORD = Skip("It needs Discord, which the driver lacks. test_move_by_token.py, test_bridge.py and test_proofs.py try it.")
FOR_MOVERS = Skip(
    "It needs Discord and the server's administrator; test_move_by_token.py, test_move_check.py and test_bridge.py try it without that right.")
FOR_CLAIMANTS = Skip("It is for those who are not members yet; test_proofs.py tries it after a kick and a ban.")

route("GET /guilds/{guild}/imported-authors", access=Try(GUILD, VIEW), cost=NO_BODY, driver=Read("guild"))
route("GET /guilds/{guild}/author-claims", access=Try(GUILD, VIEW), cost=NO_BODY, driver=Read("guild"))
route("PUT /guilds/{guild}/imported-authors/{author}/claims/{user}",
      access=Try(GUILD, VIEW, user="me"),
      cost=NO_BODY,
      driver=Op(4, "imported", "member", makes="claim", keeps=lambda answer: {}, author=own_id, user=lambda d: d.by.id))
route("DELETE /guilds/{guild}/imported-authors/{author}/claims/{user}",
      access=Try(GUILD, VIEW, user="me"), cost=NO_BODY, driver=Op(1, "claim", "owner", ends=True, author=lambda d: d.within[-1]["id"]))
route("POST /guilds/{guild}/imported-authors/{author}/claims/{user}/confirm",
      access=Try(GUILD, VIEW, by="owner"), cost=NO_BODY, driver=Op(1, "claim", "owner", ends=True, author=lambda d: d.within[-1]["id"]))
route("POST /guilds/{guild}/author-claims/confirm",
      access=Try(GUILD, VIEW, {"claims": [{"author_id": "{author}", "user_id": "{user}"}]}, by="owner"),
      cost=lambda w: {"claims": [{"author_id": "1", "user_id": w.user}]},
      driver=Op(1, "claim", "owner", lambda d: {"claims": [{"author_id": d.within[-1]["id"], "user_id": d.user}]}, ends=True))
route("DELETE /guilds/{guild}/imported-authors/{author}/claim",
      access=Try(GUILD, VIEW, by="owner"), cost=NO_BODY, driver=Op(2, "imported", "owner", author=own_id))
route("GET /guilds/{guild}/import", access=Try(GUILD, VIEW, guild="imported"), cost=NO_BODY, driver=Read("guild"))
route("PATCH /guilds/{guild}/import",
      access=Try(GUILD, VIEW, {"client_id": "1"}, guild="imported", by="owner"),
      cost=lambda w: Valid({"reviewed": True, "client_id": "1"}, path={"guild": w.imported}),
      driver=Op(1, "imported", "owner", lambda d: {"client_id": d.one("1", "2")}))
route("GET /guilds/{guild}/bridge", access=Try(GUILD, VIEW, by="owner"), cost=NO_BODY, driver=Read("guild"))
route("DELETE /guilds/{guild}/bridge", access=Try(GUILD, VIEW, by="owner"), cost=NO_BODY, driver=NEEDS_DISCORD)
route("PUT /guilds/{guild}/bridge",
      access=FOR_MOVERS, cost=lambda w: Valid({"token": "not a token", "channel_ids": [w.channel]}, refusal=400), driver=NEEDS_DISCORD)
route("GET /guilds/{guild}/proof", access=FOR_CLAIMANTS, cost=NO_BODY, driver=Read("guild"))
route("POST /guilds/{guild}/proof",
      access=FOR_CLAIMANTS,
      cost=lambda w: Valid({"access_token": "not a token"}, by="anyone", path={"guild": w.imported}, refusal=400),
      driver=NEEDS_DISCORD)
route("GET /moves", access=FOR_MOVERS, cost=NO_BODY, driver=Read("person"))
route("POST /moves",
      access=FOR_MOVERS, cost=lambda w: Valid({"token": "not a token", "guild_id": "1", "reactions": True}, refusal=400), driver=NEEDS_DISCORD)
route("POST /moves/preview", access=FOR_MOVERS, cost=lambda w: Valid({"token": "not a token", "guild_id": "1"}, refusal=400), driver=CHANGES_NOTHING)
route("DELETE /moves/{guild}", access=FOR_MOVERS, cost=NO_BODY, driver=NEEDS_DISCORD)
route("POST /moves/{guild}/check", access=FOR_MOVERS, cost=NO_BODY, driver=NEEDS_DISCORD)
route("GET /proofs/{code}", access=FOR_CLAIMANTS, cost=NO_BODY, driver=NOT_MADE)
route("POST /proofs/{code}", access=FOR_CLAIMANTS, cost=NO_BODY, driver=NEEDS_DISCORD)
