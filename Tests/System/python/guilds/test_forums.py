"""Forums: settings, posts, lists, answers, webhooks, discord.py, export and import, and a node's death."""
import asyncio
import io
import json
import signal
import time
from concurrent.futures import ThreadPoolExecutor

import discord
import httpx
import pytest
from harness.client import Client, until
from harness.machine import sql
from harness.moving import bring, flux
from harness.operating import admin
from harness.permissions import MANAGE_THREADS, SEND_IN_THREADS
from harness.pictures import PNG
from harness.threads import ids, listen
from harness.undo import since_now, undo
from mocks.discord_export import author, channel, message, snowflake, write

REQUIRE_TAG, PINNED = 1 << 4, 1 << 1
TAGS = [{"name": "Bug", "emoji_name": "🐛"}, {"name": "Idea"}, {"name": "Confirmed", "moderated": True}]


def make_forum(owner, guild, **more):
    return owner.post(f"/guilds/{guild}/channels", {"name": "help", "type": 15, "available_tags": TAGS, **more})


@pytest.fixture
def help_(club):
    """The club with a `forum`, whose tags are `bug`, `idea` and the moderated `confirmed`."""
    forum = make_forum(club.owner, club.guild)
    club.forum, club.threads = forum["id"], f"/channels/{forum['id']}/threads"
    club.bug, club.idea, club.confirmed = (tag["id"] for tag in forum["available_tags"])
    return club


def body(name="No sound", text="Since Monday", **more):
    return {"name": name, "message": {"content": text}, **more}


def post(person, forum, *words, **more):
    return person.post(f"/channels/{forum}/threads", body(*words, **more))["id"]


def listed(person, forum, query=""):
    return ids(person.get(f"/channels/{forum}/threads/search?{query}"))


def refused_fields(person, method, path, sent=None):
    answer = person.request(method, path, sent).json()
    assert answer["code"] == 50035, answer
    return answer["errors"]


def test_a_forums_settings(help_):
    owner, path = help_.owner, f"/channels/{help_.forum}"
    settings = {"topic": "g" * 4096, "flags": REQUIRE_TAG, "default_sort_order": 1, "default_forum_layout": 2,
                "default_tag_setting": "match_all", "default_reaction_emoji": {"emoji_id": None, "emoji_name": "👍"}}
    assert owner.patch(path, settings).items() >= settings.items()
    tagged = post(help_.member, help_.forum, applied_tags=[help_.bug, help_.idea])
    tags = owner.patch(path, {"available_tags": [{"id": help_.idea, "name": "Wish"}, {"name": "New"}]})["available_tags"]
    assert tags[0] == {"id": help_.idea, "name": "Wish", "moderated": False, "emoji_id": None, "emoji_name": None}
    assert owner.get(f"/channels/{tagged}")["applied_tags"] == owner.get(f"{path}/threads/search")["threads"][0]["applied_tags"] == [help_.idea]
    assert help_.member.get(path).items() >= {**settings, "last_message_id": tagged}.items()

    assert help_.member.refusal("PATCH", path, {"available_tags": []}) == (403, 50013)
    assert owner.refusal("PATCH", path, {"available_tags": [{"name": "A"}, {"name": "A"}]}) == (400, 40061)
    assert owner.refusal("PATCH", path, {"available_tags": []}) == (400, 40066)
    for field, value in ("available_tags", [{"name": str(n)} for n in range(21)]), ("available_tags", [{"name": "A", "emoji_name": "word"}]), \
            ("default_reaction_emoji", {"emoji_id": "5"}), ("topic", "g" * 4097), ("default_tag_setting", "some"):
        assert field in refused_fields(owner, "PATCH", path, {field: value})
    assert owner.refusal("POST", f"{path}/messages", {"content": "Hello"}) == (403, 50024)


