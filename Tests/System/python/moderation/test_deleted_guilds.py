"""A deleted guild is gone for everybody, until its owner restores or purges it."""
import signal

import httpx
import pytest
from harness.announcements import Press
from harness.client import Client, until
from harness.database import tables_with
from harness.errors import fields
from harness.guilds import join, members, new_invite, role
from harness.machine import Machine, log_in, run, sql, upload
from harness.messages import file_of, word
from harness.operating import admin, attempt, metric
from harness.plugins import start, wait_until_configured
from harness.search import found

UNKNOWN = (404, 10004)


def kept(owner):
    return [one["id"] for one in owner.get("/users/@me/deleted-guilds")]


def is_purged(cluster, guild):
    return sql(cluster.database, f"SELECT count(*) FROM guilds WHERE id = {guild}") == "0"


@pytest.mark.quick
def test_a_guild_is_gone_for_everybody_and_comes_back_whole(cluster, club, person):
    owner, member, place, secret = club.owner, club.member, f"/guilds/{club.guild}", word()
    join(club, person(), role(club))
    bot, code = owner.make_bot(club.guild), new_invite(club)
    hook = owner.post(f"/channels/{club.channel}/webhooks", {"name": "hook"})
    hook_path, sent = f"/webhooks/{hook['id']}/{hook['token']}", upload(owner, club.channel, b"minutes")
    last = owner.send(club.channel, secret)
    member.post(f"/channels/{club.channel}/messages/{last['id']}/ack", {})
    member.patch(f"/users/@me/guilds/{club.guild}/settings", {"muted": True})
    until(lambda: found(member, place, secret))
    paths = place, f"{place}/channels", f"{place}/members?limit=10", f"/channels/{club.channel}/messages"
    before, ready = [member.get(path) for path in paths], member.connect().ready
    sessions = [who.connect() for who in (owner, member, bot)]

    owner.delete(place)
    for session in sessions:
        session.expect("GUILD_DELETE", id=club.guild)
    for who in owner, member, bot:
        assert who.get("/users/@me/guilds") == who.connect().ready["guilds"] == []
        for path in *paths, f"{place}/messages/search?content={secret}", f"/invites/{code}":
            assert who.refusal("GET", path)[0] == 404, path
    assert owner.refusal("GET", f"{place}/deleted")[0] == 404
    assert Client(owner.url).refusal("POST", hook_path, {"content": "late"})[0] == 404
    assert httpx.get(sent["attachments"][0]["url"], trust_env=False).status_code == 404
    assert (kept(owner), kept(member)) == ([club.guild], [])
    assert member.refusal("POST", f"{place}/restore") == member.refusal("POST", f"{place}/purge", {"password": member.password}) == UNKNOWN

    assert owner.post(f"{place}/restore") == {"id": club.guild, "remarks": []}
    assert (kept(owner), owner.refusal("POST", f"{place}/restore")) == ([], UNKNOWN)
    assert [member.get(path) for path in paths] == before
    assert (file_of(member, sent), found(member, place, secret)) == (b"minutes", [secret])
    again = member.connect().ready
    assert [again[key] for key in ("read_state", "user_guild_settings")] == [ready[key] for key in ("read_state", "user_guild_settings")]
    assert member.refusal("GET", f"/invites/{code}")[0] == 404
    for session in sessions:
        session.expect("GUILD_CREATE", id=club.guild)
    Client(owner.url).post(hook_path, {"content": "back"})
    for session in sessions:
        session.expect("MESSAGE_CREATE", content="back")


def test_members_who_cannot_return_stay_behind(cluster, club, person):
    owner, place, nick = club.owner, f"/guilds/{club.guild}", word()
    leaver, busy, bot = join(club, person()), join(club, person()), owner.make_bot(club.guild)
    owner.patch(f"{place}/members/{leaver.id}", {"nick": nick})
    owner.delete(place)
    leaver.post("/users/@me/delete", {"password": leaver.password})
    owner.delete(f"/applications/{bot.id}")
    club.member.patch("/users/@me", {"global_name": "Renamed"})
    assert "public.members" not in tables_with(cluster.database, nick)
    for who in busy, owner:
        spare = [who.post("/guilds", {"name": "Spare"})["id"] for _ in range(200)]
    assert owner.refusal("POST", f"{place}/restore") == (400, 30001)
    owner.delete(f"/guilds/{spare[0]}")

    assert owner.post(f"{place}/restore")["remarks"] == [{"type": "members_lost", "count": 1}]
    assert members(club) == {owner.id, club.member.id}
    assert [one["id"] for one in owner.get(f"{place}/roles")] == [club.guild]
    assert owner.get(f"{place}/members/{club.member.id}")["user"]["global_name"] == "Renamed"


