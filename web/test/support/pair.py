"""A fixture of two people in a new community. A test module takes it by assignment: `club = pair.club`."""

import pytest


@pytest.fixture
def club(server, people):
    ada, lin = people("ada", server.nodes[0]), people("lin", server.nodes[-1])
    ada.register()
    lin.register()
    guild = ada.call("POST", "/guilds", {"name": "Club"})["id"]
    channel = ada.call("GET", f"/guilds/{guild}/channels")[0]["id"]
    lin.call("POST", f"/invites/{ada.call('POST', f'/channels/{channel}/invites', {})['code']}", {})
    lin.go(f"/channels/{guild}/{channel}")
    return ada, lin, guild, channel
