"""`flux admin`, and the same API on the client port."""
import os
import pty
import secrets
from concurrent.futures import ThreadPoolExecutor

import httpx
import pytest
from websockets.exceptions import ConnectionClosed, InvalidStatus
from websockets.sync.client import connect

from client import Client, until
from operating import admin, attempt, metric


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
    assert ada.refusal("PATCH", f"/admin/users/{ada.id}", {"locked": True}) == (400, 910006)
    admin(node, "user", "demote", ada.name)
    assert ada.refusal("GET", "/admin/users") == (403, 50013)
    with httpx.Client(trust_env=False) as http:
        for headers in ({}, {"X-Flux-Admin": "1", "Origin": "http://example.org"}):
            assert http.post(f"{node.admin_url}/admin/v1/users", json={"username": "eve"}, headers=headers).status_code == 403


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

    assert "password" not in admin(node, "user", "password", name, "--yes", "--password-file", "-", input="a new password\n")
    assert log_in(url, name, made["password"]).status_code == 401
    ben = Client(node.url, log_in(url, name, "a new password").json()["token"])
    admin(node, "user", "logout", name)
    assert ben.refusal("GET", "/users/@me") == (401, 0)

    unconfirmed = attempt(node, "user", "delete", name)
    assert unconfirmed.returncode == 64 and f"This deletes {name}" in unconfirmed.stderr
    keyboard, terminal = pty.openpty()
    for answer, status in ((b"\n", 1), (b"y\n", 0)):
        os.write(keyboard, answer)
        assert attempt(node, "user", "delete", name, stdin=terminal).returncode == status
    assert "Unknown User" in attempt(node, "user", "show", made["id"]).stderr
    assert made["password"] not in (cluster.home / f"{node.name}.log").read_text()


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


def test_announcement_reaches_every_node(node, person):
    people = [person(), person()]
    sessions = [one.connect() for one in people]
    made = admin(node, "announce", "Down at ten", "--for", "1h")["announcement"]
    for session in sessions:
        assert session.expect("ANNOUNCEMENT_UPDATE")["announcement"] == made
    assert people[0].get("/users/@me/server") == {"administrator": False, "announcement": made}
    assert admin(node, "announce", "--clear") == {"announcement": None}


@pytest.mark.long
def test_registration_bans_and_log_level_hold_on_every_node(own_cluster):
    cluster = own_cluster(2, "--set", "trusted_proxies=127.0.0.1", "--set", "auth.registration=closed")
    first, second = cluster.nodes

    def register(node, **more):
        return Client(node.url).request("POST", "/auth/register", {"username": secrets.token_hex(5), "password": "long enough", **more})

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
        log = cluster.home / f"{second.name}.log"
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
