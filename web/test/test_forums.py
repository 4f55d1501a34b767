"""Two people use a forum: one sets it up and moderates, the other asks."""

import re

import pytest
from playwright.sync_api import Locator, Page, expect
from support.chat import message, write
from support.hands import Keys, Mouse
from support.menus import item, press
from support.people import Person
from support.pictures import png
from support.themes import look

PHONE = {"viewport": {"width": 390, "height": 844}, "has_touch": True, "is_mobile": True}
# Writes posts from the page, in order.
FILL = """async ([forum, count, tag]) => {
  for (let index = 0; index < count; index += 1) {
    const body = { name: `Question ${index}`, message: { content: `Text ${index}` }, applied_tags: index % 2 ? [tag] : [] };
    const options = { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) };
    const answer = await fetch(`/api/v10/channels/${forum}/threads`, options);
    if (!answer.ok) throw new Error(await answer.text());
  }
}"""


class Club:
    """Ada's community with the forum "help", and Ben as a member."""

    def __init__(self, server, people, **options):
        self.ada, self.ben = people("ada", server.nodes[0]), people("ben", server.nodes[-1], **options)
        self.ada.make_account()
        self.ben.make_account()
        call = self.ada.call
        self.guild = call("POST", "/guilds", {"name": "Club"})["id"]
        self.general = call("GET", f"/guilds/{self.guild}/channels")[0]["id"]
        self.ben.call("POST", f"/invites/{call('POST', f'/channels/{self.general}/invites', {})['code']}", {})
        tags = [{"name": "Gear", "emoji_name": "🎒"}, {"name": "Routes"}, {"name": "Official", "moderated": True}]
        settings = {"name": "help", "type": 15, "topic": "Say **where** you walk.", "default_reaction_emoji": {"emoji_name": "👍"}}
        forum = call("POST", f"/guilds/{self.guild}/channels", {**settings, "available_tags": tags})
        self.forum, self.tags = forum["id"], {tag["name"]: tag["id"] for tag in forum["available_tags"]}

    def at(self, *ids: str) -> str:
        return "/".join(["/channels", self.guild, *ids])

    def post(self, person: Person, title: str, text: str = "Any ideas?", *tags: str) -> str:
        body = {"name": title, "message": {"content": text}, "applied_tags": [self.tags[tag] for tag in tags]}
        return person.call("POST", f"/channels/{self.forum}/threads", body)["id"]


@pytest.fixture
def club(server, people) -> Club:
    return Club(server, people)


def titles(page: Page) -> Locator:
    return page.get_by_role("list", name="Posts").get_by_role("link")


def card(page: Page, title: str) -> Locator:
    return page.get_by_role("list", name="Posts").get_by_role("article").filter(has=page.get_by_role("link", name=title, exact=True))


def in_sidebar(page: Page, name: str) -> Locator:
    return page.get_by_role("navigation", name="Channels").get_by_role("link", name=name)


@pytest.mark.gate
def test_a_question_is_asked_and_answered(club):
    ada, ben = club.ada.go(club.at(club.forum)), club.ben.go(club.at(club.forum))
    expect(ada.get_by_role("heading", name="No posts yet")).to_be_visible()
    press(ben, "New post")
    ben.get_by_label("Title").fill("Which rope?")
    ben.get_by_role("textbox", name="Message").fill("For the north ridge")
    press(ben, "Gear", "Post")
    expect(card(ada, "Which rope?")).to_contain_text("For the north ridge")
    expect(card(ada, "Which rope?").locator(".post-label")).to_have_text(["New", "Needs a reply", "🎒Gear"])

    titles(ada).click()
    write(club.ada, "Sixty metres")
    expect(card(ben, "Which rope?")).to_contain_text("1 reply")
    Mouse().press_on(message(ben, "Sixty metres"), "More")
    expect(ben.get_by_role("menuitem").first).to_have_text("Mark as answer")
    press(ben, "Mark as answer")
    expect(message(ada, "Sixty metres")).to_contain_text("Answer")
    expect(card(ada, "Which rope?")).to_contain_text("Answered")
    club.ada.check_access("forum")