@pytest.mark.quick
def test_a_post_comes_with_its_first_message(help_):
    owner, member = help_.owner, help_.member
    gateway, _ = listen(owner, help_.guild)
    sent = {"name": "No sound", "applied_tags": [help_.bug],
            "message": {"content": f"<@{owner.id}> look", "nonce": "1", "enforce_nonce": True, "attachments": [{"id": 0, "description": "Dot"}]}}
    made = member.post(help_.threads, data={"payload_json": json.dumps(sent)}, files={"files[0]": ("dot.png", PNG)})
    first = made["message"]
    assert (made["type"], made["applied_tags"], made["message_count"], made["member"]["user_id"]) == (11, [help_.bug], 0, member.id)
    assert (first["id"], first["channel_id"], first["attachments"][0]["description"]) == (made["id"], made["id"], "Dot")
    assert httpx.get(first["attachments"][0]["url"], trust_env=False).is_success
    gateway.expect("MESSAGE_CREATE", id=made["id"], channel_id=made["id"])
    assert [event["d"]["newly_created"] for event in gateway.passed if event["t"] == "THREAD_CREATE"] == [True]
    gateway.expect("THREAD_MEMBERS_UPDATE", member_count=2)
    assert member.post(help_.threads, sent)["message"] == first
    assert listed(owner, help_.forum) == [made["id"]]

    reply = owner.send(made["id"], "Which device?")
    assert [one["id"] for one in owner.get(f"/channels/{made['id']}/messages")] == [reply["id"], made["id"]]
    assert member.refusal("DELETE", f"/channels/{made['id']}") == (403, 50013)
    member.delete(f"/channels/{made['id']}/messages/{made['id']}")
    page = owner.get(f"{help_.threads}/search")
    assert (page["first_messages"], page["threads"][0]["message_count"], owner.get(f"/channels/{made['id']}")["message_count"]) == ([], 1, 1)
    member.delete(f"/channels/{post(member, help_.forum)}")
    assert listed(owner, help_.forum) == [made["id"]]


def test_a_refused_post_leaves_nothing(help_):
    owner, member = help_.owner, help_.member
    owner.post(f"/guilds/{help_.guild}/auto-moderation/rules", {"name": "r", "event_type": 1, "trigger_type": 1, "enabled": True,
               "actions": [{"type": 1}], "trigger_metadata": {"keyword_filter": ["lottery"]}})
    for sent, refusal in (body("lottery"), (400, 200001)), (body(text="lottery"), (400, 200000)), (body(text=""), (400, 50006)), \
            (body(applied_tags=[help_.confirmed]), (403, 50013)):
        assert member.refusal("POST", help_.threads, sent) == refusal
    for sent, field in ({"name": "A"}, "message"), (body("n" * 101), "name"), (body(applied_tags=["5"]), "applied_tags"):
        assert field in refused_fields(member, "POST", help_.threads, sent)
    assert "content" in refused_fields(member, "POST", help_.threads, body(text="t" * 5000))["message"]
    owner.patch(f"/channels/{help_.forum}", {"flags": REQUIRE_TAG, "rate_limit_per_user": 600, "default_thread_rate_limit_per_user": 30})
    assert member.refusal("POST", help_.threads, body()) == (400, 40067)
    assert listed(owner, help_.forum) == []

    made = member.post(help_.threads, body(applied_tags=[help_.bug]))
    assert made["rate_limit_per_user"] == 30
    assert member.refusal("PATCH", f"/channels/{made['id']}", {"name": "lottery"}) == (400, 200001)
    member.delete(f"/channels/{made['id']}")
    assert member.refusal("POST", help_.threads, body(applied_tags=[help_.bug]))[0] == 429


