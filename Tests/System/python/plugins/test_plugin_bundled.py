"""The plugins that come with Flux: their own test.lua, and what that cannot show."""
import gzip
import os
import subprocess
from functools import partial

import pytest

from harness.client import until
from harness.guilds import join, make_channel, role
from harness.invoker import ROOT
from harness.plugins import Plugin
from harness.screening import RULES, screen
from harness.website import Website


def texts(plugin, channel, count):
    until(lambda: len(plugin.messages(channel)) >= count)
    return [one["content"] for one in plugin.messages(channel)]


def roles_of(club, who):
    return club.owner.get(f"/guilds/{club.guild}/members/{who.id}")["roles"]


def test_each_passes_its_own_tests():
    folders = sorted(manifest.parent for manifest in ROOT.glob("plugins/*/plugin.yaml"))
    assert folders and all((folder / "test.lua").exists() for folder in folders)
    result = subprocess.run([os.environ["FLUX"], "plugin", "test", "--timeout", "60", *folders], capture_output=True, text=True, timeout=280)
    assert result.returncode == 0, result.stdout + result.stderr


def test_the_greeting_waits_for_the_rules(club, person):
    given, slow, quick = role(club), person(), person()
    screen(club, RULES)
    plugin = Plugin(club.owner, club.guild, "greeting").enable(channel=club.channel, roles=[given])
    for who in slow, quick:
        club.owner.invite(who, club.channel)
    for count, who in enumerate([quick, slow], 1):
        assert roles_of(club, who) == []
        who.put(f"/guilds/{club.guild}/requests/@me", {"form_fields": [{**RULES, "response": True}]})
        assert texts(plugin, club.channel, count)[count - 1:] == [f"Welcome to Club, <@{who.id}>!"]
        assert roles_of(club, who) == [given]


def test_quick_clicks_leave_one_role_and_one_ticket(club):
    def click(plugin, *buttons):
        user, (panel,) = plugin.invoker(club.member, club.channel), until(lambda: plugin.messages(club.channel))
        for nonce in [user.press(panel, button) for button in buttons]:
            user.expect("INTERACTION_SUCCESS", nonce=nonce)

    teams = [role(club) for _ in range(3)]
    menu = {"channel": club.channel, "single": True, "roles": [{"role": one} for one in teams]}
    click(Plugin(club.owner, club.guild, "role-menus").enable(menus=[menu]), *(f"role:1:{one}" for one in teams))
    assert len(roles_of(club, club.member)) == 1
    click(Plugin(club.owner, club.guild, "tickets").enable(channel=club.channel), "open", "open", "open")
    assert len(club.owner.get(f"/guilds/{club.guild}/threads/active")["threads"]) == 1


@pytest.mark.long
def test_a_member_who_keeps_clicking_is_refused_and_others_are_not(club):
    given = role(club)
    menus = Plugin(club.owner, club.guild, "role-menus").enable(menus=[{"channel": club.channel, "roles": [{"role": given}]}])
    tickets = Plugin(club.owner, club.guild, "tickets").enable(channel=club.channel)
    for plugin, button, success in (menus, f"role:1:{given}", "You now have"), (tickets, "open", "Your ticket is open"):
        (panel,) = until(partial(plugin.messages, club.channel))
        eager, other = (plugin.invoker(who, club.channel) for who in (club.member, club.owner))
        assert any("too fast" in eager.answer(eager.press(panel, button))["content"] for _ in range(30))
        assert success in other.answer(other.press(panel, button))["content"]


@pytest.mark.long
def test_commands_in_a_channel_without_messages_pause_nothing(club):
    plugin = Plugin(club.owner, club.guild, "levels").enable()
    user = plugin.invoker(club.member, make_channel(club, type=15))
    for _ in range(11):
        user.run("rank")
    until(lambda: plugin.state()["error_count"] >= 11)
    user.channel = club.channel
    assert "level 0" in user.answer(user.run("rank"))["content"]


def test_a_menu_that_could_not_be_updated_gives_no_withdrawn_role(club):
    old, new = role(club), role(club)
    plugin = Plugin(club.owner, club.guild, "role-menus").enable(menus=[{"channel": club.channel, "roles": [{"role": old}]}])
    (menu,) = until(lambda: plugin.messages(club.channel))
    club.owner.put(f"/channels/{club.channel}/permissions/{plugin.bot}", {"type": 1, "deny": "1024"})
    other = make_channel(club)
    plugin.enable(menus=[{"channel": other, "roles": [{"role": new}, {"role": old}]}])
    texts(plugin, other, 1)
    user = plugin.invoker(club.member, club.channel)
    assert user.answer(user.press(menu, f"role:1:{old}"))["content"] == "This menu is out of date."
    assert roles_of(club, club.member) == []