def test_a_forum_is_created_and_set_up(club):
    ada, ben = club.ada.go(club.at("settings", "channels")), club.ben.go(club.at(club.general))
    press(ada, "Create channel")
    ada.get_by_label("Name").fill("photos")
    ada.get_by_role("radio", name="Forum").check()
    press(ada, "Create channel")
    expect(ada.get_by_role("heading", name="No posts yet")).to_be_visible()
    look(club.ada, "forum-empty")
    forum = ada.url.split("/")[-1]

    club.ada.go(club.at("settings", "channels", forum))
    ada.get_by_label("Post guidelines").fill("One tour a post.")
    expect(ada.get_by_role("switch", name="Require a tag")).to_be_disabled()
    for name in ("Winter", "Summer", "Best of"):
        press(ada, "Create tag")
        ada.get_by_label("Tag name").fill(name)
        ada.get_by_role("switch", name="Moderators only").set_checked(name == "Best of")
        press(ada, "Done")
    press(ada, "Edit Summer")
    ada.get_by_label("Tag name").fill("Winter")
    press(ada, "Done")
    expect(ada.get_by_text("Another tag has this name.")).to_be_visible()
    ada.get_by_label("Tag name").fill("Summer")
    ada.get_by_role("dialog").get_by_role("button", name="Select emoji").click()
    ada.get_by_label("Search emoji").fill("sunflower")
    ada.keyboard.press("Enter")
    expect(ada.get_by_role("dialog").get_by_role("button", name="Remove")).to_be_visible()
    look(club.ada, "forum-tag")
    press(ada, "Done")
    ada.get_by_role("button", name="Edit Summer").press("Alt+ArrowUp")
    ada.get_by_role("switch", name="Require a tag").check()
    ada.get_by_label("Default layout").select_option("Gallery")
    ada.get_by_label("Sort order").select_option("Date posted")
    look(club.ada, "forum-settings")
    ada.get_by_role("button", name="Save", exact=True).click()
    expect(ada.get_by_role("button", name="Save", exact=True)).to_have_count(0)

    in_sidebar(ben, "photos").click()
    expect(ben.get_by_role("group", name="Filter by tag").get_by_role("button")).to_have_text(["🌻Summer", "Winter", "Best of"])
    press(ben, "Sort and view")
    expect(ben.get_by_role("menuitemcheckbox", checked=True)).to_have_text(["Date posted", "Gallery"])
    ben.keyboard.press("Escape")
    press(ben, "New post", "Post")
    expect(ben.get_by_role("alert")).to_have_text(["Enter a title.", "Enter a message or add a file.", "Select at least one tag."])
    expect(ben.get_by_label("Title")).to_be_focused()
    expect(ben.get_by_role("group", name="Tags").get_by_role("button")).to_have_count(2)
    expect(ben.get_by_role("region", name="Post guidelines")).to_contain_text("One tour a post.")


def test_a_draft_is_kept_and_similar_posts_are_suggested(club):
    club.post(club.ada, "Crampons for the glacier")
    club.post(club.ada, "Bus times")
    ben = club.ben.go(club.at(club.forum))
    press(ben, "Search messages")
    ben.get_by_role("searchbox").fill("Glacier crampons")
    expect(titles(ben)).to_have_text(["Crampons for the glacier"])
    ben.keyboard.press("Shift+Enter")
    expect(ben.get_by_role("region", name="Similar posts").get_by_role("link")).to_have_text([re.compile("Crampons for the glacier")])
    ben.keyboard.press("Enter")
    ben.keyboard.type("Steel?\nOr not?")
    picture = {"name": "boot.png", "mimeType": "image/png", "buffer": png(640, 480)}
    ben.locator(".post-form input[type=file]").set_input_files(picture)
    press(ben, "Routes")
    look(club.ben, "forum-new-post")
    club.ben.until(lambda: [draft.get("post") for draft in club.ben.kept("drafts")], [{"title": "Glacier crampons", "tags": [club.tags["Routes"]]}])

    ben.reload()
    press(ben, "Continue draft")
    expect(ben.get_by_role("textbox", name="Message")).to_have_value("Steel?\nOr not?")
    expect(ben.get_by_text("boot.png")).to_be_visible()
    club.ben.set_offline(True)
    press(ben, "Post")
    expect(ben.get_by_role("alert").filter(has_text="Could not create the post")).to_be_visible()
    club.ben.set_offline(False)

    # The server got that request after all, and only its response was lost.
    club.ben.until(lambda: "nonce" in club.ben.kept("drafts")[0]["post"], True)
    first = {"content": "Stored", "nonce": club.ben.kept("drafts")[0]["post"]["nonce"], "enforce_nonce": True}
    club.ben.call("POST", f"/channels/{club.forum}/threads", {"name": "Stored", "message": first})
    ben.reload()
    press(ben, "Continue draft", "Post")
    expect(message(ben, "Stored")).to_be_visible()
    expect(titles(ben)).to_have_count(3)

    press(ben, "New post", "Routes")
    ben.get_by_label("Title").fill("Glacier crampons")
    ben.locator(".post-form input[type=file]").set_input_files(picture)
    ben.get_by_label("Title").press("Control+Enter")
    expect(card(ben, "Glacier crampons")).to_contain_text("Routes")
    expect(card(ben, "Glacier crampons").locator("img")).not_to_have_js_property("naturalWidth", 0)
    expect(ben.get_by_role("button", name="New post")).to_be_visible()
    look(club.ben, "forum-post-beside")
    ben.get_by_role("link", name="Close").click()
    press(ben, "Sort and view", "Gallery")
    look(club.ben, "forum-gallery")


