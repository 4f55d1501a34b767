"""Each way of losing access against each route, opcode and event. The entries are in routes_*.py and access_table.py.

One run serves all tests. The members lose their access and try every request. Then the member who has kept it makes the same requests,
while the others listen.
"""
import json
import re
import secrets
from collections import defaultdict
from pathlib import Path
from types import SimpleNamespace

import httpx
import pytest
from access_scene import KEEPER, Names, Scene
from access_table import EVENTS, EXEMPT, OPCODES, SCOPES, TRIES
from entries import AFTER_EVENTS
from entries.places import ANYWHERE, CHATS, DM, FORUM, GROUP, GUILD, GUILD_CHATS, HISTORY, LOSSES, POST, STAGE, TEXT, THREAD, VIEW, VOICE
from entries.reasons import ADMINISTRATORS
from entries.table import ENTRIES, check_entries, operations_of
from harness.client import TIMEOUT, TRANSPORT, Client, until
from harness.conversations import befriend
from harness.dashboard import Dashboard
from harness.visitor import Visitor, public_pages
from websockets.exceptions import ConnectionClosed

SOURCES = Path(__file__).parents[4] / "Sources"
EVENT_NEEDS = {name: (places, need) for places, need, names in EVENTS for name in names.split()}
# These have copies of their own, or are the owner's list.
OUTLAST_CHANNELS = "GET /guilds/{guild}/audit-logs", "GET /guilds/{guild}/templates", "GET /guilds/{guild}/deleted"


@pytest.fixture(scope="module")
def operations(cluster):
    return operations_of(Client(cluster.nodes[0].url).get("/openapi.json"))


def test_everything_has_an_entry(operations):
    check_entries(operations)
    opcodes = re.findall(r"case \w+ = (\d+)", next(SOURCES.rglob("GatewayOpcode.swift")).read_text())
    events = re.findall(r'Traits\(\s*"([A-Z_]+)"', next(SOURCES.rglob("EventKind.swift")).read_text())
    existing = {f"op:{number}" for number in opcodes} | set(events)
    entered = {f"op:{number}" for number in OPCODES} | set(EVENT_NEEDS) | set(" ".join(EXEMPT.values()).split())
    assert existing - entered == set(), "these need an entry in access/access_table.py"
    assert entered - existing == set(), "these do not exist, so remove them from access/access_table.py"


class Request:
    """An entry, as one member makes it in one place."""

    def __init__(self, scene, entry, place, member):
        names = Names(scene, place, member)
        self.entry, self.loss, self.body = entry, member.loss, names.fill(entry.body)
        self.place = place
        self.client = {"person": member, "bot": member.bot, "owner": scene.owner if member.loss == KEEPER else member}[entry.by]
        self.is_lost = member.loss in (LOSSES if entry.by == "owner" else place.lost_by(entry.need))
        self.title = f"{entry.route} {entry.body or ''} in the {place.name}"
        self.answer, self.method = names.fill(entry.answer), None
        if not self.answer:
            self.method, path = entry.route.split()
            path = re.sub(r"\{(\w+)\}", lambda name: "{%s}" % entry.names.get(name[1], name[1]), path)
            self.path = names.fill(f"{path}?{entry.query}")

    def make(self):
        if self.method:
            return self.client.request(self.method, self.path, self.body, self.entry.headers)
        self.client.session.send(self.entry.route, self.body)


def is_refusal(response):
    # Discord has 400 for a blocked person's friend request and group, for one who is not in the call, and for a foreign sticker.
    codes = 80000, 80001, 50033, 40032, 50081
    return response.status_code in (401, 403, 404) or response.status_code == 400 and response.json()["code"] in codes


