"""Mentions in messages."""

from playwright.sync_api import expect
from support.inbox import club


def test_a_mention_of_somebody_outside_the_community_has_their_name(server, people):
    _, bob, guild, channel, say, _ = club(server, people)
    cleo = people("cleo", server.nodes[0])
    cleo.register()
    stranger = cleo.call("GET", "/users/@me")
    say(f"banned <@{stranger['id']}>")
    page = bob.go(f"/channels/{guild}/{channel}")
    expect(page.get_by_role("article").filter(has_text="banned")).to_contain_text(f"@{stranger['global_name'] or stranger['username']}")
