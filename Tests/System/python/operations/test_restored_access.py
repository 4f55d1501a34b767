"""Who has access after a restore, and who stays out."""
import base64
import json
import shutil

import pytest
from harness.accounts import add_second_factor, log_in
from harness.authenticator import Authenticator
from harness.client import Client, until
from harness.dashboard import Dashboard
from harness.machine import Machine, new_channel, run, sql, upload
from harness.plugins import Plugin

VIEW, SEND, BAN = 1 << 10, 1 << 11, 1 << 2


class Login:
    """`tokens` has all its refresh tokens, the newest last."""

    def __init__(self, person):
        session = Client(person.url).post("/auth/login", {"login": person.name, "password": person.password, "return_token": True})
        self.tokens, self.client = [session["refresh_token"]], Client(person.url, session["token"])

    def refresh(self, machine, token=None):
        answer = Client(machine.url).request("POST", "/auth/refresh", {"refresh_token": token or self.tokens[-1]})
        if answer.is_success:
            self.tokens.append(answer.json()["refresh_token"])
        return answer.status_code


def forgeries(token):
    """The token with one bit changed in each of its bytes."""
    number = int.from_bytes(base64.urlsafe_b64decode(token + "="), "big")
    return [base64.urlsafe_b64encode((number ^ 1 << 8 * place).to_bytes(32, "big")).decode()[:43] for place in range(32)]


def command(machine, *words):
    return run(machine.program, *words, "--admin", json.loads((machine.data / "node.json").read_text())["admin"])


def restore(machine, backup, *options):
    machine.stop()
    printed = machine.flux("restore", backup, "--replace", *options).stderr
    machine.start()
    return printed


def logs_in(person, password=None):
    return Client(person.url).request("POST", "/auth/login", {"login": person.name, "password": password or person.password}).is_success


def reads(person, channel):
    return person.request("GET", f"/channels/{channel}/messages").is_success


def texts(person, channel):
    return sorted(message["content"] for message in person.get(f"/channels/{channel}/messages"))


class Club:
    def __init__(self, machine):
        self.owner = Client(machine.url).register()
        self.talk = new_channel(self.owner)
        self.id = self.owner.get(f"/channels/{self.talk}")["guild_id"]
        self.path = f"/guilds/{self.id}"

    def join(self, person=None):
        person = person or Client(self.owner.url).register()
        self.owner.invite(person, self.talk)
        return person

    def make(self, kind, name, **more):
        return self.owner.post(f"{self.path}/{kind}", {"name": name, **more})["id"]

    def deny(self, channel, role, bits):
        self.owner.put(f"/channels/{channel}/permissions/{role}", {"type": 0, "allow": "0", "deny": str(bits)})


def pass_the_grace_period(machine):
    sql(machine.database, "UPDATE logins SET last_used_at = last_used_at - interval '11 s'")


def test_logins_that_were_refreshed_since_the_backup_go_on_and_reuse_still_ends_them(tmp_path):
    with Machine() as old, Machine() as new:
        person = Client(old.configure().start().url).register()
        # The order in which two holders show tokens. The backup has number 0, and 3 is the newest.
        orders = [(Login(person), order) for order in ((3, 0), (3, 1), (0, 3), (1, 3))]
        honest = Login(person)
        old.flux("backup", tmp_path / "backup")
        assert {login.refresh(old) for login in (honest, *dict(orders)) for _ in range(3)} == {200}
        new.flux("restore", tmp_path / "backup")
        new.start()
        assert {honest.refresh(new, token) for token in forgeries(honest.tokens[-1])} == {401}
        assert [honest.refresh(new), honest.refresh(new, honest.tokens[3]), honest.refresh(new)] == [200] * 3
        for login, (first, second) in orders:
            assert login.refresh(new, login.tokens[first]) == 200
            assert login.refresh(new, login.tokens[second]) in (401, 409)
        pass_the_grace_period(new)
        for login, (_, second) in orders:
            assert [login.refresh(new, login.tokens[second]), login.refresh(new)] == [401, 401]
        assert honest.refresh(new) == 200


