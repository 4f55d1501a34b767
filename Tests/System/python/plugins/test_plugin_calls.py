"""What a handler may do, and what happens when it goes too far."""
import gzip

import pytest
from harness.client import until
from harness.database import sql
from harness.plugins import install, start, wait_until_configured
from harness.website import Website

ECHO = 'flux.on("MESSAGE_CREATE", function(m) flux.send(m.channel_id, m.content) end)'


@pytest.fixture
def passes(cluster, club):
    """Runs Lua with assertions as the handler of a message `m`."""
    def run(code, **manifest):
        plugin = start(cluster, club, f"""
            local function fails(text, ...) local ok, why = pcall(...) assert(not ok and why:find(text, 1, true), why) end
            flux.on("MESSAGE_CREATE", function(m) {code} print("passed") end)""", **manifest)
        club.member.send(club.channel, "go")
        assert until(plugin.log) == ["passed"]
        return plugin

    return run


@pytest.mark.quick
def test_an_answer_mentions_nobody(cluster, club):
    plugin = start(cluster, club, ECHO, permissions=["VIEW_CHANNEL", "SEND_MESSAGES", "MENTION_EVERYONE"])
    text = f"@everyone <@{club.owner.id}>"
    club.member.send(club.channel, text)
    answer, = until(lambda: plugin.messages(club.channel))
    assert (answer["content"], answer["mentions"], answer["mention_everyone"]) == (text, [], False)


def test_storage(passes):
    passes("""
        local s = flux.storage
        for _, key in ipairs{"a", "b1", "b2", "b3", "c"} do s:set(key, {key}) end
        assert(s:get("b2")[1] == "b2" and #s:list("b") == 3 and #s:list("") == 5)
        s:set("b2", nil)
        assert(s:get("b2") == nil and s:list("b", "b1")[1].key == "b3")
        flux.member_storage(m.author.id):set("xp", 10)
        flux.member_storage(flux.bot_id):set("xp", 9.5)
        local top = flux.top("xp", 5)
        assert(top[1].user_id == m.author.id and top[2].value == 9.5 and s:get("xp") == nil)
        fails("200 bytes", s.set, s, ("k"):rep(201), 1)
        fails("32 KiB", s.set, s, "k", ("v"):rep(40000))
        fails("1 MiB", function() for i = 1, 40 do s:set("k" .. i, ("v"):rep(30000)) end end)""")


@pytest.mark.long
def test_full_storage_can_be_emptied(cluster, club):
    plugin = start(cluster, club, """flux.on("MESSAGE_CREATE", function()
        print(pcall(flux.after, 5, "more"))
        print(pcall(flux.storage.set, flux.storage, "more", 1))
        for i = 1, 10 do flux.storage:set(tostring(i), nil) end
        flux.storage:set("more", 1)
        print("stored") end)""")
    own = f"{club.guild}, '{plugin.id}'"
    sql(cluster, f"""INSERT INTO plugin_data (guild_id, plugin_id, key, value)
        SELECT {own}, n, to_json(repeat('v', 32700)) FROM generate_series(1, 1025) n;
        INSERT INTO plugin_timers (guild_id, plugin_id, name, due) SELECT {own}, n, now() + '1 day' FROM generate_series(1, 10000) n""")
    club.member.send(club.channel, "go")
    for text in "at most 10000 timers", "32 MiB is full", "stored":
        plugin.logged(text)
    club.owner.delete(plugin.path)


def test_requests_stay_within_the_guild_and_the_permissions(passes, person):
    stranger = person()
    guild = stranger.post("/guilds", {"name": "Other"})["id"]
    channel = stranger.post(f"/guilds/{guild}/channels", {"name": "talk"})["id"]
    passes(f"""
        fails("may not request", flux.get, "/guilds/{guild}")
        assert(flux.request("GET", "/channels/{channel}") == 404)
        assert(flux.request("POST", "/users/@me/channels", {{recipient_id = "{stranger.id}"}}) == 404)
        flux.send(flux.post("/users/@me/channels", {{recipient_id = m.author.id}}).id, "hello")
        assert(flux.request("DELETE", "/channels/" .. m.channel_id) == 403)
        fails("100 requests", function() for _ = 1, 100 do flux.get("/channels/" .. m.channel_id) end end)""")


def test_fetches_stay_within_the_hosts(passes):
    with Website() as site, Website("127.0.0.2") as private, Website("127.0.0.3") as unlisted:
        feed = gzip.compress('<?xml version="1.0" encoding="windows-1251"?><a>Да</a>'.encode("cp1251"))
        site.serve("/feed", feed, **{"Content-Encoding": "gzip"})
        site.serve("/large", b"x" * (3 << 20))
        for path, target in ("/moved", "/feed"), ("/loop", "/loop"), ("/private", private.url), ("/unlisted", unlisted.url):
            site.serve(path, status=302, Location=target)
        passes(f"""
            assert(flux.fetch("{site.url}/moved").body:find("Да"))
            assert(flux.fetch("{site.url}/missing", {{method = "POST", body = "hi"}}).status == 404)
            for path, text in pairs{{loop = "redirects", private = "private network", unlisted = "hosts", large = "longer"}} do
                local _, why = flux.fetch("{site.url}/" .. path)
                assert(why:find(text), why)
            end
            fails("10 fetches", function() for _ = 1, 5 do flux.fetch("{site.url}/feed") end end)""", hosts=["127.0.0.1", "127.0.0.2"])
        assert site.posted == {"/missing": b"hi"} and not private.asked and not unlisted.asked


