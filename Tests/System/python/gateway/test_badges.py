"""Every change of a badge, other than a new message, reaches an open session as a new READY would show it (protocol 9.2 and 10.7)."""
import signal
from concurrent.futures import ThreadPoolExecutor

import pytest
from harness.client import Client, until
from harness.conversations import befriend
from harness.guilds import make_channel
from harness.holds import Hold
from harness.machine import sql
from harness.messages import ack, say
from harness.owners import guild_on, person_on
from harness.threads import start
from harness.undo import undo
from harness.watch import FUTURE, VIEW, watch

MANAGE_THREADS = str(1 << 34)


def ready(person):
    session = person.connect(watch=[])
    session.socket.close()
    return session.ready


def stored(person, channel):
    entry = next((entry for entry in ready(person)["read_state"]["entries"] if entry["id"] == channel), {})
    return entry.get("last_message_id", "0"), entry.get("mention_count", 0)


class Tab:
    def __init__(self, person):
        self.person, self.session = person, person.connect(watch=[])

    def shows(self, channel, count, mark="0"):
        self.session.expect("MENTIONS_UPDATE", channel_id=channel, mention_count=count, message_id=mark)
        assert stored(self.person, channel) == (mark, count)

    def ends(self, channel, newest, deleted):
        tail = {"channel_id": channel, "last_message_id": newest, "deleted_up_to": deleted}
        self.session.expect("CHANNEL_UNREAD", **tail)
        assert tail in ready(self.person)["deleted_tails"]


def open_dm(one, other):
    return one.post("/users/@me/channels", {"recipient_id": other.id})["id"]


@pytest.mark.quick
def test_a_dm(club):
    owner, member = club.owner, club.member
    dm = open_dm(owner, member)
    first, second, third = say(owner, dm, *"abc")
    assert stored(member, dm) == ("0", 0)
    tab = Tab(member)
    befriend(owner, member)
    tab.shows(dm, 3)
    ack(member, dm, second)
    tab.shows(dm, 1, second)
    ack(member, dm, first, manual=True)
    tab.shows(dm, 2, first)
    owner.delete(f"/channels/{dm}/messages/{third}")
    tab.ends(dm, second, third)
    tab.shows(dm, 1, first)
    ack(member, dm, third)
    member.delete(f"/channels/{dm}")
    open_dm(member, owner)
    tab.shows(dm, 0, third)


def test_a_block_hides_counts_until_it_ends(club):
    befriend(club.owner, club.member)
    channels = [club.channel, open_dm(club.owner, club.member)]
    for channel in channels:
        say(club.owner, channel, f"<@{club.member.id}>")
    tab = Tab(club.member)
    for count, method, body in [(0, "PUT", {"type": 2}), (1, "DELETE", None)]:
        club.member.call(method, f"/users/@me/relationships/{club.owner.id}", body)
        for channel in channels:
            tab.shows(channel, count)


def mark_a_channel_and_its_archived_thread(club):
    owner, member, channel = club.owner, club.member, make_channel(club)
    thread = owner.post(f"/channels/{channel}/threads", {"name": "t", "type": 11})["id"]
    marks = {place: say(owner, place, "read", "@everyone")[0] for place in (channel, thread)}
    for place, mark in marks.items():
        ack(member, place, mark)
    owner.patch(f"/channels/{thread}", {"archived": True})
    return channel, marks


def test_what_comes_into_view_brings_its_read_state(club):
    owner, member = club.owner, club.member
    channel, marks = mark_a_channel_and_its_archived_thread(club)
    owner.put(f"/channels/{channel}/permissions/{member.id}", {"type": 1, "deny": VIEW})
    for manual in True, False:
        ack(member, channel, FUTURE, manual=manual)
    tab = Tab(member)
    owner.delete(f"/channels/{channel}/permissions/{member.id}")
    for place, mark in marks.items():
        tab.shows(place, 1, mark)


def test_marks_end_with_the_membership(club):
    owner, member = club.owner, club.member
    tab = Tab(member)
    channel, marks = mark_a_channel_and_its_archived_thread(club)
    member.delete(f"/users/@me/guilds/{club.guild}")
    say(owner, channel, "@everyone")
    owner.invite(member, channel)
    assert [stored(member, place) for place in marks] == [("0", 0)] * 2
    # A deletion causes a recount, which must not bring back the mark that the session had.
    for place in marks:
        _, deleted = say(owner, place, *[f"<@{member.id}>"] * 2)
        owner.delete(f"/channels/{place}/messages/{deleted}")
        tab.shows(place, 1)


