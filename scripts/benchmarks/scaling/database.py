"""The benchmark's own connection to Postgres. Neither its CPU nor its statements are counted."""
import os
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from benchmarks.scaling.meter import Reading
from benchmarks.setup import require
from nodes import postgres_template


@contextmanager
def counting_statements(program: str) -> Iterator[Path]:
    """An `original` for a cluster: a new Postgres that loads pg_stat_statements."""
    with tempfile.TemporaryDirectory(prefix="flux-scaling-") as folder:
        subprocess.run(["cp", "-a", postgres_template(program, None), folder], check=True)
        with open(f"{folder}/postgres/postgres/data/postgresql.auto.conf", "a") as settings:
            print("shared_preload_libraries = 'pg_stat_statements'", file=settings)
        yield Path(folder)


class Database:
    def __init__(self, url: str) -> None:
        self.psql = subprocess.Popen(["psql", "-XAtq0", "--set", "ON_ERROR_STOP=1", url], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
                                     env=os.environ | {"PGOPTIONS": "-c pg_stat_statements.track=none"})
        self.ask("CREATE SCHEMA bench; CREATE EXTENSION pg_stat_statements SCHEMA bench")

    def close(self) -> None:
        self.psql.communicate()

    def ask(self, statements: str) -> list[str]:
        """The rows. psql ends each with a zero byte, so the only line break is that of the `echo`."""
        assert self.psql.stdout
        print(f"{statements};\n\\echo", file=self.psql.stdin, flush=True)
        require(line := self.psql.stdout.readline(), f"Postgres refused: {statements}")
        return line.split("\0")[:-1]

    def number(self, query: str) -> int:
        return int(self.ask(query)[0])

    def processes(self) -> dict[int, str]:
        """Autovacuum is left out, because a measurement of seconds would get either none of it or a whole minute's."""
        rows = self.ask("""SELECT pid, CASE WHEN application_name ~ '/lane-' THEN 'lanes' ELSE 'other Postgres' END FROM pg_stat_activity
                           WHERE pid <> pg_backend_pid() AND backend_type <> 'autovacuum worker'""")
        return {int(process): group for process, group in (row.split("|") for row in rows)}

    def statements(self) -> int:
        return self.number("SELECT coalesce(sum(calls), 0) FROM bench.pg_stat_statements WHERE query !~* '^(BEGIN|COMMIT)'")

    def indexed(self) -> int:
        return self.number("SELECT count(*) FROM search_entries")

    @contextmanager
    def holding_indexer(self) -> Iterator[None]:
        """The indexer waits meanwhile, because each of its steps begins with a channel's cursor."""
        self.ask("BEGIN; SET LOCAL idle_in_transaction_session_timeout = 0; LOCK search_cursors")
        yield
        self.ask("COMMIT")

    def bare_insert(self, entries: int) -> float:
        """The CPU milliseconds for each of the newest entries, when one statement copies them to an empty table with the same indexes."""
        self.ask(f"""CREATE TABLE bench.source AS SELECT * FROM (SELECT * FROM search_entries ORDER BY message_id DESC LIMIT {entries}) newest
                         ORDER BY channel_id, message_id;
                     CREATE TABLE bench.target (LIKE search_entries INCLUDING INDEXES);
                     SET gin_pending_list_limit = '256kB'""")  # As in a step of the indexer.
        backend = {self.number("SELECT pg_backend_pid()"): "own"}
        before = Reading(backend)
        self.ask("INSERT INTO bench.target SELECT * FROM bench.source")
        spent = Reading(backend).since(before)["CPU"]
        self.ask("DROP TABLE bench.source, bench.target")
        return spent / entries
