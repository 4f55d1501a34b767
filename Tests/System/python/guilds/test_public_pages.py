"""Published channels as visitors, crawlers and feed readers get them."""
import json
import os
import re
import time
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace
from urllib.robotparser import RobotFileParser
from xml.etree import ElementTree

import pytest
from harness.client import Client, until
from harness.environments import make_importable
from harness.machine import Machine, run
from harness.moving import bring
from harness.pictures import PNG
from harness.scheduling import SCHEDULED, let_time_come, path as scheduled_path, schedule, settled
from harness.times import later
from harness.visitor import PUBLISH_CHANNELS, Visitor, configure, public_pages
from nodes import Cluster

make_importable("readers")

import feedparser
import html5lib
from usp.tree import sitemap_from_str

HOSTILE = """<script>alert(1)</script>"'><img src=x onerror=alert(1)>]]>&amp;<!--\x0b\uffff"""


@pytest.fixture(scope="module", autouse=True)
def allowed(cluster):
    with public_pages(cluster.nodes[0]):
        yield


class Site:
    """A guild with a forum and an announcement channel, and a visitor at every node."""

    def __init__(self, nodes, owner, member):
        self.owner, self.member, self.visitors = owner, member, [Visitor(node) for node in nodes]
        self.visitor = self.visitors[-1]
        self.guild = owner.post("/guilds", {"name": "Hut Club"})["id"]
        made = self.create("Gear help", 15, available_tags=[{"name": "Stoves"}])
        self.forum, self.tag, self.news = made["id"], made["available_tags"][0]["id"], self.create("news", 5)["id"]
        owner.invite(member, self.news)

    def create(self, name, kind, **more):
        return self.owner.post(f"/guilds/{self.guild}/channels", {"name": name, "type": kind, **more})

    def publish(self, channel=None, **terms):
        return self.owner.put(f"/channels/{channel or self.forum}/publication", terms)

    def publish_with_invite(self, channel):
        code = self.owner.post(f"/channels/{channel}/invites", {"max_age": 0})["code"]
        return self.publish(channel, invite_code=code)["publication"]["invite_code"]

    def post(self, title, text, by=None, **more):
        id = (by or self.member).post(f"/channels/{self.forum}/threads", {"name": title, "message": {"content": text}, **more})["id"]
        return SimpleNamespace(id=id, path=f"/public/{self.forum}/{id}")

    def everything(self, visitor=None):
        found = (visitor or self.visitor).crawl(self.forum, self.news)
        return "".join(found) + "".join(found.values())

    def statuses(self, path):
        return {visitor.get(path).status_code for visitor in self.visitors}

    def check_removal(self, text, change):
        """Every node has the text in its cache, and none serves it once the change is acknowledged."""
        assert all(text in self.everything(visitor) for visitor in self.visitors)
        change()
        assert not any(text in self.everything(visitor) for visitor in self.visitors)


@pytest.fixture
def site(cluster, person):
    return Site(cluster.nodes, person(), person())


def parse(text):
    """Fails on any error of syntax."""
    return html5lib.HTMLParser(strict=True, namespaceHTMLElements=False).parse(text)


def text_of(element):
    return "".join(element.itertext())


def data_of(page):
    return json.loads(page.find(".//script").text)


