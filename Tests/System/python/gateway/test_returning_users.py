"""People who come back after a while."""
import time

import pytest
from harness.client import Client


@pytest.mark.long
def test_a_person_returns_through_any_node_after_their_relays_have_gone(cluster, person):
    """A relay without listeners goes after a minute, but its guild or user stays loaded."""
    people = [person() for _ in range(6)]
    guilds = [one.post("/guilds", {"name": "Club"})["id"] for one in people]
    channels = [one.post(f"/guilds/{guild}/channels", {"name": "talk"})["id"] for one, guild in zip(people, guilds)]
    time.sleep(65)
    for one, channel in zip(people, channels):
        sessions = [Client(node.url, one.token).connect() for node in cluster.nodes]
        one.send(channel, "back")
        one.patch("/users/@me", {"global_name": "Back"})
        for session in sessions:
            session.expect("MESSAGE_CREATE", content="back")
            session.expect("USER_UPDATE", global_name="Back")