def test_lists(help_):
    owner, member, forum = help_.owner, help_.member, help_.forum
    a, b, c, d = (post(member, forum, applied_tags=tags) for tags in ([help_.bug], [help_.idea], [help_.bug, help_.idea], []))
    owner.send(a, "First")
    owner.put(f"/channels/{b}/answer", {"message_id": (last := owner.send(b, "Second")["id"])})
    owner.patch(f"/channels/{c}", {"archived": True})
    owner.put(f"/channels/{d}/messages/{d}/reactions/👍/@me")
    until(lambda: listed(owner, forum, "following=true") == [b, a])
    for query, expected in {
        "": [b, a, d, c], "sort_order=asc": [c, d, a, b], "sort_by=creation_time": [d, c, b, a], "sort_by=archive_time": [c],
        f"tag={help_.bug}&tag={help_.idea}": [b, a, c], f"tag={help_.bug},{help_.idea}&tag_setting=match_all": [c],
        "answered=true": [b], "answered=false": [a, d, c], "archived=false": [b, a, d], "following=false": [d, c],
        "limit=2&offset=1": [a, d], f"before={last}": [a, d, c], f"min_id={a}&max_id={d}": [b, c],
    }.items():
        assert listed(owner, forum, query) == expected, query
    page = owner.get(f"{help_.threads}/search?limit=3")
    assert (page["has_more"], page["total_results"], [one["id"] for one in page["members"]]) == (True, 4, [b, a])
    assert [(one["id"], one.get("reactions", [{}])[0].get("me")) for one in page["first_messages"]] == [(b, None), (a, None), (d, True)]
    assert ids(owner.get(f"{help_.threads}/archived/public")) == [c]
    for query in "limit=26", "tag=x", "sort_by=size", "name=" + "n" * 101:
        assert query.split("=")[0] in refused_fields(owner, "GET", f"{help_.threads}/search?{query}")

    assert member.refusal("PATCH", f"/channels/{d}", {"flags": PINNED}) == (403, 50013)
    assert not owner.patch(f"/channels/{c}", {"flags": PINNED})["thread_metadata"]["archived"]
    assert listed(member, forum) == [c, b, a, d]
    assert member.refusal("PATCH", f"/channels/{c}", {"archived": True}) == (403, 50013)
    for one in a, b, d, post(owner, forum):
        owner.patch(f"/channels/{one}", {"flags": PINNED})
    assert owner.refusal("PATCH", f"/channels/{post(owner, forum)}", {"flags": PINNED}) == (400, 30047)
    assert owner.patch(f"/channels/{c}", {"archived": True})["flags"] == 0


def test_search_and_similar_posts(help_):
    member, forum = help_.member, help_.forum
    sound = post(member, forum, "No sound after the update", "My speakers are silent")
    camera = post(member, forum, "Camera is black", "The sound works")
    post(member, forum, "How do I change the theme", "It is too bright")
    post(member, make_forum(help_.owner, help_.guild)["id"], "No sound after the update")
    reply = member.send(camera, "Remove the lens cap")["id"]
    for words, expected in {"sound": [sound, camera], "speaker update": [sound], "sound -camera": [sound], "cam*": [camera], "!?": []}.items():
        assert listed(member, forum, f"name={words}") == expected, words
    for title, expected in {"Updated, and now the sounds are gone": [sound], "How do I do the": [], "black": [camera]}.items():
        assert ids(member.get(f"{help_.threads}/similar", params={"name": title})) == expected, title
    member.patch(f"/channels/{sound}", {"name": "Quiet"})
    member.patch(f"/channels/{camera}/messages/{camera}", {"content": "The rest works"})
    assert (listed(member, forum, "name=sound"), listed(member, forum, "name=quiet")) == ([], [sound])
    hits = member.get(f"/guilds/{help_.guild}/messages/search?content=lens&channel_id={forum}")
    assert ([hit[0]["id"] for hit in hits["messages"]], ids(hits)) == ([reply], [camera])


def test_an_answered_post_leads_its_twins(help_):
    answered, *_ = (post(help_.member, help_.forum, "The stove smokes") for _ in range(7))
    help_.member.put(f"/channels/{answered}/answer", {"message_id": help_.owner.send(answered, "Open the flue")["id"]})
    assert ids(help_.owner.get(f"{help_.threads}/similar", params={"name": "Stove smokes"}))[0] == answered


