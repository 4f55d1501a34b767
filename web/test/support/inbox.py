"""Two people, one of whom mentions the other, and the inbox."""

from playwright.sync_api import Locator, Page

from .guilds import join, make_guild


def inbox_of(page: Page) -> Locator:
    """The inbox's tabs and lists."""
    return page.locator(".inbox")


def club(server, people, **options):
    ada, bob = people("ada", server.nodes[0]), people("bob", server.nodes[-1], **options)
    ada.register()
    bob.register()
    guild, channel = make_guild(ada)
    join(bob, ada, channel)

    def say(text):
        return ada.call("POST", f"/channels/{channel}/messages", {"content": text})["id"]

    return ada, bob, guild, channel, say, f"<@{bob.call('GET', '/users/@me')['id']}>"