@pytest.mark.parametrize("end", ["purge", "expiry", "account", "administrator", "administrator first"])
def test_a_guild_is_purged(cluster, club, end):
    owner, place, secret = club.owner, f"/guilds/{club.guild}", word()
    owner.send(club.channel, secret)
    club.member.patch(f"/users/@me/guilds/{club.guild}/settings", {"muted": True})
    if end != "administrator first":
        owner.delete(place)
    if end == "purge":
        assert fields(owner, "POST", f"{place}/purge", {"password": "a guess"}) == ["password"]
        owner.post(f"{place}/purge", {"password": owner.password})
    elif end == "expiry":
        sql(cluster.database, f"UPDATE deleted_items SET purge_at = now() - interval '1 minute' WHERE guild_id = {club.guild}")
    elif end == "account":
        owner.post("/users/@me/delete", {"password": owner.password})
    else:
        admin(cluster.nodes[0], "guild", "delete", club.guild, "--yes")
    assert owner.refusal("POST", f"{place}/restore")[0] == (401 if end == "account" else 404)
    until(lambda: is_purged(cluster, club.guild) and tables_with(cluster.database, secret) <= {"public.performed_commands"})
    until(lambda: club.member.connect().ready["user_guild_settings"]["entries"] == [])


def test_an_administrator_erases_what_a_deleted_guild_keeps(own_cluster):
    cluster = own_cluster(1)
    node, = cluster.nodes
    owner, member = (Client(node.url).register() for _ in range(2))
    guild = owner.post("/guilds", {"name": "Club"})["id"]
    talk = owner.post(f"/guilds/{guild}/channels", {"name": "talk"})["id"]
    owner.invite(member, talk)
    thread = owner.post(f"/channels/{talk}/threads", {"name": "side", "type": 11})["id"]
    stays, picture = [owner.send(one, "stays")["id"] for one in (talk, thread)], upload(owner, talk, b"illegal")
    secret = word()
    member.send(talk, secret), member.send(thread, secret)
    owner.delete(f"/guilds/{guild}")
    # Nothing of the guild is in memory then.
    node.end(signal.SIGTERM)
    node.start()
    cluster.wait_until_whole()

    admin(node, "file", "clean", "--id", picture["attachments"][0]["id"], "--yes")
    until(lambda: admin(node, "message", "clean", "--user", member.name, "--older-than", "1s", "--yes") and not tables_with(cluster.database, secret))
    assert owner.refusal("GET", f"/channels/{talk}/messages")[0] == owner.refusal("POST", f"/channels/{talk}/messages", {"content": "no"})[0] == 404
    owner.post(f"/guilds/{guild}/restore")
    left = [one for place in (talk, thread) for one in member.get(f"/channels/{place}/messages") if one["type"] == 0]
    assert [one["id"] for one in left if one["id"] != picture["id"]] == stays and not any(one["attachments"] for one in left)
    assert owner.get(f"/channels/{thread}")["message_count"] == 1
    session = member.connect()
    for place in talk, thread:
        session.expect("MESSAGE_CREATE", id=owner.send(place, "back")["id"])


def test_what_was_due_or_running_goes_on(cluster, club, person):
    owner, place, banned = club.owner, f"/guilds/{club.guild}", join(club, person())
    plugin = start(cluster, club, 'flux.on("MESSAGE_CREATE", function(message) print("heard " .. message.content) end)')
    owner.put(f"{place}/bans/{banned.id}", {"duration_seconds": 3600})
    moderator = join(club, person(), role(club, 1 << 29))
    hook = moderator.post(f"/channels/{club.channel}/webhooks", {"name": "hook"})
    owner.delete(place)
    assert attempt(cluster.nodes[0], "user", "lock", moderator.id).returncode == 0
    sql(cluster.database, f"UPDATE bans SET due = now() WHERE guild_id = {club.guild}")
    until(lambda: sql(cluster.database, f"SELECT due > now() + interval '5 minutes' FROM bans WHERE guild_id = {club.guild}") == "t")
    until(lambda: sql(cluster.database, f"SELECT running FROM guild_plugins WHERE guild_id = {club.guild}") == "f")

    owner.post(f"{place}/restore")
    until(lambda: Client(owner.url).request("POST", f"/webhooks/{hook['id']}/{hook['token']}", {"content": "x"}).is_error)
    wait_until_configured(cluster, plugin)
    until(lambda: owner.send(club.channel, "again") and "heard again" in plugin.log())


def test_copies_of_announcements_catch_up(cluster, person):
    press = Press(person(), person())
    press.follow(press.feed)
    first, second = press.publish("first"), press.publish("second")
    until(lambda: press.texts(press.feed) == ["first", "second"])
    press.fan.delete(f"/guilds/{press.fan_guild}")
    press.editor.delete(first.path)
    press.editor.patch(second.path, {"content": "edited"})
    until(lambda: sql(cluster.database, f"SELECT count(*) FROM crossposts WHERE channel_id = {press.news} AND due < now() + interval '1 minute'") == "0")
    press.fan.post(f"/guilds/{press.fan_guild}/restore")
    until(lambda: press.texts(press.feed) == ["[Original Message Deleted]", "edited"])


