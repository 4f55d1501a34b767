"""No input costs much more than a plain one of its size, and one beyond a limit is refused by name (protocol 3.7).

Cost is the node's processor time, which a busy machine hardly changes. The node has a cap on its memory.
"""
import functools
import json
import os
import re
import resource
import socket
import time
from pathlib import Path
from urllib.parse import quote

import largest
import pytest
from costly import BODIES, FORMS, KEYS, MARKS, OPCODES, TEXTS, WITHOUT_BODY, Opcode, Route, character, encoded
from costly_world import GATEWAY, GATEWAY_DOWN, MESSAGES, VOICE, VOICE_DOWN, World
from entries.samples import fresh
from entries.table import check_entries, operations_of
from harness.client import TIMEOUT, Client
from harness.settings import OPTIONS
from mocks.discord_api import Discord
from nodes import Cluster

SOURCES = Path(__file__).parents[4] / "Sources"
# How many times a plain input's cost is allowed. The quadratic inputs of these sizes cost 50 times as much and more.
FACTOR = 8
GROWTH = 400 << 20
LIMIT_CODES = re.compile(r"MAX_(?:VALUES|KEYS|DEPTH|COMBINING_MARKS)_EXCEEDED")


def memory(node, name):
    return int(re.search(rf"{name}:\s*(\d+)", Path(f"/proc/{node.process.pid}/status").read_text())[1]) << 10


@pytest.fixture(scope="module")
def own_node(request):
    discord = Discord()
    request.addfinalizer(discord.stop)
    cluster = Cluster(1, [*OPTIONS, *discord.options], program=os.environ["FLUX"])
    request.addfinalizer(cluster.stop)
    node = cluster.nodes[0]
    cap = memory(node, "VmData") + (2 << 30)
    resource.prlimit(node.process.pid, resource.RLIMIT_DATA, (cap, cap))
    return node


@pytest.fixture
def node(own_node):
    """Fails a test during which the node's memory grew by more than GROWTH."""
    Path(f"/proc/{own_node.process.pid}/clear_refs").write_text("5")
    before = memory(own_node, "VmRSS")
    yield own_node
    assert memory(own_node, "VmHWM") - before < GROWTH


@pytest.fixture(scope="module")
def document(own_node):
    return Client(own_node.url).get("/openapi.json")


