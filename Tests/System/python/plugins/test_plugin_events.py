"""Which events reach a plugin."""
import json
import threading

import pytest
from harness.client import TIMEOUT, WaitingClient, until
from harness.plugins import Plugin, install, start
from harness.screening import RULES, screen
from harness.website import Website

EVENTS = """MESSAGE_CREATE MESSAGE_UPDATE MESSAGE_DELETE MESSAGE_DELETE_BULK MESSAGE_REACTION_ADD MESSAGE_REACTION_REMOVE
    MESSAGE_REACTION_REMOVE_ALL MESSAGE_REACTION_REMOVE_EMOJI GUILD_MEMBER_UPDATE GUILD_MEMBER_REMOVE GUILD_BAN_ADD GUILD_BAN_REMOVE
    THREAD_CREATE THREAD_UPDATE THREAD_DELETE GUILD_AUDIT_LOG_ENTRY_CREATE""".split()
PERMISSIONS = """VIEW_CHANNEL SEND_MESSAGES MANAGE_MESSAGES MANAGE_ROLES MANAGE_NICKNAMES MANAGE_THREADS MANAGE_CHANNELS BAN_MEMBERS
    PIN_MESSAGES VIEW_AUDIT_LOG""".split()


@pytest.mark.parametrize("actor", ["plugin", "person"])
def test_only_what_people_do_triggers_a_plugin(cluster, club, actor):
    owner, member, guild = club.owner, club.member, f"/guilds/{club.guild}"
    channel = owner.post(f"{guild}/channels", {"name": "scene"})["id"]
    messages = f"/channels/{channel}/messages"
    a, b, c, d, e, _ = (member.send(channel, "text")["id"] for _ in range(6))
    for emoji in "👍🎉🌍":
        member.put(f"{messages}/{a}/reactions/{emoji}/@me")
    start(cluster, club, """flux.on("MESSAGE_CREATE", function(m)
        local step = flux.json.decode(m.content)
        if step then flux.send(m.channel_id, "status " .. flux.request(step[1], step[2], step[3]) // 100) end end)""", permissions=PERMISSIONS)
    role = owner.post(f"{guild}/roles", {"name": "Low"})["id"]
    hear = 'flux.on("{0}", function(e) if e.content == "end" then print("end") elseif e.channel_id ~= "{1}" then print("{0}") end end)\n'
    listener = start(cluster, club, "".join(hear.format(name, club.channel) for name in EVENTS), EVENTS, permissions=PERMISSIONS)
    session = owner.connect()
    for step in [
        ("POST", messages, {"content": "text"}), ("PATCH", f"{messages}/{a}", {"flags": 4}), ("PUT", f"{messages}/pins/{a}"),
        ("PUT", f"{messages}/{a}/reactions/👍/@me"), ("DELETE", f"{messages}/{a}/reactions/👍/{member.id}"),
        ("DELETE", f"{messages}/{a}/reactions/🎉"), ("DELETE", f"{messages}/{a}/reactions"), ("DELETE", f"{messages}/{a}"),
        ("POST", f"{messages}/bulk-delete", {"messages": [b, c]}),
        ("POST", f"{messages}/{d}/threads", {"name": "One"}), ("PUT", f"/channels/{d}/thread-members/{member.id}"),
        ("PATCH", f"/channels/{d}", {"name": "Two", "archived": True}), ("POST", f"/channels/{d}/messages", {"content": "text"}),
        ("DELETE", f"/channels/{d}"), ("POST", f"{messages}/{e}/threads", {"name": "Three"}), ("DELETE", f"{messages}/{e}"),
        ("PUT", f"{guild}/members/{member.id}/roles/{role}"), ("PATCH", f"{guild}/members/{member.id}", {"nick": "Nick"}),
        ("DELETE", f"{guild}/roles/{role}"), ("PUT", f"{guild}/bans/{member.id}", {"delete_message_seconds": 600}),
        ("DELETE", f"{guild}/bans/{member.id}"), ("DELETE", f"/channels/{channel}"),
    ][:None if actor == "plugin" else -1]:
        if actor == "person":
            owner.call(*step)
        else:
            owner.send(club.channel, json.dumps(step))
            session.expect("MESSAGE_CREATE", content="status 2")
    owner.send(club.channel, "end")
    listener.logged("end")
    assert set(listener.log()) == {"end", *(EVENTS if actor == "person" else [])}


def test_a_join_counts_when_the_rules_are_accepted(cluster, club, person):
    screen(club, RULES)
    plugin = start(cluster, club, 'flux.on("GUILD_MEMBER_ADD", function(m) print(m.guild_id .. m.user.id) end)', ["GUILD_MEMBER_ADD"])
    start(cluster, club, "")
    waiting, accepting = person(), person()
    for one in waiting, accepting:
        club.owner.invite(one, club.channel)
    accepting.put(f"/guilds/{club.guild}/requests/@me", {"form_fields": [{**RULES, "response": True}]})
    assert until(plugin.log) == [club.guild + accepting.id]


def test_queued_events_go_with_the_access_to_their_channel(cluster, club):
    hidden = club.owner.post(f"/guilds/{club.guild}/channels", {"name": "hidden"})["id"]
    release = threading.Event()
    with Website() as site:
        url = site.serve("/", lambda: [b"x" * release.wait(TIMEOUT)])
        plugin = start(cluster, club, f'flux.on("MESSAGE_CREATE", function(m) flux.fetch("{url}") print(m.content) end)', hosts=["*"])
        club.member.send(club.channel, "first")
        club.member.send(hidden, "queued")
        club.owner.put(f"/channels/{hidden}/permissions/{plugin.bot}", {"type": 1, "deny": "1024"})
        club.member.send(hidden, "later")
        club.member.send(club.channel, "last")
        release.set()
        plugin.logged("last")
    assert plugin.log() == ["first", "last"]


@pytest.mark.long
def test_a_handler_waits_for_a_rate_limit(standalone):
    owner = WaitingClient(standalone.nodes[0].url).register()
    guild = owner.post("/guilds", {"name": "Club"})["id"]
    channel = owner.post(f"/guilds/{guild}/channels", {"name": "talk"})["id"]
    source = f'flux.on("CONFIGURE", function() for n = 1, 60 do flux.send("{channel}", tostring(n)) end print("sent") end)'
    plugin = Plugin(owner, guild, install(standalone.nodes[0], source)).enable()
    assert until(plugin.log, 60) == ["sent"]
    assert [int(one["content"]) for one in plugin.messages(channel)] == list(range(1, 61))