def test_a_deleted_account_is_neither_read_nor_written(cluster, club):
    plugin = start(cluster, club, f"""flux.on("MESSAGE_CREATE", function(m)
        local notes = flux.member_storage("{club.member.id}")
        local former = notes:get("note")
        notes:set("note", m.content)
        flux.after(999, "later", {{user_id = "{club.member.id}"}})
        flux.send(m.channel_id, former or "nothing") end)""")
    session = club.owner.connect()
    for text in "one", "two":
        club.owner.send(club.channel, text)
    until(lambda: len(plugin.messages(club.channel)) == 2)
    club.member.post("/users/@me/delete", {"password": club.member.password})
    session.expect("GUILD_MEMBER_REMOVE")
    club.owner.send(club.channel, "three")
    until(lambda: len(plugin.messages(club.channel)) == 3)
    assert [one["content"] for one in plugin.messages(club.channel)] == ["nothing", "one", "nothing"]
    for table in "plugin_data", "plugin_timers":
        assert sql(cluster, f"SELECT count(*) FROM {table} WHERE guild_id = {club.guild}") == "0"


def notices(plugin):
    return plugin.messages(plugin.person.post("/users/@me/channels", {"recipient_id": plugin.bot})["id"])


def test_a_plugin_that_keeps_failing_is_paused(cluster, club):
    plugin = start(cluster, club, 'flux.on("MESSAGE_CREATE", function(m) if m.content == "bad" then error("broken") end print("fine") end)')
    for _ in range(12):
        club.member.send(club.channel, "bad")
    notice, = until(lambda: notices(plugin))
    assert "paused" in notice["content"] and f"/settings/plugins/{plugin.id}" in notice["content"]
    assert plugin.state()["status"] == "paused"
    assert [(one["message"], one["count"]) for one in club.owner.get(f"{plugin.path}/log")] == [("main.lua:1: broken", 10)]
    wait_until_configured(cluster, plugin.enable())
    club.member.send(club.channel, "good")
    plugin.logged("fine")


def test_new_code_runs_unless_it_needs_consent(cluster, club):
    source = 'flux.on("CONFIGURE", function() print("%s") end)'
    plugin = start(cluster, club, source % "first")
    install(cluster.nodes[0], source % "second", plugin.id)
    plugin.logged("second")
    install(cluster.nodes[0], source % "third", plugin.id, hosts=["example.com"])
    assert "more access" in until(lambda: notices(plugin))[0]["content"] and plugin.log() == ["first", "second"]
    plugin.change(enabled=True, consent=plugin.state()["consent"])
    plugin.logged("third")


@pytest.mark.long
@pytest.mark.parametrize("first", ["", 'flux.post("/interactions/" .. i.id .. "/" .. i.token .. "/callback", {type = 5, data = {flags = 64}})'])
def test_a_failed_command_is_answered(cluster, club, first):
    plugin = start(cluster, club, f'flux.command("try", function(i) {first} error("secret") end)', commands=[{"name": "try", "description": "Try"}])
    invoker = plugin.invoker(club.member, club.channel)
    answer = invoker.answer(invoker.run("try"))
    assert answer["flags"] & 64 and "went wrong" in answer["content"] and "secret" not in answer["content"]


@pytest.mark.parametrize("code", [
    'while true do pcall(function() while true do end end) end',
    *(pytest.param(code, marks=pytest.mark.long) for code in [
        'while true do end',
        'local s = "x" while true do s = s .. s end',
        'string.find(("a"):rep(2000), ".-.-.-.-b")',
        'setmetatable({}, {__gc = function() while true do end end}) while true do local _ = {} end'])])
def test_a_runaway_is_stopped_while_all_else_goes_on(cluster, club, code):
    echo = start(cluster, club, ECHO)
    runaway = start(cluster, club, f"""flux.on("MESSAGE_CREATE", function(m) if m.author.bot then return end
        if m.content == "run" then {code} end print("then " .. m.content) end)""")
    for text in "run", "walk":
        club.member.send(club.channel, text)
    until(lambda: len(echo.messages(club.channel)) == 2)
    # Its limit is processor time, of which a worker gets little on a busy machine.
    until(lambda: "then walk" in runaway.log(), seconds=180)
    assert len(runaway.log("error")) == 1 and runaway.log("info") == ["then walk"]


def test_answers_to_expired_interactions_pause_nothing(cluster, club):
    plugin = start(cluster, club, """flux.on("MESSAGE_CREATE", function(m)
        if m.content == "late" then flux.reply({id = m.id, token = "expired"}, "hello") end print("fine") end)""")
    for text in ["late"] * 10 + ["good"]:
        club.member.send(club.channel, text)
    plugin.logged("fine")
    assert "Unknown Interaction" in plugin.log("error")[0] and plugin.state()["status"] == "on"
