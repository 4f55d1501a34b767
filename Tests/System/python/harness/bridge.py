"""A guild that has moved from the mock of Discord, with its bridge running."""
from types import SimpleNamespace

import pytest
from harness.client import until
from harness.moving import administrator, move, texts


@pytest.fixture
def bridged(target, discord):
    return start_bridge(target, discord)


def start_bridge(target, discord):
    owner, ada, talk = administrator(target), discord.add_member("ada"), discord.add_channel("talk")
    old = discord.add_message(talk, ada, "old")
    move(owner, discord)
    discord.add_message(talk, ada, "before the bridge")
    until(lambda: owner.request("GET", f"/guilds/{discord.id}").is_success)
    owner.put(f"/guilds/{discord.id}/bridge", {"token": discord.token, "channel_ids": [talk]})
    until(lambda: discord.sockets and texts(owner, talk) == ["old", "before the bridge"] and owner.get("/moves") == [])
    return SimpleNamespace(owner=owner, ada=ada, talk=talk, old=old, place=f"/guilds/{discord.id}",
                           there=lambda: [one["content"] for one in discord.messages(talk)][2:], here=lambda: texts(owner, talk)[2:])
