"""Older builds left the Join invite of an unpublished page valid."""
import os
import signal

import pytest
from harness.client import Client, until
from harness.machine import sql
from harness.visitor import public_pages
from nodes import Cluster


@pytest.mark.standalone
def test_a_node_deletes_the_join_invites_that_no_page_shows():
    cluster = Cluster(1, program=os.environ["FLUX"])
    try:
        node = cluster.nodes[0]
        owner = Client(node.url).register()
        guild = owner.post("/guilds", {"name": "Club"})["id"]
        former, public = (owner.post(f"/guilds/{guild}/channels", {"name": name, "type": 5})["id"] for name in ("former", "public"))
        ended, shown, plain = (owner.post(f"/channels/{one}/invites", {"max_age": 0, "unique": True})["code"] for one in (former, public, former))
        with public_pages(node):
            for channel, code in (former, ended), (public, shown):
                owner.put(f"/channels/{channel}/publication", {"invite_code": code})
            node.end(signal.SIGTERM)
            sql(cluster.database, f"DELETE FROM publications WHERE channel_id = {former}")
            node.start()
            until(lambda: owner.request("GET", f"/invites/{ended}").status_code == 404)
            assert {one["code"] for one in owner.get(f"/guilds/{guild}/invites")} == {shown, plain}
    finally:
        cluster.stop()