@pytest.mark.long
def test_replacing_carries_logouts_and_locks_over(tmp_path):
    with Machine() as machine:
        machine.configure().start()
        owner, locked, banned = (Client(machine.url).register() for _ in range(3))
        channel = new_channel(owner)
        guild = owner.get(f"/channels/{channel}")["guild_id"]
        bot, webhook = owner.make_bot(guild), owner.post(f"/channels/{channel}/webhooks", {"name": "News"})["id"]
        personal = Client(machine.url, banned.post("/users/@me/tokens", {"name": "IRC", "password": banned.password})["token"])
        kept, stolen, ended, of_locked = Login(owner), Login(owner), Login(owner), Login(locked)
        machine.flux("backup", tmp_path / "backup")

        assert {login.refresh(machine) for login in (kept, stolen, ended) for _ in range(3)} == {200}
        for login in ended, (late := Login(owner)):
            login.client.post("/auth/logout", {})
        command(machine, "admin", "user", "lock", locked.name)
        owner.put(f"/guilds/{guild}/bans/{banned.id}", {})
        owner.delete(f"/webhooks/{webhook}")
        owner.post(f"/applications/{bot.application}/bot/reset", {})
        banned.patch("/users/@me", {"password": banned.password, "new_password": "another long password"})
        machine.stop()
        assert "  bans: 1" in machine.flux("restore", tmp_path / "backup", "--replace").stderr.splitlines()
        machine.flux("restore", tmp_path / "backup", "--replace")

        pass_the_grace_period(machine.start())
        assert [login.refresh(machine) for login in (kept, ended, of_locked)] == [200, 401, 401]
        assert [stolen.refresh(machine, stolen.tokens[0]), stolen.refresh(machine)] == [401, 401]
        assert {client.refusal("GET", "/users/@me")[0] for client in (ended.client, late.client, locked, personal, bot)} == {401}
        assert Client(machine.url).refusal("POST", "/auth/login", {"login": locked.name, "password": locked.password})[0] == 403


