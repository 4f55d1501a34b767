"""Which events reach a plugin."""
import json
import threading

import pytest
from harness.client import TIMEOUT, WaitingClient, until
from harness.plugins import Plugin, install, start
from harness.screening import RULES, screen
from harness.voice import Talker, room
from harness.website import Website

EVENTS = """MESSAGE_CREATE MESSAGE_UPDATE MESSAGE_DELETE MESSAGE_DELETE_BULK MESSAGE_REACTION_ADD MESSAGE_REACTION_REMOVE
    MESSAGE_REACTION_REMOVE_ALL MESSAGE_REACTION_REMOVE_EMOJI GUILD_MEMBER_UPDATE GUILD_MEMBER_REMOVE GUILD_BAN_ADD GUILD_BAN_REMOVE
    THREAD_CREATE THREAD_UPDATE THREAD_DELETE CHANNEL_CREATE CHANNEL_UPDATE CHANNEL_DELETE GUILD_AUDIT_LOG_ENTRY_CREATE""".split()
PERMISSIONS = """VIEW_CHANNEL SEND_MESSAGES MANAGE_MESSAGES MANAGE_ROLES MANAGE_NICKNAMES MANAGE_THREADS MANAGE_CHANNELS BAN_MEMBERS
    PIN_MESSAGES VIEW_AUDIT_LOG""".split()


@pytest.mark.parametrize("actor", ["plugin", "person"])
def test_a_plugin_hears_people_and_other_plugins_but_not_itself(cluster, club, actor):
    owner, member, guild = club.owner, club.member, f"/guilds/{club.guild}"
    channel = owner.post(f"{guild}/channels", {"name": "scene"})["id"]
    spare = owner.post(f"{guild}/channels", {"name": "spare"})["id"]
    messages = f"/channels/{channel}/messages"
    a, b, c, d, e, _ = (member.send(channel, "text")["id"] for _ in range(6))
    for emoji in "👍🎉🌍":
        member.put(f"{messages}/{a}/reactions/{emoji}/@me")
    hear = """flux.on("{0}", function(e)
        if e.channel_id ~= "{1}" then if flux.storage:get("on") then print("{0}") end return end
        if e.content == "begin" then flux.storage:set("on", true) elseif e.content == "end" then print("end") end
        local step = {2} and flux.json.decode(e.content)
        if step then flux.send(e.channel_id, "status " .. flux.request(step[1], step[2], step[3]) // 100) end end)
        """
    doer, listener = (start(cluster, club, "".join(hear.format(name, club.channel, acts) for name in EVENTS), EVENTS, permissions=PERMISSIONS)
                      for acts in ("true", "false"))
    role = owner.post(f"{guild}/roles", {"name": "Low"})["id"]
    session = owner.connect()
    owner.send(club.channel, "begin")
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
        ("DELETE", f"{guild}/bans/{member.id}"), ("POST", f"{guild}/channels", {"name": "new"}),
        ("PATCH", f"/channels/{channel}", {"topic": "New"}), ("DELETE", f"/channels/{spare}"),
    ]:
        if actor == "person":
            owner.call(*step)
        else:
            owner.send(club.channel, json.dumps(step))
            session.expect("MESSAGE_CREATE", content="status 2")
    owner.send(club.channel, "end")
    for plugin in doer, listener:
        plugin.logged("end")
    assert set(listener.log()) == {"end", *EVENTS}
    assert set(doer.log()) == {"end", *(EVENTS if actor == "person" else [])}


@pytest.mark.parametrize("answer", ["say(n)", 'flux.after(0, "say", {data = n})'])
def test_two_plugins_cannot_loop(cluster, club, answer):
    source = f"""local function say(n) flux.send("{club.channel}", tostring(n + 1)) end
        flux.timer("say", say)
        flux.on("MESSAGE_CREATE", function(m) local n = tonumber(m.content) {answer} end)"""
    plugins = [start(cluster, club, source) for _ in range(2)]
    club.member.send(club.channel, "0")
    for plugin in plugins:
        plugin.logged("Plugins kept reacting to each other")
    for plugin in plugins:
        assert sorted(one["content"] for one in plugin.messages(club.channel)) == ["1", "2", "3", "4"]


def test_an_answer_to_a_command_has_its_cause(cluster, club):
    events = ["MESSAGE_CREATE", "MESSAGE_UPDATE", "MESSAGE_DELETE"]
    hear = "".join(f'flux.on("{name}", function(m) print(m.content == "end" and "end" or "{name}") end)\n' for name in events)
    listener = start(cluster, club, hear, events)
    doer = start(cluster, club, hear + """flux.command("go", function(i)
        local original = "/webhooks/" .. flux.bot_id .. "/" .. i.token .. "/messages/@original"
        flux.reply(i, "one") flux.patch(original, {content = "two"}) flux.delete(original) end)""",
                 events, commands=[{"name": "go", "description": "Goes"}])
    doer.invoker(club.member, club.channel).run("go")
    listener.logged("MESSAGE_DELETE")
    club.member.send(club.channel, "end")
    for plugin in doer, listener:
        plugin.logged("end")
    assert (doer.log(), listener.log()) == (["end"], [*events, "end"])


def test_warnings_logs_what_another_plugin_does(cluster, club):
    log = club.owner.post(f"/guilds/{club.guild}/channels", {"name": "log"})["id"]
    warnings = Plugin(club.owner, club.guild, "warnings").enable(channel=log)
    kicker = start(cluster, club, f"""flux.on("MESSAGE_CREATE", function(m)
        if not m.author.bot then flux.delete("/guilds/{club.guild}/members/" .. m.author.id) end end)""", permissions=["VIEW_CHANNEL", "KICK_MEMBERS"])
    club.member.send(club.channel, "spam")
    assert until(lambda: warnings.messages(log))[0]["content"].startswith(f"<@{kicker.bot}> kicked <@{club.member.id}>.")


def test_a_move_in_voice_has_its_cause(cluster, club):
    lobby, there, last = (room(club) for _ in range(3))
    source = f"""flux.on("VOICE_STATE_UPDATE", function(state)
        print(state.channel_id)
        if MOVES and state.channel_id == "{lobby}" then flux.patch("/guilds/{club.guild}/members/" .. state.user_id, {{channel_id = "{there}"}}) end end)"""
    mover, listener = (start(cluster, club, source.replace("MOVES", moves), ["VOICE_STATE_UPDATE"], permissions=["VIEW_CHANNEL", "CONNECT", "MOVE_MEMBERS"])
                       for moves in ("true", "false"))
    talker = Talker(club.member, club.guild)
    talker.wish(lobby)
    talker.sees(talker, there)
    talker.wish(last)
    for plugin in mover, listener:
        plugin.logged(last)
    assert (mover.log(), listener.log()) == ([lobby, last], [lobby, there, last])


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
