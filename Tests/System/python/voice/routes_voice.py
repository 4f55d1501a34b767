"""The routes of voice channels, stages and calls."""
from driver.world import ANY_CHANNEL
from entries import FIRST, NO_BODY, Op, Read, Try, Valid, route
from entries.draws import caller, in_voice
from entries.places import DM, GROUP, GUILD, STAFF, STAGE, VIEW, VOICE, WRITE
from entries.reasons import ALWAYS_EMPTY, NOT_IN_READY
from entries.samples import fresh
from harness.pictures import grey_jpeg

route("POST /channels/{channel}/call/ring",
      access=Try(DM, WRITE, {}, turn=FIRST),
      cost=lambda w: Valid({"recipients": [w.friend]}, path={"channel": w.call()}),
      driver=Op(1, "dm group", "online", {}, user=caller))
route("POST /channels/{channel}/call/stop-ringing",
      access=Try(DM, WRITE, {"recipients": ["{owner}"]}, turn=FIRST),
      cost=lambda w: Valid({"recipients": [w.friend]}, path={"channel": w.call()}),
      driver=Op(1, "dm group", "online", lambda d: {"recipients": [d.other.id]}, user=caller))
route("PUT /channels/{channel}/stream-preview",
      access=Try(VOICE, WRITE, {"image": None}),
      cost=lambda w: Valid({"image": grey_jpeg()}, path={"channel": w.joined_room(self_stream=True)}),
      driver=NOT_IN_READY)
route("GET /channels/{channel}/stream-previews/{user}", access=Try([DM, GROUP, STAGE, VOICE], WRITE), cost=NO_BODY, driver=Read(ANY_CHANNEL))
route("PUT /channels/{channel}/voice-status",
      access=Try(VOICE, STAFF, {"status": "{secret} 2"}),
      cost=lambda w: Valid({"status": fresh()}, path={"channel": w.room}),
      driver=Op(3, "voice", body=lambda d: {"status": d.one(d.name, d.name, None)}))
route("GET /stage-instances/{channel}", access=Try(STAGE, VIEW), cost=NO_BODY, driver=Read("live"))
route("PATCH /stage-instances/{channel}",
      access=Try(STAGE, STAFF, {"topic": "New"}),
      cost=lambda w: Valid({"topic": "Cake"}, path={"channel": w.live_stage}),
      driver=Op(1, "live", body=lambda d: {"topic": d.name}))
route("DELETE /stage-instances/{channel}", access=Try(STAGE, STAFF), cost=NO_BODY, driver=Op(1, "live", ends=True))
route("POST /stage-instances",
      access=Try(STAGE, STAFF, {"channel_id": "{channel}", "topic": "{secret}"}),
      cost=lambda w: {"channel_id": w.stage, "topic": "Bread"},
      driver=Op(2, "stage", body=lambda d: {"channel_id": d.channel, "topic": d.name}, makes="live"))
route("GET /guilds/{guild}/voice-states/{user}", access=Try(STAGE, VIEW), cost=NO_BODY, driver=Read("guild"))
route("PATCH /guilds/{guild}/voice-states/{user}",
      access=Try(STAGE, STAFF, {"channel_id": "{channel}", "suppress": False}),
      cost=lambda w: Valid({"channel_id": w.stage, "suppress": True}, path={"user": w.speaker}),
      driver=Op(1, "stage", body=lambda d: {"channel_id": d.channel, "suppress": d.chance()}, user=in_voice))
route("GET /guilds/{guild}/regions", access=Try(GUILD, VIEW), cost=NO_BODY, driver=Read("guild"))
route("GET /voice/regions", access=ALWAYS_EMPTY, cost=NO_BODY, driver=Read("person"))
