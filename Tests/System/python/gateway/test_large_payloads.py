"""Large payloads are compressed, on the socket (protocol 7.2) and over HTTP (3.3)."""
import json

import pytest
from harness.client import TIMEOUT
from websockets.exceptions import ConnectionClosed
from websockets.sync.client import connect

LONG = "all work and no play " * 90


def open_socket(person, query):
    return connect(f"{person.url.replace('http', 'ws', 1)}/?v=10&{query}", proxy=None, open_timeout=TIMEOUT)


def test_only_payloads_for_one_connection_are_compressed(club):
    with open_socket(club.member, "batch=1") as socket:
        [extension] = socket.protocol.extensions
        decode, compressed = extension.decode, []

        def record(frame, **options):
            decoded = decode(frame, **options)
            if frame.rsv1:
                compressed.extend(one["t"] or one["op"] for one in json.loads(bytes(decoded.data)))
            return decoded

        def ask(op, d, awaited):
            socket.send(json.dumps({"op": op, "d": d}))
            while not (found := [one for one in json.loads(socket.recv(TIMEOUT)) if awaited in (one["t"], one["op"])]):
                pass
            return found[0]["d"]

        extension.decode = record
        ask(2, {"token": club.member.token, "properties": {}}, "READY")
        assert ask(100, {"channel_id": club.channel, "nonce": "1", "content": LONG}, "MESSAGE_CREATE")["content"].startswith("all work")
        page = ask(103, {"channel_id": club.channel, "nonce": "2", "type": "messages"}, 104)
        assert page["body"] == club.member.get(f"/channels/{club.channel}/messages")
        assert compressed == ["READY", 104]
        with pytest.raises(ConnectionClosed, match="4002"):
            ask(3, " " * 1_000_000, "nothing")


@pytest.mark.parametrize("query", ["encoding=json", "batch=1&compress=zlib-stream"])
def test_other_connections_get_no_extension(person, query):
    with open_socket(person(), query) as socket:
        assert not socket.protocol.extensions


def test_json_is_compressed_unless_it_may_hold_secrets(club):
    def get(path, **headers):
        response = club.owner.request("GET", f"/channels/{club.channel}/{path}", headers={"accept-encoding": "gzip"} | headers)
        assert len(response.content) > 1024
        return response.headers.get("content-encoding"), response.json()

    club.owner.send(club.channel, LONG)
    for _ in range(4):
        club.owner.post(f"/channels/{club.channel}/webhooks", {"name": "hook"})
        club.owner.post(f"/channels/{club.channel}/invites", {"unique": True})
    coding, page = get("messages")
    assert coding == "gzip"
    for headers in {"accept-encoding": "br, gzip;q=0"}, {"sec-fetch-site": "cross-site"}:
        assert get("messages", **headers) == (None, page)
    assert [get(path)[0] for path in ("webhooks", "invites")] == [None, None]