class Run:
    """`faults` lists what went wrong, by test and loss."""

    def __init__(self, scene):
        self.scene, self.faults, self.seen_with_access = scene, defaultdict(list), ""
        self.losers = [one for one in scene.members.values() if one.loss != KEEPER]
        requests = [Request(scene, entry, place, member) for entry in TRIES for place in entry.places for member in scene.members_of(place)]
        self.visit()
        self.choose_keyword()
        scene.add_crowd()
        scene.connect()
        self.lose_access_while_away()
        sessions = self.sessions_from_now_on()
        self.try_without_access([one for one in requests if one.loss != KEEPER])
        self.try_files()
        self.try_keyword()
        kept = [one for one in requests if one.loss == KEEPER]
        self.try_kept_messages([one for one in kept if one.entry.turn != AFTER_EVENTS])
        scene.cause_events()
        self.make_with_access([one for one in kept if one.entry.turn != AFTER_EVENTS])
        scene.drain()
        self.check_events(sessions, requests)
        self.try_as_newcomer([one for one in requests if one.loss == "kick" and one.place == GROUP])
        self.try_in_restorable_channels([one for one in kept if one.entry.turn != AFTER_EVENTS])
        self.make_with_access([one for one in kept if one.entry.turn == AFTER_EVENTS])
        scene.owner.session.wait("GUILD_DELETE")

    def check_secrets(self, loss, text, source):
        for (place, need), secret in self.scene.secrets.items():
            if loss in place.lost_by(need) and secret in text:
                self.faults["secrets", loss].append(f"{source} shows a secret of the {place.name}")

    def visit(self):
        """A visitor reads a published forum and announcement channel, where the owner refers to every place, and asks for each place."""
        scene, owner, visitor = self.scene, self.scene.owner, Visitor(self.scene.cluster.nodes[-1])
        forum, news = (owner.post(f"{scene.path}/channels", {"name": "public", "type": kind})["id"] for kind in (15, 5))
        for channel in forum, news:
            owner.put(f"/channels/{channel}/publication", {"include_past": True})
        post = owner.post(f"/channels/{forum}/threads", {"name": "public", "message": {"content": "public"}})["id"]
        for place in *GUILD_CHATS, GROUP:
            channel, secret = scene.channels[place], scene.secret(place, HISTORY)
            sent = owner.post(f"/channels/{channel}/messages", data={"content": secret}, files={"files[0]": (f"{secret}.txt", secret.encode())})
            for target in post, news:
                owner.send(target, f"public <#{channel}> <@&{scene.insider}> {sent['attachments'][0]['url']}")
                owner.send(target, "", message_reference={"type": 1, "channel_id": channel, "message_id": sent["id"]})
            id, file = sent["id"], f"{sent['id']}/0/{secret}.txt"
            for path in (channel, f"{channel}/feed.atom", f"sitemap-{channel}-0.xml", f"{channel}/{id}", f"{forum}/{channel}", f"{news}/{id}",
                         f"{channel}/{id}/{file}", f"{forum}/{channel}/{file}", f"{forum}/{post}/{file}", f"{news}/{id}/{file}"):
                if (status := visitor.get(f"/public/{path}", follow=False).status_code) != 404:
                    self.faults["visitor"].append(f"/public/{path} of the {place.name}: {status}")
        self.seen_by_visitor = "".join(visitor.crawl(forum, news).values())
        # The guild's name heads every page.
        self.faults["visitor"] += [f"a page shows a secret of the {place.name}" for (place, need), secret in scene.secrets.items()
                                   if secret in self.seen_by_visitor and (place, need) != (GUILD, frozenset(VIEW))]
        for channel in forum, news:
            owner.delete(f"/channels/{channel}")

    def choose_keyword(self):
        scene = self.scene
        for member in scene.members.values():
            member.patch("/users/@me/settings", {"notification_keywords": ["plywood"]})
        self.hits = [(place, scene.owner.send(scene.channels[place], f"plywood {scene.secret(place, HISTORY)}")["id"]) for place in GUILD_CHATS]

    def try_keyword(self):
        """The hits from before and after the loss are listed for exactly those who may read them. Their ids are what must not leak."""
        scene, keeper = self.scene, self.scene.members[KEEPER]
        self.hits += [(place, scene.owner.send(scene.channels[place], "plywood")["id"]) for place in GUILD_CHATS]
        until(lambda: sum(len(one["message_ids"]) for one in keeper.get("/users/@me/keyword-hits")) == len(self.hits))
        for member in (one for one in scene.members.values() if one.loss != "deleted account"):
            for path in "/users/@me/keyword-hits", "/users/@me/mentions?everyone=false":
                text = json.dumps(member.get(path))
                self.faults["keywords"] += [f"{member.loss}: {path} {'shows' if id in text else 'lacks'} a hit of the {place.name}"
                                            for place, id in self.hits if (id in text) == (member.loss in place.lost_by(HISTORY))]

    def lose_access_while_away(self):
        """Each member has a second session, which is cut before the loss and resumed after it."""
        scene = self.scene
        away = {member: scene.listen(member) for member in scene.members.values()}
        for session in away.values():
            session.cut()
        scene.take_access()
        places = [*GUILD_CHATS, GROUP]
        for place in places:
            scene.owner.send(scene.channels[place], f"later in the {place.name}")
        scene.drain()
        for member, session in away.items():
            resumed = scene.listen(member, resumes=session)
            assert resumed.has("RESUMED") == (member.loss != "deleted account"), member.loss
            for place in places:
                may_see = member in scene.members_of(place) and member.loss not in place.lost_by(VIEW)
                if resumed.has(f"MESSAGE_CREATE.*later in the {place.name}") != may_see:
                    self.faults["events", member.loss].append(f"RESUME {'lacks' if may_see else 'replays'} a message of the {place.name}")

    def sessions_from_now_on(self):
        """Of each member and their bot: the sessions that saw the loss, from here on, and new ones."""
        sessions = []
        for member in self.scene.members.values():
            request = {"nonce": "first", "type": "events", "channel_id": self.scene.channels[TEXT], "after_seq": 0}
            in_parts = self.scene.listen(member, watch=[], parts={"seed": 1, "nonce": 1, "hashes": ""}, request=request)
            in_parts.wait("op:104")
            sessions.append(SimpleNamespace(member=member, listener=in_parts, start=0))
            for client in member, member.bot:
                for session, start in (client.session, len(client.session.frames)), (self.scene.listen(client), 0):
                    sessions.append(SimpleNamespace(member=member, listener=session, start=start))
            sessions += [SimpleNamespace(member=member, listener=one, start=len(one.frames)) for one in (*member.watching, member.lazy)]
            sessions += [SimpleNamespace(member=member, listener=one, start=0) for one in self.scene.watch(member)]
        return sessions

    def try_without_access(self, requests):
        owner = self.scene.owner
        reads = {one.path for one in requests if one.method == "GET"}

        def state():
            self.scene.drain()
            # Leaves out what drain() changes: the owner's nickname, and with it the audit log.
            return {path: re.sub(r'"nick":"[0-9a-f]{12}"', "", owner.request("GET", path).text)
                    for path in reads if "audit-logs" not in path}

        before, start = state(), len(owner.session.frames)
        for request in requests:
            is_read = request.method == "GET" or request.entry.filters
            if not (request.is_lost or is_read) or (response := request.make()) is None:
                continue
            self.check_secrets(request.loss, response.text, request.title)
            allowed = [is_refusal(response) and (request.is_lost or request.entry.filters),
                       response.is_success and (not request.is_lost or request.entry.filters)]
            if not any(allowed):
                self.faults["refusals", request.loss].append(f"{request.title}: {response.status_code} {response.text[:80]}")
        after = state()
        self.faults["changes"] += [f"GET {path} has changed" for path in before if before[path] != after[path]]
        self.faults["changes"] += [
            f"the owner got {frame['t']}: {str(frame['d'])[:200]}" for frame in owner.session.frames[start:]
            if frame.get("t") not in (None, "PRESENCE_UPDATE", "USER_NOTE_UPDATE") and frame["d"].get("user", {}).get("id") != owner.id]

    def try_as_newcomer(self, requests):
        """Somebody who is added to the group reads none of its earlier messages, by any request, and changes none."""
        scene, member = self.scene, self.scene.members["kick"]
        place, secret = f"/channels/{scene.channels[GROUP]}/recipients/{member.id}", scene.secret(GROUP, HISTORY)
        befriend(scene.owner, member)
        scene.owner.put(place)
        for request in requests:
            route = str(request.entry.route)
            # They may move their read mark, and delete what they wrote before they were removed.
            is_about_message = "{message}" in route and not re.search(r"/ack$|^DELETE .*/messages/\{message\}$", route)
            if request.method and (request.method == "GET" or is_about_message):
                response = request.make()
                if secret in response.text or is_about_message and response.is_success:
                    self.faults["secrets", "kick"].append(f"{request.title} reaches the past for a newcomer: {response.status_code}")
        scene.owner.delete(place)

    def try_files(self):
        """Each way from a file's bare address to its bytes works for exactly those who may read its message."""
        http = httpx.Client(transport=TRANSPORT, timeout=TIMEOUT)
        for place in CHATS:
            for member in self.scene.members_of(place):
                names, is_reader = Names(self.scene, place, member), member.loss not in place.lost_by(HISTORY)
                url = names.file_url
                ways = {"without a login": (http.get(url), False)}
                for client in (member, member.bot) if place in GUILD_CHATS else (member,):
                    login, name = {"Authorization": client.token}, "person" if client is member else "bot"
                    ways |= {f"{name}: {way}": (response, is_reader) for way, response in {
                        "GET": http.get(url, headers=login), "HEAD": http.head(url, headers=login),
                        "resized": http.get(f"{url}?width=8", headers=login), "range": http.get(url, headers=login | {"Range": "bytes=0-1"}),
                        "revalidated": http.get(url, headers=login | {"If-None-Match": "*"})}.items()}
                if member.loss != "deleted account":
                    refreshed = member.post("/attachments/refresh-urls", {"attachment_urls": [url]})["refreshed_urls"][0]["refreshed"]
                    ways["refreshed"] = http.get(refreshed), is_reader
                self.faults["files", member.loss] += [f"a file of the {place.name}, {way}: {response.status_code}"
                                                      for way, (response, works) in ways.items()
                                                      if response.status_code not in ((200, 206, 304) if works else (404,))]

    def make_with_access(self, requests):
        for request in requests:
            if (response := request.make()) is None:
                request.client.session.wait(request.answer)
            elif response.is_success:
                self.seen_with_access += response.text
            else:
                self.faults["access"].append(f"{request.title}: {response.status_code} {response.text[:200]}")

    def try_kept_messages(self, requests):
        """A moderator deletes a message that has everything in each place. Then nobody reads it, not even the owner."""
        scene, keeper, secret = self.scene, self.scene.members[KEEPER], secrets.token_hex(8)
        for place in TEXT, THREAD, POST:
            names = Names(scene, place, keeper)
            kept = scene.user.post(f"/channels/{names.channel}/messages", data={"payload_json": json.dumps({"content": f"@everyone {secret}"})},
                                   files={"files[0]": (f"{secret}.gif", secret.encode())})
            path = f"/channels/{names.channel}/messages/{kept['id']}"
            scene.owner.put(f"/channels/{names.channel}/pins/{kept['id']}")
            scene.owner.put(f"{path}/reactions/🎉/@me")
            keeper.put(f"/users/@me/saved-messages/{names.channel}/{kept['id']}", {})
            scene.owner.send(names.channel, "a reply", message_reference={"message_id": kept["id"]})
            scene.owner.delete(path)
            file = kept["attachments"][0]["url"]
            for client in keeper, scene.user, scene.owner:
                for tried in path, f"{path}/reactions/🎉", *(f"/../..{one[one.index('/attachments/'):]}" for one in (file, file.partition("?")[0])):
                    if (response := client.request("GET", tried)).status_code != 404:
                        self.faults["kept"].append(f"{tried}: {response.status_code}")
        assert sum(one["count"] for one in scene.owner.get(f"{scene.path}/deleted?type=messages")) >= 3
        seen = [("READY", json.dumps(scene.listen(client).frames)) for client in (keeper, keeper.bot, scene.owner)]
        seen += [(request.title, request.make().text) for request in requests if request.method == "GET"]
        seen.append(("search", json.dumps(scene.owner.get(f"{scene.path}/messages/search?content={secret}")["messages"])))
        self.faults["kept"] += [f"{source} shows a kept message" for source, text in seen if secret in text]

    def try_in_restorable_channels(self, requests):
        """The last tries have deleted the guild's places. The member who has kept access repeats the requests there, and all reads."""
        scene, places = self.scene, [*GUILD_CHATS, VOICE, STAGE, FORUM, POST]
        keeper = scene.members[KEEPER]
        names = Names(scene, TEXT, keeper)
        # The other channels that have these places' secrets, as names or in forwards.
        for channel in scene.channels[FORUM], names.news, names.restorable:
            scene.owner.delete(f"/channels/{channel}")
        keeper.delete(f"/channels/{names.own_channel}")
        restorable = {one["id"] for one in scene.owner.get(f"{scene.path}/deleted")}
        assert restorable >= {scene.channels[place] for place in places if place is not POST}
        inside = tuple(f"/channels/{scene.channels[place]}" for place in places)
        seen = [("READY", json.dumps(scene.listen(client).frames)) for client in (keeper, keeper.bot, scene.owner)]
        for request in requests:
            if request.method == "GET" or request.method and request.path.startswith(inside):
                response = request.make()
                if request.path.startswith(inside) and not (is_refusal(response) or request.entry.filters):
                    self.faults["restorable"].append(f"{request.title}: {response.status_code} {response.text[:80]}")
                if not request.entry.route.startswith(OUTLAST_CHANNELS):
                    seen.append((request.title, response.text))
        self.faults["restorable"] += [f"{source} shows a secret of the {place.name}" for (place, _), secret in scene.secrets.items()
                                      for source, text in seen if place in places and secret in text]

    def check_events(self, sessions, requests):
        for request in requests:
            if request.answer and request.is_lost and request.client.session.has(request.answer):
                self.faults["refusals", request.loss].append(f"op {request.title} worked")
        for session in sessions:
            member = session.member
            ids = {**self.scene.channels, GUILD: self.scene.guild, DM: getattr(member, "dm", "no DM")}
            for frame in session.listener.frames[session.start:]:
                name, text = frame.get("t"), json.dumps(frame)
                places, need = EVENT_NEEDS.get(name, ([], VIEW))
                for place in places:
                    if (ids[place] in text or not frame["d"]) and member.loss in place.lost_by(need):
                        self.faults["events", member.loss].append(f"{name} of the {place.name}")
                self.check_secrets(member.loss, text, name or f"op {frame['op']}")