@pytest.mark.quick
def test_publishing_needs_the_operator_and_a_permission(cluster, site):
    path = f"/channels/{site.forum}/publication"
    session = site.member.connect()
    assert site.statuses(f"/public/{site.forum}") == {404}
    role = site.owner.post(f"/guilds/{site.guild}/roles", {"permissions": str((1 << 53) - 1 - 8)})["id"]
    site.owner.put(f"/guilds/{site.guild}/members/{site.member.id}/roles/{role}")
    assert site.member.refusal("PUT", path, {}) == (403, 50013)
    site.owner.patch(f"/guilds/{site.guild}/roles/{role}", {"permissions": str(PUBLISH_CHANNELS)})
    publication = site.member.put(path, {})["publication"]
    assert (publication["include_past"], publication["invite_code"]) == (False, None)
    session.expect("CHANNEL_UPDATE", id=site.forum, publication=publication)
    entry = site.owner.get(f"/guilds/{site.guild}/audit-logs?action_type=11")["audit_log_entries"][0]
    assert (entry["user_id"], entry["changes"]) == (site.member.id, [{"key": "publication", "new_value": publication}])
    paths = f"/public/{site.forum}", "/sitemap.xml", "/robots.txt"
    assert [site.statuses(one) for one in paths] == [{200}] * 3
    configure(cluster.nodes[0], "public_pages.enabled", "off")
    try:
        assert [site.statuses(one) for one in paths] == [{404}] * 3
        assert site.member.get("/public-pages") == {"enabled": False}
        assert site.owner.refusal("PUT", f"/channels/{site.news}/publication", {}) == (403, 910020)
        assert site.member.delete(path)["publication"] is None
    finally:
        configure(cluster.nodes[0], "public_pages.enabled", "on")
    assert site.statuses(f"/public/{site.forum}") == {404}


def test_bad_input_is_refused_by_name(site):
    path = f"/channels/{site.forum}/publication"
    foreign = site.owner.post(f"/channels/{site.news}/invites", {})["code"]
    for field, value, said in ("include_past", 3, "true or false"), ("invite_code", "x" * 33, "32"), ("invite_code", foreign, "this channel"):
        answer = site.owner.request("PUT", path, {field: value})
        assert answer.status_code == 400 and said in json.dumps(answer.json()["errors"][field])
    assert site.owner.refusal("PUT", f"/channels/{site.create('talk', 0)['id']}/publication", {}) == (403, 50024)
    assert site.owner.refusal("PUT", f"/channels/{site.create('adult', 5, nsfw=True)['id']}/publication", {}) == (400, 910021)
    answer = site.visitor.get(f"/public/{site.forum}?before=x")
    assert answer.status_code == 400 and "before" in text_of(parse(answer.text).find(".//main"))
    for wrong in "x", "-", "9" * 30, "sitemap-.xml", "sitemap-1-2-3.xml", f"{site.forum}/x", f"{site.forum}/1/1/-1/a":
        assert site.visitor.get(f"/public/{wrong}").status_code == 404, wrong


def test_a_post_with_its_answer(site):
    code = site.owner.post(f"/channels/{site.forum}/invites", {"max_age": 0})["code"]
    site.publish(invite_code=code)
    assert "inviter" not in Client(site.owner.url).get(f"/invites/{code}")
    post = site.post("Stove won't light: ölig?", "It **hisses**. See https://example.org/a_b_c.", applied_tags=[site.tag])
    assert data_of(parse(site.visitor.read(post.path)))["@type"] == "DiscussionForumPosting"
    site.member.send(post.id, "Still cold")
    answer = site.owner.send(post.id, "Clean the `jet`")["id"]
    assert [one["text"] for one in data_of(parse(site.visitor.read(post.path)))["comment"]] == ["Still cold", "Clean the jet"]
    site.member.put(f"/channels/{post.id}/answer", {"message_id": answer})

    canonical = f"/public/gear-help-{site.forum}/stove-wont-light-%C3%B6lig-{post.id}"
    moved = site.visitor.get(post.path, follow=False)
    assert (moved.status_code, moved.headers["location"]) == (301, canonical)
    response = site.visitor.get(canonical, follow=False)
    assert "default-src 'none'" in response.headers["content-security-policy"] and "script-src" not in response.headers["content-security-policy"]
    assert response.headers["cache-control"] == "no-cache" and "set-cookie" not in response.headers
    assert site.visitor.get(canonical, **{"If-None-Match": response.headers["etag"]}).status_code == 304
    page = parse(response.text)
    assert page.find(".//link[@rel='canonical']").get("href").endswith(canonical)
    assert (text_of(page.find(".//h1")), page.find(".//strong").text) == ("Stove won't light: ölig?", "hisses")
    assert {"ugc", "nofollow"} <= set(page.find(".//a[@href='https://example.org/a_b_c']").get("rel").split())
    assert page.find(".//a[@class='button']").get("href") == f"/invite/{code}" and "Stoves" in text_of(page.find(".//main"))
    data = data_of(page)
    question = data["mainEntity"]
    assert (data["@context"], data["@type"], question["@type"], question["answerCount"]) == ("https://schema.org", "QAPage", "Question", 2)
    assert (question["name"], question["author"]["name"]) == ("Stove won't light: ölig?", site.member.name)
    assert question["acceptedAnswer"]["text"] == "Clean the jet" and question["acceptedAnswer"]["url"].endswith(f"{canonical}#m{answer}")
    assert [one["text"] for one in question["suggestedAnswer"]] == ["Still cold"]

    site.owner.patch(f"/channels/{post.id}", {"name": "Cold stove"})
    site.owner.patch(f"/channels/{site.forum}", {"name": "help"})
    assert site.visitor.get(canonical, follow=False).headers["location"] == f"/public/help-{site.forum}/cold-stove-{post.id}"
    site.owner.delete(f"/invites/{code}")
    assert code not in site.visitor.read(post.path)


