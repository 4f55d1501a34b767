"""What an ordinary bot does, in the library that `--library` names. Only the library's address of the server is changed."""
import importlib
import secrets
from contextlib import nullcontext
from types import SimpleNamespace

import pytest
from harness.client import WaitingClient
from harness.everyday_bots import Blocking, postgres_restart

pytestmark = pytest.mark.standalone
BLOB = secrets.token_bytes(70_000)
THUMB = "\N{THUMBS UP SIGN}"


@pytest.fixture(scope="module", params=["no faults", pytest.param("restarts", marks=pytest.mark.long)])
def world(request, standalone):
    """A guild with an owner and a bot. `make(token)` makes another bot of the library."""
    library, url = request.config.getoption("library"), standalone.nodes[0].url
    module = importlib.import_module("harness.everyday_bots.hikari_bot" if library == "hikari" else "harness.everyday_bots.forks")
    owner, guest = WaitingClient(url).register(), WaitingClient(url).register()
    guild = owner.post("/guilds", {"name": "Club"})
    world = SimpleNamespace(
        owner=owner, guest=guest, guild=int(guild["id"]), channel=int(guild["system_channel_id"]), token=owner.make_bot(guild["id"]).token,
        powerless_token=owner.make_bot(guild["id"], permissions=0).token,
        make=lambda token: Blocking(module.Bot, library, url, token.removeprefix("Bot ")), restarts=request.param == "restarts")
    world.bot = world.make(world.token)
    yield world
    world.bot.close()


@pytest.fixture(autouse=True)
def faults(world, standalone):
    with postgres_restart(standalone) if world.restarts else nullcontext():
        yield


@pytest.fixture
def bot(world, faults):
    """It logs in during the first test, so that the login meets a restart too."""
    if not world.bot.heard:
        world.bot.start()
    return world.bot


def test_the_guild_is_cached_after_login(world, bot):
    bot.hear("guild", lambda guild: guild == world.guild)
    known = bot.known(world.guild)
    assert world.channel in known["channels"], "the channel is missing"
    assert {int(world.owner.id), bot.id} <= known["members"], "a member is missing"


def test_a_reply_names_what_it_answers(world, bot):
    asked = world.owner.send(world.channel, "echo hello")
    heard = bot.hear("message", lambda message: message.id == int(asked["id"]))
    assert (heard.author, heard.text, heard.channel) == (int(world.owner.id), "echo hello", world.channel), heard
    answer = bot.reply(world.channel, heard.id, "hello")
    heard = bot.hear("message", lambda message: message.id == answer)
    assert (heard.author, heard.text, heard.answers) == (bot.id, "hello", int(asked["id"])), heard
    stored = world.owner.get(f"/channels/{world.channel}/messages/{answer}")
    assert stored["referenced_message"]["id"] == asked["id"], stored


def test_an_edit_is_told_and_stays(world, bot):
    message = bot.send(world.channel, "first")
    bot.edit(world.channel, message, "second")
    bot.hear("edited", lambda change: change == (message, "second"))
    assert bot.fetch(world.channel, message).text == "second"


def test_reactions_are_told_counted_and_removed(world, bot):
    message = bot.send(world.channel, "react to me")
    bot.react(world.channel, message, THUMB)
    bot.hear("reacted", lambda change: change == (message, THUMB, bot.id))
    path = f"/channels/{world.channel}/messages/{message}/reactions/%F0%9F%91%8D/@me"
    world.owner.put(path)
    bot.hear("reacted", lambda change: change == (message, THUMB, int(world.owner.id)))
    assert bot.fetch(world.channel, message).reactions == {THUMB: 2}
    bot.unreact(world.channel, message, THUMB)
    bot.hear("unreacted", lambda change: change == (message, THUMB, bot.id))
    assert bot.fetch(world.channel, message).reactions == {THUMB: 1}


def test_a_file_comes_back_byte_by_byte(world, bot):
    message = bot.send(world.channel, "file", file=("bl\u00f6b x.bin", BLOB))
    found = bot.fetch(world.channel, message)
    assert found.sizes == [len(BLOB)], found
    assert bot.download(world.channel, message) == BLOB


def test_history_over_two_pages_and_in_both_directions(world, bot):
    made = world.owner.post(f"/guilds/{world.guild}/channels", {"name": "history", "type": 0})
    channel = int(made["id"])
    bot.hear("channel", lambda made: made == channel)
    ids = [int(world.owner.send(channel, f"m{n}")["id"]) for n in range(120)]
    assert bot.history(channel, limit=120) == ids[::-1], "all, newest first"
    assert sorted(bot.history(channel, limit=10, before=ids[60])) == ids[50:60], "before"
    assert sorted(bot.history(channel, limit=10, after=ids[60])) == ids[61:71], "after"


def test_a_deletion_is_told_and_the_message_is_gone(world, bot):
    message = bot.send(world.channel, "to be deleted")
    bot.delete(world.channel, message)
    bot.hear("deleted", lambda gone: gone == message)
    assert bot.fetch(world.channel, message) is None, "it can be fetched still"


def test_somebody_joins_and_leaves(world, bot):
    world.owner.invite(world.guest, world.channel)
    bot.hear("joined", lambda user: user == int(world.guest.id))
    world.guest.delete(f"/users/@me/guilds/{world.guild}")
    bot.hear("left", lambda user: user == int(world.guest.id))


def test_a_direct_message_both_ways(world, bot):
    channel, message = bot.send_direct(int(world.owner.id), "psst")
    inbox = world.owner.get(f"/channels/{channel}/messages")
    assert [int(entry["id"]) for entry in inbox] == [message], inbox
    back = world.owner.send(channel, "yes?")
    heard = bot.hear("message", lambda message: message.id == int(back["id"]))
    assert (heard.channel, heard.text) == (channel, "yes?"), heard


def test_after_a_cut_each_message_comes_once_and_in_order(world, bot):
    texts = [f"cut {n}" for n in range(20)]
    for n, text in enumerate(texts):
        if n == 5: bot.cut()
        world.owner.send(world.channel, text)
    bot.hear("message", lambda message: message.text == texts[-1])
    bot.hear("resumed")
    heard = [m.text for kind, m in bot.heard if kind == "message" and m.text.startswith("cut ")]
    assert heard == texts, heard


def test_a_refusal_is_the_librarys_own_error(world):
    world.owner.put(f"/channels/{world.channel}/permissions/{world.guild}", {
        "type": 0, "allow": "0", "deny": str(1 << 11)})
    other = world.make(world.powerless_token)
    assert other.is_forbidden(world.channel), "sending was allowed"
    world.owner.delete(f"/channels/{world.channel}/permissions/{world.guild}")


def test_a_wrong_token_is_the_librarys_login_error(world):
    stranger = world.make(world.token[:-3] + "xyz")
    assert stranger.is_refused(), "a wrong token was let in"


def test_no_event_made_the_library_raise(bot):
    broken = [what for kind, what in bot.heard if kind == "broken"]
    assert not broken, broken[0]
