"""The access test for a plugin itself: it gets nothing that is hidden from its bot, and nothing of another guild."""
from types import SimpleNamespace

import pytest
from harness.client import Client
from harness.guilds import PRIVATE_THREAD, denial, make
from harness.permissions import VIEW
from harness.plugins import Plugin, install

EVENTS = ["MESSAGE_CREATE", "MESSAGE_UPDATE", "MESSAGE_DELETE", "MESSAGE_REACTION_ADD", "THREAD_CREATE"]
# It logs where it hears something, and makes the requests that a message lists.
SOURCE = """
    for name in ("%s"):gmatch("%%S+") do
      flux.on(name, function(event)
        print(name .. " " .. (event.channel_id or event.id))
        for method, path in (event.content or ""):gmatch("(%%u+) (/%%S+)") do
          local sent, status, body = pcall(flux.request, method, path, method ~= "GET" and { content = "Hello", name = "Mine" } or nil)
          local outcome = not (sent and status < 300) and "refused" or flux.json.encode(body):find("secret") and "secret" or "allowed"
          print(method .. " " .. path .. " is " .. outcome)
        end
      end)
    end
""" % " ".join(EVENTS)


@pytest.fixture(scope="module")
def scene(cluster):
    """The same plugin is on in two guilds of one owner."""
    owner, code = Client(cluster.nodes[0].url).register(), install(cluster.nodes[0], SOURCE, events=EVENTS)
    club, other = (SimpleNamespace(owner=owner, guild=owner.post("/guilds", {"name": "Club"})["id"]) for _ in range(2))
    for one in club, other:
        one.channel, one.plugin = make(one, "talk"), Plugin(owner, one.guild, code).enable()
    lost = make(club, "secret")
    owner.put(f"/channels/{lost}/permissions/{club.plugin.bot}", {"type": 1, "deny": str(VIEW)})
    club.other, club.hidden = other, [
        lost, make(club, "secret", permission_overwrites=[denial(club, VIEW)]), other.channel,
        owner.post(f"/channels/{club.channel}/threads", {"name": "secret", "type": PRIVATE_THREAD})["id"],
        owner.post(f"/channels/{lost}/threads", {"name": "secret", "type": 11})["id"],
        owner.direct(Client(owner.url).register())]
    return club


def outcomes(scene, *requests):
    scene.owner.send(scene.channel, "\n".join(requests))
    return {one: scene.plugin.logged(f"{one} is ").split()[-1] for one in requests}


def test_it_hears_only_what_its_bot_sees(scene):
    shown = scene.owner.post(f"/channels/{scene.channel}/threads", {"name": "open", "type": 11})["id"]
    for channel in *scene.hidden, shown:
        path = f"/channels/{channel}/messages/{scene.owner.send(channel, 'secret')['id']}"
        scene.owner.patch(path, {"content": "edited"})
        scene.owner.put(f"{path}/reactions/👍/@me")
        scene.owner.delete(path)
    for name in EVENTS:
        scene.plugin.logged(f"{name} {shown}")
    assert {f"{name} {channel}" for name in EVENTS for channel in scene.hidden} & set(scene.plugin.log()) == set()


def test_it_reads_and_writes_only_where_its_bot_may(scene):
    shown, own, other = make(scene, "open"), f"/guilds/{scene.guild}", f"/guilds/{scene.other.guild}"
    for channel in *scene.hidden, shown:
        scene.owner.send(channel, "secret")
    expected = {
        f"GET /channels/{shown}/messages": "secret", f"POST /channels/{shown}/messages": "allowed",
        f"GET {own}/channels": "allowed", f"GET {own}/threads/active": "allowed",
        **{f"{method} /channels/{channel}/messages": "refused" for method in ("GET", "POST") for channel in scene.hidden},
        **dict.fromkeys([f"GET {other}", f"GET {other}/members", f"GET {own}/bans", f"GET {own}/plugins", f"PATCH {scene.plugin.path}",
                         "GET /admin/plugins", "POST /guilds", "PATCH /applications/@me", f"POST /applications/{scene.plugin.bot}/bot"], "refused"),
    }
    assert outcomes(scene, *expected) == expected
