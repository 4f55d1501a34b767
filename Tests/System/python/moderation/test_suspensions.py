"""The owner is told of what is suspended, and adopts it. test_access_sponsors.py tries each loss against each kind."""
import signal
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import pytest
from harness.client import Client, until
from harness.guilds import join, make, members, role
from harness.owners import guild_on
from harness.plugins import Operator, Plugin, install
from harness.sponsors import adopt, posts, suspended, suspensions, wait_until_told
from harness.undo import since_now, undo
from harness.visitor import Visitor, public_pages

KICK, ADMINISTRATOR, VIEW_CHANNEL = 1 << 1, 1 << 3, 1 << 10
MANAGE_GUILD, MANAGE_WEBHOOKS, MODERATE_MEMBERS = 1 << 5, 1 << 29, 1 << 40
ALL = "bot", "invite", "template", "webhook"


class Moderator:
    """The club's member, as an administrator who has made one of each kind."""

    def __init__(self, club):
        self.club, self.person, self.id, self.path = club, club.member, club.member.id, f"/guilds/{club.guild}"
        self.role = role(club, ADMINISTRATOR)
        club.owner.put(f"{self.path}/members/{self.id}/roles/{self.role}")
        self.bot = self.person.make_bot(club.guild)
        self.hook = self.person.post(f"/channels/{club.channel}/webhooks", {"name": "News"})
        self.invite = self.person.post(f"/channels/{club.channel}/invites", {"max_age": 0, "max_uses": 5})["code"]
        self.template = self.person.post(f"{self.path}/templates", {"name": "Ours"})["code"]

    def working(self):
        anyone = Client(self.club.owner.url)
        works = {"bot": self.bot.request("GET", self.path).is_success, "invite": anyone.request("GET", f"/invites/{self.invite}").is_success,
                 "template": anyone.request("GET", f"/guilds/templates/{self.template}").is_success, "webhook": posts(self.hook, anyone.url)}
        return tuple(kind for kind in ALL if works[kind])

    def ban(self, by=None):
        (by or self.club.owner).put(f"{self.path}/bans/{self.id}", {})


def told(cluster, club):
    wait_until_told(cluster, club.guild)
    channels = [one["id"] for one in club.owner.get("/users/@me/channels") if one["recipients"][0].get("system")]
    return [one["content"] for channel in channels for one in club.owner.get(f"/channels/{channel}/messages")]


@pytest.mark.quick
def test_the_owner_is_told_and_adopts_everything(cluster, club, person):
    moderator, owner, guild = Moderator(club), club.owner, club.guild
    path, bot = moderator.path, moderator.bot
    commands = f"/applications/{bot.id}/guilds/{guild}/commands"
    command = bot.post(commands, {"name": "purge", "description": "Text"})["id"]
    owner.put(f"{commands}/{command}/permissions", {"permissions": [{"id": guild, "type": 1, "permission": False}]})
    owner.patch(f"{path}/members/{bot.id}", {"nick": "Helper"})
    owner.put(f"/channels/{club.channel}/permissions/{bot.id}", {"type": 1, "allow": str(VIEW_CHANNEL)})
    kept = [f"{path}/members/{bot.id}", f"{path}/roles", f"/channels/{club.channel}", commands, f"{commands}/permissions"]

    def state():
        return [(owner if "commands" not in one else bot).get(one) for one in kept]

    before, session, listening = state(), owner.connect(), bot.connect()
    assert [one["type"] for one in owner.get(f"{path}/sponsored?user_ids={moderator.id}")] == list(ALL)
    assert {one["type"]: one["count"] for one in moderator.person.get("/users/@me/sponsored")} == dict.fromkeys(ALL, 1)

    moderator.ban()
    listening.expect("GUILD_DELETE", id=guild)
    session.expect("GUILD_SUSPENSIONS_UPDATE", guild_id=guild), session.expect("INVITE_DELETE", code=moderator.invite)
    assert suspended(owner, guild) == dict.fromkeys(ALL, "banned") and moderator.invite not in str(owner.get(f"{path}/invites"))
    message, = told(cluster, club)
    assert f"@{moderator.person.name}" in message and message.endswith(f"/channels/{guild}/settings/suspended")
    manager = join(club, person(), moderator.role)
    assert manager.refusal("POST", f"/oauth2/authorize?client_id={bot.id}&scope=bot", {"guild_id": guild, "authorize": True}) == (403, 910191)
    assert owner.refusal("POST", f"{path}/suspensions/bot/{bot.id}/adopt", {"new_token": True}) == (400, 50035)

    for item in suspensions(owner, guild)["items"]:
        assert adopt(owner, guild, item["type"], item["id"]) == {"code": None, "url": None}
    assert state() == before
    listening.expect("GUILD_CREATE", id=guild), session.expect("INVITE_CREATE", code=moderator.invite)
    assert owner.refusal("POST", f"{path}/suspensions/bot/{bot.id}/adopt", {}) == (404, 910192)
    # Later changes leave it adopted, and the token that they know stays on the list.
    role(club, KICK), owner.patch(f"{path}/roles/{moderator.role}", {"permissions": str(ADMINISTRATOR | KICK)})
    assert moderator.working() == ALL and suspended(owner, guild) == {}
    assert [one["id"] for one in suspensions(owner, guild)["secrets"]] == [moderator.hook["id"]]