def test_the_list_is_sorted_filtered_and_live(club):
    rope, bus = club.post(club.ada, "Rope", "How long?", "Gear"), club.post(club.ada, "Bus", "When?", "Routes")
    ben = club.ben.go(club.at(club.general))
    expect(in_sidebar(ben, "help")).to_contain_text("unread")
    in_sidebar(ben, "help").click()
    expect(titles(ben)).to_have_text(["Bus", "Rope"])
    expect(in_sidebar(ben, "help")).not_to_contain_text("unread")
    call = club.ada.call
    reply = call("POST", f"/channels/{rope}/messages", {"content": "Sixty"})["id"]
    expect(titles(ben)).to_have_text(["Rope", "Bus"])
    call("PATCH", f"/channels/{bus}/messages/{bus}", {"content": "On Sundays?"})
    expect(card(ben, "Bus")).to_contain_text("On Sundays?")
    card(ben, "Bus").get_by_role("button", name="👍").click()
    call("PUT", f"/channels/{bus}/messages/{bus}/reactions/👍/@me")
    expect(card(ben, "Bus").get_by_role("button", pressed=True)).to_have_text("👍2")
    press(ben, "Sort and view", "Date posted")
    expect(titles(ben)).to_have_text(["Bus", "Rope"])

    club.post(club.ada, "Map", "Which?", "Gear", "Routes")
    press(ben, "Gear")
    expect(titles(ben)).to_have_text(["Map", "Rope"])
    press(ben, "Routes")
    expect(titles(ben)).to_have_text(["Map", "Bus", "Rope"])
    look(club.ben, "forum-list")
    press(ben, "Sort and view", "Match all tags")
    expect(titles(ben)).to_have_text(["Map"])
    ben.get_by_label("Show").select_option("answered")
    press(ben, "Clear filters")
    ben.get_by_label("Show").select_option("unanswered")
    expect(titles(ben)).to_have_count(3)
    call("PUT", f"/channels/{rope}/answer", {"message_id": reply})
    call("DELETE", f"/channels/{bus}")
    expect(titles(ben)).to_have_text(["Map"])

    card(ben, "Map").click()
    expect(card(ben, "Map").locator(".fresh")).to_have_count(0)
    in_sidebar(ben, "general").click()
    club.post(club.ada, "Hut")
    expect(in_sidebar(ben, "help")).to_contain_text("unread")
    in_sidebar(ben, "help").click()
    expect(card(ben, "Hut").locator(".fresh")).to_be_visible()
    expect(ben.locator(".post-label.fresh")).to_have_count(1)


