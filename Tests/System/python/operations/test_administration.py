"""`flux admin`, and the same API on the client port."""
import os
import pty
import secrets
import signal
from concurrent.futures import ThreadPoolExecutor

import httpx
import pytest
from harness.client import TRANSPORT, Client, until
from harness.machine import new_channel, sql
from harness.operating import admin, attempt, metric
from websockets.exceptions import ConnectionClosed, InvalidStatus
from websockets.sync.client import connect


@pytest.fixture
def node(cluster):
    return cluster.nodes[-1]


def log_in(url, name, password):
    return Client(url).request("POST", "/auth/login", {"login": name, "password": password, "return_token": True})


def upload(who, channel, *sizes, text=""):
    files = {f"files[{index}]": (f"f{size}.bin", bytes(size)) for index, size in enumerate(sizes)}
    return who.request("POST", f"/channels/{channel}/messages", data={"payload_json": f'{{"content": "{text}"}}'}, files=files)


def test_only_administrators_get_in(node, club):
    ada = club.owner
    assert Client(ada.url).refusal("GET", "/admin/users") == (401, 0)
    assert ada.refusal("PATCH", f"/admin/users/{ada.id}", {"administrator": True}) == (403, 50013)
    admin(node, "user", "promote", ada.name)
    assert ada.get("/users/@me/server")["administrator"]
    assert ada.get(f"/admin/users/{club.member.name}") == admin(node, "user", "show", club.member.id)
    assert ada.get("/admin/statistics")["people"] >= 2
    assert ada.get("/admin/status")["version"].count(".") == 2
    assert ada.refusal("PATCH", f"/admin/users/{ada.id}", {"locked": True}) == (400, 910006)
    admin(node, "user", "demote", ada.name)
    assert ada.refusal("GET", "/admin/users") == (403, 50013)
    with httpx.Client(trust_env=False) as http:
        for headers in ({}, {"X-Flux-Admin": "1", "Origin": "http://example.org"}):
            assert http.post(f"{node.admin_url}/admin/v1/users", json={"username": "eve"}, headers=headers).status_code == 403
            for path in ("provision", "cluster/tokens", "cluster/undrain"):
                assert http.post(f"{node.admin_url}/admin/v1/{path}", json={}, headers=headers).status_code == 403, path


@pytest.mark.quick
def test_an_account_from_start_to_end(node, cluster):
    name, url = f"n{secrets.token_hex(5)}", cluster.nodes[0].url
    made = admin(node, "user", "create", name)
    taken = attempt(node, "user", "create", name)
    assert taken.returncode == 64 and "already taken" in taken.stderr
    ben = Client(url, log_in(url, name, made["password"]).json()["token"])
    session = ben.connect()
    assert admin(node, "user", "show", name)["logins"][0]["address"] == "127.0.0.1"

    admin(node, "user", "lock", name, "--reason", "spam")
    with pytest.raises(ConnectionClosed, match="4004"):
        session.expect("NOTHING")
    assert log_in(url, name, made["password"]).json()["code"] == 20013
    assert [user["id"] for user in admin(node, "user", "find", name[2:].upper(), "--filter", "locked")["users"]] == [made["id"]]
    admin(node, "user", "unlock", name)

    assert "password" not in admin(node, "user", "password", name, "--yes", "--password-file", "-", input="nine amber kettles\n")
    assert log_in(url, name, made["password"]).status_code == 401
    ben = Client(node.url, log_in(url, name, "nine amber kettles").json()["token"])
    admin(node, "user", "logout", name)
    assert ben.refusal("GET", "/users/@me") == (401, 0)

    unconfirmed = attempt(node, "user", "delete", name)
    assert unconfirmed.returncode == 64 and f"This permanently deletes {name}" in unconfirmed.stderr
    keyboard, terminal = pty.openpty()
    for answer, status in ((b"\n", 1), (b"y\n", 0)):
        os.write(keyboard, answer)
        assert attempt(node, "user", "delete", name, stdin=terminal).returncode == status
    assert "Unknown User; `flux admin user find`" in attempt(node, "user", "show", made["id"]).stderr
    assert made["password"] not in node.log.read_text()


