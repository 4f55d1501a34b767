"""Ada's unread marks, counts and member list while she joins, is kicked, blocks and loses nodes. A reload must show the same."""

import re
import signal

from playwright.sync_api import expect
from support import watch
from support.chat import field, message, say
from support.member_list import members
from support.watch import UNREAD, Scene

scene = watch.scene


def shows(it: Scene, name: str, badge: str = "") -> None:
    expect(it.link(name)).to_have_accessible_name(re.compile(rf"^{name}\W*{badge}$"))


def keeps(it: Scene, name: str, badge: str = "") -> None:
    """The badge is there, and a new session has it too."""
    shows(it, name, badge)
    sessions = len(it.received("READY"))
    it.page.reload()
    it.ada.until(lambda: len(it.received("READY")), sessions + 1)
    it.watches(it.tour)
    shows(it, name, badge)


def own_id(person) -> str:
    return person.call("GET", "/users/@me")["id"]


def test_counts_follow_deletions_and_not_edits(scene):
    it = scene()
    plain, edited, deleted, *purged = say(it.ben, it.gear, "ropes", *[f"{it.at_ada} {n}" for n in range(4)])
    shows(it, "gear", "4 mentions")
    it.ben.call("PATCH", it.path(it.gear, plain), {"content": it.at_ada})
    it.ben.call("PATCH", it.path(it.gear, edited), {"content": "nobody"})
    it.ben.call("DELETE", it.path(it.gear, deleted))
    keeps(it, "gear", "3 mentions")
    it.hide()
    it.ada.call("POST", it.path(it.gear, "bulk-delete"), {"messages": purged})
    expect(it.page).to_have_title(re.compile(r"^\(1\) "))
    it.show()
    it.ben.call("DELETE", it.path(it.gear, edited))
    keeps(it, "gear", "unread")
    it.open("gear")
    shows(it, "gear")
    it.open("tour")
    say(it.ben, it.gear, "axes")
    keeps(it, "gear", "unread")


def test_a_newcomer_has_nothing_unread_and_a_kicked_member_hears_nothing(server, people):
    ada, ben = people("ada", server.nodes[0]), people("ben", server.nodes[-1])
    it = Scene(ada, ben)
    ada.call("PATCH", f"/guilds/{it.guild}", {"owner_id": own_id(ben)})
    code = ben.call("POST", f"/channels/{it.tour['channel']}/invites", {})["code"]
    say(ben, it.gear, f"{it.at_ada} before")
    shows(it, "gear", "1 mention")
    expect(members(ada).get_by_role("button", name=ben.name)).to_be_visible()

    ben.call("DELETE", f"/guilds/{it.guild}/members/{own_id(ada)}")
    expect(it.page.get_by_text("You are not in this community")).to_be_visible()
    expect(it.page).not_to_have_title(re.compile(r"^\("))
    expect(members(ada).get_by_role("button", name=ben.name)).to_have_count(0)
    it.events.clear()
    say(ben, it.gear, "@everyone meanwhile")
    say(ben, it.tour, "she is gone")
    ben.call("PATCH", f"/guilds/{it.guild}/members/@me", {"nick": "Boss"})
    it.page.wait_for_timeout(1500)
    assert [event["t"] for event in it.events if it.guild in str(event)] == []

    ada.go(f"/invite/{code}").get_by_role("button", name="Join").click()
    expect(message(it.page, "she is gone")).to_be_visible()
    expect(members(ada).get_by_role("button", name="Boss")).to_be_visible()
    keeps(it, "gear")
    say(ben, it.gear, "welcome")
    shows(it, "gear", "unread")
    say(ben, it.gear, it.at_ada)
    keeps(it, "gear", "1 mention")


def test_a_blocked_member_raises_no_count(scene):
    it = scene()
    it.ada.call("PUT", f"/users/@me/relationships/{own_id(it.ben)}", {"type": 2})
    first, _ = say(it.ben, it.gear, f"{it.at_ada} one", f"{it.at_ada} two")
    shows(it, "gear", "unread")
    it.ben.call("DELETE", it.path(it.gear, first))
    it.ada.until(lambda: [update["mention_count"] for update in it.received("MENTIONS_UPDATE")][-1:], [0])
    keeps(it, "gear", "unread")
    # The one who is blocked still sees her in the list, and her mentions count for him.
    page = it.ben.go(it.tour["address"])
    expect(members(it.ben).get_by_role("button", name=it.ada.name)).to_be_visible()
    say(it.ada, it.gear, f"<@{own_id(it.ben)}>")
    expect(page).to_have_title(re.compile(r"^\(1\) "))


def test_a_thread_that_was_read_stays_read(scene):
    it = scene()
    thread = {"channel": it.ben.call("POST", f"/channels/{it.gear['channel']}/threads", {"name": "knots", "type": 11})["id"]}
    say(it.ben, thread, f"{it.at_ada} bowline")
    shows(it, "knots", "1 mention")
    it.link("knots").click()
    it.ada.until(lambda: thread["channel"] in [ack["channel_id"] for ack in it.received("MESSAGE_ACK")], True)
    it.open("tour")
    keeps(it, "knots")
    say(it.ben, thread, f"{it.at_ada} hitch")
    keeps(it, "knots", "1 mention")


def test_badges_and_the_member_list_outlive_each_node(cluster, people):
    ada, ben = people("ada", cluster.nodes[0]), people("ben", cluster.nodes[1])
    it = Scene(ada, ben)
    # One of the three owns the guild.
    for turn, node in enumerate(cluster.nodes):
        mention, _ = say(ben, it.gear, it.at_ada, it.at_ada)
        shows(it, "gear", f"{turn + 2} mentions")
        node.end(signal.SIGKILL)
        for person in ada, ben:
            person.line.lead_to(cluster.nodes[(turn + 1) % 3].client)
        ben.call("DELETE", it.path(it.gear, mention))
        ben.call("PATCH", f"/guilds/{it.guild}/members/@me", {"nick": f"Ben {turn}"})
        say(ben, it.tour, f"turn {turn}")
        shows(it, "gear", f"{turn + 1} mentions?")
        expect(message(it.page, f"turn {turn}")).to_be_visible()
        expect(members(ada).get_by_role("button", name=f"Ben {turn}")).to_be_visible()
        expect(members(ada).get_by_role("button", name=ada.name).locator("i.online")).to_be_visible()
        node.start()
        node.wait_until_ready()
    keeps(it, "gear", "3 mentions")
    expect(it.link("tour")).not_to_have_accessible_name(UNREAD)
    expect(field(it.page)).to_be_visible()
