"""Uploads by tus (docs/api/uploads.md)."""
import base64
import os
import random
import re
import signal
import socket
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta
from pathlib import Path

import httpx
import pytest
from harness.client import Client, until
from harness.database import sql
from harness.environments import environment
from harness.http2 import Line, trust
from harness.machine import new_channel, run, upload


def begin(who, channel, size, **headers):
    made = who.request("POST", f"/channels/{channel}/uploads", headers={"Upload-Length": str(size), **headers})
    assert made.status_code == 201, made.text
    return made.headers["Location"].removeprefix("/api/v10")


def chunk(at, content, **headers):
    return {"content": content, "headers": {"Upload-Offset": str(at), "Content-Type": "application/offset+octet-stream", **headers}}


def whole(who, channel, content):
    url = begin(who, channel, len(content))
    who.patch(url, **chunk(0, content))
    return url


def offset(who, url):
    return int(who.request("HEAD", url).headers["Upload-Offset"])


def naming(*urls):
    return {"attachments": [{"id": url} for url in urls]}


def contents(message):
    return [httpx.get(file["url"], trust_env=False).content for file in message["attachments"]]


def complaint(who, channel, url):
    return who.request("POST", f"/channels/{channel}/messages", naming(url)).json()["errors"]["attachments"]["0"]["id"]["_errors"][0]["code"]


def progress(who, url):
    return who.get(url)["offset"]


def unfinished(who, url, size, part, at=0):
    """A connection whose PATCH announces the rest of the file, and has sent a part of it."""
    address = httpx.URL(who.url)
    line = socket.create_connection((address.host, address.port), 90)
    line.sendall(f"PATCH /api/v10{url} HTTP/1.1\r\nHost: flux\r\nAuthorization: {who.token}\r\nUpload-Offset: {at}\r\n"
                 f"Content-Type: application/offset+octet-stream\r\nContent-Length: {size - at}\r\n\r\n".encode() + part)
    return line


def break_off(who, url, size, part):
    unfinished(who, url, size, part).close()
    return until(lambda: offset(who, url))


@pytest.mark.quick
def test_a_broken_upload_continues_and_is_sent_once(club, cluster):
    ada, content = club.member, os.urandom(400_000)
    url = begin(ada, club.channel, len(content), **{"Upload-Metadata": "filename " + base64.b64encode("ü %41.txt".encode()).decode()})
    kept = break_off(ada, url, len(content), content[:200_000])
    assert complaint(ada, club.channel, url) == "UPLOAD_INCOMPLETE"
    Client(cluster.nodes[-1].url, ada.token).post(url, **chunk(kept, content[kept:], **{"X-HTTP-Method-Override": "PATCH"}))
    body = {**naming(url, begin(ada, club.channel, 0)), "nonce": "once", "enforce_nonce": True}
    message = ada.send(club.channel, "", **body)
    assert contents(message) == [content, b""] and message["attachments"][0]["filename"] == "ü %41.txt"
    assert ada.send(club.channel, "", **body)["id"] == message["id"]
    assert ada.refusal("POST", f"/channels/{club.channel}/messages", {**body, "content": "again", "nonce": "other"}) == (400, 50035)
    assert ada.refusal("GET", url) == (404, 910150)


def test_a_silent_request_keeps_its_bytes_and_gives_way_on_any_node(club, cluster):
    ada, content = club.member, os.urandom(30_000)
    elsewhere, url = Client(cluster.nodes[-1].url, ada.token), begin(ada, club.channel, len(content))
    with unfinished(ada, url, len(content), content[:10_000]) as first:
        until(lambda: progress(elsewhere, url) == 10_000)
        first.sendall(content[10_000:15_000])
        assert offset(elsewhere, url) == 15_000
        assert first.recv(12) == b"HTTP/1.1 409"
    with unfinished(ada, url, len(content), content[15_000:20_000], at=15_000) as second:
        until(lambda: progress(elsewhere, url) == 20_000)
        with unfinished(elsewhere, url, len(content), content[20_000:25_000], at=20_000) as third:
            assert second.recv(12) == b"HTTP/1.1 409"
            third.sendall(content[25_000:])
            assert third.recv(12) == b"HTTP/1.1 204"
    assert contents(ada.send(club.channel, "", **naming(url))) == [content]