def test_guilds_and_bots(node, club):
    bot = club.owner.make_bot(club.guild)
    club.owner.patch(f"/guilds/{club.guild}", {"name": "Club\x1b[2J"})
    assert "\x1b" not in attempt(node, "guild", "find", club.guild).stdout
    admin(node, "user", "logout", bot.id, "--yes")
    assert Client(node.url, bot.token).refusal("GET", "/users/@me") == (401, 0)
    admin(node, "user", "delete", bot.id, "--yes")
    assert [member["id"] for member in admin(node, "guild", "members", club.guild)["members"]] == [club.member.id, club.owner.id]
    assert club.guild in attempt(node, "user", "delete", club.owner.name, "--yes").stderr
    assert admin(node, "guild", "transfer", club.guild, club.member.name)["owner_id"] == club.member.id
    assert "2 memberships" in attempt(node, "guild", "delete", club.guild).stderr
    assert club.owner.get(f"/guilds/{club.guild}")["owner_id"] == club.member.id
    admin(node, "guild", "delete", club.guild, "--yes")
    assert club.owner.refusal("GET", f"/guilds/{club.guild}") == (404, 10004)


def test_quota_and_clean_up(node, club):
    ada, ben, channel = club.owner, club.member, club.channel
    admin(node, "user", "promote", ada.name)
    admin(node, "file", "quota", "10KiB", "--user", ben.name)
    with_text, alone = upload(ben, channel, 3000, 2000, 100, text="hello").json(), upload(ben, channel, 5000).json()
    assert upload(ben, channel, 141).json()["code"] == 910002
    assert upload(ada, channel, 20_000).is_success
    assert [user["bytes"] for user in ada.get("/admin/files/usage?limit=200")["users"] if user["user_id"] == ben.id] == [10_100]
    for wide in ("", "user=", f"guild_id={club.guild}&usr=ben", f"guild_id={club.guild}&user=%ff"):
        assert ada.refusal("DELETE", f"/admin/files?{wide}")[0] == 400
    assert admin(node, "file", "clean", "--user", ben.name, "--older-than", "1d") == {"removed": 0}

    choice = ("--user", ben.name, "--larger-than", "1KiB")
    assert "removes 3 files" in attempt(node, "file", "clean", *choice).stderr
    assert admin(node, "file", "clean", *choice, "--yes") == {"removed": 3}
    left = ada.get(f"/channels/{channel}/messages/{with_text['id']}")
    assert (left["content"], [file["size"] for file in left["attachments"]]) == ("hello", [100])
    assert ada.refusal("GET", f"/channels/{channel}/messages/{alone['id']}") == (404, 10008)
    assert [file["bytes"] for file in admin(node, "file", "find", "--guild", club.guild)["files"]] == [20_000, 100]
    until(lambda: not list(node.cluster.home.glob(f"files/attachments/{channel}/{alone['attachments'][0]['id']}/*")))

    direct = ben.post("/users/@me/channels", {"recipient_id": ada.id})["id"]
    assert upload(ben, direct, 5000).is_success
    assert [file["filename"] for file in ada.get(f"/admin/files?user={ben.id}")["files"]] == [None, "f100.bin"]


