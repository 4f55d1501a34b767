"""A moderator moves a thread into a forum and on to a private channel, while a member has it open, and a message into a forum."""

import re

from playwright.sync_api import expect
from support.chat import message
from support.themes import look


def test_a_thread_is_moved_under_its_reader(server, people):
    ada, ben = people("ada", server.nodes[0]), people("ben", server.nodes[-1])
    ada.make_account()
    ben.make_account()
    guild = ada.call("POST", "/guilds", {"name": "Club"})["id"]
    channels = f"/guilds/{guild}/channels"
    general = ada.call("GET", channels)[0]["id"]
    ben.call("POST", f"/invites/{ada.call('POST', f'/channels/{general}/invites', {})['code']}", {})
    forum = ada.call("POST", channels, {"name": "help", "type": 15, "flags": 16, "available_tags": [{"name": "Gear"}]})["id"]
    staff = ada.call("POST", channels, {"name": "staff", "permission_overwrites": [{"id": guild, "type": 0, "deny": "1024"}]})["id"]
    ada.call("PUT", f"/channels/{staff}/retention", {"message_seconds": 86400})
    thread = ben.call("POST", f"/channels/{general}/messages", {"content": "I need advice"})["id"]
    ben.call("POST", f"/channels/{general}/messages/{thread}/threads", {"name": "Which stove?"})
    ben.call("POST", f"/channels/{thread}/messages", {"content": "It has to work in winter"})
    link = f"/channels/{guild}/{general}/threads/{thread}"
    moderator, reader = ada.go(link), ben.go(link)
    reader.get_by_role("button", name="Thread options").click()
    expect(reader.get_by_role("menuitem", name="Copy link")).to_be_visible()
    expect(reader.get_by_role("menuitem", name="Move thread")).to_have_count(0)
    reader.keyboard.press("Escape")

    moderator.get_by_role("button", name="Thread options").click()
    moderator.get_by_role("menuitem", name="Move thread").click()
    dialog = moderator.get_by_role("dialog")
    confirm = dialog.get_by_role("button", name="Move", exact=True)
    expect(confirm).to_be_disabled()
    expect(dialog).to_contain_text("The message that started it stays in #general.")
    dialog.get_by_role("option", name="help").click()
    expect(dialog).to_contain_text("Nobody gains or loses access.")
    confirm.click()
    expect(dialog.get_by_role("alert")).to_contain_text("tag")
    dialog.get_by_role("button", name="Gear").click()
    look(ada, "move-thread")
    confirm.click()
    for page in moderator, reader:
        page.wait_for_url(f"**/{forum}/threads/{thread}")
        card = page.get_by_role("list", name="Posts").get_by_role("article")
        expect(card).to_contain_text("Gear")
        expect(card).not_to_contain_text("deleted")
        expect(message(page, "It has to work in winter")).to_be_visible()
    ben.go(link).wait_for_url(f"**/{forum}/threads/{thread}")

    moderator.get_by_role("region", name="Thread").get_by_role("button", name="Post options").click()
    moderator.get_by_role("menuitem", name="Move post").click()
    dialog.get_by_label("Move to").fill("sta")
    expect(dialog.get_by_role("option")).to_have_text(["staff"])
    moderator.keyboard.press("Enter")
    expect(dialog).to_contain_text("1 member loses access. This channel deletes messages or files sooner.")
    dialog.get_by_text("Who loses access").click()
    expect(dialog.get_by_role("list", name="Who loses access").get_by_role("listitem")).to_have_text([re.compile("ben", re.I)])
    expect(dialog.get_by_text("Who gains access")).to_have_count(0)
    look(ada, "move-post")
    confirm.click()
    moderator.wait_for_url(f"**/{staff}/threads/{thread}")
    expect(moderator.get_by_role("button", name="Thread options")).to_be_visible()
    expect(reader.get_by_text("Which stove?")).to_have_count(0)
    expect(reader.get_by_text("It has to work in winter")).to_have_count(0)


def test_a_question_is_moved_into_a_forum(server, people):
    ada, ben = people("ada", server.nodes[0]), people("ben", server.nodes[-1])
    ada.make_account()
    ben.make_account()
    guild = ada.call("POST", "/guilds", {"name": "Club"})["id"]
    channels = f"/guilds/{guild}/channels"
    general = ada.call("GET", channels)[0]["id"]
    ben.call("POST", f"/invites/{ada.call('POST', f'/channels/{general}/invites', {})['code']}", {})
    forum, _ = (ada.call("POST", channels, {"name": name, "type": 15})["id"] for name in ("help", "ideas"))
    ben.call("POST", f"/channels/{general}/messages", {"content": "My stove **smokes**"})
    moderator, asker = ada.go(f"/channels/{guild}/{general}"), ben.go(f"/channels/{guild}/{general}")

    message(moderator, "My stove smokes").click(button="right")
    moderator.get_by_role("menuitem", name="Move to forum").click()
    dialog = moderator.get_by_role("dialog")
    expect(dialog.get_by_label("Title")).to_have_value("My stove smokes")
    expect(dialog.get_by_role("button", name="Move", exact=True)).to_be_disabled()
    moderator.keyboard.type("hel")
    moderator.keyboard.press("Enter")
    expect(dialog).to_contain_text("Nobody gains or loses access.")
    dialog.get_by_label("Title").fill("Smoke")
    look(ada, "move-message")
    moderator.keyboard.press("Enter")

    expect(asker.get_by_text(re.compile(r"moved a message by ben\S* to a forum")).first).to_be_visible()
    expect(message(asker, "My stove smokes")).to_have_count(0)
    asker.locator(".thread-link", has_text="Smoke").click()
    asker.wait_for_url(f"**/{forum}/threads/*")
    expect(message(asker, "My stove smokes")).to_contain_text("A moderator moved this message here")