def test_adopting_with_a_new_token_and_deleting(cluster, club):
    moderator, owner, guild = Moderator(club), club.owner, club.guild
    roles = len(owner.get(f"{moderator.path}/roles"))
    moderator.ban()
    invite, template, hook = (adopt(owner, guild, *item, new_token=True) for item in (
        ("invite", moderator.invite), ("template", moderator.template), ("webhook", moderator.hook["id"])))
    owner.delete(f"{moderator.path}/suspensions/bot/{moderator.bot.id}")
    assert moderator.working() == () and suspensions(owner, guild) == {"items": [], "secrets": []}
    assert len(owner.get(f"{moderator.path}/roles")) == roles - 1
    moderator.invite, moderator.template, moderator.hook["token"] = invite["code"], template["code"], hook["url"].split("/")[-1]
    assert moderator.working() == ("invite", "template", "webhook")
    assert [(one["inviter"]["id"], one["max_uses"]) for one in owner.get(f"{moderator.path}/invites") if one["code"] == invite["code"]] == [(owner.id, 5)]


def test_the_secrets_that_they_could_read_are_renewed(cluster, club, person):
    owner, guild, path = club.owner, club.guild, f"/guilds/{club.guild}"
    hidden = make(club, "hidden", permission_overwrites=[{"id": guild, "type": 0, "deny": str(VIEW_CHANNEL)}])
    hook, _ = (owner.post(f"/channels/{channel}/webhooks", {"name": "Hook"}) for channel in (club.channel, hidden))
    plugin = Plugin(owner, guild, install(cluster.nodes[0], events=["INCOMING_REQUEST"])).enable()
    managers = role(club, 1 << 5 | 1 << 29)
    manager = join(club, person(), managers)

    def exposed():
        return [(one["id"], [user["id"] for user in one["users"]]) for one in suspensions(owner, guild)["secrets"]]

    owner.patch(f"{path}/roles/{managers}", {"permissions": "0"})
    assert exposed() == [(hook["id"], [manager.id]), (plugin.id, [manager.id])]
    url = owner.post(f"{path}/webhooks/{hook['id']}/token")["url"]
    assert not posts(hook, owner.url) and posts(hook | {"token": url.split("/")[-1]}, owner.url)
    owner.post(f"{plugin.path}/address")
    assert exposed() == []
    for permissions, count in (1 << 29, 0), (0, 1), (1 << 29, 0), (0, 1):
        owner.patch(f"{path}/roles/{managers}", {"permissions": str(permissions)})
        assert len(exposed()) == count
    owner.delete(f"{path}/suspensions/secrets")
    assert exposed() == []