def test_only_what_is_written_afterwards_is_public(site):
    old, before = site.post("old-title", "old-text"), site.owner.send(site.news, "old-news")["id"]
    for channel in site.forum, site.news:
        site.publish(channel)
    site.member.send(old.id, "old-thread")
    site.owner.patch(f"/channels/{site.news}/messages/{before}", {"content": "old-edited"})
    site.owner.send(site.news, f"new-news <#{old.id}>", message_reference={"message_id": before})
    site.owner.send(site.owner.post(f"/channels/{site.news}/threads", {"name": "old-aside", "type": 10})["id"], "old-aside")
    site.post("new-title", "new-text")
    shown = site.everything()
    assert "old-" not in shown and old.id not in shown and before not in shown and all(f"new-{one}" in shown for one in ("news", "title", "text"))
    assert site.statuses(old.path) == site.statuses(f"/public/{site.news}/{before}") == {404}

    for channel in site.forum, site.news:
        site.publish(channel, include_past=True)
    shown = site.everything()
    assert all(f"old-{one}" in shown for one in ("title", "text", "thread", "edited")) and "old-aside" not in shown
    site.publish(include_past=False)
    assert site.statuses(old.path) == {404} and "new-text" in site.everything()
    site.owner.delete(f"/channels/{site.forum}/publication")
    site.publish()
    assert "new-text" not in site.everything()


def test_edits_deletions_and_files_follow_at_once(site):
    site.publish()
    post = site.post("Stove", "first-words")
    messages = f"/channels/{post.id}/messages"
    sent = site.member.post(messages, files={"files[0]": ("a b.txt", b"file-content"), "files[1]": ("b.png", PNG)})
    file = f"{post.path}/{sent['id']}/0/a%20b.txt"
    page = site.visitor.read(post.path)
    assert file in page and sent["attachments"][0]["id"] not in page
    answer = site.visitor.get(file)
    assert (answer.text, answer.headers["cache-control"]) == ("file-content", "no-cache")
    assert site.visitor.get(parse(page).find(".//p[@class='picture']//img").get("src")).headers["content-type"] == "image/png"
    site.check_removal("first-words", lambda: site.member.patch(f"{messages}/{post.id}", {"content": "other"}))
    assert site.statuses(file) == {200}
    site.owner.delete(f"/channels/{site.forum}/publication")
    assert site.statuses(file) == site.statuses(post.path) == {404}
    assert site.visitor.get(file, **{"If-None-Match": answer.headers["etag"]}).status_code == 404
    site.publish(include_past=True)
    assert site.statuses(file) == {200}
    site.owner.delete(f"{messages}/{sent['id']}")
    assert site.statuses(file) == {404}