def test_the_answer_and_the_lock(help_):
    owner, member = help_.owner, help_.member
    question, other = post(member, help_.forum), post(owner, help_.forum)
    gateway, _ = listen(member, help_.guild)
    path, replies = f"/channels/{question}", [owner.send(question, text)["id"] for text in ("Restart", "Reinstall", "Wait")]
    assert member.put(f"{path}/answer", {"message_id": replies[0]})["answer_id"] == replies[0]
    gateway.expect("THREAD_UPDATE", id=question, answer_id=replies[0])
    assert "message_id" in refused_fields(member, "PUT", f"{path}/answer", {"message_id": question})
    assert member.refusal("PUT", f"{path}/answer", {"message_id": other}) == (404, 10008)
    assert member.refusal("PUT", f"/channels/{other}/answer", {"message_id": member.send(other, "Me")["id"]}) == (403, 50013)
    owner.delete(f"{path}/messages/{replies[0]}")
    assert listed(member, help_.forum, "answered=true") == []
    gateway.expect("THREAD_UPDATE", id=question, answer_id=None)

    owner.put(f"{path}/answer", {"message_id": replies[1]})
    owner.patch(path, {"locked": True, "applied_tags": [help_.confirmed]})
    for request in ("DELETE", f"{path}/answer"), ("POST", f"{path}/messages", {"content": "But"}), ("PATCH", path, {"applied_tags": []}):
        assert member.refusal(*request) == (403, 160005)
    owner.post(f"{path}/messages/bulk-delete", {"messages": replies[1:]})
    until(lambda: member.get(path)["answer_id"] is None)
    owner.patch(path, {"locked": False})
    assert member.refusal("PATCH", path, {"applied_tags": []}) == (403, 50013)


def test_a_state_follows_the_last_writer(help_):
    owner, member = help_.owner, help_.member
    question = post(member, help_.forum)
    gateway, _ = listen(member, help_.guild)
    path = f"/channels/{question}"

    def becomes(state):
        gateway.expect("POST_STATE_UPDATE", id=question, state=state)
        assert member.get(path)["state"] == state
        shown, = member.connect(lazy_members=True).ready["guilds"]
        assert [one["state"] for one in shown["threads"]] == [state]
        assert listed(member, help_.forum, f"state={state}") == [question]
        assert {name: count for name, count in member.get(f"{help_.threads}/counts").items() if count} == {state: 1}

    hook = owner.post(f"/channels/{help_.forum}/webhooks", {"name": "Greeter"})
    owner.post(f"/webhooks/{hook['id']}/{hook['token']}?thread_id={question}&wait=true", {"content": "Welcome"})
    assert listed(member, help_.forum, "state=needs_reply") == [question] and member.get(path)["state"] == "needs_reply"
    owner.send(question, "Which version?")
    becomes("waiting")
    bump = member.send(question, "bump")["id"]
    becomes("needs_reply")
    member.delete(f"{path}/messages/{bump}")
    becomes("waiting")

    assert owner.patch(path, {"archived": True, "closed": False})["state"] == "waiting"
    assert listed(member, help_.forum, "state=needs_reply,waiting") == [question]
    assert owner.patch(path, {"archived": True})["state"] == "closed"
    assert listed(member, help_.forum, "state=needs_reply,waiting") == []
    member.send(question, "It is still broken")
    becomes("needs_reply")
    assert "state" in refused_fields(member, "GET", f"{help_.threads}/search?state=open")


