"""Where a search looks, what its hits show, and whom `from:` finds."""
import contextlib
import signal
import subprocess
from concurrent.futures import ThreadPoolExecutor

import pytest
from harness.client import Client, until
from harness.conversations import begin, write
from harness.database import sql
from harness.search import found, search

ALL = "/users/@me"


def authors(who, text, **place):
    return [one["name"] for one in who.get(f"{ALL}/messages/authors", params={"query": text, **place})["authors"]]


@contextlib.contextmanager
def locked(cluster, table):
    with subprocess.Popen(["psql", "-XAtq", cluster.database], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as holder:
        print(f"BEGIN; LOCK {table}; SELECT 1;", file=holder.stdin, flush=True)
        holder.stdout.readline()
        yield


def test_one_search_covers_what_a_person_may_read(club, person):
    owner, member, third, stranger = club.owner, club.member, person(), person()
    own = member.post("/guilds", {"name": "Own"})["id"]
    adult = member.post(f"/guilds/{own}/channels", {"name": "adult", "nsfw": True})["id"]
    hidden = owner.post(f"/guilds/{club.guild}/channels", {"name": "staff", "permission_overwrites": [
        {"id": club.guild, "type": 0, "deny": str(1 << 10)}]})["id"]
    direct, (group, group_path) = owner.direct(member), begin(owner, member, third)
    request = write(stranger, member)["id"]
    for who, channel, text in [(owner, club.channel, "club"), (member, adult, "adult"), (owner, hidden, "staff"), (owner, direct, "direct"),
                               (owner, group, "group"), (stranger, request, "request"), (owner, owner.direct(third), "foreign")]:
        who.send(channel, f"otter {text}")

    def places(**filters):
        return [text.split()[1] for text in found(member, ALL, "otter", **filters)]

    until(lambda: sorted(places()) == ["adult", "club", "direct", "group"])
    for filters, wanted in [
        ({"dms": True}, "direct group"), ({"dms": False}, "adult club"), ({"guild_id": [club.guild, 1]}, "club"),
        ({"include_nsfw": False}, "club direct group"), ({"channel_id": [adult, hidden, request, 1]}, "adult request"),
        ({"exclude_channel_id": [direct, adult]}, "club group"), ({"exclude_author_id": owner.id}, "adult"), ({"channel_id": 1}, ""),
    ]:
        assert sorted(places(**filters)) == wanted.split(), filters
    assert found(stranger, ALL, "otter", channel_id=[direct, group, club.channel]) == found(stranger, ALL, "otter", guild_id=own) == []
    hits = search(member, ALL, "otter")["messages"]
    assert {hit["channel_id"]: hit.get("guild_id") for hit, in hits} == {club.channel: club.guild, adult: own, direct: None, group: None}

    # Closing and blocking take no history away. Leaving does.
    member.delete(f"/channels/{direct}")
    member.put(f"{ALL}/relationships/{owner.id}", {"type": 2})
    member.put(f"/channels/{request}/recipients/@me")
    owner.delete(f"{group_path}/recipients/{member.id}")
    owner.delete(f"/guilds/{club.guild}/members/{member.id}")
    assert sorted(places()) == ["adult", "direct", "request"]


def test_a_channel_with_its_threads_and_without_one(club):
    owner, member, place = club.owner, club.member, f"/guilds/{club.guild}"
    other = owner.post(f"{place}/channels", {"name": "other"})["id"]
    public, private = (owner.post(f"/channels/{club.channel}/threads", {"name": "Side", "type": kind})["id"] for kind in (11, 12))
    for channel, text in [(club.channel, "talk"), (other, f"other <@{member.id}>"), (public, "public"), (private, "private")]:
        owner.send(channel, f"otter {text}")
    for who, filters, wanted in [
        (member, {"channel_id": club.channel}, "talk"), (member, {"channel_id": club.channel, "include_threads": True}, "public talk"),
        (owner, {"channel_id": club.channel, "include_threads": True}, "private public talk"),
        (owner, {"exclude_channel_id": club.channel}, "other"), (owner, {"exclude_channel_id": [public, other]}, "private talk"),
        (member, {"channel_id": [public, private]}, "public"), (member, {"exclude_mentions": member.id}, "public talk"),
    ]:
        for route in place, ALL:
            assert sorted(text.split()[1] for text in found(who, route, "otter", **filters)) == wanted.split(), filters


def test_a_hit_is_the_message_as_its_channel_shows_it(club):
    owner, member, channel = club.owner, club.member, f"/channels/{club.channel}"
    first, gone = owner.send(club.channel, f"otter <@{member.id}>")["id"], owner.send(club.channel, "gone")["id"]
    for target in first, gone:
        member.send(club.channel, "otter", message_reference={"message_id": target})
    owner.delete(f"{channel}/messages/{gone}")
    thread = owner.post(f"{channel}/messages/{first}/threads", {"name": "Side"})["id"]
    poll = member.send(thread, "otter", poll={"question": {"text": "?"}, "answers": [{"poll_media": {"text": "yes"}}]})["id"]
    member.put(f"/channels/{thread}/polls/{poll}/answers/@me", {"answer_ids": ["1"]})
    for who, emoji in (owner, "🎉"), (member, "👍"), (owner, "👍"):
        who.put(f"{channel}/messages/{first}/reactions/{emoji}/@me")
    answer = search(member, f"/guilds/{club.guild}", "otter")
    assert [hit.get("thread_name") for hit, in answer["messages"]] == ["Side", None, None, "Side"]
    for hit, in answer["messages"]:
        shown = member.get(f"/channels/{hit['channel_id']}/messages/{hit['id']}")
        assert {key: hit[key] for key in hit.keys() - {"hit", "guild_id", "thread_name", "highlights"}} == shown
    assert answer["threads"] == [member.get(f"/channels/{thread}")]


def test_the_response_says_what_was_understood_and_where_it_matches(club):
    owner, channel = club.owner, f"/channels/{club.channel}"
    first = owner.post(f"{channel}/messages", data={"payload_json": '{"content": "🎉 Café", "embeds": [{"title": "a cafe"}]}'},
                       files={"files[0]": ("cafe.txt", b"1")})["id"]
    owner.post(f"{channel}/messages/{first}/threads", {"name": "Old cafe"})
    answer = search(club.member, f"/guilds/{club.guild}", 'cafe -"red tent"')
    assert answer["terms"] == [{"text": "cafe", "excluded": False, "quoted": False, "prefix": False},
                               {"text": "red tent", "excluded": True, "quoted": True, "prefix": False}]
    assert {one["field"]: one["ranges"] for one in answer["messages"][0][0]["highlights"]} == {
        "content": [[3, 7]], "attachments.0.filename": [[0, 4]], "embeds.0.title": [[2, 6]], "thread_name": [[4, 8]]}


def test_a_long_search_highlights_its_first_words(club):
    words = [f"{number:03}" for number in range(200)]
    club.owner.post(f"/channels/{club.channel}/messages", {"content": " ".join(words)})
    for content in " ".join(words), '"%s"' % " ".join(words):
        (hit,), = search(club.member, f"/guilds/{club.guild}", content)["messages"]
        assert hit["highlights"] == [{"field": "content", "ranges": [[start, start + 3] for start in range(0, 4 * 32, 4)]}]


def test_a_channel_of_every_guild_can_be_excluded(club):
    statuses = [club.member.request("GET", f"{ALL}/messages/search", params={"exclude_channel_id": list(range(1, count + 1))}).status_code
                for count in (500, 501)]
    assert statuses == [200, 400]


def test_authors_are_found_through_their_readable_messages(club, person):
    owner, member, place, banned, quiet = club.owner, club.member, f"/guilds/{club.guild}", person(), person()
    private = owner.post(f"/channels/{club.channel}/threads", {"name": "Staff", "type": 12})["id"]
    for who in banned, quiet:
        owner.invite(who, club.channel)
    owner.put(f"/channels/{private}/thread-members/{quiet.id}")
    banned.send(club.channel, "spam")
    quiet.send(private, "secret")
    owner.put(f"{place}/bans/{banned.id}", {})
    # The last one fills a page.
    for name, count, shown in [("Hook", 1, {}), ("Hook unused", 0, {}), ("Hook masked", 1, {"username": "Other"}), ("Hook old", 1, {}),
                               ("Hook busy", 25, {})]:
        hook = owner.post(f"/channels/{club.channel}/webhooks", {"name": name})
        for _ in range(count):
            owner.post(f"/webhooks/{hook['id']}/{hook['token']}?wait=true", {"content": "news", **shown})
    assert authors(member, "hook") == ["Hook", "Hook busy", "Hook old"]
    assert authors(member, banned.name[:-2].upper(), guild_id=club.guild) == [banned.name]
    assert authors(owner, quiet.name) == [quiet.name]
    assert authors(member, quiet.name) == authors(member, banned.name, dms=True) == authors(banned, "hook", guild_id=club.guild) == []
    for text in "", "x" * 101:
        assert member.refusal("GET", f"{ALL}/messages/authors?query={text}") == (400, 50035)


@pytest.mark.long
def test_a_guild_that_does_not_answer_is_named(own_cluster):
    cluster = own_cluster(1)
    [node] = cluster.nodes
    ada, bob = Client(node.url).register(), Client(node.url).register()
    guild = ada.post("/guilds", {"name": "Club"})["id"]
    ada.send(ada.post(f"/guilds/{guild}/channels", {"name": "talk"})["id"], "otter club")
    ada.send(ada.direct(bob), "otter direct")
    until(lambda: len(found(ada, ALL, "otter")) == 2)
    node.end(signal.SIGTERM)
    node.start()
    # The guild cannot be loaded without its emoji.
    with locked(cluster, "emojis"):
        answer = search(ada, ALL, "otter")
    assert (answer["unavailable_guilds"], [hit["content"] for hit, in answer["messages"]]) == ([guild], ["otter direct"])
    until(lambda: search(ada, ALL, "otter")["unavailable_guilds"] == [])


@pytest.mark.long
def test_access_that_ends_during_a_search_takes_its_hits(own_cluster):
    cluster = own_cluster(1)
    ada, bob, eve = (Client(cluster.nodes[0].url).register() for _ in range(3))
    guild = ada.post("/guilds", {"name": "Club"})["id"]
    channel = ada.post(f"/guilds/{guild}/channels", {"name": "talk"})["id"]
    ada.invite(bob, channel)
    group, group_path = begin(ada, bob, eve)
    for target, text in (channel, "otter club"), (group, "otter group"), (ada.direct(bob), "otter direct"):
        ada.send(target, text)
    until(lambda: len(found(bob, ALL, "otter")) == 3)
    with ThreadPoolExecutor() as pool, locked(cluster, "reaction_counts"):
        answer = pool.submit(search, Client(bob.url, bob.token), ALL, "otter")
        until(lambda: sql(cluster, "SELECT count(*) FROM pg_locks WHERE NOT granted AND relation = 'reaction_counts'::regclass") != "0")
        ada.delete(f"/guilds/{guild}/members/{bob.id}")
        ada.delete(f"{group_path}/recipients/{bob.id}")
    assert (answer.result()["total_results"], [hit["content"] for hit, in answer.result()["messages"]]) == (1, ["otter direct"])


@pytest.mark.long
def test_a_search_of_many_places_merges_the_pending_list(own_cluster):
    cluster = own_cluster(1)
    ada = Client(cluster.nodes[0].url).register()

    def write_in_new_guild(number):
        guild = ada.post("/guilds", {"name": f"Club {number}"})["id"]
        ada.send(ada.post(f"/guilds/{guild}/channels", {"name": "talk"})["id"], "otter")

    with ThreadPoolExecutor(4) as pool:
        list(pool.map(write_in_new_guild, range(129)))
    until(lambda: search(ada, ALL, "otter")["total_results"] == 129)
    assert sql(cluster, "SELECT gin_clean_pending_list('search_entries_terms')") == "0"
