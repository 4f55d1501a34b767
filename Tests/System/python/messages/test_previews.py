"""Link previews (docs/api/previews.md). Every link leads to a server that the test has started on loopback."""
import gzip
import itertools
import json
import os
import re
import struct
import threading
import time
import zlib
from html import unescape
from http.server import BaseHTTPRequestHandler

import httpx
import pytest
from harness.client import Client, until
from harness.plugins import start
from harness.settings import OPTIONS
from harness.website import Website, png
from nodes import ROOT, Cluster

EMBED_LINKS, SUPPRESS_EMBEDS = 1 << 14, 4


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    """In the place of the shared one, whose previews are off."""
    web = tmp_path_factory.mktemp("web")
    (web / "index.html").write_text((ROOT / "web/src/index.html").read_text())
    options = ["--set", "previews.enabled=on", "--set", "previews.user_agent=Clubbot/2", "--set", f"web.directory={web}",
               "--set", "public_url=http://flux.localhost"]
    started = Cluster(int(os.environ.get("FLUX_TEST_NODES", "1")), OPTIONS + options, program=os.environ["FLUX"])
    yield started
    started.stop()


@pytest.fixture
def site():
    with Website() as started:
        yield started


def counted(cluster, name, outcome=r"\w+"):
    pattern = rf'^flux_preview_{name}_total{{outcome="{outcome}"}} (\S+)'
    return sum(float(count) for node in cluster.nodes for count in re.findall(pattern, node.get("/metrics"), re.M))


@pytest.fixture
def previews(cluster, club):
    """previews(text) sends a message, and returns its embeds when the node has dealt with it."""
    def send(text):
        before = counted(cluster, "messages")
        message = club.member.send(club.channel, text)
        until(lambda: counted(cluster, "messages") > before)
        return club.owner.get(path_of(message))["embeds"]

    return send


def path_of(message):
    return f"/channels/{message['channel_id']}/messages/{message['id']}"


def titles(message):
    return [embed.get("title") for embed in message["embeds"]]


def held(release, title):
    def body():
        release.wait(30)
        yield f"<title>{title}</title>".encode()

    return body


@pytest.mark.quick
def test_a_preview_follows_its_message_and_is_no_edit(club, site):
    events, release = club.owner.connect(), threading.Event()
    site.serve("/hut.png", png(60, 40), "image/png")
    site.page("/2026/hut", title="Larch hut", description="Open *again*", site_name="Alps", image="../hut.png")
    link = site.serve("/short", status=302, Location="2026/hut") + "#beds"
    sent = club.member.send(club.channel, f"{link}, {site.serve('/slow', held(release, 'Slow'))}")
    assert sent["embeds"] == events.expect("MESSAGE_CREATE", id=sent["id"])["embeds"] == []
    release.set()
    update = events.expect("MESSAGE_UPDATE", id=sent["id"])
    assert update["edited_timestamp"] is None and update["content"] == sent["content"]
    assert update["embeds"] == club.owner.get(path_of(sent))["embeds"]
    card, plain = update["embeds"]
    assert card.pop("thumbnail").items() >= {"url": f"{site.url}/hut.png", "width": 60, "height": 40}.items()
    assert card == {"type": "link", "url": link, "title": "Larch hut", "description": "Open *again*", "provider": {"name": "Alps"}}
    assert plain == {"type": "link", "url": f"{site.url}/slow", "title": "Slow"}
    assert titles(events.expect("MESSAGE_UPDATE", id=club.member.send(club.channel, link)["id"])) == ["Larch hut"]
    assert site.asked.count("/short") == 1 and site.agents == {"Clubbot/2"}


def test_a_plugin_hears_the_previews_of_people_but_not_its_own(cluster, club, site):
    link, events = site.page("/hut", title="Hut"), club.owner.connect()
    plugin = start(cluster, club, f"""flux.on("MESSAGE_UPDATE", function(m) print(m.id) flux.send(m.channel_id, "{link}") end)""",
                   ["MESSAGE_UPDATE"], permissions=["VIEW_CHANNEL", "SEND_MESSAGES", "EMBED_LINKS"])
    first = club.member.send(club.channel, link)["id"]
    events.expect("MESSAGE_UPDATE", id=until(lambda: plugin.messages(club.channel))[0]["id"])
    second = club.member.send(club.channel, link)["id"]
    plugin.logged(second)
    assert plugin.log() == [first, second]