def test_a_bulk_ban_with_a_long_reason_is_logged_whole(club, person):
    raiders = [club.member.id, *(join(club, person()).id for _ in range(2))]
    plugin = Plugin(club.owner, club.guild, "warnings").enable(channel=club.channel)
    club.owner.post(f"/guilds/{club.guild}/bulk-ban", {"user_ids": raiders}, headers={"X-Audit-Log-Reason": "*" * 400})
    until(lambda: all(f"banned <@{one}>. Reason: \\*" in "".join(texts(plugin, club.channel, 2)) for one in raiders))


def rss(items):
    return f"<rss version='2.0'><channel><title>News</title>{items}</channel></rss>"


def numbered(count, more=""):
    return rss("".join(f"<item><title>N{n}</title><guid>{n}</guid>{more}</item>" for n in range(count, 0, -1)))


FEEDS = {
    "Oldest first SITE/new": rss(
        "<item><title>Old</title><pubDate>Wed, 30 Sep 2026 10:00:00 GMT</pubDate></item>"
        "<item><title>\n Oldest first </title><link> /new </link><pubDate>1 Oct 2026 09:00 +0000</pubDate></item>"),
    "Café SITE/rdf": (
        "<?xml version='1.0' encoding='ISO-8859-1'?><rdf:RDF xmlns:rdf='urn:rdf' xmlns='http://purl.org/rss/1.0/'>"
        "<channel><title>News</title></channel><item><title>Café</title><link>/rdf</link></item></rdf:RDF>").encode("latin-1"),
    "It’s new SITE/blog/a%20%28b%29": (
        "<feed xmlns='http://www.w3.org/2005/Atom' xml:base='/blog/'><entry><link rel='edit' href='/edit'/><link href='a (b)'/>"
        "<title type='html'><![CDATA[It&#8217;s <em>new</em>]]></title></entry></feed>"),
    "No title": rss("<item><description>&lt;p>No&lt;/p>&lt;p>title&lt;/p></description><link>javascript:x</link></item>"),
    r"\*\*Episode\*\* SITE/1.mp3": "\n\n" + rss("<item><title>**Episode**</title><enclosure url='/1.mp3'/></item>"),
    "Q &\xa0A SITE/?a=1&b=2": rss("<item><title>Q &&nbsp;A</title><link>/?a=1&amp;b=2</link></item>"),
    "字" * 200 + "…": rss(f"<item><title>{'字' * 3000}</title></item>"),
    "N800": numbered(800, "<category domain='topics'>Talk</category>" * 12 + f"<description>{'word ' * 330}</description>"),
}


def test_feeds_of_all_kinds_are_read_while_others_are_down(club):
    with Website() as site:
        urls = [site.serve(f"/{n}", body, "application/xml") for n, body in enumerate(FEEDS.values())]
        zipped = site.serve("/zipped", gzip.compress(numbered(3).encode()), "text/xml", **{"Content-Encoding": "gzip"})
        urls += [site.serve("/moved", status=301, Location=zipped), *(site.serve(f"/down{n}", status=503) for n in range(11))]
        plugin = Plugin(club.owner, club.guild, "feeds")
        plugin.enable(feeds=[{"url": url, "channel": club.channel} for url in urls], message="{title} {link}")
        until(lambda: len(plugin.log()) + len(plugin.messages(club.channel)) >= len(urls))
        assert [line for line in plugin.log() if "status 503" not in line] == []
        assert {one["content"].replace(site.url, "SITE") for one in plugin.messages(club.channel)} == {*FEEDS, "N3"}
        assert plugin.state()["status"] == "on"


def test_a_feed_posts_ten_articles_at_most_and_mentions_its_role(club):
    readers = club.owner.post(f"/guilds/{club.guild}/roles", {"mentionable": True})["id"]
    plugin = Plugin(club.owner, club.guild, "feeds")
    with Website() as site:
        for articles, posts in (5, 1), (500, 11), (501, 12):
            feed = {"url": site.serve("/feed", numbered(articles), "text/xml"), "channel": club.channel, "role": readers}
            posted = texts(plugin.enable(feeds=[feed], message="{title}"), club.channel, posts)
    assert posted == [f"<@&{readers}> N{n}" for n in [5, *range(491, 502)]]
    assert plugin.messages(club.channel)[0]["mention_roles"] == [readers]
