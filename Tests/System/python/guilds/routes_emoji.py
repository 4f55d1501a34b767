"""The routes of a guild's emoji and stickers."""
from entries import LATE, NO_BODY, Op, Read, Try, route
from entries.draws import named, picture
from entries.places import GUILD, STAFF, VIEW
from entries.reasons import ALWAYS_EMPTY, NOT_MADE
from entries.samples import fresh

route("GET /guilds/{guild}/emojis", access=Try(GUILD, VIEW), cost=NO_BODY, driver=Read("guild"))
route("GET /guilds/{guild}/emojis/{emoji}", access=Try(GUILD, VIEW), cost=NO_BODY, driver=Read("emoji"))
route("GET /guilds/{guild}/stickers", access=Try(GUILD, VIEW), cost=NO_BODY, driver=Read("guild"))
route("GET /guilds/{guild}/stickers/{sticker}", access=Try(GUILD, VIEW), cost=NO_BODY, driver=Read("sticker"))
route("POST /guilds/{guild}/emojis",
      access=Try(GUILD, STAFF, {"name": "{secret}2", "image": "{picture}"}),
      cost=lambda w: {"name": fresh(), "image": w.image, "roles": [w.role]},
      driver=Op(2, "guild", body=lambda d: {"name": d.name, "image": picture(d), "roles": d.some(d.ids("role"))}, makes="emoji"))
route("PATCH /guilds/{guild}/emojis/{emoji}",
      access=Try(GUILD, STAFF, {"name": "renamed"}), cost=lambda w: {"name": fresh(), "roles": [w.role]}, driver=Op(1, "emoji", body=named))
route("DELETE /guilds/{guild}/emojis/{emoji}", access=Try(GUILD, STAFF), cost=NO_BODY, driver=Op(1, "emoji", ends=True))
route("GET /stickers/{sticker}", access=Try(GUILD, VIEW), cost=NO_BODY, driver=Read("sticker"))
route("POST /guilds/{guild}/stickers",
      access=Try(GUILD, STAFF, {"name": "{secret}2", "tags": "a", "file": "{picture}"}),
      cost=lambda w: {"name": fresh(), "tags": "wave", "description": "Text", "file": w.image},
      driver=Op(1, "guild", body=lambda d: {"name": d.name, "tags": "a", "file": picture(d)}, makes="sticker"))
route("PATCH /guilds/{guild}/stickers/{sticker}",
      access=Try(GUILD, STAFF, {"tags": "b"}),
      cost=lambda w: {"name": fresh(), "tags": "wave", "description": "Text"},
      driver=Op(1, "sticker", body=named))
route("DELETE /guilds/{guild}/stickers/{sticker}", access=Try(GUILD, STAFF, turn=LATE), cost=NO_BODY, driver=Op(1, "sticker", ends=True))
route("GET /sticker-packs", access=ALWAYS_EMPTY, cost=NO_BODY, driver=Read("person"))
route("GET /sticker-packs/{pack}", access=ALWAYS_EMPTY, cost=NO_BODY, driver=NOT_MADE)
