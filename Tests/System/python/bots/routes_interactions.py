"""The routes of commands and interactions."""
from contextlib import suppress

from driver.world import ANY_CHANNEL, ANY_GUILD_CHAT
from entries import NO_BODY, Op, Read, Try, Valid, route
from entries.draws import bot_id, message
from entries.places import CHATS, GUILD, GUILD_CHATS, STAFF, VIEW, WRITE
from entries.reasons import BY_TOKEN, NOT_IN_READY, NOT_MADE, OWN_APPLICATION
from entries.samples import COMMAND, MESSAGE
from nodes import wait_for

PING = {"name": "ping", "description": "Text"}


def command(d):
    return {"name": d.name, "description": "Text"}


def interaction(d):
    return {"type": 2, "application_id": d.bot.id, "channel_id": d.channel, "data": {"id": d.one(*d.world.all("command"))["id"]}}


def callback(d):
    heard = d.world.cache.interactions
    heard.clear()
    d.call(d.member, "POST", "/interactions", interaction(d))
    with suppress(RuntimeError):
        latest = wait_for("the interaction", lambda: heard, 1)[-1]
        d.interaction, d.token = latest.id, latest.token
    return {"type": 4, "data": message(d)}


route("GET /channels/{channel}/application-command-index", access=Try(CHATS, VIEW), cost=NO_BODY, driver=Read(ANY_CHANNEL))
route("POST /interactions",
      access=Try(GUILD_CHATS, WRITE, {"type": 2, "application_id": "{app}", "channel_id": "{channel}", "data": {"id": "{app_command}"}}),
      cost=lambda w: w.use(),
      driver=Op(1, ANY_GUILD_CHAT, "member", interaction))
route("POST /interactions/{interaction}/{token}/callback",
      access=BY_TOKEN,
      cost=lambda w: Valid({"type": 4, "data": MESSAGE}, by="anyone", path=w.interaction()),
      driver=Op(2, ANY_GUILD_CHAT, "anonymous", callback))
route("GET /guilds/{guild}/application-command-index", access=Try(GUILD, VIEW), cost=NO_BODY, driver=Read("guild"))
route("GET /applications/{application}/guilds/{guild}/commands", access=Try(GUILD, VIEW, by="bot", filters=True), cost=NO_BODY, driver=NOT_MADE)
route("GET /applications/{application}/guilds/{guild}/commands/{command}", access=Try(GUILD, VIEW, by="bot"), cost=NO_BODY, driver=NOT_MADE)
route("POST /applications/{application}/guilds/{guild}/commands",
      access=Try(GUILD, VIEW, {**PING, "name": "pong"}, by="bot"), cost=lambda w: COMMAND, driver=NOT_IN_READY)
route("PATCH /applications/{application}/guilds/{guild}/commands/{command}",
      access=Try(GUILD, VIEW, {"description": "New"}, by="bot"),
      cost=lambda w: Valid(COMMAND, path={"command": w.guild_command}),
      driver=NOT_IN_READY)
route("DELETE /applications/{application}/guilds/{guild}/commands/{command}", access=Try(GUILD, VIEW, by="bot"), cost=NO_BODY, driver=NOT_IN_READY)
route("PUT /applications/{application}/guilds/{guild}/commands",
      access=Try(GUILD, VIEW, [PING], by="bot"), cost=lambda w: [COMMAND], driver=NOT_IN_READY)
route("GET /applications/{application}/guilds/{guild}/commands/permissions",
      access=Try(GUILD, STAFF, application="app"), cost=NO_BODY, driver=NOT_MADE)
route("GET /applications/{application}/guilds/{guild}/commands/{command}/permissions",
      access=Try(GUILD, STAFF, application="app", command="app_command"), cost=NO_BODY, driver=NOT_MADE)
route("PUT /applications/{application}/guilds/{guild}/commands/{command}/permissions",
      access=Try(GUILD, STAFF, {"permissions": []}, application="app", command="app_command"),
      cost=lambda w: Valid({"permissions": [{"id": w.role, "type": 1, "permission": True}]}, path={"command": w.guild_command}),
      driver=Op(1, "role", body=lambda d: {"permissions": [{"id": d.role, "type": 1, "permission": True}]}, application=bot_id,
          command=lambda d: d.one(*d.world.all("command"))["id"]))
route("GET /applications/{application}/commands", access=OWN_APPLICATION, cost=NO_BODY, driver=Read("application"))
route("POST /applications/{application}/commands",
      access=OWN_APPLICATION, cost=lambda w: COMMAND, driver=Op(2, "", "bot", command, makes="command", application=bot_id))
route("PUT /applications/{application}/commands", access=OWN_APPLICATION, cost=lambda w: [COMMAND], driver=NOT_IN_READY)
route("GET /applications/{application}/commands/{command}", access=OWN_APPLICATION, cost=NO_BODY, driver=Read("command"))
route("PATCH /applications/{application}/commands/{command}", access=OWN_APPLICATION, cost=lambda w: COMMAND, driver=NOT_IN_READY)
route("DELETE /applications/{application}/commands/{command}", access=OWN_APPLICATION, cost=NO_BODY, driver=NOT_IN_READY)
