"""Changing a server's Postgres."""

import subprocess


def sql(server, command):
    database = f"host={server.nodes[0].data}/postgres/run user=flux dbname=flux" if server.standalone else server.database
    subprocess.run(["psql", "-Xqc", command, database], check=True)
