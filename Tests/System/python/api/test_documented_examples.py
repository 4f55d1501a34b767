"""Sends the example requests of docs/api and compares the responses. docs/api/README.md explains how examples are written."""
import json
import re
import secrets
import time
from contextlib import ExitStack
from functools import cached_property

import httpx
import pytest
from harness.client import TIMEOUT, TRANSPORT, Client
from harness.conversations import befriend
from harness.pictures import PICTURE
from harness.push import Device
from harness.sounds import SILENCE
from harness.times import DAY, now
from harness.visitor import public_pages
from harness.website import Website
from mocks.klipy import gif
from nodes import ROOT

FOLDER = ROOT / "docs/api"
NO_FEATURE = {"README", "bots", "compatibility", "extensions", "libraries", "protocol"}
BLOCK = re.compile(r"^```http\n(.*?)\n```$", re.M | re.S)
# Their responses depend on work in the background, so their GET is repeated until it fits.
DELAYED = {"message-requests", "previews", "search"}


class Scene:
    """Ada's guild, of which Ben is a member. A name in capitals is a placeholder, which is made when an example first uses it."""

    def __init__(self, node, ada, ben, cleanup):
        self.node, self.ada, self.ben, self.cleanup = node, ada, ben, cleanup
        self.TOKEN, self.ADA, self.BEN = ada.token, ada.id, ben.id
        self.PASSWORD = ada.password
        self.GUILD = ada.post("/guilds", {"name": "Hiking Club"})["id"]
        cleanup.callback(ada.delete, f"/guilds/{self.GUILD}")
        self.CHANNEL = self.channel("general", 0)
        ada.invite(ben, self.CHANNEL)
        self.TOMORROW = (now() + DAY).isoformat(timespec="microseconds")
        self.BASE64_PNG, self.BASE64_MP3 = PICTURE, SILENCE.partition(",")[2]
        self.CHALLENGE = secrets.token_urlsafe(32)

    def fill(self, text):
        return re.sub(r"\b[A-Z][A-Z0-9_]+\b", lambda word: getattr(self, word[0]) if word[0] in dir(self) else word[0], text)

    def channel(self, name, kind):
        return self.ada.post(f"/guilds/{self.GUILD}/channels", {"name": name, "type": kind})["id"]

    def person(self, name):
        return Client(self.node.url).register(global_name=name)

    def friend(self, other):
        befriend(self.ada, other)
        return other.id

    @cached_property
    def FORUM(self):
        return self.channel("gear", 15)

    @cached_property
    def NEWS_CHANNEL(self):
        return self.channel("news", 5)

    @cached_property
    def VOICE_CHANNEL(self):
        return self.channel("Campfire", 2)

    @cached_property
    def MESSAGE(self):
        return self.ben.send(self.CHANNEL, "Meet at the red bridge")["id"]

    @cached_property
    def DELETED_CHANNEL(self):
        moderators = self.ada.post(f"/guilds/{self.GUILD}/roles", {"permissions": str(1 << 4)})["id"]
        self.ada.put(f"/guilds/{self.GUILD}/members/{self.BEN}/roles/{moderators}")
        return self.ben.delete(f"/channels/{self.channel('trips', 0)}")["id"]

    @cached_property
    def LAST_ENTRY(self):
        return self.ada.get(f"/guilds/{self.GUILD}/audit-logs?target_id={self.DELETED_CHANNEL}")["audit_log_entries"][0]["id"]

    @cached_property
    def FRIEND_1(self):
        return self.friend(self.ben)

    @cached_property
    def FRIEND_2(self):
        return self.friend(self.person("Cleo"))

    @cached_property
    def DM(self):
        stranger = self.person("Dan")
        channel = stranger.post("/users/@me/channels", {"recipient_id": self.ADA})["id"]
        return stranger.send(channel, "Hello")["channel_id"]

    @cached_property
    def bot(self):
        return self.ada.make_bot(self.GUILD)

    @cached_property
    def BOT_TOKEN(self):
        return self.bot.token.removeprefix("Bot ")

    @cached_property
    def APPLICATION(self):
        return self.bot.application

    @cached_property
    def CLIENT_SECRET(self):
        return self.ada.post(f"/applications/{self.APPLICATION}/secret")["secret"]

    @cached_property
    def webhook(self):
        return self.ada.post(f"/channels/{self.CHANNEL}/webhooks", {"name": "Backups"})

    @cached_property
    def WEBHOOK(self):
        return self.webhook["id"]

    @cached_property
    def WEBHOOK_TOKEN(self):
        return self.webhook["token"]

    @cached_property
    def LINK(self):
        return self.cleanup.enter_context(Website()).page("/trail", title="Ridge Trail", description="12 km along the ridge")

    @cached_property
    def subscription(self):
        self.cleanup.callback(self.ada.delete, "/users/@me/push")
        return self.cleanup.enter_context(Device()).subscription

    @cached_property
    def ENDPOINT(self):
        return self.subscription["endpoint"]

    @cached_property
    def DEVICE_KEY(self):
        return self.subscription["keys"]["p256dh"]

    @cached_property
    def DEVICE_SECRET(self):
        return self.subscription["keys"]["auth"]

    def prepare(self, page):
        """Brings about what a page's text assumes and no placeholder makes."""
        match page:
            case "gifs":
                self.ben.post(f"/channels/{self.CHANNEL}/messages", files={"files[0]": ("happy_cat.gif", gif())})
            case "copies":
                self.STAFF_CHANNEL, self.TOKEN = self.channel("staff", 0), self.ben.token
                self.ada.put(f"/channels/{self.STAFF_CHANNEL}/permissions/{self.BEN}", {"type": 1, "deny": str(1 << 10)})
                copy = {"content": "Meet at the red bridge", "copied_from": [self.STAFF_CHANNEL]}
                self.MESSAGE = self.ada.make_bot(self.GUILD).post(f"/channels/{self.CHANNEL}/messages", copy)["id"]
            case "previews":
                self.MESSAGE = self.ben.send(self.CHANNEL, self.LINK)["id"]
            case "suspensions":
                managers = self.ada.post(f"/guilds/{self.GUILD}/roles", {"permissions": str(1 << 29)})["id"]
                self.ada.put(f"/guilds/{self.GUILD}/members/{self.BEN}/roles/{managers}")
                self.webhook = self.ben.post(f"/channels/{self.CHANNEL}/webhooks", {"name": "Backups"})
                self.ada.put(f"/guilds/{self.GUILD}/bans/{self.BEN}", {})
            case "public-pages":
                self.cleanup.enter_context(public_pages(self.node))

    def send(self, request):
        head, _, body = request.partition("\n\n")
        line, *lines = head.splitlines()
        method, path = line.split(" ")
        headers = {**({"Content-Type": "application/json"} if body else {}), **dict(one.split(": ", 1) for one in lines)}
        origin = self.node.admin_url if path.startswith("/admin/") else self.node.url
        return httpx.Client(transport=TRANSPORT, timeout=TIMEOUT).request(method, origin + path, headers=headers, content=body)