def test_kinds_of_links(club, site, previews):
    picture = site.serve("/a.png", png(30, 20), "application/octet-stream")
    site.serve("/oembed?a=1&b=2", json.dumps({"type": "video", "title": "Clip", "author_name": "Ada", "thumbnail_url": picture,
                                              "html": f'<iframe src="{site.url}/player"></iframe>'}), "application/json")
    site.serve("/a.gif", b"GIF89a\2\0\1\0\0\0\0;", "image/gif")
    embeds = previews(" ".join([
        picture, site.serve("/a.mp4", b"\0\0\0\x10ftypisom\0\0\0\0", "video/mp4"),
        site.serve("/clip", '<link rel=alternate type="application/json+oembed" href="/oembed?a=1&amp;b=2">'),
        site.page("/gif", type="video.other", image="/a.gif"),
        site.serve("/ru", "<title>Хижина</title><meta property=og:image content=/gone>".encode("cp1251"), "text/html; charset=windows-1251"),
        site.page("/sixth", title="Sixth")]))
    assert [(one["type"], one.get("title"), one.get("thumbnail", {}).get("width"), one.get("video", {}).get("url")) for one in embeds] == [
        ("image", None, 30, None), ("video", None, None, f"{site.url}/a.mp4"), ("video", "Clip", 30, f"{site.url}/player"),
        ("gifv", None, 2, None), ("link", "Хижина", None, None)]
    assert "/sixth" not in site.asked and "/player" not in site.asked
    upload = club.owner.post(f"/channels/{club.channel}/messages", files={"files[0]": ("my map.png", png(8, 9))})["attachments"][0]["url"]
    [own] = previews(f"{upload} http://flux.localhost/channels/{club.guild}/{club.channel}")
    assert (own["type"], own["url"], own["thumbnail"]["url"], own["thumbnail"]["height"]) == ("image", upload, upload, 9)


def packed(site, path, coding, body, type="text/html"):
    return site.serve(path, body, type, **{"Content-Encoding": coding})


def test_compressed_pages(club, site, previews):
    page = b"<title>Oars</title>"
    # A zstd frame and a Brotli stream, each with one block that is stored as it is.
    zstd = b"\x28\xb5\x2f\xfd\x20" + bytes([len(page)]) + (len(page) << 3 | 1).to_bytes(3, "little") + page
    brotli = (len(page) - 1 << 4 | 1 << 20).to_bytes(3, "little") + page + b"\3"
    forms = [("GZIP", gzip.compress(page[:9]) + gzip.compress(page[9:])), ("deflate", zlib.compress(page)),
             ("deflate", zlib.compress(page)[2:-4]), ("zstd", zstd), ("br, gzip", gzip.compress(brotli))]
    embeds = previews(" ".join(packed(site, f"/{number}", *form) for number, form in enumerate(forms)))
    assert [one["title"] for one in embeds] == ["Oars"] * 5
    picture = packed(site, "/a.png", "gzip", gzip.compress(png(7, 5)), "image/png")
    [image] = previews(f"{picture} {packed(site, '/lie', 'gzip', page)}")
    assert httpx.get(image["thumbnail"]["proxy_url"].replace("http://flux.localhost", club.owner.url), trust_env=False).content == png(7, 5)


@pytest.mark.long
def test_late_parts_and_the_limit_on_unpacking(site, previews):
    def late(mebibytes):
        return b"<script>" + b"a=1;" * (mebibytes << 18) + b"</script><title>Late</title>"

    profile = (b"\xff\xe2" + struct.pack(">H", 56_002) + bytes(56_000)) * 10
    photo = site.serve("/a.jpg", b"\xff\xd8" + profile + b"\xff\xc0" + struct.pack(">HBHHB", 11, 8, 30, 40, 1) + b"\1\x11\0", "image/jpeg")
    embeds = previews(" ".join([site.serve("/plain", late(3)), packed(site, "/packed", "gzip", gzip.compress(late(1))),
                                packed(site, "/bomb", "gzip", gzip.compress(late(64))), photo, site.page("/card", title="Card", image=photo)]))
    assert [(one.get("title"), one.get("thumbnail", {}).get("width")) for one in embeds] == [("Late", None), ("Late", None), (None, 40), ("Card", 40)]