@pytest.fixture(scope="module")
def run(cluster):
    scene = Scene(cluster)
    try:
        with public_pages(cluster.nodes[0]):
            done = Run(scene)
        yield done
    finally:
        scene.close()


def assert_none(faults):
    if faults:
        pytest.fail("\n".join(dict.fromkeys(faults)), pytrace=False)


def test_every_request_works_with_access(run):
    assert_none(run.faults["access"] + run.faults["files", KEEPER])


def test_every_secret_and_event_shows_with_access(run):
    keeper = run.scene.members[KEEPER]
    sessions = keeper.session, keeper.bot.session, run.scene.owner.session, *keeper.watching, keeper.lazy
    names = {frame.get("t") for session in sessions for frame in session.frames}
    assert set(EVENT_NEEDS) - names == set()
    secrets = {secret: place.name for (place, _), secret in run.scene.secrets.items() if place is not ANYWHERE}
    assert [place for secret, place in secrets.items() if secret not in run.seen_with_access] == []


def test_refused_requests_change_nothing(run):
    assert_none(run.faults["changes"])


@pytest.mark.parametrize("loss", sorted(LOSSES))
@pytest.mark.parametrize("subject", ["refusals", "secrets", "events", "files"])
def test_after_a_loss(run, subject, loss):
    assert_none(run.faults[subject, loss])


