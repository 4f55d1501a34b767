"""What the search index stores and writes for each message."""
import json
from contextlib import ExitStack
from dataclasses import replace
from functools import cache

from benchmarks.old_server import demo
from benchmarks.results import Figures, compared
from benchmarks.setup import Person, Setup, read_people, require
from harness.client import Client
from harness.machine import sql
from nodes import wait_for

MESSAGES = 60_000
PEOPLE = 100
CHANNELS = 10


@cache
def chat(setup: Setup) -> list[str]:
    count = setup.size(MESSAGES)
    if setup.chat:
        lines = [line for line in setup.chat.read_text().split("\n") if line.strip()]
        require(len(lines) >= count, f"--chat needs {count:,} lines, and has {len(lines):,}")
        return lines[:count]
    with setup.cluster(0, original=demo(setup, is_tenth=True)) as cluster:
        return json.loads(sql(cluster.database, f"SELECT json_agg(content) FROM (SELECT content FROM messages WHERE content <> '' ORDER BY id LIMIT {count}) m"))


def send(url: str, people: list[Person], lines: list[str]) -> None:
    """Everybody sends a line at once, and waits for its acknowledgement."""
    with ExitStack() as stack:
        sessions = [Client(url, person["access_token"]).connect(lazy_members=True, watch=[]) for person in people]
        for session in sessions:
            stack.callback(session.socket.close)
        for first in range(0, len(lines), len(sessions)):
            turn = list(zip(sessions, lines[first:first + len(sessions)]))
            for number, (session, line) in enumerate(turn, first):
                session.send(100, {"channel_id": people[0]["channel_ids"][number % CHANNELS], "nonce": str(number), "content": line})
            for session, _ in turn:
                while (payload := session.receive())["op"] != 101:
                    pass
                require("error" not in payload["d"], f"a message was refused: {payload['d']}")


def measure(setup: Setup, lines: list[str]) -> dict[str, float]:
    with setup.cluster() as cluster:
        def bytes_of(tables: str) -> int:
            return int(sql(cluster.database, f"SELECT sum(pg_total_relation_size(oid)) FROM pg_class WHERE relkind = 'r' AND relname ~ '{tables}'"))

        def totals() -> dict[str, int]:
            # It also moves the entries of a GIN index from its pending list to their places.
            sql(cluster.database, "VACUUM")
            return {"the search index, bytes": bytes_of("^search_"), "the message itself, bytes": bytes_of("^messages_"),
                    "WAL of both, bytes": int(sql(cluster.database, "SELECT pg_current_wal_insert_lsn() - '0/0'"))}

        def is_indexed() -> bool:
            found = Client(url, people[0]["access_token"]).get(f"/guilds/{people[0]['guild_ids'][0]}/messages/search?min_id=1&limit=1")
            return found.get("total_results") == len(lines) and not found["doing_deep_historical_index"]

        url, people = cluster.nodes[0].url, read_people(cluster.provision(setup.size(PEOPLE), 1, setup.size(PEOPLE), CHANNELS))
        before = totals()
        send(url, people, lines)
        wait_for("a search to find every message", is_indexed, 600, interval=0.5)
        return {row: (total - before[row]) / len(lines) for row, total in totals().items()}


def search_size(setup: Setup) -> list[Figures]:
    """The size of the search index

    100 people send 60,000 messages to ten channels of a new server, as fast as it takes them. The figures are the growth for each message,
    once a search finds them all and Postgres has vacuumed. The search index is all tables named `search_*`, with their indexes.
    """
    lines = chat(replace(setup, runs=1))
    return [compared({name: measure(build, lines) for name, build in setup.builds().items()})]
