"""A node that has lost its slots and does not know it yet."""
import http.client
import json
import signal

import pytest
from harness.client import Client


@pytest.mark.long
def test_a_node_that_wakes_up_serves_no_outdated_history(own_cluster):
    cluster = own_cluster(3)
    sleeper, others = cluster.nodes[2], cluster.nodes[:2]
    person = Client(others[0].url).register()
    # Enough guilds that the sleeper owns some.
    guilds = [person.post("/guilds", {"name": "Club"})["id"] for _ in range(24)]
    channels = [person.post(f"/guilds/{guild}/channels", {"name": "talk"})["id"] for guild in guilds]
    connections = [http.client.HTTPConnection("127.0.0.1", sleeper.client, timeout=60) for _ in channels]

    def ask():
        for channel, connection in zip(channels, connections):
            connection.request("GET", f"/api/v10/channels/{channel}/messages", headers={"Authorization": person.token})

    def pages():
        return [[message["content"] for message in json.load(connection.getresponse())] for connection in connections]

    for channel in channels:
        person.send(channel, "before")
    ask()
    assert pages() == [["before"]] * len(channels)

    sleeper.process.send_signal(signal.SIGSTOP)
    cluster.wait_until_whole([node.name for node in others])
    for channel in channels:
        person.send(channel, "after")
    # The requests wait in its sockets, beside the news that its slots are gone.
    ask()
    sleeper.process.send_signal(signal.SIGCONT)
    assert pages() == [["after", "before"]] * len(channels)