class Shop(BaseHTTPRequestHandler):
    """Demands a cookie and keeps its connections. It closes the one on which /door is asked for first."""

    protocol_version = "HTTP/1.1"

    def do_GET(self):
        seen = self.server.asked
        seen.append((self.path, self.client_address[1], self.headers["Cookie"]))
        if self.path == "/door" and [path for path, *_ in seen].count("/door") == 1:
            self.close_connection = True
            return
        if self.path == "/shop" and self.headers["Cookie"] != "seen=1":
            self.wfile.write(b"HTTP/1.1 302 Found\r\nSet-Cookie: seen=1; Path=/\r\nLocation: /shop\r\nContent-Length: 0\r\n\r\n")
            return
        body = b"<meta http-equiv=refresh content='0; url=/door'>" if self.path == "/shop" else b"<title>Shop</title>"
        self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Type: text/html\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body))
        if self.path == "/twice":
            self.server.release.wait(30)
            self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Type: text/html\r\nContent-Length: 20\r\n\r\n<title>Extra</title>")
            self.server.release.clear()

    def log_message(self, *_):
        pass


def test_cookies_a_refresh_and_kept_connections(site, previews):
    site.RequestHandlerClass = Shop
    assert [one["title"] for one in previews(f"{site.url}/shop")] == ["Shop"]
    assert [one["title"] for one in previews(f"{site.url}/next")] == ["Shop"]
    paths, ports, cookies = zip(*site.asked, strict=True)
    assert paths == ("/shop", "/shop", "/door", "/door", "/next") and cookies == (None, "seen=1", "seen=1", "seen=1", None)
    assert ports[1] == ports[2] != ports[3]
    # A response that nobody asked for is not taken for the next one.
    site.release = threading.Event()
    previews(f"{site.url}/twice")
    site.release.set()
    until(lambda: not site.release.is_set())
    assert [one["title"] for one in previews(f"{site.url}/last")] == ["Shop"]


def test_discord_learns_no_link_of_this_server(cluster, club, previews):
    upload = club.owner.post(f"/channels/{club.channel}/messages", files={"files[0]": ("map.png", png(8, 9))})["attachments"][0]["url"]
    link = f"https://cdn.discordapp.com{httpx.URL(upload).path}?ex=1"
    [own] = previews(link)
    assert (own["url"], own["thumbnail"]["url"], own["thumbnail"]["height"]) == (link, upload, 9)
    code, before = club.owner.post(f"/channels/{club.channel}/invites", {})["code"], counted(cluster, "links", "empty")
    links = [f"discord.gg/{code}", f"discord.com/invite/{code}", f"ptb.discord.com/channels/{club.guild}/{club.channel}",
             "discordapp.com/api/webhooks/1/token", "discord.com/oauth2/authorize?client_id=1"]
    assert previews(" ".join(f"https://{link}" for link in links)) == []
    assert counted(cluster, "links", "empty") == before + len(links)


def test_what_is_not_fetched(club, site, previews):
    link = site.page("/hidden", title="Hidden")
    club.member.send(club.channel, f"<{link}> `{link}` ||{link}|| [here](<{link}>)")
    club.member.send(club.channel, link, flags=SUPPRESS_EMBEDS)
    club.member.send(club.channel, link, embeds=[{"title": "My own"}])
    overwrite = f"/channels/{club.channel}/permissions/{club.member.id}"
    club.owner.put(overwrite, {"type": 1, "deny": str(EMBED_LINKS)})
    club.member.send(club.channel, link)
    club.owner.delete(overwrite)
    assert previews(site.page("/shown", title="Shown")) and site.asked == ["/shown"]


