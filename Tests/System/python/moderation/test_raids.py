"""What moderators need in a raid: the lockdown's event, searches of members and bans, and bans that remove reactions."""
import time
from concurrent.futures import ThreadPoolExecutor

from harness.errors import fields
from harness.guilds import join, make_channel, new_invite, role
from harness.machine import sql
from harness.permissions import BAN, MANAGE_GUILD
from harness.screening import QUESTIONS, RULES, answers, screen
from harness.watch import VIEW


def search(club, who=None, **query):
    page = (who or club.owner).get(f"/guilds/{club.guild}/members-search", params=query)
    return {one["member"]["user"]["id"]: one["source_invite_code"] for one in page["members"]}


def test_a_ban_removes_the_reactions_of_its_period(club, person, cluster):
    owner, raider, quiet = club.owner, join(club, person()), make_channel(club)
    thread = owner.post(f"/channels/{club.channel}/threads", {"name": "more", "type": 11})["id"]
    paths = [f"/channels/{place}/messages/{owner.send(place, 'Hello')['id']}" for place in (quiet, thread, club.channel)]
    raider.put(f"{paths[0]}/reactions/👍/@me")
    sql(cluster.database, f"UPDATE channel_log SET created_at = now() - interval '2 hours' WHERE channel_id = {quiet}")
    own = f"/channels/{club.channel}/messages/{raider.send(club.channel, 'spam')['id']}"
    for path in *paths, own:
        raider.put(f"{path}/reactions/🤡/@me")
        raider.put(f"{path}/reactions/❤️/@me")
    club.member.put(f"{paths[2]}/reactions/🤡/@me")
    raider.delete(f"{paths[2]}/reactions/❤️/@me")
    owner.patch(f"/channels/{thread}", {"archived": True})
    session = club.member.connect()

    owner.put(f"/guilds/{club.guild}/bans/{raider.id}", {"delete_message_seconds": 3600})
    left = [[(one["emoji"]["name"], one["count"]) for one in owner.get(path).get("reactions", [])] for path in paths]
    assert left == [[("👍", 1)], [], [("🤡", 1)]]
    removed = [session.expect("MESSAGE_REACTION_REMOVE", channel_id=quiet, user_id=raider.id) for _ in range(2)]
    assert {one["emoji"]["name"] for one in removed} == {"🤡", "❤️"}


def test_a_ban_removes_what_was_sent_during_its_commit(club, person, cluster):
    raider = join(club, person())
    raider.send(club.channel, "spam")
    sql(cluster.database, f"""
        CREATE FUNCTION slow_ban() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN PERFORM pg_sleep(1.5); RETURN NEW; END $$;
        CREATE TRIGGER slow_ban BEFORE INSERT ON bans FOR EACH ROW WHEN (NEW.user_id = {raider.id}) EXECUTE FUNCTION slow_ban()""")
    try:
        with ThreadPoolExecutor() as pool:
            ban = pool.submit(club.owner.put, f"/guilds/{club.guild}/bans/{raider.id}", {"delete_message_seconds": 3600})
            time.sleep(0.4)
            # On a slow machine it may come after the ban, and is refused.
            pool.submit(raider.send, club.channel, "spam")
            ban.result()
    finally:
        sql(cluster.database, "DROP FUNCTION slow_ban CASCADE")
    assert "spam" not in [one["content"] for one in club.owner.get(f"/channels/{club.channel}/messages")]


def test_members_are_sorted_and_filtered(club, person):
    owner, older, newer, code = club.owner, person(), person(), new_invite(club, max_uses=2)
    path, marked = f"/guilds/{club.guild}/members-search", role(club)
    for who in newer, older:
        who.post(f"/invites/{code}", {})
    joined = owner.patch(f"/guilds/{club.guild}/members/{older.id}", {"nick": "Çağla (Дмитрий)", "roles": [marked]})["joined_at"]
    owner.patch(f"/guilds/{club.guild}/members/{newer.id}", {"nick": "anna"})
    assert list(search(club)) == [older.id, newer.id, club.member.id, owner.id] == list(search(club, sort="oldest"))[::-1]
    assert list(search(club, sort="account")) == sorted(search(club), key=int, reverse=True)
    assert list(search(club, sort="name", invite=code).items()) == [(newer.id, code), (older.id, code)]
    assert list(search(club, sort="invite").items())[-1] == (owner.id, None)
    assert list(search(club, offset=1, limit=1)) == [newer.id] and owner.get(f"{path}?limit=1")["total_result_count"] == 4
    for query in {"query": "CAGLA (дм"}, {"query": older.id}, {"role_id": marked}, {"joined_after": joined}:
        assert list(search(club, **query)) == [older.id], query
    newer.patch("/users/@me", {"global_name": "100% Ünal_\\"})
    for text in "0% unal_\\", "% ", "_\\", "ANN":
        assert newer.id in (found := search(club, query=text)) and older.id not in found, text
    assert not search(club, query="1_0% ") and not search(club, query="100%al")
    # Only two or more characters use the index. Whoever matches by two names counts once.
    older.patch("/users/@me", {"global_name": "Дмитрий Жук"})
    for text in "д", "дм", "дми", "ж", "жу", "(", "(д":
        assert list(search(club, query=text)) == [older.id], text
        assert owner.get(path, params={"query": text})["total_result_count"] == 1, text
    by_name = list(search(club, sort="name"))
    assert [id for offset in range(4) for id in search(club, sort="name", offset=offset, limit=1)] == by_name
    assert len(by_name) == 4 and by_name.index(newer.id) < by_name.index(older.id)
    newer.patch("/users/@me", {"global_name": None})
    assert len(search(club, created_after="2020-01-01T00:00:00Z")) == 4 and not search(club, created_after="2070-01-01T00:00:00Z")
    for text in ".*", "\\", "[^", "%", "ﷺ" * 100, "🤡":
        assert not search(club, query=text)
    for name, value in {"query": "x" * 101, "sort": "age", "limit": 1001, "joined_after": "today"}.items():
        assert fields(owner, "GET", f"{path}?{name}={value}") == [name]