def test_counts_follow_the_tags_and_leave_out_pinned_posts(help_):
    owner, member = help_.owner, help_.member
    bug, both = (post(member, help_.forum, applied_tags=tags) for tags in ([help_.bug], [help_.bug, help_.idea]))
    owner.patch(f"/channels/{post(owner, help_.forum, 'Read this first')}", {"flags": PINNED})
    tags = f"tag={help_.bug},{help_.idea}"
    for query, wanted in ("", [both, bug]), (tags, [both, bug]), (f"{tags}&tag_setting=match_all", [both]):
        assert listed(member, help_.forum, f"state=needs_reply&{query}") == wanted
        assert member.get(f"{help_.threads}/counts?{query}")["needs_reply"] == len(wanted)


def test_an_undo_and_a_restore_bring_states_back(help_):
    owner, member = help_.owner, help_.member
    posts = closed, idle, duplicate, reopened, deleted, emptied = [post(owner, help_.forum) for _ in range(6)]
    replies = {one: member.send(one, "Which version?")["id"] for one in (idle, emptied)}
    owner.patch(f"/channels/{idle}", {"archived": True, "closed": False})
    owner.patch(f"/channels/{reopened}", {"archived": True})
    owner.patch(f"/channels/{deleted}", {"archived": True, "duplicate_of": closed})
    role = owner.post(f"/guilds/{help_.guild}/roles", {"permissions": str(MANAGE_THREADS)})["id"]
    owner.put(f"/guilds/{help_.guild}/members/{member.id}/roles/{role}")

    def states():
        read = [owner.get(f"/channels/{one}")["state"] for one in posts]
        return [state if one in listed(owner, help_.forum, f"state={state}") else None for one, state in zip(posts, read)]

    before = ["needs_reply", "waiting", "needs_reply", "closed", "duplicate", "waiting"]
    assert states() == before
    selection = since_now(member)
    for one, change in (closed, {"archived": True}), (idle, {"closed": True}), (duplicate, {"duplicate_of": idle}), (reopened, {"archived": False}):
        member.patch(f"/channels/{one}", change)
    assert states()[:4] == ["closed", "closed", "duplicate", "needs_reply"]
    member.delete(f"/channels/{deleted}")
    undo(owner, help_.guild, **selection)
    assert states() == before

    gateway, _ = listen(owner, help_.guild)
    selection = since_now(owner)
    owner.delete(f"/channels/{emptied}/messages/{replies[emptied]}")
    gateway.expect("POST_STATE_UPDATE", id=emptied, state="needs_reply")
    undo(owner, help_.guild, **selection)
    gateway.expect("POST_STATE_UPDATE", id=emptied, state="waiting")
    assert states() == before


def test_a_duplicate_names_a_post_that_its_closer_may_read(help_):
    owner, member = help_.owner, help_.member
    hidden = make_forum(owner, help_.guild, permission_overwrites=[{"id": help_.guild, "type": 0, "deny": str(1 << 10)}])["id"]
    original, question = post(owner, hidden), post(member, help_.forum)
    path = f"/channels/{question}"
    owner.patch(f"/channels/{original}", {"archived": True})
    for wrong in original, question, help_.forum:
        assert "duplicate_of" in refused_fields(member, "PATCH", path, {"duplicate_of": wrong})
    assert owner.patch(path, {"archived": True, "duplicate_of": original})["state"] == "duplicate"
    assert "duplicate_of" in refused_fields(owner, "PATCH", f"/channels/{original}", {"duplicate_of": question})
    member.send(question, "Thanks")
    assert listed(member, help_.forum, "state=duplicate") == [question]
    assert owner.patch(path, {"parent_id": make_forum(owner, help_.guild)["id"]})["duplicate_of"] == original
    assert member.patch(path, {"duplicate_of": None})["state"] == "needs_reply"