@pytest.mark.long
def test_every_other_removal_follows_at_once(site):
    owner, member = site.owner, site.member
    site.publish()
    site.publish(site.news)
    post, doomed = site.post("Stove", "first-words", applied_tags=[site.tag]), site.post("doomed-title", "text")
    owner.send(post.id, f"see <#{doomed.id}>")
    quoted = member.send(post.id, "quoted-words")["id"]
    owner.send(post.id, "yes", message_reference={"message_id": quoted})
    bulk = [member.send(post.id, "bulk-words")["id"] for _ in range(2)]
    news = owner.send(site.news, "news-words")["id"]
    member.patch(f"/guilds/{site.guild}/members/@me", {"nick": "nick-name"})
    for text, change in [
        ("quoted-words", lambda: member.delete(f"/channels/{post.id}/messages/{quoted}")),
        ("bulk-words", lambda: owner.post(f"/channels/{post.id}/messages/bulk-delete", {"messages": bulk})),
        ("news-words", lambda: owner.delete(f"/channels/{site.news}/messages/{news}")),
        ("doomed-title", lambda: owner.delete(f"/channels/{doomed.id}")),
        ("Stoves", lambda: owner.patch(f"/channels/{site.forum}", {"available_tags": []})),
        ("Hut Club", lambda: owner.patch(f"/guilds/{site.guild}", {"name": "Other"})),
        ("nick-name", lambda: member.patch(f"/guilds/{site.guild}/members/@me", {"nick": None})),
        (member.name, lambda: member.post("/users/@me/delete", {"password": member.password})),
        ("first-words", lambda: owner.delete(f"/channels/{post.id}/messages/{post.id}")),
        ("gear-help", lambda: owner.delete(f"/channels/{site.forum}")),
        ("Other", lambda: owner.delete(f"/guilds/{site.guild}")),
    ]:
        site.check_removal(text, change)
    assert site.news not in site.visitor.get("/sitemap.xml").text


def test_a_title_goes_with_the_first_message(site):
    site.publish()
    site.publish(site.news)
    post = site.post("regretted", "text")
    site.owner.send(post.id, "kept-reply")
    site.owner.send(site.news, f"see <#{post.id}>")
    site.check_removal("regretted", lambda: site.member.delete(f"/channels/{post.id}/messages/{post.id}"))
    assert "kept-reply" in site.visitor.read(post.path)


def test_no_field_gives_away_an_upload(site):
    file = site.owner.post(f"/channels/{site.news}/messages", files={"files[0]": ("a", b"private")})["attachments"][0]
    url = file["url"]
    # A title or a name has no room for the signature.
    short = url[url.index("/attachments"):url.index("?")]
    site.publish()
    post = site.post(short, url.replace("/", "%2F"))
    site.owner.send(post.id, f"<#{post.id}>", embeds=[{"title": "Plan", "url": url}])
    site.owner.post(f"/channels/{post.id}/messages", files={"files[0]": ("b.png", PNG)},
                    data={"payload_json": json.dumps({"attachments": [{"id": 0, "description": url}]})})
    hook = site.owner.post(f"/channels/{site.forum}/webhooks", {"name": short})
    site.owner.post(f"/webhooks/{hook['id']}/{hook['token']}?wait=1&thread_id={post.id}", {"content": "hooked"})
    shown = site.everything()
    assert "hooked" in shown and file["id"] not in shown


def test_leaving_and_returning_reveal_no_name_behind_a_nickname(site):
    site.publish()
    own = f"/guilds/{site.guild}/members/@me"
    site.member.patch(own, {"nick": "Marmot"})
    post = site.post("Stove", f"by <@{site.member.id}>")
    site.check_removal("Marmot", lambda: site.owner.delete(f"/guilds/{site.guild}/members/{site.member.id}"))
    assert site.member.name not in site.everything()
    site.owner.invite(site.member, site.news)
    assert site.member.name not in site.everything()
    site.member.patch(own, {"nick": "Ibex"})
    assert "Ibex" in site.visitor.read(post.path)