@pytest.mark.parametrize("case", ["moderator", "archived", "no moderator"])
def test_a_private_thread_brings_its_mark_only_to_a_returning_moderator(club, case):
    owner, member, channel = club.owner, club.member, make_channel(club)
    if case != "no moderator":
        owner.put(f"/channels/{channel}/permissions/{club.guild}", {"type": 0, "allow": MANAGE_THREADS})
    thread = owner.post(f"/channels/{channel}/threads", {"name": "t", "type": 12})["id"]
    owner.put(f"/channels/{thread}/thread-members/{member.id}")
    marks = {place: say(owner, place, "read", "unread")[0] for place in (channel, thread)}
    for place, mark in marks.items():
        ack(member, place, mark)
    owner.delete(f"/channels/{thread}/thread-members/{member.id}")
    owner.put(f"/channels/{channel}/permissions/{member.id}", {"type": 1, "deny": VIEW})
    if case == "archived":
        owner.patch(f"/channels/{thread}", {"archived": True})
    tab = Tab(member)
    owner.delete(f"/channels/{channel}/permissions/{member.id}")
    tab.shows(channel, 0, marks[channel])
    if case == "archived":
        owner.patch(f"/channels/{thread}", {"archived": False})
    if case == "no moderator":
        watch(tab.session)
        assert [event for event in tab.session.passed if event["d"].get("channel_id") == thread] == []
    else:
        tab.shows(thread, 0, marks[thread])


def test_a_thread_counts_while_it_is_followed_or_has_a_mark(club):
    owner, member = club.owner, club.member
    thread = owner.post(f"/channels/{club.channel}/threads", {"name": "t", "type": 11})["id"]
    first, _ = say(owner, thread, "@everyone", "@everyone")
    assert stored(member, thread) == ("0", 0)
    tab = Tab(member)
    member.put(f"/channels/{thread}/thread-members/@me")
    tab.shows(thread, 2)
    for archived in True, False:
        owner.patch(f"/channels/{thread}", {"archived": archived})
    tab.shows(thread, 2)
    member.delete(f"/channels/{thread}/thread-members/@me")
    tab.shows(thread, 0)
    ack(member, thread, first)
    tab.shows(thread, 1, first)


def unread_threads(person):
    return {one["id"]: one["member"]["user_id"] for one in ready(person).get("unread_threads", [])}


@pytest.mark.parametrize("kind", [11, 12], ids=["public", "private"])
@pytest.mark.parametrize("has_mark", [False, True])
def test_an_archived_thread_stays_until_its_follower_has_read_it(club, cluster, kind, has_mark):
    owner, member, channel = club.owner, club.member, make_channel(club)
    thread = owner.post(f"/channels/{channel}/threads", {"name": "t", "type": kind})["id"]
    owner.put(f"/channels/{thread}/thread-members/{member.id}")
    first, last = say(owner, thread, "question", f"<@{member.id}> answer")
    mark = first if has_mark else "0"
    if has_mark:
        ack(member, thread, first)
    owner.patch(f"/channels/{thread}", {"archived": True})
    sql(cluster.database, f"UPDATE threads SET changed_at = now() - interval '1 year' WHERE id = {thread}")
    assert (unread_threads(member), stored(member, thread)) == ({thread: member.id}, (mark, 1))
    assert "unread_threads" not in ready(owner)

    owner.put(overwrite := f"/channels/{channel}/permissions/{member.id}", {"type": 1, "deny": VIEW})
    assert (unread_threads(member), stored(member, thread)) == ({}, ("0", 0))
    tab = Tab(member)
    owner.delete(overwrite)
    tab.session.expect("CHANNEL_UNREAD", channel_id=thread, last_message_id=last, followed=True)
    tab.shows(thread, 1, mark)

    ack(member, thread, last)
    assert "unread_threads" not in ready(member)