def test_edits_and_removal(club, site):
    events = club.owner.connect()
    one, two = site.page("/1", title="One"), site.page("/2", title="Two")
    sent = club.member.send(club.channel, "no link yet")

    def after(person, change, updates):
        person.patch(path_of(sent), change)
        return [titles(events.expect("MESSAGE_UPDATE", id=sent["id"])) for _ in range(updates)]

    assert after(club.member, {"content": one}, 2) == [[], ["One"]]
    assert after(club.member, {"content": f"{two} {one}"}, 2) == [["One"], ["Two", "One"]]
    assert after(club.member, {"content": f"{two} <{one}>"}, 1) == [["Two"]]
    assert after(club.member, {"flags": SUPPRESS_EMBEDS}, 1) == [[]]
    assert after(club.member, {"content": one}, 1) == [[]]
    assert after(club.owner, {"flags": 0}, 2) == [[], ["One"]]


@pytest.mark.long
@pytest.mark.parametrize("change", ["edit", "delete", "suppress", "lose the right", "pin"])
def test_a_change_during_the_fetch(cluster, club, site, change):
    release, before = threading.Event(), counted(cluster, "messages")
    sent = club.member.send(club.channel, site.serve("/slow", held(release, "Late")))
    until(lambda: site.asked)
    {"edit": lambda: club.member.patch(path_of(sent), {"content": "other words"}),
     "delete": lambda: club.member.delete(path_of(sent)),
     "suppress": lambda: club.member.patch(path_of(sent), {"flags": SUPPRESS_EMBEDS}),
     "lose the right": lambda: club.owner.put(f"/channels/{club.channel}/permissions/{club.member.id}", {"type": 1, "deny": str(EMBED_LINKS)}),
     "pin": lambda: club.owner.put(f"/channels/{club.channel}/pins/{sent['id']}")}[change]()
    release.set()
    until(lambda: counted(cluster, "messages") > before)
    found = [(one["content"], one["pinned"], titles(one)) for one in club.owner.get(f"/channels/{club.channel}/messages") if one["id"] == sent["id"]]
    assert found == {"edit": [("other words", False, [])], "delete": [], "pin": [(sent["content"], True, ["Late"])]}.get(
        change, [(sent["content"], False, [])])


@pytest.mark.long
def test_webhooks_direct_messages_threads_and_the_gateway(club, site):
    events, link = club.owner.connect(), site.page("/news", title="News")
    hook = club.owner.post(f"/channels/{club.channel}/webhooks", {"name": "Feed"})
    direct = club.member.post("/users/@me/channels", {"recipient_id": club.owner.id})["id"]
    thread = club.owner.post(f"/channels/{club.channel}/threads", {"name": "More", "type": 11})["id"]
    for sent in [Client(club.owner.url).post(f"/webhooks/{hook['id']}/{hook['token']}?wait=1", {"content": link}),
                 club.member.send(direct, link), club.member.send(thread, link)]:
        assert titles(events.expect("MESSAGE_UPDATE", id=sent["id"])) == ["News"]
    events.send(100, {"channel_id": club.channel, "nonce": "live", "content": link})
    assert titles(events.expect("MESSAGE_UPDATE", nonce="live")) == ["News"]


@pytest.mark.long
def test_a_filter_withholds_a_preview_and_blames_nobody(club, site, previews):
    sent = club.member.send(club.channel, site.page("/1", title="Casino"))
    until(lambda: club.owner.get(path_of(sent))["embeds"])
    club.owner.post(f"/guilds/{club.guild}/auto-moderation/rules", {
        "name": "Spam", "event_type": 1, "trigger_type": 1, "trigger_metadata": {"keyword_filter": ["casino"]},
        "actions": [{"type": 1}], "enabled": True})
    assert previews(site.page("/2", title="Casino")) == []
    club.member.patch(path_of(sent), {"content": f"see {sent['content']}"})