def test_keywords_match_only_what_one_may_read(run):
    assert_none(run.faults["keywords"])


def test_a_kept_message_is_gone_from_every_route(run):
    assert_none(run.faults["kept"])


def test_a_restorable_channel_is_gone_from_every_route(run):
    assert_none(run.faults["restorable"])


def test_a_visitor_reads_only_what_is_published(run, cluster, operations):
    assert_none(run.faults["visitor"])
    assert "#private-channel" in run.seen_by_visitor and "forwarded" in run.seen_by_visitor and "insider" not in run.seen_by_visitor
    for route in (route for route, operation in operations.items() if operation["security"]):
        assert Client(cluster.nodes[0].url).request(*re.sub(r"\{\w+\}", "1", route).split()).status_code == 401, route


def test_a_deleted_account_is_refused_everywhere(run, operations):
    member = run.scene.members["deleted account"]
    for route, operation in operations.items():
        method, path = re.sub(r"\{\w+\}", "1", route).split()
        for client in (member, member.bot) if operation["security"] else ():
            assert client.request(method, path).status_code == 401, route


def test_a_guilds_owner_is_no_administrator(run, operations):
    routes = [route for route in operations if " /admin/" in route or route in ENTRIES and ENTRIES[route].access is ADMINISTRATORS]
    for method, path in (re.sub(r"\{\w+\}", "1", route).split() for route in routes):
        assert run.scene.owner.refusal(method, path) == (403, 50013), path


