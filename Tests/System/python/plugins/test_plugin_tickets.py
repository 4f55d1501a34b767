"""The present staff role decides who reads a ticket, and a removal from one lasts."""
import re
from types import SimpleNamespace

import pytest
from harness.client import until
from harness.guilds import join, role
from harness.plugins import Plugin
from harness.push import PATH
from harness.search import found
from harness.threads import ids, listen


@pytest.fixture
def desk(club, person):
    """One holder of the staff role, who has answered the member's ticket."""
    staff = role(club)
    helper = join(club, person(), staff)
    plugin = Plugin(club.owner, club.guild, "tickets").enable(channel=club.channel, staff_role=staff)
    (panel,) = until(lambda: plugin.messages(club.channel))

    def press(who):
        user = plugin.invoker(who, club.channel)
        return re.search(r"<#(\d+)>", user.answer(user.press(panel, "open"))["content"])[1]

    ticket = press(club.member)
    helper.send(ticket, "first words")
    return SimpleNamespace(staff=staff, helper=helper, plugin=plugin, press=press, ticket=ticket)


def holding(club, who, held):
    return f"/guilds/{club.guild}/members/{who.id}/roles/{held}"


def reads(who, ticket):
    return who.request("GET", f"/channels/{ticket}/messages").is_success


def sights(club, who, ticket, is_archived=False):
    """Whether they get the ticket from its history, from search, and from the lists of threads."""
    path = f"/channels/{club.channel}/users/@me/threads/archived/private" if is_archived else f"/guilds/{club.guild}/threads/active"
    seen = {reads(who, ticket), "first words" in found(who, f"/guilds/{club.guild}", "words"), ticket in ids(who.get(path))}
    return seen if is_archived else seen | {ticket in listen(who, club.guild)[1]}


@pytest.mark.parametrize("change", ["holder", "setting"])
def test_a_ticket_follows_the_staff_role(club, desk, person, device, change):
    other, successor = role(club), join(club, person())
    club.owner.put(holding(club, successor, other))
    until(lambda: sights(club, desk.helper, desk.ticket) == {True})
    assert sights(club, successor, desk.ticket) == {False}
    old, new = desk.helper.connect(), successor.connect()

    if change == "holder":
        club.owner.delete(holding(club, desk.helper, desk.staff))
        club.owner.put(holding(club, successor, desk.staff))
    else:
        desk.plugin.change(settings={"channel": club.channel, "staff_role": other})
    complaint = club.member.send(desk.ticket, f"a complaint about <@{desk.helper.id}>")
    assert ids(new.expect("THREAD_LIST_SYNC")) == [desk.ticket] and new.expect("MESSAGE_CREATE", id=complaint["id"])
    old.expect("MESSAGE_CREATE", id=club.owner.send(club.channel, "later")["id"])
    assert ids(old.expect("THREAD_LIST_SYNC", channel_ids=[club.channel])) == [] and desk.ticket not in str(old.passed)
    assert sights(club, desk.helper, desk.ticket) == {False} and sights(club, successor, desk.ticket) == {True}
    assert desk.helper.refusal("POST", f"/channels/{desk.ticket}/messages", {"content": "still here"})[0] == 403
    assert desk.ticket not in str(desk.helper.get("/users/@me/mentions")) + str(desk.helper.connect().ready)

    old.socket.close()
    desk.helper.put(PATH, device.subscription)
    club.member.send(desk.ticket, f"secret <@{desk.helper.id}>")
    club.member.send(club.channel, f"public <@{desk.helper.id}>")
    assert "public" in device.receive()["text"]

    successor.send(desk.ticket, "I take over")
    until(lambda: successor.request("GET", f"/channels/{desk.ticket}/thread-members/{successor.id}").is_success)
    club.owner.patch(f"/channels/{desk.ticket}", {"archived": True})
    assert sights(club, desk.helper, desk.ticket, True) == {False} and sights(club, successor, desk.ticket, True) == {True}
    assert device.arrived.empty()
    club.owner.delete(f"/guilds/{club.guild}/roles/{desk.staff if change == 'holder' else other}")
    assert sights(club, successor, desk.ticket, True) == {False} and sights(club, club.member, desk.ticket, True) == {True}