def test_it_resumes_when_the_reason_ends(cluster, club):
    moderator, owner, operator = Moderator(club), club.owner, Operator(cluster.nodes[0])
    held = f"{moderator.path}/members/{moderator.id}/roles/{moderator.role}"
    owner.delete(held)
    assert suspended(owner, club.guild) == {"bot": "permission", "webhook": "permission"}
    operator.patch(f"/admin/users/{moderator.id}", {"locked": True})
    owner.put(held)
    assert suspended(owner, club.guild) == dict.fromkeys(ALL, "locked")
    operator.patch(f"/admin/users/{moderator.id}", {"locked": False})
    assert moderator.working() == ALL
    # After a kick, only the owner brings it back.
    moderator.person = Client(owner.url, Client(owner.url).post("/auth/login", {
        "login": moderator.person.name, "password": moderator.person.password, "return_token": True})["token"])
    owner.delete(f"{moderator.path}/members/{moderator.id}")
    owner.invite(moderator.person, club.channel), owner.put(held)
    assert moderator.working() == () and suspended(owner, club.guild) == dict.fromkeys(ALL, "removed")


def test_an_undo_takes_back_only_its_own_ban(club, person):
    intruder = join(club, person(), role(club, ADMINISTRATOR))
    moderator, owner = Moderator(club), club.owner
    selection = since_now(intruder)
    moderator.ban(by=intruder)
    intruder.delete(f"/channels/{make(club, 'spare')}")
    undo(owner, club.guild, **selection)
    assert moderator.working() == ("invite", "template")
    moderator.person.post(f"/invites/{moderator.invite}", {})
    assert moderator.working() == ALL

    owner.delete(f"{moderator.path}/members/{moderator.id}")
    selection = since_now(intruder)
    moderator.ban(by=intruder)
    undo(owner, club.guild, **selection)
    assert moderator.working() == ()


def test_undoing_the_sponsor_deletes_what_is_suspended(club):
    selection = since_now(club.member)
    moderator = Moderator(club)
    moderator.ban()
    undo(club.owner, club.guild, **selection)
    assert suspended(club.owner, club.guild) == {"template": "banned"}
    assert not any(one["managed"] for one in club.owner.get(f"{moderator.path}/roles"))


def test_a_deleted_application_leaves_nothing_to_adopt(club):
    moderator = Moderator(club)
    moderator.ban()
    moderator.person.delete(f"/applications/{moderator.bot.id}")
    assert "bot" not in suspended(club.owner, club.guild) and not any(one["managed"] for one in club.owner.get(f"{moderator.path}/roles"))


@pytest.mark.parametrize("is_suspended", [False, True])
def test_the_owner_is_told_of_a_bot_that_goes_with_its_developer(cluster, club, is_suspended):
    developer, path = club.member, f"/guilds/{club.guild}"
    club.owner.put(f"{path}/members/{developer.id}/roles/{role(club, ADMINISTRATOR)}")
    name = developer.make_bot(club.guild).get("/users/@me")["username"]
    if is_suspended:
        developer.delete(f"/users/@me/guilds/{club.guild}")
    developer.post("/users/@me/delete", {"password": developer.password})
    assert sum(f"{name} in {club.owner.get(path)['name']}" in message for message in told(cluster, club)) == 1


def test_a_suspended_bot_returns_with_its_new_name(club):
    moderator, owner = Moderator(club), club.owner
    bot, name = moderator.bot.id, f"b{moderator.bot.id}"
    owner.delete(f"{moderator.path}/members/{moderator.id}/roles/{moderator.role}")
    moderator.person.patch(f"/applications/{bot}/bot", {"username": name})
    until(lambda: name in [one["name"] for one in suspensions(owner, club.guild)["items"]])
    session = owner.connect()
    owner.post(f"{moderator.path}/suspensions/bot/{bot}/adopt", {})
    assert session.expect("GUILD_MEMBER_ADD")["user"]["username"] == name


def test_following_again_takes_a_suspended_follower_over(club):
    moderator, owner = Moderator(club), club.owner
    followers, body = f"/channels/{make(club, 'news', type=5)}/followers", {"webhook_channel_id": club.channel}
    follower = moderator.person.post(followers, body)["webhook_id"]
    moderator.ban()
    assert owner.get(f"/webhooks/{follower}")["suspended"]
    assert owner.post(followers, body)["webhook_id"] == follower
    taken = owner.get(f"/webhooks/{follower}")
    assert "suspended" not in taken and taken["user"]["id"] == owner.id