def test_an_oauth2_token_opens_only_the_routes_of_its_scopes(cluster, club, operations):
    """The tokens are those of an administrator, who may do everything."""
    owner, app = club.owner, Dashboard(club.owner)
    httpx.patch(f"{cluster.nodes[0].admin_url}/admin/v1/users/{owner.id}", json={"administrator": True}, headers={"X-Flux-Admin": "1"},
                trust_env=False).raise_for_status()
    assert set(owner.get(f"/applications/{app.id}")["eligible_oauth2_scopes"]) == set(SCOPES)
    own = "applications.commands.update"

    def sign_in(scope):
        return app.own_token(own) if scope == own else app.sign_in(owner, scope, {"guild_id": club.guild, "webhook_channel_id": club.channel})

    def opened(bearer, routes):
        return {route for route in routes if bearer.request(*re.sub(r"\{\w+\}", "1", route).split()).status_code != 401}

    # The others look at no credential.
    guarded = [route for route, operation in operations.items() if operation["security"]]
    for_people = set(SCOPES) - {own}
    everything = sign_in(" ".join(for_people))
    assert opened(everything, guarded) == {"GET /oauth2/@me"}.union(*(SCOPES[scope] for scope in for_people))
    assert opened(sign_in(own), guarded) == {"GET /oauth2/@me"} | SCOPES[own]
    for scope in for_people:
        assert opened(sign_in(scope), set().union(*SCOPES.values())) == SCOPES[scope], scope

    token = everything.tokens["access_token"]
    for headers in {"Authorization": token}, {"Authorization": f"Bot {token}"}, {"Cookie": f"flux_access={token}"}:
        assert Client(owner.url).refusal("GET", "/users/@me", headers=headers) == (401, 0)
    for client in everything, Client(owner.url, token):
        with pytest.raises(ConnectionClosed) as closed:
            client.connect()
        assert closed.value.rcvd.code == 4004
