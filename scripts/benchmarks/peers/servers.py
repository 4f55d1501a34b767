"""The servers of bench-peers. Each function starts one and fills a room, and the stack ends it."""
import json
import os
import socket
import subprocess
import sys
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path
from typing import NamedTuple
from urllib.parse import unquote, urlsplit

from nodes import Cluster, free_port, wait_for
from benchmarks.sockets import Line, frame

PROGRAMS = Path(sys.executable).parent
# Another build than the one in .build/release.
flux_program: str | None = None


class Room(NamedTuple):
    processes: list[int]
    lines: list[Line]
    # Each server delivers it as about 1,000 bytes.
    message: bytes


def text(length: int) -> str:
    return ("^^" + "0" * 12).ljust(length, "x")


def start(stack: ExitStack, *command: object, **variables: str) -> int:
    process = stack.enter_context(subprocess.Popen(
        [str(part) for part in command], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, env=os.environ | variables))
    stack.callback(process.kill)
    return process.pid


def connect(stack: ExitStack, port: int) -> Line:
    def attempt() -> Line | None:
        try:
            return Line(stack.enter_context(socket.create_connection(("127.0.0.1", port), 60)))
        except ConnectionRefusedError:
            return None

    return wait_for(f"port {port}", attempt)


def flux(stack: ExitStack, _: Path, size: int, query: str = "", one_loop: bool = True) -> Room:
    cluster = Cluster(1, ["--rate-limits", "off", *(["--set", "loops=1"] if one_loop else [])], program=flux_program)
    stack.callback(cluster.stop)
    node = cluster.nodes[0]
    people = [json.loads(row) for row in Path(cluster.provision(size, 1, size)).read_text().splitlines()]
    lines = [connect(stack, node.client).upgrade("/?v=10" + query).identify(person["access_token"], lazy=True) for person in people]
    send = {"op": 100, "d": {"channel_id": people[0]["channel_ids"][0], "nonce": "$$" + "0" * 12, "content": text(200)}}
    return Room([node.process.pid, cluster.postgres.pid], lines, frame(json.dumps(send)))


def uwebsockets(stack: ExitStack, _: Path, size: int) -> Room:
    port = free_port()
    process = start(stack, sys.executable, Path(__file__).with_name("uwebsockets.py"), port)
    return Room([process], [connect(stack, port).upgrade("/") for _ in range(size)], frame(text(1000)))


def floor(stack: ExitStack, _: Path, size: int, tick: int = 0) -> Room:
    port = free_port()
    process = start(stack, PROGRAMS / "floor", port, size, tick)
    return Room([process], [connect(stack, port) for _ in range(size)], frame(text(1000)))


def nats(stack: ExitStack, home: Path, size: int) -> Room:
    port = free_port()
    settings = {"host": "127.0.0.1", "port": free_port(), "websocket": {"host": "127.0.0.1", "port": port, "no_tls": True}}
    (home / "nats.conf").write_text(json.dumps(settings))
    process = start(stack, "/usr/sbin/nats-server", "--config", home / "nats.conf")
    lines = [connect(stack, port).upgrade("/").ask('CONNECT {"verbose":false}\r\nSUB all 1\r\nPING\r\n', "PONG") for _ in range(size)]
    return Room([process], lines, frame(f"PUB all 980\r\n{text(980)}\r\n"))


def ejabberd(stack: ExitStack, home: Path, size: int) -> Room:
    """A group chat whose archive is in Postgres. Joins are not announced, because they would cost a million presences."""
    cluster, port = Cluster(0, program=flux_program), free_port()
    stack.callback(cluster.stop)
    url = urlsplit(cluster.database)
    password = unquote(url.password or "")
    subprocess.run(["psql", "-q", "-h", "127.0.0.1", "-p", str(url.port), "-U", str(url.username), url.path[1:], "-f",
                    "/usr/share/ejabberd/sql/pg.sql"], env=os.environ | {"PGPASSWORD": password}, check=True)
    room = {"mam": True, "persistent": True, "max_users": size + 1, "presence_broadcast": []}
    (home / "ejabberd.yml").write_text(json.dumps({
        "hosts": ["bench"], "loglevel": "error", "auth_method": ["anonymous"], "anonymous_protocol": "sasl_anon",
        "sql_type": "pgsql", "sql_server": "127.0.0.1", "sql_port": url.port, "sql_database": url.path[1:],
        "sql_username": url.username, "sql_password": password,
        "listen": [{"ip": "127.0.0.1", "port": port, "module": "ejabberd_http", "request_handlers": {"/": "ejabberd_http_ws"}}],
        "modules": {"mod_mam": {"db_type": "sql"}, "mod_muc": {"max_users": size + 1, "default_room_options": room}},
    }))
    code = next(Path("/usr/lib").glob("*/ejabberd-*/ebin"))
    process = start(stack, "erl", "-noinput", "-pa", code, "-mnesia", "dir", f'"{home}"', "-s", "ejabberd",
                    EJABBERD_CONFIG_PATH=f"{home}/ejabberd.yml", EJABBERD_LOG_PATH=f"{home}/log", ERL_CRASH_DUMP_SECONDS="0")
    space, address = "urn:ietf:params:xml:ns:xmpp", "all@conference.bench"
    opening = f"<open xmlns='{space}-framing' version='1.0' to='bench'/>"
    lines = [
        connect(stack, port).upgrade("/", "xmpp").ask(opening, "</mechanisms>")
        .ask(f"<auth xmlns='{space}-sasl' mechanism='ANONYMOUS'/>", "<success").ask(opening, "<bind")
        .ask(f"<iq xmlns='jabber:client' id='1' type='set'><bind xmlns='{space}-bind'/></iq>", "</jid>")
        .ask(f"<presence xmlns='jabber:client' to='{address}/{number}'/>", "<subject")
        for number in range(size)
    ]
    message = f"<message xmlns='jabber:client' type='groupchat' to='{address}'><body>{text(650)}</body></message>"
    return Room([process, cluster.postgres.pid], lines, frame(message))


SERVERS: dict[str, Callable[[ExitStack, Path, int], Room]] = {
    "Flux": flux,
    "Flux, batch mode": lambda stack, home, size: flux(stack, home, size, "&batch=1"),
    "Flux, all loops": lambda stack, home, size: flux(stack, home, size, one_loop=False),
    "uWebSockets": uwebsockets,
    "floor": floor,
    "floor, 16 ms": lambda stack, home, size: floor(stack, home, size, 16),
    "floor, 48 ms": lambda stack, home, size: floor(stack, home, size, 48),
    "NATS": nats,
    "ejabberd": ejabberd,
}