def test_the_join_invite_ends_with_its_button(cluster, site, person):
    stranger = person()

    def is_valid(code):
        return stranger.request("GET", f"/invites/{code}").is_success

    replaced, code = site.publish_with_invite(site.forum), site.publish_with_invite(site.forum)
    plain = site.owner.post(f"/channels/{site.forum}/invites", {"max_age": 0})["code"]
    configure(cluster.nodes[0], "public_pages.enabled", "off")
    try:
        assert stranger.refusal("POST", f"/invites/{code}", {}) == (404, 10006) and is_valid(plain)
    finally:
        configure(cluster.nodes[0], "public_pages.enabled", "on")
    site.publish(include_past=True)
    assert is_valid(code) and not is_valid(replaced)
    site.owner.delete(f"/channels/{site.forum}/publication")
    assert not is_valid(code) and is_valid(plain)


def test_publishing_the_past_needs_the_history(site):
    channel = f"/channels/{site.forum}"
    site.owner.put(f"{channel}/permissions/{site.member.id}", {"type": 1, "allow": str(PUBLISH_CHANNELS), "deny": str(1 << 16)})
    for _ in "unpublished", "published":
        assert site.member.refusal("PUT", f"{channel}/publication", {"include_past": True}) == (403, 50013)
        assert not site.member.put(f"{channel}/publication", {})["publication"]["include_past"]


def test_a_name_can_be_withheld(site):
    site.publish()
    post = site.post("Stove", "text")
    site.owner.send(post.id, f"<@{site.member.id}> hello", message_reference={"message_id": post.id})
    site.check_removal(site.member.name, lambda: site.member.patch("/users/@me/settings", {"hide_public_name": True}))
    shown = site.everything()
    assert "Anonymous" in shown and "@member" in shown and site.member.id not in shown
    site.member.patch("/users/@me/settings", {"hide_public_name": False})
    assert f"@{site.member.name}" in site.visitor.read(post.path)


@pytest.mark.parametrize("way", ["overwrite", "age", "kind", pytest.param("role", marks=pytest.mark.long), pytest.param("category", marks=pytest.mark.long)])
def test_closing_a_channel_unpublishes_it_for_good(site, way):
    owner, channel, role = site.owner, f"/channels/{site.news}", f"/guilds/{site.guild}/roles/{site.guild}"
    category = site.create("staff", 4, permission_overwrites=[{"id": site.guild, "type": 0, "deny": "1024"}])["id"]
    code = site.publish_with_invite(site.news)
    assert site.statuses(f"/public/{site.news}") == {200}
    session = owner.connect()
    {
        "overwrite": lambda: owner.put(f"{channel}/permissions/{site.guild}", {"type": 0, "deny": str(1 << 16)}),
        "age": lambda: owner.patch(channel, {"nsfw": True}),
        "kind": lambda: owner.patch(channel, {"type": 0}),
        "role": lambda: owner.patch(role, {"permissions": "0"}),
        "category": lambda: owner.patch(f"/guilds/{site.guild}/channels", [{"id": site.news, "parent_id": category, "lock_permissions": True}]),
    }[way]()
    assert site.statuses(f"/public/{site.news}") == {404}
    session.expect("CHANNEL_UPDATE", id=site.news, publication=None)
    session.expect("INVITE_DELETE", code=code)
    owner.patch(role, {"permissions": str(1 << 10 | 1 << 16)})
    assert owner.patch(channel, {"nsfw": False, "type": 5, "permission_overwrites": []})["publication"] is None
    assert site.statuses(f"/public/{site.news}") == {404}


