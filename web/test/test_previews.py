"""Link previews. Every link leads to this server, or to one that the test has started on loopback."""

import os
import sys

import pytest
from playwright.sync_api import expect
from support.nodes import ORIGIN, ROOT, start

sys.path.append(str(ROOT / "Tests/System/python"))

from harness.website import Website, png  # noqa: E402


@pytest.fixture(scope="module")
def server():
    options = ["--set", "previews.enabled=on", "--set", "outgoing.allowed_networks=127.0.0.1", "--set", "rate_limits.enabled=off"]
    yield from start(int(os.environ.get("FLUX_TEST_NODES", "1")), options)


@pytest.fixture
def site():
    with Website() as started:
        yield started


def found_club(owner, name="Club"):
    guild = owner.call("POST", "/guilds", {"name": name})["id"]
    return guild, owner.call("GET", f"/guilds/{guild}/channels")[0]["id"]


def send(person, channel, text):
    return person.call("POST", f"/channels/{channel}/messages", {"content": text})["id"]


def has_loaded(picture):
    expect(picture).to_have_js_property("complete", True)
    return picture.evaluate("(picture) => picture.naturalWidth") > 0


@pytest.mark.gate
def test_a_link_gets_a_card_that_its_author_can_remove(server, people, site):
    ada = people("ada", server.nodes[0])
    ada.make_account()
    guild, general = found_club(ada)
    page, hosts = ada.go(f"/channels/{guild}/{general}"), set()
    page.on("request", lambda request: hosts.add(request.url.split("/")[2]))
    text = "**Beds** [free](http://127.0.0.1/) <b>@everyone</b>"
    link = site.page("/hut", title="Larch hut", description=text, image=site.serve("/hut.png", png(400, 300), "image/png"))
    field = page.get_by_role("textbox", name="Message #general")
    field.fill(link)
    field.press("Enter")

    card = page.locator(".preview")
    expect(card.get_by_role("link")).to_have_text("Larch hut")
    expect(card).to_contain_text(text)
    assert has_loaded(card.locator("img")) and site.url[7:] not in hosts
    expect(page.get_by_text("(edited)")).to_have_count(0)
    ada.check_access("a link preview")

    card.hover()
    page.get_by_role("button", name="Remove embeds").click()
    page.get_by_role("dialog").get_by_role("button", name="Remove embeds").click()
    expect(card).to_have_count(0)
    ada.until(lambda: [(one["flags"], one["embeds"]) for one in ada.stored(general)], [(4, [])])


def test_pictures_and_videos(server, people, site):
    ada = people("ada", server.nodes[0])
    ada.make_account()
    guild, general = found_club(ada)
    wide = site.serve("/ridge.png", png(1200, 630), "image/png")
    send(ada, general, site.page("/news", '<meta name="twitter:card" content="summary_large_image"><meta name="theme-color" content="#c60">',
                                 site_name="Alpine News", title="The ridge path is open again", image=wide,
                                 description="After three weeks of work, the cables below the summit have been replaced."))
    send(ada, general, site.page("/watch", title="Crossing the glacier", site_name="Clips", image=wide, video="/player"))
    send(ada, general, site.serve("/walk.mp4", b"\0\0\0\x18ftypmp42" + bytes(52), "video/mp4"))
    send(ada, general, wide)
    page = ada.go(f"/channels/{guild}/{general}")

    expect(page.get_by_role("link", name=f"Play on {site.url[7:]}")).to_have_attribute("href", f"{site.url}/watch")
    assert page.locator("video").get_attribute("src").startswith("/external/")
    pictures = page.get_by_role("button", name="ridge.png")
    expect(pictures).to_have_count(2)
    expect(page.get_by_role("link", name=wide)).to_have_count(0)
    ada.check_access("previews of pictures and videos")
    expect(page.locator(".preview-player > img")).to_have_css("margin-top", "0px")
    page.set_viewport_size({"width": 360, "height": 900})
    ada.until(lambda: page.locator(".preview-player").evaluate("one => one.getBoundingClientRect().right <= innerWidth"), True)
    pictures.last.click()
    assert has_loaded(page.get_by_role("dialog").locator("img"))
    page.keyboard.press("Escape")

    # The video's first failure may be the server's, so its player returns.
    video = page.locator("video").element_handle()
    video.evaluate("video => { video.play().catch(() => {}) }")
    ada.until(lambda: video.evaluate("video => video.isConnected"), False)
    expect(page.locator("video")).to_have_count(1)