@pytest.fixture(scope="module")
def recent_world(own_node):
    """Gives a new world every ten minutes, because its tokens expire after 15."""
    start, world_of = time.monotonic(), functools.cache(lambda period: World(own_node))
    return lambda: world_of((time.monotonic() - start) // 600)


@pytest.fixture
def shared_world(recent_world):
    return recent_world()


@pytest.fixture
def world(node):
    return World(node)


def cost(node, send):
    # The id of another process's processor clock, as clock_getcpuclockid makes it.
    clock = ~node.process.pid << 3 | 2
    before = time.clock_gettime(clock)
    answer = send()
    return time.clock_gettime(clock) - before, answer


def check_cost(node, name, costly, plain):
    """`costly` and `plain` prepare a request. Background work can only add to a cost, so the least of a few tries counts."""
    least = float("inf")
    for _ in range(5):
        spent, answer = cost(node, costly())
        least, usual = min(least, spent), cost(node, plain())[0]
        if least <= FACTOR * usual:
            return answer
    pytest.fail(f"{name} costs {least / usual:.0f} times as much as a plain input")


def check_route(route, inputs):
    node = route.world.node
    for one in inputs:
        answer = check_cost(node, one.name, lambda: route.prepare(one.body("costly")), lambda: route.prepare(one.body("plain")))
        # A costly name or password may be nobody's: 404 or 401.
        # Discord refuses a wrong OAuth2 token in a body with 403. So does this node every home, so that no input makes it call one.
        is_forbidden = answer.status_code == 403 and answer.json()["code"] in (50025, 910120)
        assert answer.is_success or answer.status_code in (400, 401, 404, 413) or is_forbidden, f"{one.name}: {answer.text[:300]}"
        assert answer.is_success or not LIMIT_CODES.search(answer.text), f"{one.name} is within the limits: {answer.text[:300]}"
        if one.shape.beyond is not None:
            check_refusal(route, one)


def check_refusal(route, one):
    answer = route.prepare(one.body("beyond"))()
    if route.example.is_small and answer.status_code == 413:
        return
    assert answer.status_code == 400 and one.shape.code in answer.text, f"{one.name}: {answer.status_code} {answer.text[:300]}"


def reached(world, name, document):
    route = Route(world, name, document)
    answer = route.prepare()()
    assert answer.status_code == route.example.refusal if route.example.refusal else answer.is_success, answer.text
    return route


def cases_of(path):
    return set(re.findall(r"^    case (\w+) = \d+$", (SOURCES / path).read_text(), re.MULTILINE))


def test_every_route_and_opcode_has_an_entry(document):
    check_entries(operations_of(document))
    assert cases_of("Node/Gateway/Connection/GatewayOpcode.swift") == {*GATEWAY, *GATEWAY_DOWN}, "edit cost/costly_world.py"
    assert cases_of("Engine/Media/Signalling/MediaRequest.swift") == {*VOICE, *VOICE_DOWN} - {"heartbeat"}, "edit cost/costly_world.py"


@pytest.mark.parametrize("name", BODIES)
def test_a_route(node, shared_world, document, name):
    """The largest number of values takes a debug build too long for the gate, so only one more is tried here."""
    route = reached(shared_world, name, document)
    *others, values = route.whole_inputs()
    check_route(route, others)
    check_refusal(route, values)


@pytest.mark.long
@pytest.mark.parametrize("name", BODIES)
def test_every_field_of_a_route(world, document, name):
    route = reached(world, name, document)
    check_route(route, [route.whole_inputs()[-1], *route.field_inputs()])


@pytest.mark.parametrize("name", FORMS)
def test_a_form(node, shared_world, name):
    def send(field, text):
        return lambda: shared_world.dashboard.ask(name.split()[1], **{**FORMS[name], field: text})

    near = character(MARKS) * 8
    assert send("extra", "x")().is_success
    for field in *FORMS[name], "client_id", "client_secret":
        assert check_cost(node, f"{name} {field}", lambda: send(field, near), lambda: send(field, "é" * len(near))).status_code < 500
        for beyond in character(MARKS + 1), "x" * 16_384:
            assert send(field, beyond)().json()["error"] == "invalid_request"


def check_opcode(opcode, inputs, must_pass):
    for one in inputs:
        answer = check_cost(opcode.world.node, one.name, lambda: opcode.prepare(one.body("costly")), lambda: opcode.prepare(one.body("plain")))
        assert isinstance(answer, dict) or not must_pass and answer >= 4000, f"{one.name}: closed with {answer}"
        if one.shape.beyond is not None:
            answer = opcode.prepare(one.body("beyond"))()
            is_told = opcode.name == "messageSend" and one.shape.code in json.dumps(answer)
            assert is_told or answer == 4002, f"{one.name}: {answer}"


@pytest.mark.parametrize("name", OPCODES)
def test_an_opcode(node, shared_world, name):
    opcode = Opcode(shared_world, name)
    check_opcode(opcode, opcode.whole_inputs(), must_pass=True)


@pytest.mark.long
@pytest.mark.parametrize("name", OPCODES)
def test_every_field_of_an_opcode(world, name):
    opcode = Opcode(world, name)
    check_opcode(opcode, opcode.field_inputs(), must_pass=False)


def test_queries_and_paths(node, shared_world, document):
    w, near = shared_world, character(MARKS) * 8
    for name in sorted(WITHOUT_BODY):
        method, path = name.split()
        operation = document["paths"][path][method.lower()]
        client = w.bot if operation["security"] == [{"bot": []}] else w.bearer if operation["security"] == [{"oauth2": []}] else w.owner
        ids = {key: "1" for key in re.findall(r"{(\w+)}", path) if key not in ("guild", "channel", "user", "message")}
        answer = client.request(method, f"{w.fill(path, **ids)}?extra={quote(character(MARKS + 1))}")
        assert answer.status_code == 400 and "extra" in answer.json()["errors"], name
        for one in operation["parameters"] if method == "GET" else ():
            def ask(text, one=one):
                filled = w.fill(path, **{**ids, one["name"]: quote(text)} if one["in"] == "path" else ids)
                return lambda: client.request(method, filled, params={one["name"]: text} if one["in"] == "query" else None)

            if one["schema"].get("type") == "string":
                answer = check_cost(node, f"{name} {one['name']}", lambda: ask(near), lambda: ask("é" * len(near)))
                assert answer.status_code < 500 and not LIMIT_CODES.search(answer.text), name
    answer = w.owner.request("PUT", w.fill(f"{MESSAGES}/{{message}}/reactions/{quote(character(MARKS + 1))}/@me"))
    assert answer.status_code == 400 and "emoji" in answer.json()["errors"]


def test_raw_headers(node):
    for target, more in [("/api/v10/gateway", ""), ("/gateway", "Upgrade: websocket\r\nConnection: Upgrade\r\n")]:
        with socket.create_connection(("127.0.0.1", node.client), TIMEOUT) as line:
            line.sendall(f"GET {target} HTTP/1.1\r\nHost: a\r\n{more}Cookie: {character(7_000)}\r\n\r\n".encode())
            answer = line.makefile().read()
        assert answer.startswith("HTTP/1.1 400") and f"Cookie: A character with its combining marks must have {MARKS}" in answer


def test_forms_and_file_names(node, shared_world):
    owner, path, long = shared_world.owner, shared_world.fill(MESSAGES), character(MARKS + 1)
    file = {"files[0]": ("a.txt", b"a")}
    for options, code in [
        ({"data": {"content": long}}, "MARKS"), ({"data": {long: "a"}}, "MARKS"), ({"data": {"content": long}, "files": file}, "MARKS"),
        ({"data": {"embeds": json.dumps([{"title": long}])}}, "MARKS"), ({"files": {"files[0]": (long, b"a")}}, "MARKS"),
        ({"files": {long: ("a.txt", b"a")}}, "MARKS"), ({"data": {"payload_json": json.dumps({"a": long})}, "files": file}, "MARKS"),
        ({"data": {"payload_json": json.dumps(dict.fromkeys(range(KEYS + 1)))}, "files": file}, "KEYS"),
    ]:
        answer = owner.request("POST", path, **options)
        assert answer.status_code == 400 and f"{code}_EXCEEDED" in answer.text, options

    def upload(name):
        payload = encoded({"attachments": [{"id": 0, "filename": name}]}).decode()
        return lambda: owner.request("POST", path, data={"payload_json": payload}, files=file)

    for name, shape in TEXTS.items():
        check_cost(node, name, lambda: upload(shape.costly), lambda: upload(shape.plain))


def test_the_room_for_pictures_is_for_pictures(node, shared_world):
    owner, data = shared_world.owner, "data:image/png;base64," + "A" * (1 << 20)
    for body in [{"unknown": data}, {"icon": data}, {"avatar": [data]}, {"avatar": "A" * (1 << 20)}]:
        answer = owner.request("PATCH", "/users/@me", body)
        assert answer.status_code == 413 and list(answer.json()["errors"]) == list(body)
    assert owner.refusal("PATCH", "/users/@me", data={"bio": data}) == (413, 40005)
    # It is read as a picture, and found to be none.
    assert "IMAGE_INVALID" in owner.request("PATCH", "/users/@me", {"avatar": data}).text


def test_what_people_write_passes(node, shared_world):
    w = shared_world
    session = w.owner.connect()
    for text in [character(60) * 33, "ཧྐྵྨླྺྼྻྂ་བསྒྲུབས་" * 100, "👩🏽‍❤️‍💋‍👨🏿" * 200, "🇩🇪" * 1000, "ก" + "\u0e47" * 200]:
        assert w.owner.send(w.channel, text)["content"] == text
        session.send(100, {"channel_id": w.channel, "nonce": (nonce := fresh()), "content": text})
        assert session.expect("MESSAGE_CREATE", nonce=nonce)["content"] == text


def test_pages_of_large_messages(world):
    w, path = world, world.fill(MESSAGES)
    post = largest.call("POST", path, {"content": f"<@{w.owner.id}>", "components": largest.menus(largest.FACE)})
    large = [post(w.member)["id"] for _ in range(9)]
    small = [w.member.send(w.channel, "Yes", message_reference={"message_id": large[0]})["id"] for _ in range(9)]
    for id in small:
        w.member.patch(f"{path}/{id}", {"content": "No"})
    for id in large:
        w.owner.put(f"{path}/pins/{id}")

    seqs, page = [0], {"has_more": True}
    while page["has_more"]:
        answer = w.owner.request("GET", f"/channels/{w.channel}/events?after_seq={seqs[-1]}&limit=500")
        assert len(answer.content) < 1.3 * (1 << 20)
        page = answer.json()
        seqs += [event["d"]["seq"] for event in page["events"]]
    assert seqs == list(range(page["last_seq"] + 1))
    wish = {"id": w.channel, "after_seq": 0}
    assert [one["has_more"] for one in w.owner.post("/channels/events", {"channels": [wish] * 100})["channels"]] == [True]

    def ids(messages):
        return [message["id"] for message in messages]

    assert ids(w.owner.get(f"{path}?after=0&limit=18")) == (large + small)[::-1]
    assert ids(w.owner.get(f"{path}?around={small[0]}&limit=18")) == (large + small)[::-1]
    replies = w.owner.get(f"{path}?after={large[-1]}&limit=9")
    assert replies == [w.owner.get(f"{path}/{id}") for id in small[::-1]]
    pins = w.owner.get(f"{path}/pins?limit=8")
    assert pins["has_more"] and ids(item["message"] for item in pins["items"] if item["pinned_at"]) == large[:0:-1]
    assert ids(w.owner.get(f"/channels/{w.channel}/pins")) == ids(w.owner.get("/users/@me/mentions")) == large[::-1]


@pytest.mark.long
def test_the_logs_of_many_channels_share_a_bound(world):
    channels = [world.owner.post(f"/guilds/{world.guild}/channels", {"name": "room"})["id"] for _ in range(30)]
    for channel in channels:
        largest.call("POST", f"/channels/{channel}/messages", largest.large_message())(world.owner)
    answer = world.owner.request("POST", "/channels/events", {"channels": [{"id": id, "after_seq": 0} for id in channels]})
    pages = answer.json()["channels"]
    assert len(answer.content) < 9 << 20 and [page["id"] for page in pages] == channels
    assert {(len(page["events"]), page["has_more"], page["last_seq"]) for page in pages} == {(1, False, 1), (0, True, 1)}


@pytest.mark.long
def test_notification_settings_share_a_bound(world):
    guilds = [world.owner.post("/guilds", {"name": "Club"})["id"] for _ in range(36)]
    answers = [world.owner.request("PATCH", f"/users/@me/guilds/{id}/settings", {"extra": "x" * 60_000}) for id in guilds]
    assert [answer.status_code for answer in answers] == [200] * 34 + [413] * 2


@pytest.mark.long
@pytest.mark.parametrize("kind", largest.KINDS, ids=lambda kind: kind.__name__)
def test_the_largest_requests_are_valid(world, kind):
    for _, send in kind(world):
        send(world.owner)
