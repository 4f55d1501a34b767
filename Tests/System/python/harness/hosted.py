"""A Postgres as a hosting service might set it up: no superuser, a Turkish collation, short timeouts, odd formats and default grants.

`python -m harness.hosted COMMAND...` runs a command with such a server's database in FLUX_TEST_DATABASE, and its URL in FLUX_TEST_DATABASE_URL.
"""
import os
import subprocess
import sys
import tempfile
from pathlib import Path

from harness.machine import sql
from harness.replication import Server

SETTINGS = {"statement_timeout": "100ms", "lock_timeout": "1ms", "idle_in_transaction_session_timeout": "100ms", "idle_session_timeout": "2s",
            "default_transaction_isolation": "serializable", "TimeZone": "Pacific/Chatham", "DateStyle": "SQL, DMY", "IntervalStyle": "sql_standard",
            "bytea_output": "escape", "standard_conforming_strings": "off", "extra_float_digits": "-10", "array_nulls": "off",
            "transform_null_equals": "on", "quote_all_identifiers": "on", "gin_fuzzy_search_limit": "1"}
NEWER_SETTINGS = {"transaction_timeout": "2s"}
# The value of PGOPTIONS with which a test's own psql works as on any other server. Nodes ignore that variable.
PLAIN_SESSION = (r"-c statement_timeout=0 -c lock_timeout=0 -c transaction_timeout=0 -c default_transaction_isolation=read\ committed "
                 "-c TimeZone=UTC -c DateStyle=ISO -c bytea_output=hex -c standard_conforming_strings=on")


class HostedServer(Server):
    """`database` is the URL for Flux, and `as_provider` runs SQL there as a superuser. The role `anon` gets everything by default."""

    def __init__(self, folder, sockets=""):
        super().__init__(folder, sockets=sockets)
        self.major = int(self.sql("SHOW server_version_num")) // 10_000
        self.database = f"postgres://flux@127.0.0.1:{self.port}/flux"
        self.sql("CREATE DATABASE flux OWNER flux TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'tr-TR'")
        settings = SETTINGS | (NEWER_SETTINGS if self.major >= 17 else {})
        self.as_provider("CREATE ROLE anon; ALTER ROLE flux REPLICATION;"
                         + "".join(f"ALTER DEFAULT PRIVILEGES FOR ROLE flux GRANT ALL ON {kind} TO anon;" for kind in ("TABLES", "SEQUENCES", "FUNCTIONS"))
                         + "".join(f"ALTER ROLE flux SET {name} = '{value}';" for name, value in settings.items()))

    def as_provider(self, text):
        return sql(self.database.replace("flux@", "postgres@"), text)


def start(home):
    """For `Cluster.other_postgres`."""
    server = HostedServer(home / "postgres")
    return server.process, server.database


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        os.chmod(folder, 0o777)
        # The lanes' tests put a proxy in front of a Unix socket.
        hosted = HostedServer(Path(folder, "postgres"), sockets=folder)
        variables = {"FLUX_TEST_DATABASE": f"host={folder} port={hosted.port} user=flux dbname=flux",
                     "FLUX_TEST_DATABASE_URL": hosted.database, "PGOPTIONS": PLAIN_SESSION}
        try:
            hosted.sql("ALTER ROLE flux CREATEDB")
            sys.exit(subprocess.call(sys.argv[1:], env=os.environ | variables))
        finally:
            hosted.crash()