@pytest.mark.long
def test_the_owner_of_a_large_guild_has_it_back_at_once(own_cluster):
    cluster = own_cluster(1)
    owner = Client(cluster.nodes[0].url).register()
    guild, session = owner.post("/guilds", {"name": "Club"})["id"], owner.connect()
    owner.delete(f"/guilds/{guild}")
    session.expect("GUILD_DELETE", id=guild)
    sql(cluster.database, f"""
        INSERT INTO users (id, is_bot, username, discriminator, created_at) SELECT n, false, 'm' || n, 0, now() FROM generate_series(1000, 2999) n;
        INSERT INTO members (guild_id, user_id, joined_at) SELECT {guild}, n, now() FROM generate_series(1000, 2999) n""")
    owner.post(f"/guilds/{guild}/restore")
    assert [one["id"] for one in owner.connect().ready["guilds"]] == [guild]


def test_a_large_guild_goes_and_returns_without_loading_its_absent_members(own_cluster):
    cluster = own_cluster(1)
    owner, member = (Client(cluster.nodes[0].url).register() for _ in range(2))
    guild = owner.post("/guilds", {"name": "Club"})["id"]
    owner.invite(member, owner.post(f"/guilds/{guild}/channels", {"name": "talk"})["id"])
    member.patch("/users/@me/settings", {"default_guilds_restricted": True})
    session = member.connect()
    owner.delete(f"/guilds/{guild}")
    session.expect("GUILD_DELETE", id=guild)
    # The first of them closes new guilds to DMs, and the second was here just now.
    sql(cluster.database, f"""
        INSERT INTO users (id, is_bot, username, discriminator, created_at) SELECT n, false, 'm' || n, 0, now() FROM generate_series(1000, 1299) n;
        INSERT INTO members (guild_id, user_id, joined_at) SELECT {guild}, n, now() FROM generate_series(1000, 1299) n;
        INSERT INTO user_settings SELECT 1000, settings FROM user_settings WHERE user_id = {member.id};
        DELETE FROM last_seen;
        INSERT INTO last_seen VALUES (1001, now())""")
    before = metric(cluster, "flux_actor_activations_total")

    owner.post(f"/guilds/{guild}/restore")
    session.expect("GUILD_CREATE", id=guild)
    until(lambda: sql(cluster.database, "SELECT count(*) FROM outbox") == "0")
    assert guild in sql(cluster.database, "SELECT convert_from(settings, 'UTF8') FROM user_settings WHERE user_id = 1000")
    owner.delete(f"/guilds/{guild}")
    session.expect("GUILD_DELETE", id=guild)
    until(lambda: sql(cluster.database, "SELECT count(*) FROM outbox") == "0")
    assert 2 <= metric(cluster, "flux_actor_activations_total") - before < 30


def test_a_browser_confirms_a_deletion(cluster, club):
    login = {"login": club.owner.name, "password": club.owner.password, "return_token": False}
    cookies = Client(club.owner.url).request("POST", "/auth/login", login).cookies
    place, copied = f"/guilds/{club.guild}", Client(club.owner.url, cookies["flux_access"])
    headers = {"Cookie": "; ".join(f"{name}={value}" for name, value in cookies.items()), "Origin": club.owner.url}
    for method, path in ("DELETE", place), ("POST", f"{place}/delete"):
        for body in None, {"password": "a guess"}:
            assert Client(club.owner.url).refusal(method, path, body, headers=headers) == copied.refusal(method, path, body) == (400, 50035)
    Client(club.owner.url).post(f"{place}/delete", {"password": club.owner.password}, headers=headers)
    assert kept(club.owner) == [club.guild]


@pytest.mark.long
def test_a_guild_returns_from_a_backup(cluster, club, tmp_path):
    """No node of the new server has ever loaded it."""
    owner = club.owner
    sent = upload(owner, club.channel, b"minutes")
    owner.delete(f"/guilds/{club.guild}")
    run(cluster.program, "backup", tmp_path / "backup", *cluster.nodes[0].options)
    with Machine() as machine:
        machine.flux("restore", tmp_path / "backup")
        owner = log_in(machine.start().url, owner.name, owner.password)
        session = owner.connect()
        assert owner.refusal("GET", f"/guilds/{club.guild}") == UNKNOWN
        owner.post(f"/guilds/{club.guild}/restore")
        session.expect("GUILD_CREATE", id=club.guild)
        session.expect("MESSAGE_CREATE", id=owner.send(club.channel, "back")["id"])
        assert file_of(owner, sent) == b"minutes"