def test_a_role_counts_for_those_who_held_it(club):
    owner, member, channel = club.owner, club.member, make_channel(club)
    role = owner.post(f"/guilds/{club.guild}/roles", {"name": "a"})["id"]
    mentions = say(owner, channel, f"<@&{role}>")
    for method, count in [("PUT", 1), ("DELETE", 1), ("PUT", 2), ("DELETE", 2)]:
        owner.call(method, f"/guilds/{club.guild}/members/{member.id}/roles/{role}")
        mentions += say(owner, channel, f"<@&{role}>")
        assert stored(member, channel) == ("0", count)
    tab = Tab(member)
    owner.delete(f"/channels/{channel}/messages/{mentions[1]}")
    tab.shows(channel, 1)


@pytest.mark.long
def test_an_opening_during_a_commit_gets_its_outcome(own_cluster):
    cluster = own_cluster(1)
    owner, member = (Client(cluster.nodes[0].url).register() for _ in range(2))
    guild = owner.post("/guilds", {"name": "Club"})["id"]
    channel = owner.post(f"/guilds/{guild}/channels", {"name": "talk"})["id"]
    owner.invite(member, channel)
    first, = say(owner, channel, "@everyone")
    send, delete = lambda: say(owner, channel, "@everyone"), lambda: owner.delete(f"/channels/{channel}/messages/{first}")
    for change, action, fails, count in [("INSERT", send, True, 1), ("INSERT", send, False, 2), ("UPDATE", delete, True, 2), ("UPDATE", delete, False, 1)]:
        hold = Hold(cluster, f"{change} ON messages")
        with ThreadPoolExecutor() as pool:
            done = pool.submit(action)
            hold.until_reached()
            tab = Tab(member)
            hold.release(fails)
        hold.release()
        assert (done.exception() is not None) == fails
        assert stored(member, channel) == ("0", count)
        if not fails:
            tab.shows(channel, count)


@pytest.mark.long
def test_a_session_without_watch_gets_the_mark_of_a_message_that_crossed_a_manual_ack(own_cluster):
    cluster = own_cluster(1)
    owner = Client(cluster.nodes[0].url).register()
    guild = owner.post("/guilds", {"name": "Club"})["id"]
    channel = owner.post(f"/guilds/{guild}/channels", {"name": "talk"})["id"]
    first, _ = say(owner, channel, "a", "b")
    session = owner.connect()
    hold = Hold(cluster, "UPDATE ON read_states", when="NEW.rewound_at > OLD.rewound_at")
    with ThreadPoolExecutor() as pool:
        pool.submit(ack, owner, channel, first, manual=True)
        hold.until_reached()
        pool.submit(owner.send, channel, "own")
        own = session.expect("MESSAGE_CREATE", content="own")["id"]
        hold.release()
    session.expect("MESSAGE_ACK", message_id=first)
    session.expect("MESSAGE_ACK", message_id=own, version=0)
    assert stored(owner, channel) == (own, 0)


def test_a_newcomer_to_a_group_has_only_the_notice(person):
    owner, *others, newcomer = (person() for _ in range(4))
    for friend in *others, newcomer:
        befriend(owner, friend)
    group = owner.post("/users/@me/channels", {"recipients": [other.id for other in others]})["id"]
    say(owner, group, *"abc")
    tab = Tab(newcomer)
    owner.put(f"/channels/{group}/recipients/{newcomer.id}")
    tab.shows(group, 1)
    owner.patch(f"/channels/{group}", {"name": "new"})
    assert [stored(one, group)[1] for one in (newcomer, others[0])] == [2, 5]


def test_deleted_messages_and_posts_leave_nothing_unread(club):
    owner, channel, forum = club.owner, make_channel(club), make_channel(club, type=15)
    tab = Tab(club.member)
    gone = say(owner, channel, *"ab")
    owner.post(f"/channels/{channel}/messages/bulk-delete", {"messages": gone})
    tab.ends(channel, "0", gone[1])
    read, last = say(owner, channel, *"cd")
    tab.session.expect("CHANNEL_UNREAD", last_message_id=read)
    ack(club.member, channel, read)
    owner.delete(f"/channels/{channel}/messages/{last}")
    tab.ends(channel, read, last)
    posts = [owner.post(f"/channels/{forum}/threads", {"name": name, "message": {"content": "?"}})["id"] for name in "ab"]
    owner.delete(f"/channels/{posts[1]}")
    tab.ends(forum, *posts)