@pytest.mark.long
def test_a_restore_returns_content_but_no_access(tmp_path):
    with Machine() as machine:
        machine.configure().start()
        club, dropped, handed = (Club(machine) for _ in range(3))
        owner, talk = club.owner, club.talk
        member, banned, kicked, demoted, muted, silenced, gone, careful = (club.join() for _ in range(8))
        heir = dropped.join(member)
        plans, secret, nuked = (club.make("channels", name) for name in ("plans", "secret", "nuked"))
        moderators, lost_role = club.make("roles", "Moderators", permissions=str(BAN)), club.make("roles", "Lost")
        owner.put(f"{club.path}/members/{demoted.id}/roles/{moderators}")
        moved = owner.post(f"/channels/{talk}/threads", {"name": "moved", "type": 11})["id"]
        private = owner.post(f"/channels/{talk}/threads", {"name": "private", "type": 12})["id"]
        owner.put(f"/channels/{private}/thread-members/{member.id}")
        invite = owner.post(f"/channels/{plans}/invites", {"unique": True})["code"]
        hook, kept_hook = (owner.post(f"/channels/{talk}/webhooks", {"name": "News"}) for _ in range(2))
        for friend in member, kicked:
            owner.put(f"/users/@me/relationships/{friend.id}", {})
            until(lambda friend=friend: friend.get("/users/@me/relationships"))
            friend.put(f"/users/@me/relationships/{owner.id}", {})
        until(lambda: [one["type"] for one in owner.get("/users/@me/relationships")] == [1, 1])
        group = owner.post("/users/@me/channels", {"recipients": [member.id, kicked.id]})["id"]
        direct = member.direct(careful)
        regretted, abusive, edited = (member.send(plans, text)["id"] for text in ("regretted", "abusive", "my pin is walrus"))
        picture, illegal = upload(member, talk, b"private"), upload(member, talk, b"illegal")["attachments"][0]["id"]
        owner.send(nuked, "history")
        until(lambda: owner.get(f"{club.path}/messages/search?content=walrus").get("total_results"))
        command(machine, "admin", "user", "promote", demoted.name)
        machine.flux("backup", tmp_path / "backup")

        for message in regretted, picture["id"]:
            member.delete(f"/channels/{plans if message == regretted else talk}/messages/{message}")
        member.patch(f"/channels/{plans}/messages/{edited}", {"content": "my pin is hidden"})
        owner.delete(f"/channels/{plans}/messages/{abusive}")
        owner.put(f"{club.path}/bans/{banned.id}", {})
        owner.delete(f"{club.path}/members/{kicked.id}")
        owner.delete(f"{club.path}/members/{demoted.id}/roles/{moderators}")
        owner.delete(f"{club.path}/roles/{lost_role}")
        owner.patch(f"{club.path}/members/{silenced.id}", {"communication_disabled_until": sql(machine.database, "SELECT to_json(now() + '1 day')")[1:-1]})
        mute = club.make("roles", "Muted")
        club.deny(talk, mute, SEND)
        owner.put(f"{club.path}/members/{muted.id}/roles/{mute}")
        staff = club.make("channels", "staff")
        for channel in plans, secret, staff:
            club.deny(channel, club.id, VIEW)
        owner.patch(f"/channels/{moved}", {"parent_id": staff})
        for path in (f"/channels/{secret}", f"/channels/{nuked}", f"/invites/{invite}", f"/webhooks/{hook['id']}",
                     f"/channels/{private}/thread-members/{member.id}", f"/channels/{group}/recipients/{kicked.id}"):
            owner.delete(path)
        careful.put(f"/users/@me/relationships/{member.id}", {"type": 2})
        careful.patch("/users/@me", {"password": careful.password, "new_password": "another long password"})
        newcomer = handed.join()
        handed.owner.patch(handed.path, {"owner_id": newcomer.id, "password": handed.owner.password})
        dropped.owner.delete(dropped.path)
        for person in gone, dropped.owner:
            person.post("/users/@me/delete", {"password": person.password})
        command(machine, "admin", "file", "clean", "--id", illegal, "--yes")
        command(machine, "admin", "user", "demote", demoted.name)
        command(machine, "config", "set", "auth.registration", "closed")
        until(lambda: sql(machine.database, "SELECT count(*) FROM outbox") == "0")

        # The second restore finds the revocations in what the first one has made.
        for _ in range(2):
            assert "Revoked access stays revoked" in restore(machine, tmp_path / "backup")
            assert texts(member, nuked) == ["history"] and texts(owner, plans) == ["my pin is hidden"]
            assert [person.name for person in (banned, kicked) if reads(person, talk)] == []
            assert [channel for channel in (plans, secret, moved, private) if reads(member, channel)] == []
            assert reads(owner, moved) and reads(member, group) and not reads(kicked, group)
            for person, channel in (muted, talk), (silenced, talk), (member, direct):
                assert person.refusal("POST", f"/channels/{channel}/messages", {"content": "hello"})[0] == 403
            assert [ban["user"]["id"] for ban in owner.get(f"{club.path}/bans")] == [banned.id]
            assert {demoted.refusal("GET", path)[0] for path in (f"{club.path}/bans", "/admin/users")} == {403}
            assert lost_role in [role["id"] for role in owner.get(f"{club.path}/roles")]
            assert [logs_in(gone), logs_in(careful), logs_in(careful, "another long password"), logs_in(newcomer)] == [False, False, True, True]
            assert sql(machine.database, f"SELECT count(*) FROM users WHERE username = '{gone.name}'") == "0"
            assert owner.refusal("GET", f"{club.path}/members/{gone.id}")[0] == 404
            assert [heir.get(dropped.path)["owner_id"], handed.owner.get(handed.path)["owner_id"]] == [heir.id, newcomer.id]
            assert member.refusal("GET", f"/invites/{invite}")[0] == 404
            posts = [Client(machine.url).request("POST", f"/webhooks/{one['id']}/{one['token']}", {"content": "news"}) for one in (hook, kept_hook)]
            assert [answer.is_success for answer in posts] == [False, True]
            assert Client(machine.url).refusal("POST", "/auth/register", {"username": "late", "password": "seven purple walnuts"})[0] == 403
            until(lambda: [owner.get(f"{club.path}/messages/search?content={word}").get("total_results") for word in ("walrus", "regretted", "hidden")] == [0, 0, 1])
            until(lambda: not list(machine.data.glob("files/attachments/*/*/*")))
            assert "restore" not in machine.doctor("warning")

        [deletion] = owner.get(f"{club.path}/deleted?type=messages")
        owner.post(f"{club.path}/deleted/{deletion['id']}/restore")
        until(lambda: texts(owner, plans) == ["abusive", "my pin is hidden"])

        assert "--undo-revocations" in restore(machine, tmp_path / "backup", "--undo-revocations")
        assert reads(banned, talk) and logs_in(gone) and texts(member, plans) == ["abusive", "my pin is walrus", "regretted"]


