"""Scheduled messages and reminders."""

from datetime import datetime, timedelta, timezone

import pytest
from playwright.sync_api import expect
from support.database import sql
from support.inbox import club, inbox_of
from support.themes import check_still_themes

PHONE = {"viewport": {"width": 390, "height": 844}, "has_touch": True, "is_mobile": True}


def let_time_come(server, person):
    user = person.call("GET", "/users/@me")["id"]
    command = f"""UPDATE scheduled_messages SET send_at = now(), due = now() WHERE user_id = {user} AND due IS NOT NULL;
                  UPDATE pending_reminders SET due_at = now(), due = now() WHERE user_id = {user}"""
    sql(server, command)


@pytest.mark.gate
def test_scheduling_and_reminding(server, people):
    ada, bob, guild, channel, say, _ = club(server, people, timezone_id="Asia/Tokyo")
    say("Who brings the **rope**?")
    hers, page = ada.go(f"/channels/{guild}/{channel}"), bob.go(f"/channels/{guild}/{channel}")
    page.get_by_role("article").filter(has_text="rope").click(button="right")
    page.get_by_role("menuitem", name="Remind me").click()
    page.get_by_role("button", name="In 1 hour").click()
    expect(page.get_by_role("dialog")).to_be_hidden()

    field = page.get_by_role("textbox", name="Message #")
    field.fill("I do :smile:")
    page.get_by_role("button", name="Add to message").click()
    page.get_by_role("menuitem", name="Schedule message").click()
    dialog = page.get_by_role("dialog", name="Schedule message")
    day = (datetime.now(timezone.utc) + timedelta(days=3)).date()
    dialog.get_by_label("Custom time").fill(f"{day}T18:30")
    bob.check_access("schedule")
    dialog.get_by_role("button", name="Schedule", exact=True).click()
    expect(field).to_be_empty()
    expect(page.get_by_text("Your message will be sent on")).to_be_visible()
    assert bob.call("GET", "/users/@me/scheduled-messages")[0]["send_at_timestamp"].startswith(f"{day}T09:30:00")

    let_time_come(server, bob)
    expect(hers.get_by_role("article").filter(has_text="I do 😄")).to_have_count(1)
    expect(page.get_by_text("Your message will be sent on")).to_be_hidden()
    expect(page.get_by_text("Reminder: Who brings the rope?")).to_be_visible()
    page.get_by_role("button", name="Inbox, 1 reminder").click()
    page.get_by_role("region", name="Due").get_by_role("button", name="Mark as done").click()
    expect(inbox_of(page)).to_contain_text("No reminders")


def test_the_list_opens_by_its_address(server, people):
    _, bob, _, _, _, _ = club(server, people)
    expect(bob.go("/scheduled").get_by_role("dialog", name="Scheduled messages")).to_contain_text("Nothing is scheduled")


def test_a_message_that_was_sent_unseen_leaves_the_bar(server, people):
    ada, bob, guild, channel, _, _ = club(server, people)
    other = ada.call("POST", f"/guilds/{guild}/channels", {"name": "elsewhere"})["id"]
    tomorrow = (datetime.now(timezone.utc) + timedelta(days=1)).isoformat()
    _, sent, last = (bob.call("POST", "/users/@me/scheduled-messages", {"channel_id": id, "content": "Hi", "scheduled_timestamp": tomorrow})
                     for id in (channel, other, other))
    row = f"id = {sent['scheduled_message_id']}"
    last_row = f"id = {last['scheduled_message_id']}"
    sql(server, f"UPDATE scheduled_messages SET send_at = now() - interval '1 minute' WHERE {row} OR {last_row}")
    page = bob.go(f"/channels/{guild}/{channel}")
    expect(page.get_by_text("Your message will be sent on")).to_be_visible()
    # As a send whose node dies before it has told the author.
    sql(server, f"DELETE FROM scheduled_messages WHERE {row}")
    page.get_by_role("link", name="elsewhere").click()
    expect(page.get_by_role("textbox", name="Message #elsewhere")).to_be_visible()
    expect(page.get_by_text("Your message will be sent on")).to_be_visible()
    # The same while the channel is open.
    sql(server, f"DELETE FROM scheduled_messages WHERE {last_row}")
    expect(page.get_by_text("Your message will be sent on")).to_be_hidden()


