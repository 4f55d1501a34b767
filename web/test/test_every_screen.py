"""Every screen on the tenth-size large demo: the page does not scroll, every control can be reached, no id or key shows, and axe finds nothing.
On a desktop nothing moves under the pointer, and with forced colours every state and edge is still drawn.

It takes minutes, so it is not in the gate. FLUX_TEST_PICTURES=1 leaves screenshots in screenshots/SIZE/. FLUX_TEST_SCREENS=PATTERN checks
only the pages whose names match, and `-s` prints the names.

It does not confirm dialogs, join calls or import a community.
"""

import os
import subprocess
from datetime import UTC, datetime, timedelta

import pytest
from support.commands import COMMANDS
from support.nodes import serve_demo
from support.people import PASSWORD, PLAIN, SCREENSHOTS
from support.pictures import PICTURE
from support.tour import SCRIPT, Tour

SIZES = {
    "desktop": {"viewport": {"width": 1280, "height": 800}},
    "phone": {"viewport": {"width": 390, "height": 844}, "has_touch": True},
    # 1280 × 800 at 400 %.
    "zoom": {"viewport": {"width": 320, "height": 200}},
    "forced": {"viewport": {"width": 1280, "height": 800}, "forced_colors": "active"},
}


@pytest.fixture
def demo():
    """A new one for each size, because the tour's buttons change it."""
    with serve_demo(os.environ["FLUX"], PASSWORD, "--large", "--tenth") as node:
        subprocess.run([node.program, "admin", "user", "promote", "nia", "--admin", node.admin_url], check=True)
        yield node


def furnish(nia) -> dict[str, str]:
    """Adds what the demo lacks, so that lists have rows. Returns the addresses from which the tour starts."""
    call = nia.call
    guild = max(call("GET", "/users/@me/guilds?with_counts=true"), key=lambda one: one["approximate_member_count"])["id"]
    api, home = f"/guilds/{guild}", f"/channels/{guild}"
    channels = {one["type"]: one["id"] for one in reversed(call("GET", f"{api}/channels"))}
    for kind in {2, 13} - set(channels):
        channels[kind] = call("POST", f"{api}/channels", {"name": "Fireside", "type": kind})["id"]
    text = f"/channels/{channels[0]}"
    message = next(one for one in call("GET", f"{text}/messages") if one["author"]["username"] != "nia")
    author = message["author"]["id"]
    call("PUT", f"{text}/pins/{message['id']}")
    call("POST", f"{text}/messages/{message['id']}/reports", {"category": "spam", "queue": "guild"})
    call("POST", f"/users/{author}/reports", {"category": "spam", "queue": "server"})
    call("POST", f"{text}/webhooks", {"name": "Weather"})
    call("POST", f"{api}/emojis", {"name": "summit", "image": PICTURE})
    rule = {"name": "Scams", "event_type": 1, "trigger_type": 1, "trigger_metadata": {"keyword_filter": ["scam"]}, "actions": [{"type": 1}]}
    call("POST", f"{api}/auto-moderation/rules", rule)
    bot = call("POST", "/applications", {"name": "Ranger"})["id"]
    call("POST", f"/oauth2/authorize?client_id={bot}&scope=bot", {"guild_id": guild})
    call("PUT", f"/applications/{bot}/commands", COMMANDS)
    call("PATCH", f"{api}/plugins/greeting", {"enabled": True, "settings": {"channel": channels[0]}})
    call("DELETE", f"/channels/{call('POST', f'{api}/channels', {'name': 'old-plans'})['id']}")
    start = (datetime.now(UTC) + timedelta(days=2)).isoformat()
    event = {"name": "Winter talk", "entity_type": 2, "channel_id": channels[2], "privacy_level": 2, "scheduled_start_time": start}
    thread = call("POST", f"{text}/threads", {"name": "Ropes", "type": 11})["id"]
    answers = [{"poll_media": {"text": day}} for day in ("Saturday", "Sunday")]
    call("POST", f"{text}/messages", {"poll": {"question": {"text": "When do we walk?"}, "answers": answers, "duration": 24}})
    return {
        "channel": f"{home}/{channels[0]}",
        "channel list": home,
        "thread": f"{home}/{channels[0]}/threads/{thread}",
        "forum": f"{home}/{channels[15]}",
        "post": f"{home}/{call('GET', f'/channels/{channels[15]}/threads/search')['threads'][0]['id']}",
        "voice": f"{home}/{channels[2]}",
        "stage": f"{home}/{channels[13]}",
        "event": f"/events/{guild}/{call('POST', f'{api}/scheduled-events', event)['id']}",
        "conversations": "/channels/@me",
        "conversation": f"/channels/@me/{call('POST', '/users/@me/channels', {'recipient_id': author})['id']}",
        "friends": "/channels/@me/friends",
        "message requests": "/message-requests",
        "inbox": "/inbox",
        "inbox conversation": f"/inbox/{guild}/{channels[0]}",
        "scheduled": "/scheduled",
        "person": f"/people/{author}",
        "invite": f"/invite/{call('POST', f'{text}/invites', {})['code']}",
        "template": f"/template/{call('POST', f'{api}/templates', {'name': 'Club'})['code']}",
        "authorize": f"/oauth2/authorize?client_id={bot}&scope=bot",
        "not found": "/nowhere",
        "community settings": f"{home}/settings",
        **{f"{name} settings": f"{home}/settings/channels/{channels[kind]}" for name, kind in {"text": 0, "voice": 2, "forum": 15}.items()},
        "undo": f"{home}/settings/audit?undo={call('GET', '/users/@me')['id']}",
        "settings": "/settings",
        "administration": "/admin",
        "another account": f"/admin/users/{author}",
    }


