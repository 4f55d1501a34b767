"""The routes of the soundboard."""
from entries import NO_BODY, Op, Read, Try, Valid, route
from entries.draws import caller, key, named
from entries.places import GUILD, STAFF, VIEW, VOICE, WRITE
from entries.reasons import ALWAYS_EMPTY
from entries.samples import fresh
from harness.sounds import SILENCE

route("POST /channels/{channel}/send-soundboard-sound",
      access=Try(VOICE, WRITE, {"sound_id": "{sound}"}),
      cost=lambda w: Valid({"sound_id": w.sound, "source_guild_id": w.guild}, path={"channel": w.joined_room()}),
      driver=Op(2, "voice", "online", lambda d: {"sound_id": d.sound}, user=caller))
route("GET /guilds/{guild}/soundboard-sounds", access=Try(GUILD, VIEW), cost=NO_BODY, driver=Read("guild"))
route("GET /guilds/{guild}/soundboard-sounds/{sound}", access=Try(GUILD, VIEW), cost=NO_BODY, driver=Read("sound"))
route("POST /guilds/{guild}/soundboard-sounds",
      access=Try(GUILD, STAFF, {"name": "{secret}2", "sound": "{sound_file}"}),
      cost=lambda w: {"name": fresh(), "sound": SILENCE, "volume": 1, "emoji_name": "🔔"},
      driver=Op(3, "guild", body=lambda d: {"name": d.name, "sound": SILENCE}, makes="sound", keeps=key("sound", "sound_id")))
route("PATCH /guilds/{guild}/soundboard-sounds/{sound}",
      access=Try(GUILD, STAFF, {"volume": 0.5}), cost=lambda w: {"name": fresh(), "volume": 1, "emoji_name": "🔔"}, driver=Op(1, "sound", body=named))
route("DELETE /guilds/{guild}/soundboard-sounds/{sound}", access=Try(GUILD, STAFF), cost=NO_BODY, driver=Op(1, "sound", ends=True))
route("GET /soundboard-default-sounds", access=ALWAYS_EMPTY, cost=NO_BODY, driver=Read("person"))