def test_new_staff_find_closed_tickets_while_the_plugin_is_off(club, desk, person):
    club.owner.patch(f"/channels/{desk.ticket}", {"archived": True, "locked": True})
    desk.plugin.change(enabled=False)
    club.owner.delete(holding(club, desk.helper, desk.staff))
    successor = join(club, person(), desk.staff)
    until(lambda: sights(club, successor, desk.ticket, True) == {True})
    assert sights(club, desk.helper, desk.ticket, True) == {False}
    club.owner.delete(desk.plugin.path)
    assert sights(club, successor, desk.ticket, True) == {False} and reads(club.member, desk.ticket)


def test_dismissed_staff_keep_their_own_ticket_and_can_be_invited(club, desk):
    own = desk.press(desk.helper)
    desk.helper.put(f"/channels/{desk.ticket}/thread-members/@me")
    club.owner.delete(holding(club, desk.helper, desk.staff))
    assert reads(desk.helper, own) and not reads(desk.helper, desk.ticket)
    session = desk.helper.connect()
    club.owner.send(desk.ticket, f"I will talk to <@{desk.helper.id}>.")
    assert not reads(desk.helper, desk.ticket)
    club.owner.put(f"/channels/{desk.ticket}/thread-members/{desk.helper.id}")
    session.expect("MESSAGE_CREATE", id=club.owner.send(desk.ticket, f"What do you say, <@{desk.helper.id}>?")["id"])
    until(lambda: sights(club, desk.helper, desk.ticket) == {True})


def test_a_dismissed_moderator_loses_the_tickets_that_they_wrote_in(club, desk, person):
    moderators = club.owner.post(f"/guilds/{club.guild}/roles", {"permissions": str(1 << 34)})["id"]
    moderator = join(club, person(), moderators)
    moderator.send(desk.ticket, "Let me see.")
    until(lambda: moderator.request("GET", f"/channels/{desk.ticket}/thread-members/{moderator.id}").is_success)
    club.owner.delete(holding(club, moderator, moderators))
    assert not reads(moderator, desk.ticket)


@pytest.mark.parametrize("removal", ["removed", "removed after leaving", "kicked", "kicked after leaving"])
def test_only_who_left_of_their_own_accord_gets_back_in(club, desk, removal):
    members = f"/channels/{desk.ticket}/thread-members"
    club.member.delete(f"{members}/@me")
    assert desk.press(club.member) == desk.ticket and reads(club.member, desk.ticket)
    if removal.endswith("after leaving"):
        club.member.delete(f"{members}/@me")
    if removal.startswith("kicked"):
        club.owner.delete(f"/guilds/{club.guild}/members/{club.member.id}")
        join(club, club.member)
    else:
        club.owner.delete(f"{members}/{club.member.id}")
    assert desk.press(club.member) != desk.ticket and not reads(club.member, desk.ticket)
    assert club.member.refusal("PUT", f"{members}/@me?rejoin=true")[0] == 403


@pytest.mark.parametrize("right", ["staff", "moderator"])
def test_an_unread_archived_ticket_returns_with_the_right_to_read_it(club, desk, person, right):
    held = desk.staff if right == "staff" else club.owner.post(f"/guilds/{club.guild}/roles", {"permissions": str(1 << 34)})["id"]
    helper = join(club, person(), held)
    helper.send(desk.ticket, "Let me see.")
    until(lambda: helper.request("GET", f"/channels/{desk.ticket}/thread-members/{helper.id}").is_success)
    last = club.member.send(desk.ticket, "Thank you.")["id"]
    club.owner.patch(f"/channels/{desk.ticket}", {"archived": True})
    assert [one["id"] for one in helper.connect(watch=[]).ready["unread_threads"]] == [desk.ticket]

    club.owner.delete(holding(club, helper, held))
    session = helper.connect(watch=[])
    session.expect("CHANNEL_UNREAD", last_message_id=club.owner.send(club.channel, "later")["id"])
    assert desk.ticket not in str(session.ready) + str(session.passed)
    club.owner.put(holding(club, helper, held))
    session.expect("CHANNEL_UNREAD", channel_id=desk.ticket, last_message_id=last, followed=True)