def test_a_post_is_moderated_by_keyboard(club):
    post = club.post(club.ben, "Rpoe", "How long?", "Gear")
    club.post(club.ben, "Bus")
    ada, ben = club.ada.go(club.at(club.forum)), club.ben.go(club.at(post))
    press(ben, "Post options")
    expect(ben.get_by_role("menuitem", name=re.compile("Pin post|Lock post"))).to_have_count(0)
    press(ben, "Edit post")
    ben.get_by_label("Title").fill("Rope")
    press(ben, "Routes")
    look(club.ben, "forum-edit-post")
    press(ben, "Save")
    expect(card(ada, "Rope")).to_contain_text("Routes")

    keys = Keys()
    titles(ada).first.press("ArrowDown")
    ada.keyboard.press("Enter")
    keys.press(ada.get_by_role("button", name="Follow"))
    expect(in_sidebar(ada, "Rope")).to_be_visible()
    for action in ("Pin post", "Lock post"):
        keys.press(ada.get_by_role("button", name="Post options"))
        keys.press(ada.get_by_role("menuitem", name=action))
    expect(titles(ada)).to_have_text(["Rope", "Bus"])
    expect(ben.get_by_text("This post is locked.")).to_be_visible()
    look(club.ben, "forum-locked")
    press(ada, "Post options", "Unlock post", "Post options")
    item(ada, "Close post").click()
    expect(ben.locator(".post-bar .outlined")).to_have_text(["Closed"])
    keys.press(ada.get_by_role("link", name="Close"))
    expect(ada.get_by_role("link", name="Rope", exact=True)).to_be_focused()
    write(club.ben, "Still open?")
    expect(ben.locator(".post-bar .outlined")).to_have_count(0)
    card(ada, "Rope").click(button="right")
    press(ada, "Delete post", "Delete post")
    expect(titles(ada)).to_have_text(["Bus"])
    expect(ben.get_by_role("heading", name="Channel not found")).to_be_visible()


def test_a_queue_is_worked_through_by_keyboard(club):
    club.ben.page.evaluate(FILL, [club.forum, 14, club.tags["Gear"]])
    club.ada.page.set_viewport_size({"width": 1280, "height": 800})
    ada = club.ada.go(club.at(club.forum))
    ada.get_by_label("Show").select_option("unanswered")
    press(ada, "Gear")
    ada.reload()
    expect(ada.get_by_label("Show")).to_have_value("unanswered")
    expect(titles(ada)).to_have_count(7)
    expect(ada.get_by_role("option", name="Unanswered (7)")).to_be_attached()
    press(ada, "Gear")
    expect(card(ada, "Question 4")).to_be_in_viewport(ratio=1)
    expect(ada.get_by_role("complementary", name="Members")).to_have_count(0)
    ada.get_by_role("button", name="Search messages").wait_for()
    look(club.ada, "forum-rows")

    post = ada.get_by_role("region", name="Thread")
    reply = post.get_by_role("textbox", name="Message")

    def go(keys: str, number: int) -> None:
        ada.keyboard.press(keys)
        expect(post.get_by_role("heading", name=f"Question {number}", exact=True)).to_be_visible()
        expect(reply).to_be_focused()

    go("Alt+PageDown", 13)
    expect(card(ada, "Question 4")).to_be_in_viewport(ratio=1)
    go("Alt+PageDown", 12)
    ada.keyboard.type("Try this\n")
    expect(titles(ada).first).to_have_text("Question 12")
    go("Alt+PageDown", 11)
    path = "/channels/" + ada.url.split("/")[-1]
    go("Alt+End", 10)
    club.ada.until(lambda: club.ada.call("GET", path)["thread_metadata"]["archived"], True)
    assert ada.locator(".toast").bounding_box()["y"] < post.get_by_role("log").bounding_box()["y"]
    press(ada, "Undo")
    club.ada.until(lambda: club.ada.call("GET", path)["thread_metadata"]["archived"], False)
    go("Alt+PageUp", 11)
    look(club.ada, "forum-rows-beside")
    ada.keyboard.press("Escape")
    expect(card(ada, "Question 11").get_by_role("link")).to_be_focused()
    go("Enter", 11)

    # Without room for both, a post takes the place of the list.
    ada.get_by_role("link", name="Close").click()
    ada.set_viewport_size({"width": 360, "height": 740})
    look(club.ada, "forum-rows-narrow")
    card(ada, "Question 10").click()
    ada.get_by_role("textbox", name="Message #Question 10").press("Alt+PageDown")
    expect(ada.get_by_role("heading", name="Question 9", level=1)).to_be_visible()
    ada.get_by_role("textbox", name="Message #Question 9").press("Escape")
    expect(card(ada, "Question 9").get_by_role("link")).to_be_focused()


