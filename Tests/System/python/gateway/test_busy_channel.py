"""Order holds while sends and events wait for others (protocol 10.4)."""
import json
from pathlib import Path

import pytest
from harness.client import TIMEOUT, Client
from websockets.sync.client import connect

ONLINE, SENDS = 280, 100


def test_a_request_right_behind_resume_is_answered_after_the_replay(club):
    session = club.member.connect()
    for text in "abc":
        club.owner.send(club.channel, text)
    session.expect("MESSAGE_CREATE", content="c")
    with connect(club.member.url.replace("http", "ws", 1) + "/?v=10&batch=1", proxy=None, open_timeout=TIMEOUT) as socket:
        socket.send(json.dumps([{"op": 6, "d": {"token": club.member.token, "session_id": session.ready["session_id"], "seq": 1}},
                                {"op": 31, "d": {"guild_ids": [club.guild]}}]))
        events = []
        while not {"RESUMED", "SOUNDBOARD_SOUNDS"} <= {event["t"] for event in events}:
            events += [payload for payload in json.loads(socket.recv(TIMEOUT)) if payload["op"] == 0]
    assert [event["s"] for event in events] == list(range(2, 2 + len(events)))
    assert [event["d"]["content"] for event in events if event["t"] == "MESSAGE_CREATE"][-3:] == ["a", "b", "c"]


@pytest.mark.long
def test_every_send_is_answered_and_delivered_in_order(own_cluster):
    cluster = own_cluster(2)
    people = [json.loads(row) for row in Path(cluster.provision(ONLINE, 1, ONLINE)).read_text().splitlines()]
    channel = people[0]["channel_ids"][0]
    sessions = []
    for index, person in enumerate(people):
        sessions.append(Client(cluster.nodes[index % 2].url, person["access_token"]).connect(lazy_members=True))
        for session in sessions:
            session.keep_alive()
    senders = sessions[:2]
    for number in range(SENDS):
        for name, sender in enumerate(senders):
            sender.send(100, {"channel_id": channel, "nonce": str(number), "content": f"{name} {number}"})

    histories = []
    for session in [*senders, *sessions[2::25]]:
        dispatches, answers, messages = [], [], []
        while len(messages) < 2 * SENDS or session in senders and len(answers) < SENDS:
            payload = session.receive()
            if payload["op"] == 101:
                answers.append(payload["d"])
            elif payload["op"] == 0:
                dispatches.append(payload["s"])
                messages += [payload["d"]["content"]] if payload["t"] == "MESSAGE_CREATE" else []
        assert dispatches == list(range(2, 2 + len(dispatches)))
        assert [(answer["nonce"], "error" in answer) for answer in answers] == [(str(number), False) for number in range(len(answers))]
        histories.append(messages)
    assert all(history == histories[0] for history in histories)
    for name in "01":
        assert [text for text in histories[0] if text[0] == name] == [f"{name} {number}" for number in range(SENDS)]