def test_an_archived_post_is_loaded_for_its_use(help_, cluster):
    owner, member = help_.owner, help_.member
    read, reopened, left = (post(member, help_.forum, text=f"<@{member.id}> walrus") for _ in range(3))
    for one in read, reopened, left:
        member.patch(f"/channels/{one}", {"archived": True})

    def unloaded():
        return set(sql(cluster.database, f"SELECT id FROM channels WHERE parent_id = {help_.forum} AND is_unloaded").split())

    until(lambda: unloaded() == {read, reopened, left})
    owner.post(f"/channels/{left}/messages/{left}/ack", {})
    gateway, active = listen(owner, help_.guild)
    assert active == [] and left in str(gateway.ready["read_state"])
    until(lambda: owner.get(f"/guilds/{help_.guild}/messages/search?content=walrus")["total_results"] == 3)
    assert owner.get(f"/guilds/{help_.guild}/messages/search?content=walrus&channel_id={left}")["total_results"] == 1
    owner.put(f"/channels/{read}/thread-members/@me")
    owner.put(f"/channels/{read}/messages/{read}/reactions/👍/@me")
    gateway.expect("MESSAGE_REACTION_ADD", channel_id=read)
    assert member.patch(f"/channels/{read}", {"applied_tags": [help_.bug]})["thread_metadata"]["archived"]
    owner.send(reopened, "Still?")
    assert (unloaded(), listen(owner, help_.guild)[1]) == ({left}, [reopened])

    owner.put(f"/guilds/{help_.guild}/bans/{member.id}", {"delete_message_seconds": 3600})
    page = owner.get(f"{help_.threads}/search?sort_by=creation_time")
    assert (ids(page), page["first_messages"]) == ([reopened], [])
    assert page["threads"][0]["name"] == "[deleted]"
    owner.delete(f"/channels/{help_.forum}")
    assert owner.refusal("GET", f"/channels/{reopened}") == (404, 10003)


def test_cleaning_a_person_s_messages_removes_their_titles(cluster, help_):
    owner, member = help_.owner, help_.member
    active, archived, other = post(member, help_.forum, "Walrus"), post(member, help_.forum, "Walrus"), post(owner, help_.forum)
    member.send(other, "Mine too")
    owner.patch(f"/channels/{archived}", {"archived": True, "locked": True})
    gateway, _ = listen(owner, help_.guild)
    time.sleep(1.1)
    admin(cluster.nodes[0], "message", "clean", "--user", member.id, "--older-than", "1s", "--yes")
    assert gateway.expect("THREAD_UPDATE", id=active)["name"] == "[deleted]"
    names = {one["id"]: one["name"] for one in owner.get(f"{help_.threads}/search")["threads"]}
    assert names == {active: "[deleted]", archived: "[deleted]", other: "No sound"}
    assert "Walrus" not in str(owner.get(f"/guilds/{help_.guild}/audit-logs"))


def test_authors_manage_their_posts_where_nobody_may_reply(help_):
    owner, member = help_.owner, help_.member
    owner.put(f"/channels/{help_.forum}/permissions/{help_.guild}", {"type": 0, "deny": str(SEND_IN_THREADS)})
    path = f"/channels/{post(member, help_.forum)}"
    assert member.refusal("POST", f"{path}/messages", {"content": "More"}) == (403, 50013)
    assert member.patch(path, {"applied_tags": [help_.idea]})["applied_tags"] == [help_.idea]
    member.delete(path)


def test_webhooks(help_):
    hook = help_.owner.post(f"/channels/{help_.forum}/webhooks", {"name": "CI"})
    anyone, path = Client(help_.member.url), f"/webhooks/{hook['id']}/{hook['token']}?wait=true"
    sent = {"content": "@everyone red", "thread_name": "Build 7", "applied_tags": [help_.bug], "username": "Robot"}
    first = anyone.post(path, data={"payload_json": json.dumps(sent)}, files={"files[0]": ("log.txt", b"failed")})
    assert (first["channel_id"], first["author"]["username"], first["mention_everyone"]) == (first["id"], "Robot", False)
    assert httpx.get(first["attachments"][0]["url"], trust_env=False).content == b"failed"
    anyone.post(f"{path}&thread_id={first['id']}", {"content": "green"})
    shown = help_.member.get(f"/channels/{first['id']}")
    assert (shown["name"], shown["applied_tags"], shown["owner_id"], shown["message_count"]) == ("Build 7", [help_.bug], hook["id"], 1)
    assert anyone.refusal("POST", path, {"content": "red"}) == (400, 220001)
    assert anyone.refusal("POST", path, {**sent, "applied_tags": [help_.confirmed]}) == (403, 50013)


