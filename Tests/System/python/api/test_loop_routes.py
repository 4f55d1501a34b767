"""History, sends, typing and acks are answered on the connection's loop. Nobody may be able to tell that from the router's answer."""
import json
import socket
from urllib.parse import urlsplit

import pytest
from harness.client import TIMEOUT, Client

# A request with this header always goes through the router.
ROUTER = {"x-audit-log-reason": "none"}
CHANGING = {"date", "x-request-id", "x-ratelimit-remaining", "x-ratelimit-reset", "x-ratelimit-reset-after", "retry-after"}
TEXT = "the saw needs a new blade " * 50


def shape(response):
    return response.status_code, {name: name in CHANGING or value for name, value in response.headers.items() if name != "content-length"}


def test_both_ways_give_the_same_headers_and_count_at_the_same_limits(standalone):
    ada, stranger = (Client(standalone.nodes[0].url).register() for _ in range(2))
    guild = ada.post("/guilds", {"name": "Club"})["id"]
    channel = "/channels/" + ada.post(f"/guilds/{guild}/channels", {"name": "talk"})["id"]
    first = ada.post(f"{channel}/messages", {"content": TEXT})["id"]
    for who, method, path, body in [
        (ada, "POST", "messages", {"content": TEXT}), (ada, "POST", "messages", {"content": "hi"}), (ada, "POST", "messages", {}),
        (ada, "GET", "messages", None), (ada, "GET", f"messages?after={first}", None), (ada, "GET", f"messages?before={first}", None),
        (ada, "POST", f"messages/{first}/ack", {}), (ada, "POST", "typing", None), (stranger, "GET", "messages", None),
    ]:
        on_loop, routed = (who.request(method, f"{channel}/{path}", body, headers) for headers in ({}, ROUTER))
        assert shape(on_loop) == shape(routed), path
        if body and on_loop.json().get("content"):
            assert on_loop.json() == ada.get(f"{channel}/messages/{on_loop.json()['id']}")
        else:
            assert on_loop.content == routed.content
        if "x-ratelimit-remaining" in routed.headers and path == "typing":
            assert int(on_loop.headers["x-ratelimit-remaining"]) - int(routed.headers["x-ratelimit-remaining"]) == 1
    refused = next(one for _ in range(100) if (one := ada.request("POST", f"{channel}/typing")).status_code == 429)
    assert refused.headers["x-ratelimit-scope"] in ("user", "global") and refused.json()["retry_after"] > 0


@pytest.mark.quick
def test_the_compressed_page_is_shared_only_by_readers_who_see_the_same(club):
    ada, bob, path = club.owner, club.member, f"/channels/{club.channel}/messages"

    def check():
        for reader in ada, bob, ada, bob:
            for limit in 1, 50:
                compressed = reader.request("GET", f"{path}?limit={limit}")
                assert compressed.headers["content-encoding"] == "gzip"
                assert compressed.json() == reader.get(f"{path}?limit={limit}", headers=ROUTER)
        return [reader.get(path) for reader in (ada, bob)]

    first, second = (ada.send(club.channel, TEXT + word)["id"] for word in ("one", "two"))
    check()
    bob.put(f"{path}/{second}/reactions/%F0%9F%91%8D/@me")
    assert [page[0]["reactions"][0]["me"] for page in check()] == [False, True]
    ada.patch(f"{path}/{second}", {"content": TEXT + "edited"})
    ada.delete(f"{path}/{first}")
    assert [one["content"] for one in check()[0]] == [TEXT + "edited"]
    ada.delete(f"/guilds/{club.guild}/members/{bob.id}")
    ada.get(path)
    assert bob.refusal("GET", path)[0] == 403


def test_a_login_that_ends_while_the_body_is_on_its_way_sends_nothing(club):
    address, body = urlsplit(club.member.url), json.dumps({"content": "late"})
    club.member.send(club.channel, "early")
    with socket.create_connection((address.hostname, address.port), TIMEOUT) as line:
        line.sendall(f"POST /api/v10/channels/{club.channel}/messages HTTP/1.1\r\nHost: a\r\nAuthorization: {club.member.token}\r\n"
                     f"Content-Type: application/json\r\nContent-Length: {len(body)}\r\n\r\n".encode())
        club.member.post("/auth/logout", {})
        line.sendall(body.encode())
        assert line.recv(12) == b"HTTP/1.1 401"
    assert [one["content"] for one in club.owner.get(f"/channels/{club.channel}/messages")] == ["early"]