def test_many_files_are_removed_in_steps(node, club):
    ada, ben = club.owner, club.member
    admin(node, "user", "promote", ada.name)
    # The first step ends within a message.
    for _ in range(24):
        assert upload(ben, club.channel, *range(1, 10), text="kept").is_success
    path = f"/admin/files?user={ben.id}"
    assert ada.refusal("DELETE", f"{path}&cursor=1-2") == (400, 50035)
    first = ada.delete(path)
    second = ada.delete(f"{path}&cursor={first['cursor']}")
    assert (first["removed"], first["remaining"], second["removed"], second["remaining"]) == (100, 116, 100, None)
    assert ada.refusal("GET", f"{path}&cursor={second['cursor']}") == (400, 50035)
    assert ada.refusal("GET", "/admin/messages?older_than_seconds=1&cursor=1-2") == (400, 50035)
    third = ada.delete(f"{path}&limit=6&cursor={second['cursor']}")
    assert third["removed"] == 6
    assert ada.delete(f"{path}&cursor={third['cursor']}") == {"removed": 10, "remaining": 0, "cursor": None}


def test_announcement_reaches_every_node(node, person):
    people = [person(), person()]
    sessions = [one.connect() for one in people]
    made = admin(node, "announce", "Down at ten", "--for", "1h")["announcement"]
    for session in sessions:
        assert session.expect("ANNOUNCEMENT_UPDATE")["announcement"] == made
    assert people[0].get("/users/@me/server") == {"administrator": False, "announcement": made, "notices": [], "pending_registrations": 0, "can_create_guilds": True}
    assert admin(node, "announce", "--clear") == {"announcement": None}


def test_a_profile_is_edited(node, club):
    ada, ben, session = club.owner, club.member, club.owner.connect()
    ben.patch("/users/@me", {"bio": "rude", "pronouns": "he", "avatar": "data:image/gif;base64,R0lGODlhAQABAIAAAAAAAP///yH5BAEAAAAALAAAAAABAAEAAAIBRAA7"})
    edit = ("user", "edit", ben.name, "--username", f"{ben.name}.2", "--display-name", "Ben", "--bio", "", "--remove-avatar")
    assert "overwrites username, global_name, bio, avatar" in attempt(node, *edit).stderr
    assert admin(node, *edit, "--yes")["bio"] == ""
    until(lambda: session.expect("GUILD_MEMBER_UPDATE")["user"]["global_name"] == "Ben")

    admin(node, "user", "promote", ada.name)
    path = f"/admin/users/{ben.id}/profile"
    for wrong in ({"username": ada.name}, {"email": "nonsense"}, {"bio": "x" * 191}, {"password": "seven purple walnuts"}, {"avatar": "x"}, []):
        assert ada.refusal("PATCH", path, wrong) == (400, 50035), wrong
    assert ada.refusal("PATCH", f"/admin/users/{ada.id}/profile", {"email": None}) == (400, 910006)
    account = ada.patch(path, {"email": f"{ben.name}@example.org"})
    assert (account["username"], account["avatar"], account["pronouns"]) == (f"{ben.name}.2", None, "he")
    assert ben.get("/users/@me")["email"] == f"{ben.name}@example.org"


def test_a_notice_waits_for_one_person(node, person):
    ada, ben = person(), person()
    first = admin(node, "user", "notice", ben.name, "While you were away")
    session = ben.connect()
    admin(node, "user", "promote", ada.name)
    path = f"/admin/users/{ben.id}/notices"
    second = ada.post(path, {"text": "Be kind"})
    session.expect("ANNOUNCEMENT_UPDATE", notices=[first, second])
    ada.delete(f"/users/@me/notices/{second['id']}")
    ben.delete(f"/users/@me/notices/{first['id']}")
    session.expect("ANNOUNCEMENT_UPDATE", notices=[second])
    assert [one.get("/users/@me/server")["notices"] for one in (ada, ben)] == [[], [second]]
    for wrong in (" ", "x" * 1001, "a\0b", None):
        assert ada.refusal("POST", path, {"text": wrong})[0] == 400
    assert [ada.request("POST", path, {"text": "Again"}).status_code for _ in range(20)] == [200] * 19 + [400]
    ada.delete(f"/admin/users/{ben.id}")
    assert sql(node.cluster.database, f"SELECT count(*) FROM server_notices WHERE user_id = {ben.id}") == "0"