def test_a_post_is_closed_after_the_reply_that_is_on_its_way(club):
    question = club.post(club.ben, "Which rope?")
    ada = club.ada.go(club.at(club.forum, "threads", question))
    reply = ada.get_by_role("region", name="Thread").get_by_role("textbox", name="Message")
    reply.fill("The red one")
    club.ada.set_offline(True)
    reply.press("Enter")
    reply.press("Alt+End")
    club.ada.set_offline(False)
    club.ben.until(lambda: len(club.ben.stored(question)), 2)
    club.ben.until(lambda: club.ben.call("GET", f"/channels/{question}").get("closed"), True)


def test_the_earlier_answer_is_at_hand(club):
    call = club.ada.call
    original = club.post(club.ben, "Stove smokes indoors", "The stove smokes")
    answer = call("POST", f"/channels/{original}/messages", {"content": "Open the damper"})["id"]
    club.ben.call("POST", f"/channels/{original}/messages", {"content": "Mine smokes too"})
    call("PUT", f"/channels/{original}/answer", {"message_id": answer})
    question = club.post(club.ben, "My stove smokes", "Help")
    club.ada.until(lambda: call("GET", f"/guilds/{club.guild}/messages/search?content=smokes").get("total_results"), 3)
    ada, ben = club.ada.go(club.at(club.forum)), club.ben.go(club.at(question))
    ada.get_by_label("Show").select_option("needs_reply")
    expect(ada.get_by_role("option", name="Needs a reply (1)")).to_be_attached()
    card(ada, "My stove smokes").click()
    expect(ada.locator(".post-help")).to_contain_text("Stove smokes indoors")

    press(ada, "Search messages")
    ada.get_by_role("searchbox").fill("smokes")
    ada.keyboard.press("Enter")
    group = ada.get_by_role("list", name="Results").locator("> li").filter(has_text="Stove smokes indoors")
    expect(group).to_contain_text(re.compile("Mine smokes too.*The stove smokes.*Open the damper"))
    group.get_by_role("button", name="Insert link").click()
    expect(ada.get_by_role("textbox", name="Message")).to_have_value(re.compile(f"/{original}/{answer} $"))
    look(club.ada, "forum-search-beside")
    press(ada, "Close search")

    ada.get_by_role("region", name="Thread").get_by_role("textbox", name="Message").press("Alt+Shift+End")
    expect(ada.get_by_role("dialog")).to_contain_text("Open the damper")
    ada.keyboard.press("Enter")
    expect(ben.locator(".post-help")).to_contain_text("Open the damper")
    link = message(ben, "This has been asked before").get_by_role("link", name="Jump to answer")
    expect(link).to_have_attribute("href", club.at(original, answer))
    expect(ada.get_by_role("option", name="Duplicate (1)")).to_be_attached()
    expect(titles(ada)).to_have_count(0)
    look(club.ben, "forum-duplicate")


def test_duplicates_do_not_hide_their_original(club):
    original = club.post(club.ben, "Stove smokes indoors at night")
    club.ada.call("PATCH", f"/channels/{original}", {"archived": True})
    for _ in range(5):
        club.ada.call("PATCH", f"/channels/{club.post(club.ben, 'Stove smokes')}", {"archived": True, "duplicate_of": original})
    ada = club.ada.go(club.at(club.post(club.ben, "Stove smokes")))
    expect(ada.locator(".post-help").get_by_role("link")).to_contain_text(["Stove smokes indoors at night"])
    expect(ada.locator(".post-help summary")).to_have_text("Similar posts (1)")


def test_the_search_narrows_a_forum_and_finds_its_replies(club):
    call = club.ada.call
    club.post(club.ada, "Which rope?", "For the ridge", "Gear")
    club.post(club.ada, "Rope bridge closed", "Since May", "Routes")
    call("POST", f"/channels/{club.post(club.ada, 'Bus times')}/messages", {"content": "Leave the rope at home"})
    call("POST", f"/channels/{club.general}/messages", {"content": "Who has my rope?"})
    club.ben.until(lambda: club.ben.call("GET", f"/guilds/{club.guild}/messages/search?content=rope").get("total_results"), 4)
    ben = club.ben.go(club.at(club.forum))
    press(ben, "Search messages")
    hits = ben.get_by_role("list", name="Results").get_by_role("listitem")
    ben.get_by_role("searchbox").fill("rope")
    ben.keyboard.press("Enter")
    expect(titles(ben)).to_have_count(2)
    expect(hits).to_contain_text(["at home", "Since May", "For the ridge"])
    look(club.ben, "forum-search")
    ben.get_by_label("Search in").select_option(label="Club")
    expect(hits).to_have_count(4)
    expect(titles(ben)).to_have_count(3)
    ben.get_by_label("Search in").select_option(label="#help")
    expect(titles(ben)).to_have_count(2)
    press(ben, "Close search", "Gear")
    expect(titles(ben)).to_have_text(["Which rope?"])
    press(ben, "Gear", "Remove filter: rope")
    expect(titles(ben)).to_have_count(3)