def test_a_suspended_invite_shows_no_rules(club, person):
    moderator, stranger = Moderator(club), person()
    rules = f"{moderator.path}/member-verification"
    club.owner.patch(rules, {"enabled": True, "form_fields": [{"field_type": "TERMS", "label": "Rules", "values": ["Be kind"], "required": True}]})
    assert stranger.get(f"{rules}?invite_code={moderator.invite}")["form_fields"]
    moderator.ban()
    assert stranger.refusal("GET", f"{rules}?invite_code={moderator.invite}") == (403, 50001)


def test_a_moderator_sees_no_name_of_a_hidden_channel(club, person):
    hidden = make(club, "hidden", permission_overwrites=[{"id": club.guild, "type": 0, "deny": str(VIEW_CHANNEL)}])
    club.owner.post(f"/channels/{hidden}/webhooks", {"name": "Secret"})
    listed = join(club, person(), role(club, KICK)).get(f"/guilds/{club.guild}/sponsored?user_ids={club.owner.id}")
    assert [one for one in listed if one["type"] == "webhook"] == [{"type": "webhook", "name": None, "channel_id": None, "user_id": club.owner.id}]


def test_a_public_page_follows_its_invite(cluster, club):
    moderator, visitor = Moderator(club), Visitor(cluster.nodes[-1])
    news = make(club, "news", type=5)
    with public_pages(cluster.nodes[0]):
        code = moderator.person.post(f"/channels/{news}/invites", {"max_age": 0})["code"]
        moderator.person.put(f"/channels/{news}/publication", {"invite_code": code})
        until(lambda: code in visitor.get(f"/public/{news}").text)
        moderator.ban()
        until(lambda: code not in visitor.get(f"/public/{news}").text)
        new = adopt(club.owner, club.guild, "invite", code, new_token=True)["code"]
        until(lambda: new in visitor.get(f"/public/{news}").text)
    assert code not in [one["id"] for one in suspensions(club.owner, club.guild)["items"]]


@pytest.mark.long
def test_the_next_owner_of_the_guild_knows_the_sponsors(own_cluster):
    cluster = own_cluster(2)
    owner, member = (Client(cluster.nodes[1].url).register() for _ in range(2))
    guild, channel = guild_on(cluster.nodes[0], owner)
    club = SimpleNamespace(owner=owner, member=member, guild=guild, channel=channel)
    owner.invite(member, channel)
    moderator = Moderator(club)
    owner.patch(f"{moderator.path}/members/{member.id}", {"roles": []})
    cluster.nodes[0].end(signal.SIGKILL)
    until(lambda: owner.request("GET", moderator.path).is_success, 60)
    assert moderator.working() == ("invite", "template")
    owner.patch(f"{moderator.path}/members/{member.id}", {"roles": [moderator.role]})
    assert moderator.working() == ALL and moderator.bot.id in members(club)
    moderator.ban()
    assert moderator.working() == ()


def test_a_timeout_suspends_webhooks_and_bots_until_it_ends(cluster, club):
    moderator, owner = Moderator(club), club.owner
    own = next(one["id"] for one in owner.get(f"{moderator.path}/roles") if one["managed"])
    for id, bits in (own, MODERATE_MEMBERS), (moderator.role, MANAGE_GUILD | MANAGE_WEBHOOKS | MODERATE_MEMBERS):
        owner.patch(f"{moderator.path}/roles/{id}", {"permissions": str(bits)})

    def time_out(seconds):
        end = seconds and (datetime.now(UTC) + timedelta(seconds=seconds)).isoformat()
        owner.patch(f"{moderator.path}/members/{moderator.id}", {"communication_disabled_until": end})

    for lift in None, 2:
        assert moderator.working() == ALL
        time_out(3600)
        assert moderator.working() == ("invite", "template")
        assert {one["reason"] for one in suspensions(owner, club.guild)["items"]} == {"timeout"}
        said = told(cluster, club)  # Each of the test's nodes links to its own address.
        assert len(said) == len(set(said)) and "until a timeout ends" in said[0]
        time_out(lift)
        until(lambda: moderator.working() == ALL)

    time_out(3600)
    owner.post(f"{moderator.path}/suspensions/bot/{moderator.bot.id}/adopt", {})
    time_out(7200)
    assert moderator.working() == ("bot", "invite", "template")
    moderator.ban()
    assert "until a timeout ends" not in told(cluster, club)[0]