@pytest.mark.parametrize("size", SIZES)
def test_every_screen(demo, people, size):
    nia = people("nia", demo, service_workers="block", reduced_motion="reduce", **SIZES[size])
    page, only = nia.page, os.environ.get("FLUX_TEST_SCREENS", "")
    tour = Tour(nia, SCREENSHOTS / size if os.environ.get("FLUX_TEST_PICTURES") else None, only, hovers=size == "desktop")
    for address in ("/login", "/register"):
        tour.visit(address, address)
    page.goto(PLAIN)
    nia.call("POST", "/auth/login", {"login": "nia", "password": PASSWORD})
    places = furnish(nia)
    before = ""
    while users := nia.call("GET", f"/admin/users?limit=100{before}")["users"]:
        tour.names |= {one["username"] for one in users}
        before = f"&before={users[-1]['id']}"
    for name, address in places.items():
        tour.visit(name, address)

    def search():
        page.get_by_role("button", name="Search messages").click()
        page.locator(".panel input").fill("the")
        page.keyboard.press("Enter")
        page.get_by_role("list", name="Results").wait_for()

    tour.visit("search results", places["channel"], search)
    tour.visit("new post", places["forum"], lambda: page.get_by_role("button", name="New post").first.click())
    for name, keys in {"quick switcher": "Control+k", "shortcuts": "Control+/"}.items():
        tour.visit(name, places["channel"], lambda: page.keyboard.press(keys))
    tour.visit("message menu", places["channel"], lambda: page.get_by_role("article").last.click(button="right", position={"x": 4, "y": 4}))
    tour.visit("channel menu", places["channel list"], lambda: page.locator(".channels li a").first.click(button="right"))
    # Last, because it takes the owner's permissions away.
    role, view = page.get_by_role("link", name="Moderators"), page.get_by_role("button", name="View as role")
    tour.visit("view as role", f"{places['community settings']}/roles", role.click, view.click)

    assert not tour.faults, "\n".join(tour.faults)
    # Nothing above names these: the tour has found them.
    assert only or {"/channels/ID/settings/roles/ID > Permissions", "/admin/guilds/ID", "/settings/security > Set up"} <= set(tour.screens)
    assert only or {"/channels/ID/settings/plugins/greeting > Welcome channel", "/admin/plugins"} <= set(tour.screens)


def test_the_tour_finds_planted_faults(chromium):
    with chromium.new_context(**SIZES["zoom"]) as context:
        page = context.new_page()
        page.set_content("""<!doctype html><p style="height: 300px">rule_name <b title="123456789012345678">x</b></p>
            <div style="height: 20px; overflow: hidden"><p style="margin-top: 50px"><button>Save</button></p></div>
            <div style="height: 13px; overflow: auto"><p style="height: 90px">Posts</p></div>
            <div style="height: 99px; overflow: auto"><p style="width: 900px">Table</p></div>""")
        page.add_script_tag(path=SCRIPT)
        found = "\n".join(page.evaluate("tour.faults()"))
    for fault in ("key: rule_name", "key: ID", "the page scrolls", '"Save" cannot be reached', "only 13 px high", "scrolls sideways"):
        assert fault in found


def test_the_tour_finds_what_forced_colours_hide_and_what_the_pointer_moves(chromium):
    with chromium.new_context(**SIZES["forced"]) as context:
        page = context.new_page()
        page.set_content("""<!doctype html><style>button { border: 0 } [aria-pressed], i { background: red } button:hover { width: 200px }</style>
            <button aria-pressed="true">Bold</button> <a href="/">Help</a> <i class="dot" style="padding: 4px"></i>""")
        page.add_script_tag(path=SCRIPT)
        found = "\n".join(page.evaluate("tour.faults()"))
        page.mouse.move(*next(target[2:] for target in page.evaluate("tour.hoverTargets()") if "Bold" in target[1]))
        assert "Help" in page.evaluate("tour.movedControl()")
    assert '"Bold" does not show that it is aria-pressed' in found and 'i.dot "" has no edge' in found