def test_the_end_of_a_poll_reads_nothing(club):
    owner, channel, other = club.owner, club.channel, make_channel(club)
    poll = owner.send(channel, "", poll={"question": {"text": "When?"}, "answers": [{"poll_media": {"text": "Friday"}}]})["id"]
    mentions = say(club.member, channel, *[f"<@{owner.id}>"] * 2)
    tab = Tab(owner)
    owner.post(f"/channels/{channel}/polls/{poll}/expire")
    [later] = say(owner, other, "marks are passed on in order")
    until(lambda: stored(owner, other)[0] == later)
    owner.delete(f"/channels/{channel}/messages/{mentions[0]}")
    tab.shows(channel, 1, poll)


def test_a_message_just_before_a_session_is_read_there(club):
    for text in "abc":
        [own] = say(club.owner, club.channel, text)
        session = club.owner.connect(watch=[])
        if own not in [entry["last_message_id"] for entry in session.ready["read_state"]["entries"]]:
            session.expect("MESSAGE_ACK", message_id=own)


@pytest.mark.long
def test_a_message_sent_during_a_kick_is_read_after_a_return(own_cluster):
    cluster = own_cluster(1)
    owner, member = (Client(cluster.nodes[0].url).register() for _ in range(2))
    guild = owner.post("/guilds", {"name": "Club"})["id"]
    channel = owner.post(f"/guilds/{guild}/channels", {"name": "talk"})["id"]
    owner.invite(member, channel)
    tab = Tab(member)
    removal, message = Hold(cluster, "DELETE ON members"), Hold(cluster, "INSERT ON messages", when=f"NEW.author_id = {member.id}")
    with ThreadPoolExecutor() as pool:
        kick = pool.submit(owner.delete, f"/guilds/{guild}/members/{member.id}")
        removal.until_reached()
        sent = pool.submit(member.send, channel, "wait")
        tab.session.expect("MESSAGE_CREATE", content="wait")
        removal.release()
        kick.result()
        message.release()
    own = sent.result()["id"]
    tab.session.expect("GUILD_DELETE", id=guild)
    # A new membership would begin without marks.
    undo(owner, guild, entry_id=owner.get(f"/guilds/{guild}/audit-logs?action_type=20")["audit_log_entries"][0]["id"])
    owner.invite(member, channel)
    tab.session.expect("MENTIONS_UPDATE", channel_id=channel, message_id=own)
    until(lambda: stored(member, channel) == (own, 0))


def test_an_own_message_in_a_dm_is_acked(club):
    dm = open_dm(club.owner, club.member)
    session = club.owner.connect(watch=[])
    for text in "ab":
        [own] = say(club.owner, dm, text)
        session.expect("MESSAGE_ACK", channel_id=dm, message_id=own)


def test_an_archived_post_is_unread_for_who_joins_it(club):
    owner = club.owner
    forum = owner.post(f"/guilds/{club.guild}/channels", {"name": "help", "type": 15})["id"]
    thread = club.member.post(f"/channels/{forum}/threads", {"name": "Smoke", "message": {"content": "Why?"}})["id"]
    (last,) = say(club.member, thread, "question")
    owner.patch(f"/channels/{thread}", {"archived": True})
    tab = Tab(owner)
    owner.put(f"/channels/{thread}/thread-members/@me")
    tab.session.expect("CHANNEL_UNREAD", channel_id=thread, last_message_id=last, followed=True)
    assert unread_threads(owner) == {thread: owner.id}


def test_an_unloaded_thread_is_unread_again_after_a_new_reply(own_cluster):
    cluster = own_cluster(1)
    node, owner, member = cluster.nodes[0], person_on(cluster.nodes[0]), person_on(cluster.nodes[0])
    _, channel = guild_on(node, owner)
    owner.invite(member, channel)
    thread = start(member, channel)

    def answer_and_unload():
        (last,) = say(owner, thread, "answer")
        owner.patch(f"/channels/{thread}", {"archived": True})
        # The thread's own actor keeps it in memory until its node stops.
        node.end(signal.SIGTERM)
        node.start()
        owner.get(f"/channels/{channel}")
        until(lambda: sql(cluster.database, f"SELECT last_message_id FROM thread_members WHERE user_id = {member.id}") == last)
        return last

    for _ in range(2):
        last = answer_and_unload()
        assert unread_threads(member) == {thread: member.id}
        ack(member, thread, last)
        assert (unread_threads(member), stored(member, thread)) == ({}, (last, 0))