@pytest.mark.long
@pytest.mark.parametrize("how", [signal.SIGTERM, signal.SIGKILL])
def test_a_running_request_keeps_its_bytes_through_a_restart(own_cluster, how):
    [node] = own_cluster(1).nodes
    ada, content = Client(node.url).register(), os.urandom(3 << 20)
    channel = new_channel(ada)
    url, kept = begin(ada, channel, len(content)), 2 << 20
    with unfinished(ada, url, len(content), content[:kept]) as line:
        until(lambda: progress(ada, url) == kept)
        if how == signal.SIGTERM:
            line.sendall(content[kept:kept + 100])
            kept += 100
        node.end(how)
        assert line.recv(12) == (b"HTTP/1.1 503" if how == signal.SIGTERM else b"")
    node.start()
    assert offset(ada, url) == kept
    ada.patch(url, **chunk(kept, content[kept:]))
    assert contents(ada.send(channel, "", **naming(url))) == [content]


@pytest.mark.long
def test_a_silent_stream_of_http2_keeps_its_bytes_and_leaves_its_connection_open(own_cluster):
    [node] = own_cluster(1, tls=True).nodes
    ada, content = Client(node.url), os.urandom(20_000)
    ada.transport = httpx.HTTPTransport(http2=True, verify=trust(node))
    channel = new_channel(ada.register())
    url, line = begin(ada, channel, len(content)), Line(node)
    stream = line.open("PATCH", f"/api/v10{url}", ("authorization", ada.token), *chunk(0, b"")["headers"].items(), end=False)
    line.h2.send_data(stream, content[:10_000])
    line.socket.sendall(line.h2.data_to_send())
    until(lambda: progress(ada, url) == 10_000)
    assert line.status(line.open("HEAD", f"/api/v10{url}", ("authorization", ada.token))) == 200
    assert line.status(stream) == 409
    ada.patch(url, **chunk(10_000, content[10_000:]))
    assert line.status(line.open("GET", "/api/v10/gateway")) == 200 and progress(ada, url) == len(content)


@pytest.mark.long
def test_a_trickle_makes_few_chunks_and_silence_ends_it(club, cluster):
    ada, content = club.member, os.urandom(2 << 20)
    url, sent = begin(ada, club.channel, len(content)), 1 << 20
    row = f"FROM resumable_uploads WHERE id = {url.split('/')[-1]}"
    for at in range(61):
        ada.patch(url, **chunk(at, content[at:at + 1]))
    with unfinished(ada, url, len(content), content[61:sent], at=61) as line:
        for _ in range(20):
            time.sleep(0.4)
            sent += line.send(content[sent:sent + 1])
        assert sql(cluster, f"SELECT chunks {row}") == "64"
        assert line.recv(12) == b"HTTP/1.1 408"
    assert offset(ada, url) == sent


@pytest.mark.long
def test_the_example_with_tuspy_works(club, tmp_path):
    (path := tmp_path / "map").write_bytes(content := os.urandom(1_200_000))
    [example] = re.findall(r"```python\n(.*?)```", (Path(__file__).parents[4] / "docs/api/uploads.md").read_text(), re.S)
    bot = club.owner.make_bot(club.guild)
    run(environment("tus") / "bin/python", "-c", f"origin, channel, token, path = {bot.url, club.channel, bot.token, str(path)}\n{example}")
    assert contents(club.owner.get(f"/channels/{club.channel}/messages")[0]) == [content]


def test_a_replaced_request_leaves_nothing_in_the_file(club):
    ada, content = club.member, os.urandom(900_000)
    url = begin(ada, club.channel, len(content))
    ada.patch(url, **chunk(0, content[:200_000]))
    with unfinished(ada, url, len(content), bytes(300_000), at=200_000):
        # This fences the request off, after it has written its bytes or before.
        rest = ada.request("PATCH", url, **chunk(200_000, content[200_000:]))
    if rest.status_code == 409:
        kept = offset(ada, url)
        content = content[:200_000] + bytes(kept - 200_000) + content[kept:]
        ada.patch(url, **chunk(kept, content[kept:]))
    assert contents(ada.send(club.channel, "", **naming(url))) == [content]


