"""Sessions whose node stops while their clients are away."""
import signal
from types import SimpleNamespace

import pytest
from harness.client import Client, Gateway, until
from harness.operating import metric


def held(node):
    return metric(SimpleNamespace(nodes=[node]), "flux_replay_bytes")


@pytest.mark.long
def test_they_still_share_what_they_have_missed(own_cluster):
    staying, leaving = own_cluster(2).nodes
    owner = Client(staying.url).register()
    guild = owner.post("/guilds", {"name": "Club"})["id"]
    channel = owner.post(f"/guilds/{guild}/channels", {"name": "talk"})["id"]
    members = [Client(leaving.url).register() for _ in range(6)]
    for member in members:
        owner.invite(member, channel)
    sessions = [(member, member.connect()) for member in members for _ in range(5)]
    for _, session in sessions:
        session.socket.close(4000)
    texts = [f"{number} {'a' * 1900}" for number in range(100)]
    for text in texts:
        owner.send(channel, text)

    before = held(leaving)
    assert leaving.end(signal.SIGTERM) == 0
    after = held(staying)
    # The relay has one copy, and the sessions have two if the cache was cleared between their arrivals.
    assert after < 4 * before

    for member, session in sessions:
        resumed = Gateway(Client(staying.url, member.token), resume=session)
        assert [event["d"]["content"] for event in resumed.passed if event["t"] == "MESSAGE_CREATE"] == texts
        resumed.socket.close()
    until(lambda: held(staying) < after - sum(map(len, texts)))