@pytest.mark.long
def test_credentials_suspensions_and_moved_posts_carry_over(tmp_path):
    with Machine() as machine:
        club = Club(machine.configure().start())
        owner, stranger = club.owner, Client(machine.url)
        member, sponsor, protected, keyed = (club.join() for _ in range(4))
        owner.put(f"{club.path}/members/{sponsor.id}/roles/{club.make('roles', 'Staff', permissions='8')}")
        bot, hook = sponsor.make_bot(club.id), sponsor.post(f"/channels/{club.talk}/webhooks", {"name": "News"})
        invite = sponsor.post(f"/channels/{club.talk}/invites", {"unique": True})["code"]
        app = Dashboard(owner)
        ended, kept = app.sign_in(member), app.sign_in(owner)
        feed = member.post("/users/@me/calendar")["url"].partition("/api/v10")[2]
        forum, staff = (club.make("channels", name, type=15) for name in ("help", "staff"))
        club.deny(staff, club.id, VIEW)
        post = member.post(f"/channels/{forum}/threads", {"name": "complaint", "message": {"content": "details"}})["id"]
        withdrawn, removed = (member.post(f"/channels/{forum}/threads", {"name": "oops", "message": {"content": "mine"}})["id"] for _ in range(2))
        starboard = Plugin(owner, club.id, "starboard")
        starboard.enable(channel=club.make("channels", "stars"))
        questions = [upload(member, club.talk, b"the log"), *(member.send(club.talk, text) for text in ("my pin is walrus", "regretted"))]
        machine.flux("backup", tmp_path / "backup")

        _, edited, regretted = (owner.post(f"/channels/{club.talk}/messages/{one['id']}/move", {"parent_id": forum, "name": "Why?"})["id"]
                                for one in questions)
        member.patch(f"/channels/{edited}/messages/{edited}", {"content": "my pin is hidden"})
        member.delete(f"/channels/{regretted}")
        owner.put(f"{club.path}/bans/{sponsor.id}", {})
        member.delete(f"/oauth2/tokens/{app.id}")
        member.post("/users/@me/calendar")
        _, codes = add_second_factor(protected)
        Authenticator().add(keyed)
        owner.patch(f"/channels/{post}", {"parent_id": staff})
        member.delete(f"/channels/{withdrawn}")
        owner.delete(f"/channels/{removed}")
        starboard.change(enabled=False)
        restore(machine, tmp_path / "backup")

        assert not reads(bot, club.talk) and not member.request("GET", f"/invites/{invite}").is_success
        assert not stranger.request("POST", f"/webhooks/{hook['id']}/{hook['token']}", {"content": "news"}).is_success
        assert [one.request("GET", "/users/@me").is_success for one in (ended, kept)] == [False, True]
        assert not stranger.request("GET", feed).is_success
        assert log_in(keyed)["passkey"]
        stranger.post("/auth/mfa/totp", {"ticket": log_in(protected)["ticket"], "code": codes[0]})
        assert not reads(member, post) and texts(owner, post) == ["details"]
        assert sql(machine.database, "SELECT forum_id FROM posts") == staff
        # The posts of moved messages are newer than the backup.
        returned = [(one["content"], len(one["attachments"])) for one in member.get(f"/channels/{club.talk}/messages") if one["type"] == 0]
        assert returned == [("my pin is hidden", 0), ("", 1)]
        assert not reads(owner, withdrawn) and not reads(owner, removed)
        owner.post(f"{club.path}/deleted/{removed}/restore")
        assert texts(member, removed) == ["mine"]
        assert not starboard.state()["enabled"]
        starboard.change(enabled=True)


