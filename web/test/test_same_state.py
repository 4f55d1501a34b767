"""An open tab shows what a reload shows (I12)."""

import re

from playwright.sync_api import expect
from support import scenes
from support.chat import link, message, say

scene = scenes.scene
HISTORY = 1 << 16
HIDE = """hidden => {
  Object.defineProperty(document, "hidden", { configurable: true, value: hidden });
  Object.defineProperty(document, "visibilityState", { configurable: true, value: hidden ? "hidden" : "visible" });
  document.dispatchEvent(new Event("visibilitychange"));
}"""


def test_without_the_history_new_messages_show_and_are_read(scene):
    ada, ben, place = scene()
    overwrite = f"/channels/{place['channel']}/permissions/{place['guild']}"
    ada.call("PUT", overwrite, {"type": 0, "deny": str(HISTORY)})
    say(ada, place, f"<@{ben.call('GET', '/users/@me')['id']}>")
    page = ben.go(f"/channels/{place['guild']}/{place['other']}")
    expect(page).to_have_title(re.compile(r"^\(1\)"))
    link(page, "tour").click()
    expect(page.get_by_text("You do not have permission to view the message history")).to_be_visible()
    expect(page).not_to_have_title(re.compile(r"^\("))
    say(ada, place, "live words")
    expect(message(page, "live words")).to_be_visible()
    ada.call("DELETE", overwrite)
    expect(message(page, "good evening")).to_be_visible()
    ada.call("PUT", overwrite, {"type": 0, "deny": str(HISTORY)})
    expect(message(page, "good evening")).to_have_count(0)


def test_an_open_forum_loads_when_its_history_is_allowed(scene):
    ada, ben, place = scene()
    denial = {"id": place["guild"], "type": 0, "deny": str(HISTORY)}
    forum = ada.call("POST", f"/guilds/{place['guild']}/channels", {"name": "help", "type": 15, "permission_overwrites": [denial]})["id"]
    ada.call("POST", f"/channels/{forum}/threads", {"name": "Glue", "message": {"content": "Which one holds?"}})
    page = ben.go(f"/channels/{place['guild']}/{forum}")
    expect(page.get_by_text("Could not load posts")).to_be_visible()
    ada.call("DELETE", f"/channels/{forum}/permissions/{place['guild']}")
    expect(page.get_by_text("Which one holds?")).to_be_visible()
    expect(page.get_by_text("Could not load posts")).to_have_count(0)


def test_a_friend_changes_their_name_and_ends_the_friendship(server, people):
    ada, ben = people("ada", server.nodes[0]), people("ben", server.nodes[-1])
    ada.register()
    ben.register()
    friend = ada.befriend(ben)
    direct = ada.call("POST", "/users/@me/channels", {"recipient_id": friend})["id"]
    row = ada.go("/channels/@me/friends").locator(f"nav.channels a[href$='{direct}']")
    expect(row.locator("i.online")).to_be_visible()
    ben.call("PATCH", "/users/@me", {"global_name": "Newname"})
    expect(row).to_contain_text("Newname")
    ada.call("DELETE", f"/users/@me/relationships/{friend}")
    expect(row.locator("i.online")).to_have_count(0)


def test_the_count_of_an_archived_thread_follows_deletions(scene):
    ada, ben, place = scene()
    start = ada.stored(place["channel"])[-1]["id"]
    thread = ben.call("POST", f"/channels/{place['channel']}/messages/{start}/threads", {"name": "knots"})["id"]
    replies = [ben.call("POST", f"/channels/{thread}/messages", {"content": text})["id"] for text in "abc"]
    expect(ada.page.locator(".thread-link")).to_contain_text("3 messages")
    ada.page.evaluate(HIDE, True)
    # Nothing on the page shows when it has stopped watching.
    ada.page.wait_for_timeout(1000)
    ben.call("PATCH", f"/channels/{thread}", {"archived": True})
    ben.call("DELETE", f"/channels/{thread}/messages/{replies[0]}")
    ada.page.evaluate(HIDE, False)
    expect(ada.page.locator(".thread-link")).to_contain_text("2 messages")