def test_every_request_passes_the_guard(cluster, site, previews):
    # The node may call 127.0.0.1 alone.
    with Website("127.0.0.2") as inside:
        secret, picture = inside.page("/", title="Secret"), inside.serve("/a.png", png(1, 1), "image/png")
        before = counted(cluster, "links", "private")
        embeds = previews(" ".join([
            secret, site.serve("/redirect", status=307, Location=secret),
            site.page("/parts", f'<link type="application/json+oembed" href="{secret}">', title="Parts", image=picture),
            site.page("/detour", title="Detour", image=site.serve("/a.png", status=301, Location=picture)),
            site.serve("/refresh", f'<title>Moved</title><meta http-equiv=refresh content="0;url={secret}">')]))
        assert [set(one) for one in embeds] == [{"type", "url", "title"}] * 2
        assert inside.asked == [] and counted(cluster, "links", "private") == before + 3


@pytest.mark.long
def test_bad_pages_leave_a_plain_link(site, previews):
    assert previews(" ".join([
        site.serve("/endless", lambda: itertools.repeat(b"<div>" * 10_000)), site.serve("/loop", status=302, Location="/loop"),
        site.serve("/attributes", "<a " + " ".join(f"a{number}" for number in range(130_000)) + "><title>Far</title>"),
        site.serve("/noise", bytes(range(256)) * 4_000), f"{site.url}/missing"])) == []
    assert previews(site.serve("/round", "<meta http-equiv=refresh content='0;/back'>") + " " + site.serve("/back", status=302, Location="/round")) == []
    assert site.asked.count("/loop") == site.asked.count("/round") == 6
    [huge] = previews(" ".join([
        site.serve("/file", status=302, Location="file:///none"), site.serve("/lies.png", "<svg onload=alert(1)>", "image/png"),
        site.serve("/nested", "<b>" * 100_000 + "</i>" * 150_000), site.serve("/big.zip", lambda: itertools.repeat(bytes(65_536)), "application/zip"),
        site.serve("/huge", "<title>" + "word " * 2_000_000)]))
    assert len(huge["title"]) == 256


@pytest.mark.long
def test_slow_servers_time_out_and_hold_up_nobody_else(cluster, club, site):
    def drip():
        while True:
            yield b" "
            time.sleep(0.2)

    events, before = club.owner.connect(), counted(cluster, "links", "timeout")
    card = club.member.send(club.channel, site.page("/card", title="Card", image=site.serve("/drip.png", drip, "image/png")))
    slow = [club.member.send(club.channel, site.serve(f"/drip{number}", drip)) for number in range(7)]
    events.expect("MESSAGE_UPDATE", id=club.owner.send(club.channel, site.page("/quick", title="Quick"))["id"])
    assert "/drip6" not in site.asked
    assert titles(events.expect("MESSAGE_UPDATE", id=card["id"])) == ["Card"]
    until(lambda: counted(cluster, "links", "timeout") == before + 7)
    assert not any(club.owner.get(path_of(one))["embeds"] for one in slow)


@pytest.mark.long
def test_the_operator_switches_them_off(own_cluster, site):
    off = own_cluster(1, "--set", "previews.enabled=off")
    ada = Client(off.nodes[0].url).register()
    channel = ada.get(f"/guilds/{ada.post('/guilds', {'name': 'Club'})['id']}/channels")[0]["id"]
    sent = ada.send(channel, site.page("/", title="News"))
    time.sleep(1)
    assert site.asked == [] and ada.get(path_of(sent))["embeds"] == []


def test_an_invite_page_names_its_community(club):
    def tags(code):
        page = httpx.get(f"{club.member.url}/invite/{code}", trust_env=False).text
        assert "<b>" not in page and 'id="root"' in page
        return {name: unescape(text) for name, text in re.findall(r'<meta property="og:(\w+)" content="([^"]*)"', page)}

    name = 'Fish "\u0301><b> & chips'
    club.owner.patch(f"/guilds/{club.guild}", {"name": name, "description": "On Fridays"})
    code = club.owner.post(f"/channels/{club.channel}/invites", {"unique": True})["code"]
    assert tags(code).items() >= {"title": name, "description": "On Fridays", "url": f"http://flux.localhost/invite/{code}"}.items()
    club.owner.delete(f"/invites/{code}")
    assert tags(code) == {}