def test_independent_parsers_accept_everything_and_find_text(site):
    site.owner.patch(f"/guilds/{site.guild}", {"name": HOSTILE})
    tags = site.owner.patch(f"/channels/{site.forum}", {"name": HOSTILE, "topic": HOSTILE, "available_tags": [{"name": HOSTILE[:50]}]})["available_tags"]
    site.member.patch(f"/guilds/{site.guild}/members/@me", {"nick": HOSTILE[:32]})
    for channel in site.forum, site.news:
        site.publish(channel)
    post = site.post(HOSTILE, f'{HOSTILE} [a](javascript:alert(1)) [b](https://example.org/"onclick="x) ||hidden||', applied_tags=[tags[0]["id"]])
    site.member.post(f"/channels/{post.id}/messages", files={"files[0]": ("<b onclick='x'>.png", PNG)})
    hook = site.owner.post(f"/channels/{site.news}/webhooks", {"name": HOSTILE})
    Client(site.owner.url).post(f"/webhooks/{hook['id']}/{hook['token']}?wait=1", {
        "content": f"# Release 2\n{HOSTILE}", "embeds": [{"title": HOSTILE, "fields": [{"name": "Size", "value": HOSTILE}]}]})
    pages = {path: text for path, text in site.visitor.crawl(site.forum, site.news).items() if text.startswith("<!doctype")}
    assert len(pages) >= 4
    for text in pages.values():
        page = parse(text.replace("\uffff", ""))
        assert all(one.get("type") == "application/ld+json" and json.loads(one.text) for one in page.iter("script"))
        assert not [name for one in page.iter() for name in one.attrib if name.startswith("on")]
        assert all(re.match("/|https?://", one.get("href")) for one in page.iter("a"))
        assert "<script>alert(1)</script>" in text_of(page.find("body"))

    for channel, title in (site.forum, HOSTILE[:-2]), (site.news, "Release 2"):
        answer = site.visitor.get(f"/public/{channel}/feed.atom")
        feed = feedparser.parse(answer.content, response_headers=dict(answer.headers), sanitize_html=False)
        assert (feed.bozo, feed.version, [entry.title for entry in feed.entries]) == (False, "atom10", [title])
        entry = feed.entries[0]
        assert entry.id and entry.author and entry.updated_parsed and feed.feed.id and feed.feed.updated_parsed
        assert "<script" not in entry.content[0].value and "hidden" not in entry.content[0].value
        listed = [one.url for one in sitemap_from_str(site.visitor.read(f"/public/sitemap-{channel}-0.xml")).all_pages()]
        assert listed == [feed.feed.link, entry.link]
        assert {site.visitor.get(url, follow=False).status_code for url in listed} == {200}

    robots = RobotFileParser()
    robots.parse(site.visitor.read("/robots.txt").splitlines())
    assert robots.can_fetch("*", entry.link) and not robots.can_fetch("*", "/api/v10/gateway")
    assert any(url.endswith(f"/public/sitemap-{site.forum}-0.xml") for url in locations(site.visitor.read(robots.site_maps()[0]), "sitemap"))


def locations(text, kind):
    space = "{http://www.sitemaps.org/schemas/sitemap/0.9}"
    return [one.text for one in ElementTree.fromstring(text).findall(f"{space}{kind}/{space}loc")]


@pytest.mark.long
def test_long_lists_come_in_pages(site):
    for channel in site.forum, site.news:
        site.publish(channel)
    posts = [site.post(f"Post {number}", "text") for number in range(35)]
    site.owner.patch(f"/channels/{posts[0].id}", {"flags": 2})
    replies = [site.member.send(posts[0].id, f"reply {number}")["id"] for number in range(60)]
    with ThreadPoolExecutor(8) as pool:
        news = sorted(pool.map(lambda number: site.owner.send(site.news, f"news {number}")["id"], range(1001)), key=int)

    def walk(path, find):
        while path:
            page = parse(site.visitor.read(path))
            yield from page.findall(find)
            path = next((one.get("href") for one in page.findall(".//a[@rel='next']")), None)

    assert [one.text for one in walk(f"/public/{site.forum}", ".//h2/a")] == [f"Post {number}" for number in (0, *range(34, 0, -1))]
    assert [one.get("id")[1:] for one in walk(posts[0].path, ".//article")] == [posts[0].id, *replies]
    assert [one.get("id")[1:] for one in walk(f"/public/{site.news}", ".//article")] == news[::-1]
    maps = [locations(site.visitor.read(url), "url") for url in locations(site.visitor.read("/sitemap.xml"), "sitemap") if f"-{site.news}-" in url]
    assert [len(one) for one in maps] == [1001, 1] and [url.rpartition("-")[2] for url in sum(maps, [])] == [site.news, *news]