def test_links_search_and_the_inbox_lead_into_a_closed_post(club):
    call = club.ada.call
    post = club.post(club.ada, "Avalanche course", f"For <@{club.ben.call('GET', '/users/@me')['id']}>")
    replies = [call("POST", f"/channels/{post}/messages", {"content": f"Reply {index}\n\n.\n\n."})["id"] for index in range(30)]
    call("PUT", f"/channels/{post}/answer", {"message_id": replies[20]})
    call("PATCH", f"/channels/{post}", {"archived": True})
    call("POST", f"/channels/{club.general}/messages", {"content": f"See <#{post}>"})
    heading = club.ben.page.get_by_role("heading", name="Avalanche course", level=1)

    ben = club.ben.go(club.at(club.general))
    ben.get_by_role("link", name="#Avalanche course").click()
    expect(ben.locator(".post-title")).to_be_in_viewport()
    press(ben, "Jump to answer")
    expect(message(ben, "Reply 20")).to_be_in_viewport()
    look(club.ben, "forum-answer")

    club.ben.go(club.at(club.general))
    press(ben, "Inbox")
    ben.get_by_role("tab", name="Mentions").click()
    ben.get_by_role("tabpanel").get_by_role("link", name="Avalanche course").click()
    expect(heading).to_be_visible()
    ben.get_by_role("link", name="Jump", exact=True).click()
    expect(ben.get_by_role("tabpanel")).to_have_count(0)
    expect(heading).to_be_visible()

    club.ben.until(lambda: club.ben.call("GET", f"/guilds/{club.guild}/messages/search?content=avalanche").get("total_results"), 1)
    club.ben.go(club.at(club.general))
    press(ben, "Search messages")
    ben.get_by_role("searchbox").fill("avalanche")
    ben.keyboard.press("Enter")
    ben.get_by_role("list", name="Results").get_by_role("link", name="Jump to thread in #help").click()
    expect(heading).to_be_visible()


def test_a_phone_scrolls_through_more_posts_than_are_active(server, people):
    club = Club(server, people, **PHONE)
    club.ada.page.evaluate(FILL, [club.forum, 300, club.tags["Gear"]])
    ben = club.ben.page
    search = re.compile("/threads/search")
    # The list also reloads by itself, as when its connection opens. So the search fails until the click.
    ben.route(search, lambda route: route.continue_() if ben.evaluate("window.hasClicked") else route.fulfill(status=503))
    club.ben.go(club.at(club.forum))
    expect(ben.get_by_text("Could not load posts")).to_be_attached()
    ben.evaluate("addEventListener('click', () => { window.hasClicked = true }, true)")
    press(ben, "Try again")
    expect(ben.get_by_text("Could not load posts")).to_have_count(0)
    expect(titles(ben).first).to_have_text("Question 299")
    look(club.ben, "forum-phone")

    def scroll() -> str:
        ben.locator(".forum-grid").evaluate("(list) => list.scrollTo(0, list.scrollHeight)")
        return titles(ben).last.inner_text()

    club.ben.until(scroll, "Question 0")
    expect(ben.get_by_role("list", name="Posts").get_by_role("listitem").last).to_have_attribute("aria-setsize", "300")
    assert titles(ben).count() < 20

    place = card(ben, "Question 1").bounding_box()
    club.post(club.ada, "Late")
    expect(ben.get_by_role("button", name="1 new post")).to_be_visible()
    assert card(ben, "Question 1").bounding_box() == place
    card(ben, "Question 1").tap()
    expect(message(ben, "Text 1")).to_be_visible()
    look(club.ben, "forum-phone-post")
    ben.get_by_role("link", name="Back").tap()
    expect(card(ben, "Question 1")).to_be_in_viewport()
    press(ben, "1 new post")
    expect(titles(ben).first).to_have_text("Late")
    press(ben, "New post")
    look(club.ben, "forum-phone-new-post")
