"""The member list draws the rows that the server sends, and other views ask for the presences that they show."""

import json
import os
import re
from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path

from playwright.sync_api import expect
from support.chat import club
from support.member_list import MEMBERS, members
from support.people import Person
from support.talk import ask
from support.watch import HIDE


def join_crowd(server, *people: Person) -> tuple[str, str]:
    """They join a large community. Returns its id and the address of its channel."""
    owner = json.loads(Path(server.provision(MEMBERS, 1, MEMBERS)).read_text().splitlines()[0])
    guild, channel = owner["guild_ids"][0], owner["channel_ids"][0]
    with closing(HTTPConnection("127.0.0.1", server.nodes[0].client)) as line:
        code = ask(line, owner["access_token"], f"/channels/{channel}/invites", {})["code"]
    for person in people:
        person.make_account()
        person.call("POST", f"/invites/{code}", {})
    return guild, f"/channels/{guild}/{channel}"


def test_a_large_list_scrolls_anywhere_and_stays_live(server, people):
    ada, ben = people("ada", server.nodes[0]), people("ben", server.nodes[-1])
    guild, address = join_crowd(server, ada, ben)
    ben.call("PATCH", f"/guilds/{guild}/members/@me", {"nick": "Zzz"})
    ranges = []

    def record(frame: str) -> None:
        if '"op":14,' in frame:
            ranges.append(json.loads(frame)["d"]["range"])

    ada.page.on("websocket", lambda socket: socket.on("framesent", record))
    ada.go(address)
    expect(members(ada).get_by_role("heading", name=re.compile(r"Offline — 1,?0\d\d"))).to_be_visible()
    assert ranges == [[0, 99]]
    if os.environ.get("FLUX_TEST_PICTURES"):
        ada.picture("member-list")

    last = members(ada).get_by_role("button", name="Zzz")
    members(ada).locator(".rows").evaluate("(list) => list.scrollTo(0, list.scrollHeight)")
    expect(last).to_be_in_viewport()
    ben.go(address)
    expect(last).to_have_count(0)
    members(ada).locator(".rows").evaluate("(list) => list.scrollTo(0, 0)")
    expect(last.locator("i.online")).to_be_visible()

    ada.page.evaluate(HIDE, True)
    ada.until(lambda: ranges[-1], None)
    ben.call("PATCH", "/users/@me/settings", {"status": "dnd"})
    ada.page.evaluate(HIDE, False)
    expect(last.locator("i.dnd")).to_be_visible()

    ada.set_offline(True)
    ben.call("PATCH", "/users/@me/settings", {"status": "idle"})
    ada.set_offline(False)
    expect(last.locator("i.idle")).to_be_visible()


def test_an_author_who_was_renamed_meanwhile_gets_the_new_name(server, people):
    ada, ben = people("ada", server.nodes[0]), people("ben", server.nodes[-1])
    guild, address = join_crowd(server, ada, ben)
    ben.call("PATCH", f"/guilds/{guild}/members/@me", {"nick": "Zora"})
    ben.call("POST", f"/channels/{address.split('/')[-1]}/messages", {"content": "good evening"})
    acks = []
    ada.page.on("websocket", lambda socket: socket.on("framereceived", lambda frame: "WATCH_ACK" in frame and acks.append(frame)))
    log = ada.go(address).get_by_role("log")
    expect(log.get_by_role("button", name="Zora").first).to_be_visible()
    acks.clear()
    ada.page.evaluate(HIDE, True)
    ada.until(lambda: bool(acks), True)
    ben.call("PATCH", f"/guilds/{guild}/members/@me", {"nick": "Zelda"})
    ada.page.evaluate(HIDE, False)
    expect(log.get_by_role("button", name="Zelda").first).to_be_visible()


def test_an_author_gets_the_colour_of_a_restored_role(server, people):
    """The role has so many holders that the tab gets GUILD_MEMBERS_REFRESH in place of their updates."""
    ada = people("ada", server.nodes[0])
    guild, address = join_crowd(server, ada)
    owner, *crowd = map(json.loads, (server.home / "people.jsonl").read_text().splitlines()[:41])
    frames = []
    ada.page.on("websocket", lambda socket: socket.on("framereceived", lambda frame: frames.append(frame)))

    def call(person, method, path, body):
        with closing(HTTPConnection("127.0.0.1", server.nodes[0].client)) as line:
            return ask(line, person["access_token"], path, body, method)

    role = call(owner, "POST", f"/guilds/{guild}/roles", {"name": "Fans", "color": 0x1B8A4B})["id"]
    for one in crowd:
        call(owner, "PATCH", f"/guilds/{guild}/members/{one['user_id']}", {"roles": [role]})
    # Offline and last by name, so that no row of the member list brings the role.
    call(crowd[0], "PATCH", f"/guilds/{guild}/members/@me", {"nick": "Zzora"})
    call(crowd[0], "POST", f"/channels/{address.split('/')[-1]}/messages", {"content": "good evening"})
    call(owner, "DELETE", f"/guilds/{guild}/roles/{role}", {})
    name = ada.go(address).get_by_role("log").get_by_role("button", name="Zzora").last
    expect(name).to_be_visible()
    plain = name.evaluate("(name) => getComputedStyle(name).color")

    call(owner, "POST", f"/guilds/{guild}/deleted/{role}/restore", {})
    expect(name).not_to_have_css("color", plain)
    assert "GUILD_MEMBERS_REFRESH" in "".join(frames) and "GUILD_MEMBER_UPDATE" not in "".join(frames)


def test_a_conversation_shows_the_presence_of_somebody_who_is_no_friend(server, people):
    ada, ben = people("ada", server.nodes[0]), people("ben", server.nodes[-1])
    for person in ada, ben:
        person.make_account()
    club(ben, ada)
    direct = ada.call("POST", "/users/@me/channels", {"recipient_id": ben.call("GET", "/users/@me")["id"]})["id"]
    expect(ada.go(f"/channels/@me/{direct}").get_by_role("main").locator("i.online")).to_be_visible()