def differences(shown, real, path="body"):
    """Yields each place where a real value is not what the page shows."""
    if isinstance(shown, dict) and isinstance(real, dict):
        for key in shown.keys() - {"…"}:
            yield from differences(shown[key], real[key], f"{path}.{key}") if key in real else [f"{path} has no {key}"]
        if "…" not in shown and (more := real.keys() - shown.keys()):
            yield f"{path} also has {sorted(more)}"
    elif isinstance(shown, list) and isinstance(real, list):
        if shown[-1:] == [{"…": None}]:
            shown = shown[:-1]
            real = real[:len(shown)]
        if len(shown) != len(real):
            yield f"{path} has {len(real)} items, not {len(shown)}"
        for index, pair in enumerate(zip(shown, real)):
            yield from differences(*pair, f"{path}[{index}]")
    elif isinstance(shown, str) and isinstance(real, str):
        if not re.fullmatch(".+".join(map(re.escape, shown.split("…"))), real, re.S):
            yield f"{path} is {real!r}, not {shown!r}"
    elif shown != real or isinstance(shown, bool) != isinstance(real, bool):
        yield f"{path} is {real!r}, not {shown!r}"


def parse(body):
    """A bare `…` becomes a key of its object, or an object with only that key in its list. One inside a string stays."""
    ends = {"}": '"…": null}', "]": '{"…": null}]'}
    return json.loads(re.sub(r'"(?:[^"\\]|\\.)*"|…\s*([}\]])', lambda found: ends.get(found[1], found[0]), body or "null"))


def faults(shown, response):
    status, _, body = shown.partition("\n\n")
    if status != (real := f"HTTP/1.1 {response.status_code} {response.reason_phrase}"):
        return [f"the status is {real}"]
    return list(differences(parse(body), response.json() if response.content else None))


def register(cluster):
    return [Client(node.url).register(global_name=name) for node, name in [(cluster.nodes[0], "Ada"), (cluster.nodes[-1], "Ben")]]


@pytest.fixture(scope="module")
def people(cluster):
    """Most pages share them, because hashing a password is slow."""
    return register(cluster)


@pytest.mark.parametrize("page", sorted({file.stem for file in FOLDER.glob("*.md")} - NO_FEATURE))
def test_a_feature_page_begins_with_an_example_that_works(page, cluster, people, own_cluster):
    text = (FOLDER / f"{page}.md").read_text()
    assert BLOCK.search(text.partition("\n## ")[0]), f"{page}.md needs a request and its response before its first section"
    blocks = BLOCK.findall(text)
    if page == "previews":
        # They are off in the shared cluster, and only a restart turns them on.
        cluster = own_cluster(1, "--set", "previews.enabled=on")
    if page in {"previews", "message-requests"}:
        # The latter lists all of Ada's DMs, so she must have none from other pages.
        people = register(cluster)
    with ExitStack() as cleanup:
        scene = Scene(cluster.nodes[0], *people, cleanup)
        scene.prepare(page)
        # All are filled first, so that what a response names exists when its request is sent.
        blocks = [scene.fill(block) for block in blocks]
        for request, shown in zip(blocks[::2], blocks[1::2], strict=True):
            end = time.monotonic() + (TIMEOUT if page in DELAYED else 0)
            while (found := faults(shown, response := scene.send(request))) and time.monotonic() < end:
                time.sleep(0.05)
            assert not found, f"{page}.md: {'; '.join(found)}\n{response.text}"


@pytest.mark.parametrize("shown, real", [
    ('{"name": "a", …}', {"title": "a"}),
    ('{"name": "a", …}', {"name": "b"}),
    ('{"name": "a"}', {"name": "a", "id": "1"}),
    ('{"id": "…"}', {"id": None}),
    ('{"url": "…/a"}', {"url": "http://host/b"}),
    ('{"count": 1}', {"count": True}),
    ('{"user": {"name": "a", …}}', {"user": {"name": "b"}}),
    ("[1]", [1, 2]),
    ("[1, 2, …]", [1]),
    ("", {}),
])
def test_a_response_that_differs_is_noticed(shown, real):
    assert list(differences(parse(shown), real))
