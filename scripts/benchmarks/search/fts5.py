"""SQLite's full-text search, on the messages of the large demo's main guild."""
import csv
import io
import re
import sqlite3
import statistics
import time

from benchmarks.search.queries import Query
from benchmarks.setup import require
from harness.machine import sql
from large_demo import Workshop

# FTS5 would take a whole sentence of these scripts for one word.
KANA_OR_HAN = re.compile("[\u3040-\u30ff\u4e00-\u9fff]")


class FTS5:
    def __init__(self, workshop: Workshop) -> None:
        rows = csv.reader(io.StringIO(sql(workshop.cluster.database, f"""COPY (
            SELECT m.id, content, author_id, channel_id, CASE WHEN content ~ 'https?://' THEN 'link' END
            FROM messages m JOIN channels c ON c.id = m.channel_id WHERE c.guild_id = {workshop.id} ORDER BY m.id) TO STDOUT CSV""")))
        self.database = sqlite3.connect(":memory:")
        with self.database as database:
            database.execute("CREATE VIRTUAL TABLE messages USING fts5(text, author, channel, has, content='', tokenize='porter unicode61')")
            database.executemany("INSERT INTO messages (rowid, text, author, channel, has) VALUES (?, ?, ?, ?, ?)",
                                 ((int(id), KANA_OR_HAN.sub(r" \g<0> ", text), *tags) for id, text, *tags in rows))
            database.execute("INSERT INTO messages (messages) VALUES ('optimize')")

    def cost(self, query: Query, repeats: int) -> float:
        """The median CPU milliseconds for the ids of a page."""
        costs = []
        for _ in range(repeats):
            start = time.thread_time()
            ids = self.database.execute(f"SELECT rowid FROM messages WHERE messages MATCH ? {query.rest}", [query.match]).fetchall()
            costs.append((time.thread_time() - start) * 1e3)
            require(ids or not query.has_hits, f"FTS5 found nothing for {query.name}")
        return statistics.median(costs)