def test_who_is_online_on_all_nodes(node, cluster, person):
    ada, away, ben = sorted((person() for _ in range(3)), key=lambda one: int(one.id))
    for one in cluster.nodes:
        Client(one.url, ada.token).connect()
    session = Client(cluster.nodes[0].url, ben.token).connect()

    def online(before, limit):
        answer = admin(node, "user", "online", "--before", str(before), "--limit", str(limit))
        assert answer["silent_nodes"] == []
        return [(user["id"], user["nodes"]) for user in answer["users"]]

    everywhere = (ada.id, [one.name for one in cluster.nodes])
    assert online(int(ben.id) + 1, 2) == [(ben.id, [cluster.nodes[0].name]), everywhere]
    assert online(away.id, 1) == [everywhere]
    session.socket.close()
    until(lambda: online(int(ben.id) + 1, 1) == [everywhere])


def statuses(cluster, file):
    """The answers of all nodes to each way of asking for a file."""
    http, path = httpx.Client(transport=TRANSPORT), httpx.URL(file["proxy_url"]).raw_path.decode()
    ways = [("GET", "", {}), ("HEAD", "", {}), ("GET", "&width=64&height=64", {}), ("GET", "", {"Range": "bytes=0-1"})]
    return {http.request(method, one.url + path + query, headers=headers).status_code for one in cluster.nodes for method, query, headers in ways}


def test_a_file_is_quarantined_and_released(node, cluster, club):
    message = upload(club.member, club.channel, 20, 10).json()
    file, other = message["attachments"]
    club.owner.send(club.channel, "", message_reference={"type": 1, "channel_id": club.channel, "message_id": message["id"]})
    admin(node, "file", "quarantine", file["url"], "--reason", "reported")
    assert [one["quarantined"] for one in admin(node, "file", "find", "--guild", club.guild)["files"]] == [True, False]
    assert [(one["filename"], one["reason"]) for one in admin(node, "file", "quarantine")["files"]] == [("f20.bin", "reported")]
    # The forward keeps both files.
    club.member.delete(f"/channels/{club.channel}/messages/{message['id']}")
    until(lambda: statuses(cluster, file) == {404})
    assert statuses(cluster, other) == {200, 206}
    admin(node, "file", "quarantine", file["id"])
    admin(node, "file", "release", file["id"])
    until(lambda: statuses(cluster, file) == {200, 206})
    assert "Unknown File" in attempt(node, "file", "quarantine", message["id"]).stderr


def test_a_stored_nul_does_not_hide_the_files_of_a_message(cluster):
    extras = r'{"embeds":[{"title":"\u0000"}],"attachments":[{"id":"7","filename":"a\\u0000"}]}'
    assert sql(cluster.database, f"SELECT name, filename FROM files_of_message(convert_to('{extras}', 'UTF8'))") == r"7|a\u0000"


def test_messages_are_deleted_by_age(node, club):
    ada, ben, channel = club.owner, club.member, club.channel
    direct = ben.post("/users/@me/channels", {"recipient_id": ada.id})["id"]
    pinned, old, private = ben.send(channel, "pinned"), upload(ben, channel, 10).json(), ben.send(direct, "private")
    ada.send(channel, "of another")
    ada.put(f"/channels/{channel}/pins/{pinned['id']}")
    session = ada.connect()
    admin(node, "user", "promote", ada.name)
    for wide in ("", f"user={ben.id}", "before=1&usr=ben", "before=1&user=", "before=1&before=2", "before=1&cursor=x", "older_than_seconds=0"):
        assert ada.refusal("DELETE", f"/admin/messages?{wide}")[0] == 400, wide
    clean = ("message", "clean", "--user", ben.name, "--older-than")
    assert admin(node, *clean, "1d", "--yes") == {"deleted": 0}
    until(lambda: ada.get(f"/admin/messages?older_than_seconds=1&channel_id={direct}")["direct_count"] == 1)
    assert "1 of them in DMs. Pinned messages are kept" in attempt(node, *clean, "1s").stderr
    assert admin(node, *clean, "1s", "--channel", channel, "--yes") == {"deleted": 1}
    session.expect("MESSAGE_DELETE_BULK", ids=[old["id"]])

    def texts(where):
        return [one["content"] for one in ada.get(f"/channels/{where}/messages") if one["type"] == 0]

    assert texts(channel) == ["of another", "pinned"]
    young = ben.send(channel, "young")
    choice = f"/admin/messages?user={ben.id}&before={young['id']}&include_pinned=true"
    ada.delete(f"{choice}&guild_id={club.guild}")
    assert (texts(channel), texts(direct), ada.get(f"/channels/{channel}/pins")) == (["young", "of another"], ["private"], [])
    assert ada.delete(choice) == {"deleted": 1, "cursor": None}
    session.expect("MESSAGE_DELETE_BULK", ids=[private["id"]])
    assert texts(direct) == []
    until(lambda: statuses(node.cluster, old["attachments"][0]) == {404})