def misses(node):
    found = re.search(r'flux_public_pages_total\{cache="miss"\} (\d+)', node.get("/metrics"))
    return int(found[1]) if found else 0


def test_a_crowd_loads_a_page_once(cluster, site):
    site.publish()
    post, before = site.post("Stove", "text"), misses(cluster.nodes[-1])
    with ThreadPoolExecutor(8) as pool:
        assert len(set(pool.map(lambda number: site.visitor.read(f"{post.path}?utm={number}"), range(16)))) == 1
    assert misses(cluster.nodes[-1]) == before + 1


@pytest.mark.long
def test_no_node_serves_a_text_after_its_edit_while_visitors_keep_reading(site):
    site.publish()
    post, acknowledged = site.post("Stove", "version-0"), [0]

    def read(visitor):
        while (least := acknowledged[0]) is not None:
            assert int(re.search(r"version-(\d+)", visitor.read(post.path))[1]) >= least

    with ThreadPoolExecutor(12) as pool:
        readers = [pool.submit(read, visitor) for visitor in site.visitors * 4]
        try:
            for number in range(1, 100):
                site.member.patch(f"/channels/{post.id}/messages/{post.id}", {"content": f"version-{number}"})
                acknowledged[0] = number
        finally:
            acknowledged[0] = None
    for reader in readers:
        reader.result()


