"""One scenario for the unpatched bot libraries: autocomplete, files both ways, a deferred answer, a cut, a button and a modal."""
import httpx
import pytest
from harness.invoker import Invoker, options, running


@pytest.mark.parametrize("library", ["discord", *(pytest.param(one, marks=pytest.mark.long) for one in ("disnake", "nextcord", "hikari"))])
def test_a_library_takes_an_order(club, cluster, library):
    bot = club.owner.make_bot(club.guild, 0)
    bot.url = cluster.nodes[-1].url
    script = "hikari_bot" if library == "hikari" else "forks"
    with running(library, f"Tests/System/python/bots/order_bots/{script}.py", bot, library):
        user, guest = Invoker(club.member, bot, club.channel), Invoker(club.owner, bot, club.channel)
        assert user.complete("order", "dish", "s") == ["salad", "soup"]

        given = options(dish="soup", guest=club.owner.id, menu=0, role=club.guild, channel=club.channel)
        message = user.answer(user.run("order", given, file=("menu.txt", b"soup 4")))
        guest.expect("MESSAGE_CREATE", id=message["id"], flags=128)
        assert message["content"] == f"soup for {club.owner.name}, @everyone, talk"
        assert httpx.get(message["attachments"][0]["url"], trust_env=False).content == b"SOUP 4"

        assert user.answer(user.run("Cut", target_id=message["id"]))["content"] == f"cut at {message['id']}"
        # The press does not wait for the RESUME, so it may come by the replay.
        guest.submit(guest.press(message, "note"), text="No salt")
        user.expect("MESSAGE_UPDATE", id=message["id"], content="No salt")
        assert guest.expect("MESSAGE_CREATE", flags=64)["content"] == "resumed 1"
