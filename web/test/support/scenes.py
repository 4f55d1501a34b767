"""A fixture of a community in use. A test module takes it by assignment: `scene = scenes.scene`."""

import pytest
from playwright.sync_api import expect

from .chat import club, message, say


@pytest.fixture
def scene(server, people):
    """Ada looks at #tour of her community, in which Ben has written. It also has #huts."""

    def make(script: str = "", **options):
        ada, ben = people("ada", server.nodes[0], **options), people("ben", server.nodes[-1])
        ada.context.add_init_script(script)
        ada.make_account()
        ben.make_account()
        place = club(ada, ben)
        place["other"] = ada.call("POST", f"/guilds/{place['guild']}/channels", {"name": "huts"})["id"]
        say(ben, place, "good evening")
        expect(message(ada.page, "good evening")).to_be_visible()
        # It comes with the features that load after the first screen.
        ada.page.get_by_role("button", name="Search messages").wait_for()
        return ada, ben, place

    return make