def test_discord_py(club, monkeypatch):
    token = club.owner.make_bot(club.guild).token.removeprefix("Bot ")
    monkeypatch.setattr(discord.http.Route, "BASE", f"{club.owner.url}/api/v10")

    async def run():
        async with discord.Client(intents=discord.Intents.none()) as bot:
            await bot.login(token)
            guild = await bot.fetch_guild(int(club.guild))
            forum = await guild.create_forum("help", topic="Be kind", available_tags=[discord.ForumTag(name="Bug", emoji="🐛")],
                                             default_reaction_emoji="👍", default_layout=discord.ForumLayoutType.gallery_view)
            idea = await forum.create_tag(name="Idea", moderated=True)
            forum = await (await bot.fetch_channel(forum.id)).edit(require_tag=True, default_sort_order=discord.ForumOrderType.creation_date)
            assert ([tag.name for tag in forum.available_tags], forum.flags.require_tag) == (["Bug", "Idea"], True)
            thread, first = await forum.create_thread(name="Dark", content="Please", applied_tags=[idea], file=discord.File(io.BytesIO(PNG), "a.png"))
            assert (first.id, first.attachments[0].filename, (await thread.fetch_message(thread.id)).content) == (thread.id, "a.png", "Please")
            assert (await thread.edit(pinned=True, applied_tags=forum.available_tags)).flags.pinned
            await thread.edit(archived=True)
            assert [one.id async for one in forum.archived_threads()] == [thread.id]
            hook = await forum.create_webhook(name="CI")
            assert (await hook.send("red", thread_name="Build", applied_tags=forum.available_tags[:1], wait=True)).content == "red"
            changes = [entry.after async for entry in guild.audit_logs(action=discord.AuditLogAction.channel_create, limit=1)]
            assert [tag.name for tag in changes[0].available_tags] == ["Bug"]
            assert (await guild.create_forum("pictures", media=True)).is_media()

    asyncio.run(run())


@pytest.mark.long
def test_a_full_forum_archives_its_quietest_post(help_):
    member = help_.member
    pinned, revived, quiet = (post(member, help_.forum) for _ in range(3))
    help_.owner.patch(f"/channels/{pinned}", {"flags": PINNED})
    member.send(revived, "Anybody?")
    for _ in range(249):
        post(member, help_.forum)
    assert (listed(member, help_.forum, "archived=true"), len(listen(member, help_.guild)[1])) == ([quiet], 251)
    member.send(quiet, "Again")
    assert listed(member, help_.forum, "archived=true") == [revived]
    member.post(f"/channels/{help_.channel}/threads", {"name": "A thread has its own quota"})