def test_a_kick_takes_its_reminders_off_the_badge(server, people):
    ada, bob, guild, channel, say, _ = club(server, people)
    tomorrow = (datetime.now(timezone.utc) + timedelta(days=1)).isoformat()
    bob.call("PUT", f"/users/@me/saved-messages/{channel}/{say('Bring the rope')}", {"due_at": tomorrow})
    let_time_come(server, bob)
    page = bob.go(f"/channels/@me/{bob.direct(ada)}")
    expect(page.get_by_role("button", name="Inbox, 1 reminder")).to_be_visible()
    ada.call("DELETE", f"/guilds/{guild}/members/{bob.call('GET', '/users/@me')['id']}")
    expect(page.get_by_role("button", name="Inbox", exact=True)).to_be_visible()


@pytest.mark.parametrize("size", ["desktop", "phone"])
def test_editing_failing_and_snoozing(server, people, size):
    ada, bob, guild, channel, say, _ = club(server, people, **PHONE if size == "phone" else {})
    say("Who brings the rope?")
    hers, page = ada.go(f"/channels/{guild}/{channel}"), bob.go(f"/channels/{guild}/{channel}")
    field, question = page.get_by_role("textbox", name="Message #"), page.get_by_role("article").filter(has_text="rope")

    def choose(name):
        question.click(button="right")
        page.get_by_role("menuitem", name=name).first.click()

    def schedule(text):
        field.fill(text)
        page.get_by_role("button", name="Add to message").click()
        page.get_by_role("menuitem", name="Schedule message").click()
        return page.get_by_role("dialog", name="Schedule message")

    choose("Reply")
    page.locator(".composer [type=file]").set_input_files({"name": "list.txt", "mimeType": "text/plain", "buffer": b"rope"})
    dialog = schedule("I do, @ada")
    dialog.get_by_label("Custom time").fill("2020-01-01T10:00")
    dialog.get_by_role("button", name="Schedule", exact=True).click()
    expect(dialog.get_by_role("alert")).to_have_text("Choose a time in the future.")
    check_still_themes(bob, f"schedule-{size}")
    dialog.get_by_role("button", name="Tomorrow morning").click()
    expect(field).to_be_empty()
    schedule("Never mind").get_by_role("button", name="In 30 minutes").click()
    expect(page.get_by_text("2 scheduled messages")).to_be_visible()
    check_still_themes(bob, f"scheduled-bar-{size}")
    page.get_by_role("button", name="View", exact=True).click()
    listed = page.get_by_role("dialog", name="Scheduled messages")
    rows = listed.get_by_role("listitem")
    rows.filter(has_text="Never mind").get_by_role("button", name="Delete").click()
    page.get_by_role("dialog", name="Delete scheduled message").get_by_role("button", name="Delete").click()
    expect(rows).to_have_count(1)
    rows.get_by_role("button", name="Edit").click()
    editor = page.get_by_role("dialog", name="Edit scheduled message")
    expect(editor.get_by_label("Message")).to_have_value("I do, @ada")
    editor.get_by_label("Message").fill("I bring two, @ada")
    editor.get_by_role("button", name="Save").click()
    expect(rows).to_contain_text("I bring two")
    page.keyboard.press("Escape")
    choose("Remind me")
    page.get_by_role("button", name="In 4 hours").click()
    expect(page.get_by_role("dialog")).to_be_hidden()

    # Both fire while bob is away.
    overwrite = f"/channels/{channel}/permissions/{guild}"
    ada.call("PUT", overwrite, {"type": 0, "deny": str(1 << 11)})
    page.goto(page.url.split("/channels")[0] + "/api/v10/gateway")
    let_time_come(server, bob)
    bob.until(lambda: len(bob.call("GET", "/users/@me/reminders")), 2)
    ada.call("DELETE", overwrite)
    bob.go(f"/channels/{guild}/{channel}")
    expect(page.get_by_text("1 scheduled message was not sent")).to_be_visible()
    page.keyboard.press("Control+i")
    inbox = inbox_of(page)
    inbox.get_by_role("tab", name="Saved").click()
    inbox.get_by_role("button", name="Snooze").click()
    page.get_by_role("button", name="Tomorrow morning").click()
    expect(page.get_by_role("dialog", name="Remind me")).to_be_hidden()
    expect(inbox.get_by_role("region", name="Upcoming")).to_contain_text("Who brings the rope?")
    check_still_themes(bob, f"reminders-{size}")
    inbox.get_by_role("region", name="Due").get_by_role("link", name="Scheduled message not sent").click()
    expect(rows).to_contain_text("Not sent: you do not have permission.")
    check_still_themes(bob, f"scheduled-{size}")
    rows.get_by_role("button", name="Send now").click()
    expect(listed).to_contain_text("Nothing is scheduled")
    sent = hers.get_by_role("article").filter(has_text="I bring two")
    expect(sent).to_contain_text("list.txt")
    expect(sent).to_contain_text("Who brings the rope?")