def test_a_file_is_written_once_and_read_in_any_range(own_cluster):
    [node] = own_cluster(1).nodes
    ada, content = Client(node.url).register(), os.urandom(12 << 20)
    channel = new_channel(ada)

    def written():
        return int(re.search(r"wchar: (\d+)", Path(f"/proc/{node.process.pid}/io").read_text())[1])

    def in_chunks():
        url = begin(ada, channel, len(content))
        for at in range(0, len(content), 5 << 20):
            ada.patch(url, **chunk(at, content[at:at + (5 << 20)]))
        return ada.send(channel, "", **naming(url))

    for send in in_chunks, lambda: upload(ada, channel, content):
        before = written()
        message = send()
        assert written() - before < 1.2 * len(content)
        with httpx.Client(trust_env=False) as reader:
            for first, last in (0, len(content) - 1), (1, 300_000), (5_000_001, len(content) - 2), (7, 9):
                answer = reader.get(message["attachments"][0]["url"], headers={"Range": f"bytes={first}-{last}"})
                assert answer.content == content[first:last + 1]


@pytest.mark.long
def test_a_download_that_nobody_reads_is_ended(club):
    content = os.urandom(24 << 20)
    address = httpx.URL(club.member.send(club.channel, "", **naming(whole(club.member, club.channel, content)))["attachments"][0]["url"])
    with socket.create_connection((address.host, address.port), 90) as line:
        line.sendall(b"GET " + address.raw_path + b" HTTP/1.1\r\nHost: flux\r\n\r\n")
        time.sleep(70)
        body = line.makefile("rb").read().partition(b"\r\n\r\n")[2]
    assert 0 < len(body) < len(content) and content.startswith(body)


def test_edits_posts_and_scheduled_messages_take_uploads(club):
    ada, channel = club.member, club.channel
    direct = ada.direct(club.owner)
    first = ada.send(direct, "", **naming(whole(ada, direct, b"one")))
    edit = naming(first["attachments"][0]["id"], whole(ada, direct, b"two"))
    assert contents(ada.patch(f"/channels/{direct}/messages/{first['id']}", edit)) == [b"one", b"two"]
    forum = club.owner.post(f"/guilds/{club.guild}/channels", {"name": "help", "type": 15})["id"]
    body = {"name": "Map", "message": {**naming(whole(ada, forum, b"post")), "nonce": "once", "enforce_nonce": True}}
    post, again = [ada.post(f"/channels/{forum}/threads", body) for _ in range(2)]
    assert contents(post["message"]) == [b"post"] and again["id"] == post["id"]
    later = {"channel_id": channel, "scheduled_timestamp": (datetime.now(UTC) + timedelta(days=1)).isoformat()}
    assert contents(ada.post("/users/@me/scheduled-messages", {**later, **naming(whole(ada, channel, b"later"))})) == [b"later"]


def test_wrong_requests_change_nothing(club):
    ada, start = club.member, f"/channels/{club.channel}/uploads"
    assert ada.request("OPTIONS", start).headers["Tus-Extension"] == "creation,expiration,termination"
    for size in "", "-1", "1.5", "9" * 30:
        assert ada.refusal("POST", start, headers={"Upload-Length": size}) == (400, 50035)
    assert ada.refusal("POST", start, headers={"Upload-Length": str((25 << 20) + 1)}) == (413, 40005)
    url = begin(ada, club.channel, 4)
    assert ada.refusal("PATCH", url, **chunk(1, b"a")) == (409, 910151)
    assert ada.refusal("PATCH", url, **chunk(0, b"abcde")) == ada.refusal("PATCH", url, **chunk(0, iter([b"abc", b"de"]))) == (413, 40005)
    assert ada.refusal("PATCH", url, **chunk(0, b"a", **{"Content-Type": "text/plain"}))[0] == 415
    assert ada.refusal("PATCH", url, **chunk(0, b"a", **{"Tus-Resumable": "0.2.2"}))[0] == 412
    for method in "GET", "PATCH", "DELETE":
        assert club.owner.refusal(method, url, **chunk(0, b"")) == (404, 910150)
    assert offset(ada, url) == 0
    rivals = [b"aaaa", b"bbbb", b"cccc"]
    with ThreadPoolExecutor() as pool:
        statuses = list(pool.map(lambda content: ada.request("PATCH", url, **chunk(0, content)).status_code, rivals))
    assert sorted(statuses) == [204, 409, 409]
    assert complaint(club.owner, club.channel, url) == "UPLOAD_UNKNOWN"
    assert contents(ada.send(club.channel, "", **naming(url))) == [rivals[statuses.index(204)]]