def test_a_member_s_invite_shows_to_those_who_may_list_it(club, person):
    owner, staff, new, applicant = club.owner, role(club, BAN), person(), person()
    moderator = join(club, person(), staff)
    hidden = make_channel(club, permission_overwrites=[{"id": club.guild, "type": 0, "deny": VIEW}])
    secret, code = owner.post(f"/channels/{hidden}/invites", {})["code"], new_invite(club)
    new.post(f"/invites/{secret}", {})
    screen(club, RULES, *QUESTIONS)
    applicant.post(f"/invites/{code}", {})
    request = applicant.put(f"/guilds/{club.guild}/requests/@me", answers())["id"]
    owner.patch(f"/guilds/{club.guild}/requests/{request}", {"action": "APPROVED"})
    assert search(club, limit=2) == {applicant.id: code, new.id: secret}
    assert set(search(club, moderator).values()) == {None}
    assert moderator.refusal("GET", f"/guilds/{club.guild}/members-search?invite={code}") == (403, 50013)
    owner.patch(f"/guilds/{club.guild}/roles/{staff}", {"permissions": str(MANAGE_GUILD)})
    assert search(club, moderator, limit=2) == {applicant.id: code, new.id: None}


def test_those_who_have_left_are_found_until_they_are_banned(club, person):
    gone, back = join(club, person()), join(club, person())
    for who in gone, back:
        who.delete(f"/users/@me/guilds/{club.guild}")
    join(club, back)
    page = club.owner.get(f"/guilds/{club.guild}/members-search?include_left=true&limit=2")
    assert [(one["member"]["user"]["id"], "left_at" in one) for one in page["members"]] == [(back.id, False), (gone.id, True)]
    assert page["total_result_count"] == 4 and gone.id not in search(club)
    assert list(search(club, include_left=True, sort="name", query=gone.name)) == [gone.id]
    club.owner.put(f"/guilds/{club.guild}/bans/{gone.id}", {})
    assert gone.id not in search(club, include_left=True)


def test_bans_are_searched(club, person):
    first, second = person(), club.member
    first.patch("/users/@me", {"global_name": "Jürgen"})
    for who, reason in (first, "Adverts"), (second, "The raid"):
        club.owner.put(f"/guilds/{club.guild}/bans/{who.id}", {}, headers={"X-Audit-Log-Reason": reason})

    def found(**query):
        return [one["user"]["id"] for one in club.owner.get(f"/guilds/{club.guild}/bans/search", params=query)]

    assert found() == [second.id, first.id]
    assert found(query="JÜRG") == found(query="advert") == found(query=first.id) == found(offset=1) == [first.id]


def test_moderators_hear_of_a_lockdown(club, person):
    session, code = join(club, person(), role(club, BAN)).connect(watch=[]), new_invite(club)
    begun = club.owner.put(f"/guilds/{club.guild}/lockdown")
    assert session.expect("GUILD_SAFETY_UPDATE") == {**begun, "guild_id": club.guild}
    assert person().refusal("POST", f"/invites/{code}", {}) == (403, 40069)
    club.owner.delete(f"/guilds/{club.guild}/lockdown")
    assert session.expect("GUILD_SAFETY_UPDATE")["lockdown_from"] is None


def test_the_moderators_routes_refuse_plain_blocked_kicked_and_banned_members(club, person):
    owner, guild = club.owner, f"/guilds/{club.guild}"
    blocked, kicked, banned = (join(club, person()) for _ in range(3))
    admin = owner.post(f"{guild}/roles", {"permissions": "8"})["id"]
    requests = [
        ("get", f"{guild}/members-search"), ("get", f"{guild}/bans/search"),
        ("get", f"/channels/{club.channel}/members/{owner.id}/permissions"), ("post", f"{guild}/permissions/view-as", {}),
        ("post", f"{guild}/permissions/preview", {"channel": {"id": club.channel, "permission_overwrites": []}}),
    ]
    for who in kicked, banned:
        owner.put(f"{guild}/members/{who.id}/roles/{admin}")
        for method, *request in requests:
            getattr(who, method)(*request)
    owner.put(f"/users/@me/relationships/{blocked.id}", {"type": 2})
    owner.delete(f"{guild}/members/{kicked.id}")
    owner.put(f"{guild}/bans/{banned.id}", {})
    for who, code in (club.member, 50013), (blocked, 50013), (kicked, 50001), (banned, 50001):
        assert [who.refusal(method.upper(), *request) for method, *request in requests] == [(403, code)] * 5