@pytest.mark.long
def test_many_messages_go_in_batches(node, club):
    ada, session = club.owner, club.member.connect()
    admin(node, "user", "promote", ada.name)
    thread = ada.post(f"/channels/{club.channel}/threads", {"name": "aside", "type": 11})["id"]
    with ThreadPoolExecutor(8) as pool:
        list(pool.map(lambda channel: ada.send(channel, "old"), [club.channel, thread] * 510))
    ada.patch(f"/channels/{thread}", {"archived": True})
    choice = f"/admin/messages?guild_id={club.guild}"
    count = ada.get(f"{choice}&before={2 ** 63 - 1}")["count"]
    until(lambda: ada.get(f"{choice}&older_than_seconds=1")["count"] == count >= 1020)
    done = attempt(node, "message", "clean", "--guild", club.guild, "--older-than", "1s", "--yes")
    assert f"500 of {count}\n1000 of {count}\n" in done.stderr and done.stdout == f"Deleted {count} messages.\n"
    assert len(session.expect("MESSAGE_DELETE_BULK", channel_id=club.channel)["ids"]) == 100
    assert ada.get(f"/channels/{club.channel}/messages") == ada.get(f"/channels/{thread}/messages") == []


@pytest.mark.long
def test_a_dead_node_is_named_and_returns_with_the_quarantine(own_cluster):
    cluster = own_cluster(2)
    first, second = cluster.nodes
    ada = Client(first.url).register()
    file = upload(ada, new_channel(ada), 10).json()["attachments"][0]
    second.end(signal.SIGKILL)
    assert admin(first, "user", "online") == {"users": [], "silent_nodes": [second.name]}
    admin(first, "file", "quarantine", file["id"])
    second.start()
    assert statuses(cluster, file) == {404}

    cluster.wait_until_whole()
    admin(first, "file", "clean", "--id", file["id"], "--yes")
    # A removed file is remembered for an hour.
    until(lambda: sql(cluster.database, "UPDATE files SET due = now() WHERE removal = 2") and not admin(first, "file", "quarantine")["files"])