def test_any_metadata_is_kept_or_refused(club):
    dice, statuses = random.Random(1), set()
    words = ["filename", "filetype", " ", " ", ",", "YQ==", "/w==", "AA==", "=", "a" * 2100]
    for _ in range(60):
        text = "".join(dice.choices(words, k=dice.randint(1, 6))).strip()
        made = club.member.request("POST", f"/channels/{club.channel}/uploads", headers={"Upload-Length": "0", "Upload-Metadata": text})
        statuses.add(made.status_code)
        if made.is_success:
            assert club.member.request("HEAD", made.json()["url"].removeprefix("/api/v10")).headers.get("Upload-Metadata", "") == text
    assert statuses == {201, 400}


def test_access_is_checked_at_the_start_and_at_the_send(club):
    ada, channel = club.member, f"/channels/{club.channel}"
    url, worn = whole(ada, club.channel, b"map"), whole(ada, club.channel, b"map")
    club.owner.put(f"{channel}/permissions/{ada.id}", {"type": 1, "deny": str(1 << 15), "allow": "0"})
    assert ada.refusal("POST", f"{channel}/uploads", headers={"Upload-Length": "1"}) == (403, 50013)
    for one in url, *[worn] * 10:
        assert ada.refusal("POST", f"{channel}/messages", naming(one)) == (403, 50013)
    club.owner.delete(f"{channel}/permissions/{ada.id}")
    assert contents(ada.send(club.channel, "", **naming(url))) == [b"map"]
    assert complaint(ada, club.channel, worn) == "UPLOAD_UNKNOWN"


def test_unsent_uploads_have_a_quota(club, cluster):
    def start(who, size):
        return who.request("POST", f"/channels/{club.channel}/uploads", headers={"Upload-Length": str(size)}).json().get("code", 0)

    with ThreadPoolExecutor(4) as pool:
        assert sorted(pool.map(start, [club.owner] * 23, [25 << 20] * 23)) == [0] * 20 + [910152] * 3
    assert [start(club.owner, 0) for _ in range(81)] == [0] * 80 + [910152]
    sql(cluster, f"INSERT INTO file_quotas VALUES ({club.member.id}, 100)")
    url = begin(club.member, club.channel, 60)
    assert [start(club.member, 101), start(club.member, 41)] == [910002, 910152]
    club.member.delete(url)
    assert start(club.member, 100) == 0


@pytest.mark.long
def test_tiny_chunks_are_limited(club):
    url = begin(club.member, club.channel, 300)
    for at in range(256):
        club.member.patch(url, **chunk(at, b"a"))
    assert club.member.refusal("PATCH", url, **chunk(256, b"a")) == (400, 910153)


@pytest.mark.long
def test_an_upload_outlives_its_node_and_leaves_no_chunks(own_cluster, tmp_path):
    cluster = own_cluster(3, "--set", "storage.directory=")
    first, second, third = cluster.nodes

    def stored(pattern="chunks/*"):
        return [path for node in cluster.nodes for path in node.data.glob(f"files/{pattern}")]

    ada, content = Client(first.url).register(), os.urandom(900_000)
    channel = new_channel(ada)
    url = begin(ada, channel, len(content))
    kept = break_off(ada, url, len(content), content[:300_000])
    first.end(signal.SIGKILL)
    ada.url = second.url
    assert offset(ada, url) == kept
    ada.patch(url, **chunk(kept, content[kept:]))
    ada.url = third.url
    ada.send(channel, "", **naming(url))
    assert [path.read_bytes() for path in stored("attachments/*/*/*")] == [content] * 2

    expired = whole(ada, channel, b"expired")
    sql(cluster, "UPDATE resumable_uploads SET expires_at = now()")
    assert ada.refusal("GET", expired) == (404, 910150)
    ada.delete(whole(ada, channel, b"cancelled"))
    leaver = Client(second.url).register()
    ada.invite(leaver, channel)
    whole(leaver, channel, b"left")
    leaver.post("/users/@me/delete", {"password": leaver.password})
    first.start()
    until(lambda: not stored(), 90)
    assert sql(cluster, "SELECT count(*) FROM resumable_uploads") == "0"

    # A restore brings the row back without its chunks.
    url = whole(ada, channel, b"lost")
    until(lambda: len(stored()) == 3)
    run(cluster.program, "backup", tmp_path / "backup", *third.options)
    assert list(tmp_path.rglob("attachments")) and not list(tmp_path.rglob("chunks"))
    until(lambda: sql(cluster, "SELECT count(*) FROM file_copies") == "0")
    for path in stored():
        path.unlink()
    assert complaint(ada, channel, url) == "UPLOAD_UNKNOWN"
