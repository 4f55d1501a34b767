"""Looking into a cluster's Postgres."""
import subprocess

from harness.machine import run
from nodes import psql


def sql(cluster, text):
    return subprocess.run([psql(), cluster.database, "-XAtc", text], check=True, capture_output=True, text=True).stdout.strip()


def tables_with(database, text):
    """The tables that hold a text, as it is or as bytes."""
    tables, table = set(), None
    for line in run("pg_dump", "--data-only", "--exclude-table", "web_files", database).stdout.splitlines():
        table = line.split()[1] if line.startswith("COPY ") else table
        if text in line or text.encode().hex() in line:
            tables.add(table)
    return tables