@pytest.mark.long
def test_registration_bans_and_log_level_hold_on_every_node(own_cluster):
    cluster = own_cluster(2, "--set", "trusted_proxies=127.0.0.1", "--set", "auth.registration=closed")
    first, second = cluster.nodes

    def register(node, **more):
        return Client(node.url).request("POST", "/auth/register", {"username": secrets.token_hex(5), "password": "seven purple walnuts", **more})

    assert register(second).status_code == 403
    password = admin(first, "user", "create", "ada", "--administrator")["password"]
    ada = Client(first.url, log_in(first.url, "ada", password).json()["token"])
    guild = ada.post("/guilds", {"name": "Club"})["id"]
    code = ada.post(f"/channels/{ada.get(f'/guilds/{guild}/channels')[0]['id']}/invites", {"max_uses": 2})["code"]
    assert register(second, invite=code).status_code == 403
    assert ada.refusal("POST", "/admin/settings", {"key": "auth.registration", "value": "maybe"}) == (400, 50035)
    ada.post("/admin/settings", {"key": "auth.registration", "value": "invitation"})
    until(lambda: all(Client(node.url).get("/auth/registration")["mode"] == "invitation" for node in cluster.nodes))
    assert "INVITE_REQUIRED" in register(second).text and "INVITE_INVALID" in register(second, invite="guessed").text
    ada.put(f"/guilds/{guild}/lockdown")
    assert register(second, invite=code).json()["code"] == 40069
    ada.delete(f"/guilds/{guild}/lockdown")
    assert "USERNAME_ALREADY_TAKEN" in register(second, invite=code, username="ada").text
    with ThreadPoolExecutor(6) as pool:
        assert sorted(pool.map(lambda node: register(node, invite=code).status_code, cluster.nodes * 3)) == [201] * 2 + [400] * 4
    assert ada.get(f"/admin/guilds/{guild}")["member_count"] == 3

    def status_from(address):
        return Client(second.url).request("GET", "/gateway", headers={"X-Forwarded-For": address}).status_code

    assert admin(first, "address", "ban", "192.0.2.77/24")["address"] == "192.0.2.0/24"
    assert admin(first, "address", "ban", "2001:db8::1", "--for", "1h")["address"] == "2001:db8::/64"
    until(lambda: status_from("2001:db8::2") == 403)
    assert (status_from("192.0.2.1"), status_from("198.51.100.1")) == (403, 200)
    with pytest.raises(InvalidStatus, match="403"):
        connect(second.url.replace("http", "ws") + "/?v=10", additional_headers={"X-Forwarded-For": "192.0.2.1"}, proxy=None)
    for wrong in ("0.0.0.0/0", "192.0.2.1/33", "example", "/"):
        assert ada.refusal("POST", "/admin/address-bans", {"address": wrong})[0] == 400
    admin(first, "address", "unban", "192.0.2.0/24")
    until(lambda: status_from("192.0.2.1") == 200)

    def logs_a_notice():
        log = second.log
        before = log.read_text().count("administered")
        admin(second, "user", "unlock", "ada")
        return log.read_text().count("administered") > before

    admin(first, "log-level", "error")
    until(lambda: not logs_a_notice())
    admin(first, "log-level", "error", "--for", "1s")
    until(logs_a_notice)


@pytest.mark.long
def test_a_full_disk_refuses_files_and_keeps_chat(own_cluster):
    cluster = own_cluster(1, "--set", "storage.keep_free=1000000GiB")
    ada = Client(cluster.nodes[0].url).register()
    guild = ada.post("/guilds", {"name": "Club"})["id"]
    channel = ada.get(f"/guilds/{guild}/channels")[0]["id"]
    for size in (10, 500_000):
        answer = upload(ada, channel, size)
        assert (answer.status_code, answer.json()["code"]) == (413, 910001)
    assert ada.send(channel, "still here")["content"] == "still here"
    assert cluster.nodes[0].is_ready() and metric(cluster, "flux_file_room_bytes") == 0
    assert not [path for place in ("files", "node1/uploads") for path in (cluster.home / place).rglob("*") if path.is_file()]


def test_a_page_cannot_read_the_admin_port_under_its_own_domain(cluster):
    port, browser = cluster.nodes[0].admin_url, {"Accept-Language": "en"}
    for path in "/", "/metrics", "/admin/v1/cluster/status":
        def status(host, headers):
            return httpx.Client(transport=TRANSPORT).get(port + path, headers={"Host": host, "X-Flux-Admin": "1", **headers}).status_code

        assert status("page.example:9400", browser) == 403
        assert status("node.example:9400", {}) == status("node.example", {**browser, "Sec-Fetch-Mode": "cors"}) == 200
        assert {status(host, browser) for host in ("127.0.0.1:9400", "[::1]:9400", "localhost:9400")} == {200}
