"""A route refuses a member who lacks a permission that it declares. It stands here because it uses the cost test's valid requests."""
import re

import pytest
from costly import BODIES
from costly_world import World
from entries import Valid
from entries.table import operations_of

ALL = 0x101F_7D7F_FFFF_FFFF
BITS = {name: 1 << bit for name, bit in {
    "CREATE_INSTANT_INVITE": 0, "KICK_MEMBERS": 1, "BAN_MEMBERS": 2, "ADMINISTRATOR": 3, "MANAGE_CHANNELS": 4, "MANAGE_GUILD": 5, "VIEW_AUDIT_LOG": 7,
    "VIEW_CHANNEL": 10, "SEND_MESSAGES": 11, "MANAGE_MESSAGES": 13, "ATTACH_FILES": 15, "READ_MESSAGE_HISTORY": 16, "SPEAK": 21, "MUTE_MEMBERS": 22,
    "MOVE_MEMBERS": 24, "MANAGE_ROLES": 28, "MANAGE_WEBHOOKS": 29, "MANAGE_THREADS": 34, "CREATE_PUBLIC_THREADS": 35, "USE_SOUNDBOARD": 42,
    "SET_VOICE_CHANNEL_STATUS": 48, "PUBLISH_CHANNELS": 60}.items()}
# These leave out or mark what the caller may not read, and the access test covers them.
FILTERS = "POST /channels/events", "GET /channels/last-messages", "GET /guilds/{guild}/voice-states/{user}"
# Their valid requests are a bot's, or go to another guild.
ELSEWHERE = ("PUT /guilds/{guild}/members/{user}", "PATCH /guilds/{guild}/import", "PATCH /guilds/{guild}/requests/{request}",
             "POST /guilds/{guild}/templates")


def valid_request(w, route):
    valid = BODIES[route](w) if route in BODIES else None
    valid = valid if isinstance(valid, Valid) else Valid(valid, query="after_seq=0")
    method, path = route.split()
    values = {key: "1" for key in re.findall(r"{(\w+)}", path) if not hasattr(World, key) and key not in vars(w)}
    values |= {"emoji": "👍", "user": "@me"} if "/reactions/" in path else valid.path
    return method, f"{w.fill(path, **values)}?{valid.query}", valid.body, valid.headers


@pytest.mark.long
def test_a_declared_permission_is_needed(cluster):
    w = World(cluster.nodes[0])
    member, faults = w.person(), []
    w.owner.invite(member, w.channel)

    def withhold(bit):
        w.owner.patch(f"/guilds/{w.guild}/roles/{w.guild}", {"permissions": str(ALL & ~BITS["ADMINISTRATOR"] & ~bit)})

    for route, operation in operations_of(w.owner.get("/openapi.json")).items():
        for name in operation["x-permissions"] if route not in FILTERS + ELSEWHERE else ():
            withhold(0)
            request = valid_request(w, route)
            withhold(BITS[name])
            answer = member.request(*request)
            if answer.status_code != 403 or answer.json()["code"] != (50001 if name == "VIEW_CHANNEL" else 50013):
                faults.append(f"{route} without {name}: {answer.status_code} {answer.text[:100]}")
    assert faults == []
