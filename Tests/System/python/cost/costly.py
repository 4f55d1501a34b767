"""Costly inputs, built from the valid ones of the routes' entries, and the ways to send them. The limits are those of protocol 3.7."""
import contextlib
import copy
import json
from dataclasses import dataclass

from costly_world import GATEWAY, VOICE
from entries import NO_BODY, Form, Valid
from entries.table import ENTRIES
from harness.client import TIMEOUT, Client
from harness.voice import Talker, VoiceSocket
from websockets.exceptions import ConnectionClosed
from websockets.sync.client import connect

BODIES = {name: entry.cost for name, entry in ENTRIES.items() if callable(entry.cost)}
FORMS = {name: entry.cost for name, entry in ENTRIES.items() if isinstance(entry.cost, Form)}
WITHOUT_BODY = {name for name, entry in ENTRIES.items() if entry.cost is NO_BODY}

MARKS, LONG_MARKS, KEYS, DEPTH, VALUES, FRAME_VALUES = 256, 16_384, 5_000, 64, Valid.values, 10_000
# One mark of each of 16 combining classes, highest first: the order that takes longest to sort.
DESCENDING = "\u0345\u035d\u035c\u0315\u0301\u0316\u031b\u0321\u0670\u0652\u0651\u0650\u064f\u064e\u064d\u0334"


def encoded(value):
    return json.dumps(value, ensure_ascii=False, separators=(",", ":")).encode()