@pytest.mark.long
def test_what_the_replaced_database_has_never_seen_is_not_taken_for_revoked(tmp_path):
    with Machine() as machine:
        club = Club(machine.configure().start())
        banned, early = club.join(), Client(machine.url).register()
        machine.flux("backup", tmp_path / "monday")
        machine.stop()
        run("cp", "-a", machine.data, machine.home / "snapshot")
        machine.start()
        late, role = club.join(), club.make("roles", "Tuesday")
        club.join(early)
        club.owner.put(f"{club.path}/members/{club.owner.id}/roles/{role}")
        club.owner.send(club.talk, "Tuesday")
        Plugin(club.owner, club.id, "starboard").enable(channel=club.make("channels", "stars"))
        sql(machine.database, f"INSERT INTO plugin_addresses VALUES ({club.id}, 'starboard', 'token')")
        machine.flux("backup", tmp_path / "tuesday")
        club.owner.put(f"{club.path}/bans/{banned.id}", {})

        def has_tuesday():
            members = {one["user"]["id"]: one["roles"] for one in club.owner.get(f"{club.path}/members?limit=100")}
            return {late.id, early.id} < set(members) and members[club.owner.id] == [role] and logs_in(late) and "Tuesday" in texts(club.owner, club.talk)

        restore(machine, tmp_path / "monday")
        restore(machine, tmp_path / "tuesday")
        assert has_tuesday() and not reads(banned, club.talk)
        assert sql(machine.database, "SELECT count(*) FROM plugin_addresses") == "1"

        machine.stop()
        shutil.rmtree(machine.data)
        (machine.home / "snapshot").rename(machine.data)
        assert "older than the backup" in restore(machine, tmp_path / "tuesday")
        assert has_tuesday()


@pytest.mark.long
def test_a_wrong_first_restore_undoes_no_revocation_that_the_right_backup_has(tmp_path):
    with Machine() as machine:
        club = Club(machine.configure().start())
        member, plans = club.join(), club.make("channels", "plans")
        machine.flux("backup", tmp_path / "monday")
        club.deny(plans, club.id, VIEW)
        add_second_factor(member)
        command(machine, "admin", "user", "promote", club.owner.name)
        machine.flux("backup", tmp_path / "tuesday")
        machine.stop()
        shutil.rmtree(machine.data)
        machine.flux("restore", tmp_path / "monday")
        said = restore(machine, tmp_path / "tuesday")
        assert not reads(member, plans) and log_in(member)["ticket"] and club.owner.get("/admin/users")
        assert "older than the backup" in said


@pytest.mark.long
def test_a_damaged_table_costs_only_its_own_revocations_and_purged_messages_stay_deleted(tmp_path):
    with Machine() as machine:
        club = Club(machine.configure().start())
        kicked = club.join()
        _, purged, _ = (club.owner.send(club.talk, text)["id"] for text in ("first", "purged", "last"))
        for table, column in ("logins", "last_used_at"), ("users", "created_at"), ("performed_commands", "performed_at"), ("channel_log", "created_at"):
            sql(machine.database, f"UPDATE {table} SET {column} = {column} - interval '8 days'")
        machine.flux("backup", tmp_path / "backup")
        club.owner.delete(f"{club.path}/members/{kicked.id}")
        club.owner.delete(f"/channels/{club.talk}/messages/{purged}")
        sql(machine.database, "UPDATE messages SET deleted_at = deleted_at - interval '8 days'")
        machine.stop()
        machine.start()
        until(lambda: sql(machine.database, f"SELECT count(*) FROM messages WHERE id = {purged}") == "0", 120)
        sql(machine.database, "DROP TABLE address_bans; CREATE VIEW address_bans AS SELECT (1 / (random() * 0)::int)::text::cidr AS address")
        assert "address_bans could not be read" in restore(machine, tmp_path / "backup")
        assert not reads(kicked, club.talk) and [text for text in texts(club.owner, club.talk) if text] == ["first", "last"]


@pytest.mark.long
def test_without_the_newer_database_the_administrators_learn_what_to_check(tmp_path):
    with Machine() as old, Machine() as new:
        person = Client(old.configure().start().url).register()
        command(old, "admin", "user", "promote", person.name)
        old.flux("backup", tmp_path / "backup")
        assert "repeat their bans" in new.flux("restore", tmp_path / "backup").stderr
        administrator = Client(new.start().url, person.token)
        [alert] = until(lambda: [one for one in administrator.get("/users/@me/server")["alerts"] if one["title"] == "Check access after the restore"])
        assert "repeat their bans" in alert["remedy"]