def test_invites_and_messages_are_drawn_with_the_readers_rights(server, people):
    ada, bob = people("ada", server.nodes[0]), people("bob", server.nodes[-1])
    ada.make_account()
    bob.make_account()
    guild, general = found_club(ada)
    bob.call("POST", f"/invites/{ada.call('POST', f'/channels/{general}/invites', {})['code']}", {})
    hidden = [{"id": guild, "type": 0, "allow": "0", "deny": "1024"}]
    staff = ada.call("POST", f"/guilds/{guild}/channels", {"name": "staff", "permission_overwrites": hidden})["id"]
    secret = send(ada, staff, "The key is under the stone, ||number 7||")
    choir, hall = found_club(ada, "Choir")
    code = ada.call("POST", f"/channels/{hall}/invites", {})["code"]
    send(ada, general, f"{ORIGIN}/channels/{guild}/{staff}/{secret} {ORIGIN}/invite/{code} {ORIGIN}/invite/gone")

    page = ada.go(f"/channels/{guild}/{general}")
    linked = page.get_by_role("link").filter(has_text="The key is under the stone")
    expect(linked).to_have_attribute("href", f"/channels/{guild}/{staff}/{secret}")
    expect(linked).not_to_contain_text("number 7")
    expect(page.get_by_role("button", name="Joined")).to_be_visible()
    expect(page.get_by_text("Invite invalid")).to_be_visible()
    ada.check_access("cards of invites and messages")

    other = bob.go(f"/channels/{guild}/{general}")
    expect(other.get_by_text("Invite invalid")).to_be_visible()
    assert "stone" not in other.content() + str(bob.stored(general)) and "staff" not in other.content()
    expect(other.get_by_role("button", name="Remove embeds")).to_have_count(0)
    other.get_by_role("button", name="Join", exact=True).click()
    expect(other).to_have_url(f"{ORIGIN}/channels/{choir}/{hall}")

    ada.call("DELETE", f"/channels/{staff}/messages/{secret}")
    expect(linked).to_have_count(0)


def test_links_with_discords_hosts_lead_here(server, people):
    ada = people("ada", server.nodes[0])
    ada.make_account()
    guild, general = found_club(ada)
    first = send(ada, general, "The hut is open")
    code = ada.call("POST", f"/channels/{general}/invites", {})["code"]
    application = ada.call("POST", "/applications", {"name": "Dice"})["id"]
    authorize = f"/oauth2/authorize?client_id={application}&scope=bot"
    places = {
        "Jump": (f"https://discord.com/channels/{guild}/{general}/{first}", f"/channels/{guild}/{general}/{first}"),
        "Join": (f"https://discord.gg/{code}", f"/invite/{code}"),
        "Add": (f"https://discord.com/api{authorize}", authorize),
        "Face": ("https://cdn.discordapp.com/embed/avatars/1.png", "/embed/avatars/1.png"),
    }
    # In angle brackets, so that the node does not fetch them.
    foreign = ["https://discord.com/channels/1/2", "https://discord.gg/other", "https://cdn.discordapp.com/emojis/1.png",
               "https://discord.com/oauth2/authorize?client_id=1"]
    send(ada, general, " ".join(f"<{link}>" for link in foreign))
    send(ada, general, " ".join(f"[{name}]({link})" for name, (link, _) in places.items()))
    hook = ada.call("POST", f"/channels/{general}/webhooks", {"name": "Stars"})
    face = places["Face"][0]
    ada.call("POST", f"/webhooks/{hook['id']}/{hook['token']}", {"embeds": [{
        "title": "Starred", "url": places["Jump"][0], "description": "The hut is open", "thumbnail": {"url": face},
        "author": {"name": "ada", "icon_url": face}, "footer": {"text": "3 stars", "icon_url": face}}]})

    page = ada.go(f"/channels/{guild}/{general}")
    for name, (_, place) in places.items():
        expect(page.get_by_role("link", name=name, exact=True)).to_have_attribute("href", place)
    for link in foreign:
        expect(page.get_by_role("link", name=link)).to_have_attribute("href", link)
    expect(page.get_by_role("button", name="Joined")).to_be_visible()
    assert [has_loaded(picture) for picture in page.locator(".embed img").all()] == [True] * 3
    ada.check_access("links with Discord's hosts")
    page.get_by_role("link", name="Starred").click()
    expect(page).to_have_url(ORIGIN + places["Jump"][1])


def test_a_message_request_tells_its_sender_nothing(server, people, site):
    ada, ben = people("ada", server.nodes[0]), people("ben", server.nodes[-1])
    ada.make_account()
    ben.make_account()
    code = ada.call("POST", f"/channels/{found_club(ada)[1]}/invites", {})["code"]
    ben.call("POST", f"/invites/{code}", {})
    direct = ben.call("POST", "/users/@me/channels", {"recipient_id": ada.call("GET", "/users/@me")["id"]})["id"]
    picture = site.serve("/bait.png", png(400, 300), "image/png")
    send(ben, direct, picture)
    ben.call("POST", f"/channels/{direct}/messages", {"embeds": [{"title": "Prize", "image": {"url": picture}}]})
    ben.until(lambda: [len(one["embeds"]) for one in ben.stored(direct)], [1, 1])
    requested = []
    ada.context.on("request", lambda request: requested.append(request.url))
    page = ada.go(f"/channels/@me/{direct}")
    accept = page.get_by_role("button", name="Accept")
    accept.wait_for()
    page.get_by_role("textbox", name="Message ").fill("who are you")
    ben.call("POST", f"/channels/{direct}/typing")
    expect(page.get_by_text("Prize")).to_be_visible()
    expect(page.get_by_role("link", name=picture)).to_be_visible()
    assert page.locator(".typing").inner_text() == ""
    assert not [url for url in requested if "/external/" in url or url.endswith("/typing")]
    accept.click()
    expect(page.locator(".message img[src^='/external/']")).to_have_count(2)