@pytest.mark.long
def test_import_from_discord_and_export(own_cluster, tmp_path):
    here, there = own_cluster(1), own_cluster(1)
    owner, heir = (Client(one.nodes[0].url).register() for one in (here, there))
    guild, forum, talk, ada = snowflake(), snowflake(), snowflake(), author("ada")
    for second, parent in (1, forum), (5, forum), (9, talk):
        first = message(second, ada, "Since Monday")
        thread = channel(f"t{second}", id=first["id"] if parent == forum else snowflake(8), type="GuildPublicThread", categoryId=parent, category="c")
        write(tmp_path / "old" / f"{second}.json", guild, thread, [first, message(second + 1, ada, "Restart")])
    bring(here, tmp_path / "old", owner)
    assert [owner.get(f"/channels/{one}")["type"] for one in (forum, talk)] == [15, 0]
    page = owner.get(f"/channels/{forum}/threads/search")
    assert [(one["name"], one["message_count"], one["owner_id"]) for one in page["threads"]] == [("t5", 1, ada["id"]), ("t1", 1, ada["id"])]
    assert [one["content"] for one in page["first_messages"]] == ["Since Monday"] * 2
    until(lambda: listed(owner, forum, "name=monday") == ids(page))

    tags = owner.patch(f"/channels/{forum}", {"available_tags": TAGS, "topic": "g" * 2000, "flags": REQUIRE_TAG})["available_tags"]
    new = post(owner, forum, applied_tags=[tags[2]["id"]])
    owner.patch(f"/channels/{new}", {"flags": PINNED, "locked": True})
    owner.put(f"/channels/{new}/answer", {"message_id": owner.send(new, "Restart")["id"]})
    assert [one["state"] for one in page["threads"]] == ["closed"] * 2
    owner.patch(f"/channels/{ids(page)[0]}", {"duplicate_of": new})
    owner.send(ids(page)[1], "Still?")
    owner.patch(f"/channels/{ids(page)[1]}", {"archived": True, "closed": False})
    flux(here, "export", "guild", guild, "--out", tmp_path / "new")
    bring(there, tmp_path / "new", heir)

    def shown(person):
        keys = "id", "name", "applied_tags", "flags", "answer_id", "state", "duplicate_of", "message_count", "last_message_id", "thread_metadata"
        posts = person.get(f"/channels/{forum}/threads/search")["threads"]
        return person.get(f"/channels/{forum}"), [[one[key] for key in keys] for one in posts]

    assert shown(heir) == shown(owner)
    assert heir.get(f"/channels/{forum}/threads/counts") == {"needs_reply": 0, "waiting": 1, "answered": 1, "duplicate": 1, "closed": 0}

    later = post(owner, forum, applied_tags=[tags[0]["id"]])
    answer = owner.put(f"/channels/{later}/answer", {"message_id": owner.send(later, "Reinstall")["id"]})["answer_id"]
    flux(here, "export", "guild", guild, "--out", tmp_path / "later")
    bring(there, tmp_path / "later", heir)
    assert heir.get(f"/channels/{later}")["answer_id"] == answer and later in listed(heir, forum, "state=answered")


@pytest.mark.long
def test_posts_stay_whole_and_single_when_their_node_dies(own_cluster):
    cluster = own_cluster(3)
    owner = Client(cluster.nodes[0].url).register()
    # Enough guilds that the dying node owns some.
    forums = [make_forum(owner, owner.post("/guilds", {"name": "Club"})["id"])["id"] for _ in range(12)]
    closed = [post(owner, forum) for forum in forums]
    for one in closed:
        owner.put(f"/channels/{one}/answer", {"message_id": owner.send(one, "Restart")["id"]})
        owner.patch(f"/channels/{one}", {"archived": True})

    def shown():
        """Without the epoch, which is that of the owner."""
        return [{**owner.get(f"/channels/{one}"), "epoch": None} for one in closed]

    before = shown()

    def write_posts(forum):
        made = []
        for number in range(20):
            if (forum, number) == (forums[0], 5):
                cluster.nodes[2].end(signal.SIGKILL)
            sent = {"name": "A", "message": {"content": "B", "nonce": number, "enforce_nonce": True}}
            made.append(until(lambda: owner.request("POST", f"/channels/{forum}/threads", sent).json().get("id")))
        return made

    with ThreadPoolExecutor(len(forums)) as pool:
        for forum, made in zip(forums, list(pool.map(write_posts, forums))):
            page = owner.get(f"/channels/{forum}/threads/search?archived=false")
            assert sorted(ids(page)) == sorted(one["id"] for one in page["first_messages"]) == sorted(made)
    assert shown() == before