def character(length):
    """A letter with its marks, of so many code points."""
    return "a" + "".join(DESCENDING[index * 16 // length] for index in range(length - 1))


def plain_text(like):
    return "é" * (len(like.encode()) // 2)


def count(value):
    inner = value.values() if isinstance(value, dict) else value if isinstance(value, list) else ()
    return 1 + sum(map(count, inner))


def nested(depth):
    return json.loads("[" * depth + "]" * depth)


@dataclass
class Shape:
    """A value at a limit, a plain one of about its size, and one beyond the limit with the `code` that refuses it."""
    costly: object
    plain: object
    beyond: object = None
    code: str | None = None


def text_shape(text, beyond=None):
    return Shape(text, plain_text(text), beyond, "MAX_COMBINING_MARKS_EXCEEDED")


LONGEST = character(MARKS) * (LONG_MARKS // MARKS)
TEXTS = {
    "marks": text_shape(LONGEST, character(MARKS + 1)),
    "many marks": text_shape(character(16) * 1_500, character(32) * (LONG_MARKS // 32 + 1)),
    # Short enough for a name, an address or a message, so that it gets past the field's own limit.
    "short marks": text_shape(character(32)),
    "marks of an address": text_shape("x://" + character(MARKS) * 7),
    # File names and adapters drop what stands between these runs.
    "marks that join": text_shape("a" + "".join(mark * 15 + "\u202e" for mark in DESCENDING for _ in range(90))),
    "marks that Slack joins": text_shape("a" + "".join(f"<x|\u200b{mark * 15}>" for mark in DESCENDING for _ in range(75))),
    "flags": text_shape("\U0001f1e9" * 12_000),
}


def keys_shape(room):
    """`room` is left for the valid body. The plain input lists most of the same keys and values, as many as a frame may hold."""
    names = [f"k{index:x}" for index in range(KEYS + 1)]
    return Shape(dict.fromkeys(names[:KEYS - room], 0), [part for name in names[:KEYS * 9 // 10] for part in (name, 0)],
                 dict.fromkeys(names, 0), "MAX_KEYS_EXCEEDED")


def list_shape(element, limit, room):
    """The plain input has as many values, in short lists."""
    length = (limit - room) // count(element)
    return Shape([element] * length, [[element] * 100] * (length // 101), [0] * limit, "MAX_VALUES_EXCEEDED")


def put(body, place, value):
    """A copy of the body with a value at a path. What is missing on the way is made."""
    if not place:
        return value
    head, rest = place[0], place[1:]
    if isinstance(head, int):
        body = body if isinstance(body, list) and body else [None]
        return [put(body[0], rest, value), *body[1:]]
    body = body if isinstance(body, dict) else {}
    return {**body, head: put(body.get(head), rest, value)}


def root(body):
    """The path of a body's outermost object."""
    return (0,) if isinstance(body, list) else ()


def merged(body, place, members):
    """The body with more members in one of its objects."""
    return put(body, place, {**members, **(found if isinstance(found := get(body, place), dict) else {})})


def get(body, place):
    with contextlib.suppress(LookupError, TypeError):
        for step in place:
            body = body[step]
        return body


def places_of_value(value, place=()):
    yield place, {str: "string", list: "array", dict: "object"}.get(type(value))
    for step, inner in value.items() if isinstance(value, dict) else enumerate(value[:1]) if isinstance(value, list) else ():
        yield from places_of_value(inner, (*place, step))


def places_of_schema(schema, document, place=()):
    if "$ref" in schema:
        schema = document["components"]["schemas"][schema["$ref"].rpartition("/")[2]]
    for part in schema.get("allOf", []) + schema.get("anyOf", []):
        yield from places_of_schema(part, document, place)
    yield place, schema.get("type")
    # Components and options hold others of their kind; the valid bodies lead to their fields.
    if len(place) < 3:
        for step, inner in [*schema.get("properties", {}).items(), *([(0, schema["items"])] if "items" in schema else [])]:
            yield from places_of_schema(inner, document, (*place, step))


@dataclass
class Input:
    """One costly input. Each of its functions makes a body of a valid one."""
    name: str
    shape: Shape
    into: object

    def body(self, which):
        return lambda valid: self.into(valid, getattr(self.shape, which))


def whole_inputs(valid, values=VALUES, depth=DEPTH):
    """Each kind once, in the body's outermost object."""
    top = root(valid)
    place = (*top, "extra")

    def as_member(body, value):
        return put(body, place, value)

    def as_members(body, value):
        return merged(body, top, value) if isinstance(value, dict) else as_member(body, value)

    room = count(valid) + 1
    levels = depth - len(place)
    keys = keys_shape(room)
    return [
        Input("keys", keys, as_members),
        Input("nesting", Shape(nested(levels), [[]] * (levels * 2 // 3), nested(levels + 1), "MAX_DEPTH_EXCEEDED"), as_member),
        Input("marks in a value", TEXTS["marks"], as_member),
        Input("marks in a key", TEXTS["marks"], lambda body, key: merged(body, top, {key: 0})),
        Input("values", list_shape(0, values, room), as_member),
    ]


def field_inputs(valid, places, values=VALUES):
    """Each kind in each field that can hold it."""
    room = count(valid) + 20
    for place, kind in sorted({*places, *places_of_value(valid)}, key=str):
        name = ".".join(map(str, place)) or "the body"

        def at(body, value, place=place):
            return put(body, place, value)

        def beside(body, value, place=place):
            return put(body, (*root(body), "extra"), value)

        if kind == "string":
            yield from (Input(f"{label} in {name}", shape, at) for label, shape in TEXTS.items())
        elif kind == "object" and place != root(valid):
            keys = keys_shape(room)
            yield Input(f"keys in {name}", keys, lambda body, value, place=place: (
                merged(body, place, value) if isinstance(value, dict) else beside(body, value)))
        elif kind == "array":
            element = get(valid, (*place, 0))
            # As many as fit into the body's bytes, too.
            fitting = min(values, (values * 5 // len(encoded(element))) * count(element))
            for label, one, limit in [("empty objects", {}, values), *([("repeats", element, fitting)] if element else [])]:
                shape = list_shape(one, limit, room)
                shape.beyond = None
                yield Input(f"{label} in {name}", shape, lambda body, value, shape=shape, at=at: (
                    at(body, value) if value is shape.costly else beside(body, value)))


class Route:
    """Sends variants of a route's valid request. `prepare` does all that is no part of the request, and returns the sending."""

    def __init__(self, world, route, document):
        self.world, self.name, (self.method, self.path) = world, route, route.split()
        schema = document["paths"][self.path][self.method.lower()]["requestBody"]["content"]["application/json"]["schema"]
        self.places = set(places_of_schema(schema, document))
        self.example = self.valid()

    def valid(self):
        valid = BODIES[self.name](self.world)
        return valid if isinstance(valid, Valid) else Valid(valid)

    def whole_inputs(self):
        return whole_inputs(self.example.body, self.example.values)

    def field_inputs(self):
        return field_inputs(self.example.body, self.places)

    def prepare(self, change=copy.copy, node=None):
        valid = self.valid()
        client = Client((node or self.world.node).url, getattr(self.world, valid.by).token)
        path, content = f"{self.world.fill(self.path, **valid.path)}?{valid.query}", encoded(change(valid.body))
        return lambda: client.request(self.method, path, content=content, headers={"Content-Type": "application/json", **valid.headers})


class Opcode:
    """The same for a payload, each on a new connection. Sending returns the close code, or the payload that shows that it was read."""

    def __init__(self, world, name):
        self.world, self.name = world, name
        self.is_voice = name.startswith("voice ")
        self.op, self.valid = VOICE[name.removeprefix("voice ")] if self.is_voice else GATEWAY[name]
        self.example = self.valid(world)

    def whole_inputs(self):
        # The envelope of a voice payload counts too.
        return whole_inputs(self.example, FRAME_VALUES - 2, DEPTH - 1) if self.is_voice else whole_inputs(self.example, FRAME_VALUES)

    def field_inputs(self):
        return field_inputs(self.example, (), FRAME_VALUES)

    def open(self, node, closing):
        world = self.world
        if self.op in (2, 6) and not self.is_voice:
            url = node.url.replace("http", "ws", 1) + "/?v=10&encoding=json"
            return closing.enter_context(connect(url, proxy=None, max_size=None, max_queue=None, open_timeout=TIMEOUT))
        person = Client(node.url, world.owner.token)
        person.id = world.owner.id
        talker = Talker(person, world.guild, watch=[] if self.name == "lazyRequest" else None)
        closing.callback(talker.socket.close)
        return closing.enter_context(VoiceSocket(talker.join(world.room), node).admitted().socket) if self.is_voice else talker.socket

    def prepare(self, change=copy.copy, node=None):
        closing = contextlib.ExitStack()
        socket = self.open(node or self.world.node, closing)
        frame = encoded({"op": self.op, "d": change(self.valid(self.world))})
        heartbeat = {"op": 3, "d": 7} if self.is_voice else {"op": 1, "d": None}
        answers = {1: (4,), 3: (6,)}.get(self.op) if self.is_voice else {2: (0,), 6: (0, 9), 100: (101,), 103: (104,)}.get(self.op)

        def send():
            with closing:
                try:
                    socket.send(frame, text=True)
                    if not answers:
                        socket.send(encoded(heartbeat), text=True)
                    while (payload := json.loads(socket.recv(TIMEOUT)))["op"] not in (answers or (6, 11)):
                        pass
                    return payload
                except ConnectionClosed as closed:
                    return closed.rcvd.code if closed.rcvd else 1006

        return send


OPCODES = [name for name, (_, valid) in GATEWAY.items() if valid] + [f"voice {name}" for name in VOICE]