@pytest.mark.long
def test_markdown_costs_in_proportion_to_its_length(own_cluster):
    node = own_cluster(1, "--set", "public_pages.enabled=on", "--set", "limits.message_length=16000").nodes[0]
    site = Site([node], Client(node.url).register(), Client(node.url).register())
    site.publish()

    def cost(text):
        clock, costs = ~node.process.pid << 3 | 2, []
        for _ in range(3):
            path = site.post("Title", text).path
            before = time.clock_gettime(clock)
            site.visitor.read(path)
            costs.append(time.clock_gettime(clock) - before)
        return min(costs)

    for piece in "a ", "*a ", "[", "[a](", "[a](http://a ", "`a``", "```a```", "<", "<@1", "http://a(", "> - a\n", "||_*~~", "/attachments/1", " ":
        short, long = (cost("a" + piece * (size // len(piece))) for size in (1500, 15000))
        assert long < 25 * short, piece


@pytest.mark.long
def test_visitors_are_limited_by_the_address_that_a_trusted_proxy_names():
    options = ["public_pages.enabled=on", "trusted_proxies=127.0.0.1", "rate_limits.public_page=3/600", "rate_limits.public_file=1/600"]
    cluster = Cluster(1, [word for option in options for word in ("--set", option)], program=os.environ["FLUX"])
    try:
        crawler, other = (Visitor(cluster.nodes[0], **{"X-Forwarded-For": f"192.0.2.{number}"}) for number in (1, 2))
        answers = [crawler.get("/robots.txt") for _ in range(4)]
        assert [one.status_code for one in answers] == [200, 200, 200, 429] and int(answers[-1].headers["retry-after"]) > 0
        assert [crawler.get("/public/1/1/1/0/a.txt").status_code for _ in range(2)] == [404, 429]
        assert other.get("/robots.txt").status_code == 200
    finally:
        cluster.stop()


@pytest.mark.long
def test_a_publication_survives_a_restart_but_no_restore_or_import_serves_it(cluster, person, tmp_path):
    def allow(machine):
        admin = "http://" + json.loads((machine.data / "node.json").read_text())["admin"]
        run(machine.program, "config", "set", "public_pages.enabled", "on", "--admin", admin)

    with Machine() as machine:
        allow(machine.configure().start())
        site = Site([machine], Client(machine.url).register(), Client(machine.url).register())
        publication = site.publish()["publication"]
        post = site.post("Stove", "text")
        machine.stop()
        machine.start()
        assert site.owner.get(f"/channels/{site.forum}")["publication"] == publication and site.statuses(post.path) == {200}
        machine.flux("backup", tmp_path / "backup")
        machine.flux("export", "guild", site.guild, "--out", tmp_path / "export")
    with Machine() as machine:
        machine.flux("restore", tmp_path / "backup")
        visitor = Visitor(machine.start())
        assert visitor.get(post.path).status_code == 404
        allow(machine)
        assert visitor.get(post.path).status_code == 200

    owner, visitor = person(), Visitor(cluster.nodes[0])
    bring(cluster, tmp_path / "export", owner)
    assert until(lambda: owner.request("GET", f"/channels/{site.forum}").is_success)
    assert owner.get(f"/channels/{site.forum}")["publication"] is None and visitor.get(post.path).status_code == 404
    owner.put(f"/channels/{site.forum}/publication", {"include_past": True})
    page = visitor.read(post.path)
    assert "Anonymous" in page and site.member.name not in page


@pytest.mark.long
def test_what_was_scheduled_before_publishing_waits_for_its_author(cluster, site):
    early = schedule(site.owner, site.news, "earlybird")
    site.publish(site.news)
    schedule(site.owner, site.news, "latecomer")
    let_time_come(cluster, site.owner)
    settled(cluster, site.owner)
    assert [one["error"]["code"] for one in site.owner.get(SCHEDULED)] == [640103]
    assert "latecomer" in site.everything() and "earlybird" not in site.everything()
    site.owner.patch(scheduled_path(early), {"scheduled_timestamp": later()})
    let_time_come(cluster, site.owner)
    settled(cluster, site.owner)
    assert "earlybird" in site.everything()


def test_a_moved_thread_is_public_only_while_it_is_in_a_published_forum(site):
    site.publish(include_past=True)
    thread = site.member.post(f"/channels/{site.news}/threads", {"name": "Winter boots"})["id"]
    site.member.send(thread, "Wax them")
    assert site.statuses(f"/public/{site.forum}/{thread}") == {404} and "Winter boots" not in site.everything()
    site.owner.patch(f"/channels/{thread}", {"parent_id": site.forum})
    assert "Wax them" in site.everything()
    site.check_removal("Winter boots", lambda: site.owner.patch(f"/channels/{thread}", {"parent_id": site.create("staff", 15)["id"]}))
    assert site.statuses(f"/public/{site.forum}/{thread}") == {404}


def test_only_a_publisher_moves_a_message_into_a_published_forum(site):
    talk = site.create("talk", 0)["id"]
    question = site.member.post(f"/channels/{talk}/messages", data={"content": "Wax them?"}, files={"files[0]": ("a.txt", b"file-content")})
    path, body = f"/channels/{talk}/messages/{question['id']}/move", {"parent_id": site.forum, "name": "Winter boots"}
    role = site.owner.post(f"/guilds/{site.guild}/roles", {"permissions": str(1 << 13 | 1 << 34)})["id"]
    site.owner.put(f"/guilds/{site.guild}/members/{site.member.id}/roles/{role}")
    site.publish()
    assert site.member.refusal("POST", path, body) == (403, 910180) and "Wax them" not in site.everything()
    post = site.owner.post(path, body)["id"]
    assert "Wax them" in site.everything() and site.visitor.get(f"/public/{site.forum}/{post}/{post}/0/a.txt").text == "file-content"
