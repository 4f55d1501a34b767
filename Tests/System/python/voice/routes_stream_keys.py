"""The routes of stream keys and WHIP."""
from entries import FIRST, NO_BODY, Op, Skip, Try, Valid, route
from entries.draws import caller
from entries.places import DM, VOICE, WRITE
from entries.reasons import CHANGES_NOTHING, SAME_FOR_ALL

BY_KEY = Skip("The stream key is the permission. test_stream_keys.py tries it after each loss of access.")
NEEDS_MEDIA = Skip("Only an encoder's video changes the voice state. test_stream_keys.py compares that with a new READY.")

route("POST /channels/{channel}/stream-key",
      access=[Try(DM, WRITE, {}, turn=FIRST), Try(VOICE, WRITE, {"reset": True})],
      cost=lambda w: Valid({"reset": False}, path={"channel": w.joined_room()}),
      driver=Op(1, "dm group", "online", lambda d: {"reset": d.chance()}, user=caller))
route("DELETE /channels/{channel}/encoder",
      access=[Try(DM, WRITE, turn=FIRST), Try(VOICE, WRITE)], cost=NO_BODY, driver=Op(1, "dm group", "online", user=caller))
# Its body is no JSON. test_stream_keys.py tries its limit, and MediaTests the parser.
route("POST /whip", access=BY_KEY, cost=NO_BODY, driver=NEEDS_MEDIA)
route("DELETE /whip/{stream}", access=BY_KEY, cost=NO_BODY, driver=NEEDS_MEDIA)
for name in "GET /whip", "GET /whip/{stream}", "PATCH /whip/{stream}":
    route(name, access=SAME_FOR_ALL, cost=NO_BODY, driver=CHANGES_NOTHING)
