"""The parts of a route's entry, which feeds the access test, the cost test and the driver. docs/internals/features.md has an example.

Each `routes_*.py` beside a feature's tests calls `route` once for each of its routes, and `table.py` collects them.
"""
import copy
import inspect
from dataclasses import dataclass, field
from pathlib import Path

from driver.steps import Operation as Op

HOME = Path(__file__).resolve().parents[1]

# The member who keeps access makes the tries by turn, then by the file's name, then as written. So a try that destroys something
# stands after those that use it, and is LATE if other files use it. LAST ends the channels, and AFTER_EVENTS the guild.
FIRST, USUAL, LATE, LAST, AFTER_EVENTS = range(5)


@dataclass
class Skip:
    """The access test or the driver leaves the route out."""
    reason: str


class Try:
    """A request of the access test. In its path, query and body, {name} stands for that attribute of access_scene.Names.

    places   Where it is made, and `need` what it needs there. Both are from places.py.
    by       The "person" or their "bot". With "owner", everybody else is refused.
    filters  It changes nothing shared, and may leave out what is lost instead of refusing.
    answer   Of an opcode: a pattern for the Listener's line that says that it worked.
    names    Other attributes for the route's segments.
    """

    def __init__(self, places, need, body=None, *, query="", headers=None, by="person", filters=False, answer="", turn=USUAL, **names):
        self.places, self.need, self.body = places if isinstance(places, list) else [places], need, body
        self.query, self.headers, self.by, self.filters, self.answer, self.turn, self.names = query, headers, by, filters, answer, turn, names


@dataclass
class Valid:
    """A request that reaches its handler. Where success takes a secret or mail, or ends the account, `refusal` is the handler's status."""
    body: object
    by: str = "owner"
    path: dict = field(default_factory=dict)
    query: str = ""
    headers: dict = field(default_factory=dict)
    refusal: int | None = None
    is_small: bool = False  # The route reads at most 16 KiB, so it may refuse an input by its size.
    values: int = 100_000  # The most that its body may hold.


class Form(dict):
    """The fields of a valid request to a route that takes a form instead of JSON."""


# The route's only input is its path and query.
NO_BODY = object()


class Read:
    """A GET whose answer the driver compares across a restart, for some things of the kinds `on`, or for `every` one.

    Each parameter of the path is an attribute of the `Draw`, or one of `values`. Without parameters, `on` is "person".
    """

    def __init__(self, on, query="", *, every=False, **values):
        self.on, self.query, self.every, self.values = on, query, every, values


@dataclass
class Entry:
    file: Path
    access: list[Try] | Skip
    cost: object
    driver: list[Op] | Read | Skip


declared = {}


def of_route(name, parts):
    """Copies of tries or operations that know their route or opcode, so that several routes can share one."""
    copies = [copy.copy(one) for one in parts]
    for one in copies:
        one.route = name
    return copies


def route(name, *, access, cost, driver):
    """Declares a route of the OpenAPI document.

    access  A `Try`, a list of them, or a `Skip`.
    cost    NO_BODY, a `Form`, or a function of costly_world.World that gives a body or a `Valid`. It is called anew for every request.
    driver  A `Read` for a GET, and otherwise an `Op` or a list of them. Or a `Skip`.
    """
    file = Path(inspect.currentframe().f_back.f_code.co_filename).relative_to(HOME)

    def checked(part, value, kind):
        if isinstance(value, Skip) and value.reason or kind is Read and isinstance(value, Read):
            return value
        values = value if isinstance(value, list) else [value]
        assert values and kind is not Read and all(isinstance(one, kind) for one in values), \
            f"{file}: `{part}` of {name} must be of the type {kind.__name__}, or a Skip with a reason."
        return of_route(name, values)

    assert name not in declared, f"{file}: {name} already has an entry in {declared[name].file}."
    assert cost is NO_BODY or isinstance(cost, Form) or callable(cost), f"{file}: `cost` of {name} must be NO_BODY, a Form or a function."
    declared[name] = Entry(file, checked("access", access, Try), cost, checked("driver", driver, Read if name.startswith("GET ") else Op))
