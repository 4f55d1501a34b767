"""After an import of exported files: permissions, claims, and a later export."""

import os
import re
from collections.abc import Iterator

import pytest
from mocks.discord_export import author, channel, message, snowflake, write
from playwright.sync_api import Error, expect
from support.menus import press
from support.moving import import_export, look
from support.nodes import Cluster, serve
from support.people import Person

KICK = 1 << 1


def join(person: Person, owner: Person, place: str) -> None:
    person.make_account()
    person.call("POST", "/invites/" + owner.call("POST", f"/channels/{place}/invites", {})["code"], {})


def test_the_owner_is_led_through_roles_and_channels(server, people, tmp_path):
    node = server.nodes[0]
    ada, ben = people("ada", node), people("ben", server.nodes[-1])
    ada.make_account()
    guild, role = snowflake(), {"id": snowflake(), "name": "Wardens", "color": "#1F8B4C", "position": 1}
    inside = {"categoryId": snowflake(), "category": "Club house"}
    talk, news, staff, attic = channel("talk"), channel("news", **inside), channel("staff", **inside), channel("attic", **inside)
    for place in (talk, news, staff, attic):
        write(tmp_path / f"{place['name']}.json", guild, place, [message(0, author("robert", roles=[role]), "Hello")])
    import_export(tmp_path, ada, node)
    join(ben, ada, talk["id"])

    page = ada.go(f"/channels/{guild}/{talk['id']}")
    page.get_by_text("Finish the import.").wait_for()
    look(ada, "review-notice")
    press(page, "Set up permissions")
    page.get_by_role("combobox", name="Wardens").select_option(label="Moderator")
    look(ada, "review-roles")
    press(page, "Save and continue")
    page.get_by_role("combobox", name="All channels").select_option(label="Everyone")
    page.get_by_role("combobox", name="Club house").select_option(label="Read only")
    page.get_by_role("combobox", name="#attic").select_option(label="Keep private")
    page.get_by_role("combobox", name="#staff").select_option(label="Chosen roles")
    press(page, "Choose roles: #staff")
    page.get_by_role("switch", name="Wardens").check()
    press(page, "Done")
    look(ada, "review-channels")
    press(page, "Save and continue", "Invite people")
    expect(page.get_by_role("textbox", name="Invite link")).to_have_value(re.compile("/invite/"))
    page.keyboard.press("Escape")
    look(ada, "review-invite")
    press(page, "Finish")
    expect(page.get_by_text("Finish the import.")).to_have_count(0)
    assert ada.call("GET", f"/guilds/{guild}/import")["closed_channel_ids"] == []
    assert int(next(one for one in ada.call("GET", f"/guilds/{guild}/roles") if one["id"] == role["id"])["permissions"]) & KICK

    page = ben.go(f"/channels/{guild}/{news['id']}")
    links = page.locator("nav.channels").get_by_role("link")
    expect(links).to_have_text(["talk", "news"])
    expect(page.locator("nav.channels").get_by_role("region", name="Club house")).to_contain_text("news")
    with pytest.raises(Error, match="403"):
        ben.call("POST", f"/channels/{news['id']}/messages", {"content": "Hello"})
    ben.call("POST", f"/channels/{talk['id']}/messages", {"content": "Hello"})
    ada.call("PUT", f"/guilds/{guild}/members/{ben.call('GET', '/users/@me')['id']}/roles/{role['id']}")
    expect(links).to_have_count(3)


def test_a_failed_save_is_repeated_only_with_the_current_choices(server, people, tmp_path):
    ada, ben = people("ada", server.nodes[0]), people("ben", server.nodes[-1])
    ada.make_account()
    guild, talk, attic = snowflake(), channel("talk"), channel("attic")
    for place in (talk, attic):
        write(tmp_path / f"{place['name']}.json", guild, place, [message(0, author("robert"), "Hello")])
    import_export(tmp_path, ada, server.nodes[0])
    join(ben, ada, talk["id"])
    page = ada.go(f"/channels/{guild}/{talk['id']}")
    press(page, "Set up permissions")
    page.get_by_role("combobox", name="All channels").select_option(label="Everyone")
    page.route(re.compile(r"/api/v10/channels/\d+$"), lambda route: route.fulfill(status=500, body="{}"))
    press(page, "Save and continue")
    page.get_by_role("dialog").get_by_text("Could not save everything").wait_for()
    page.unroute_all()
    page.get_by_role("combobox", name="#attic").select_option(label="Keep private")
    assert page.get_by_role("button", name="Try again").count() == 0
    press(page, "Save and continue", "Finish")
    assert ben.call("GET", f"/channels/{talk['id']}")["name"] == "talk"
    with pytest.raises(Error, match="403"):
        ben.call("GET", f"/channels/{attic['id']}")


@pytest.fixture
def limited() -> Iterator[Cluster]:
    """A node that takes one change of a guild in 5 seconds."""
    server = serve(os.environ["FLUX"], 1, ["--set", "rate_limits.guild_change=1/5"])
    yield server
    server.stop()


def test_the_review_waits_out_a_rate_limit(limited, people, tmp_path):
    node = limited.nodes[0]
    ada = people("ada", node)
    ada.make_account()
    guild, talk = snowflake(), channel("talk")
    roles = [{"id": snowflake(), "name": f"Crew {number}", "color": None, "position": number} for number in (1, 2, 3)]
    write(tmp_path / "talk.json", guild, talk, [message(0, author("robert", roles=roles), "Hello")])
    import_export(tmp_path, ada, node)
    page, statuses = ada.go(f"/channels/{guild}/{talk['id']}"), []
    page.on("response", lambda response: "/roles/" in response.url and statuses.append(response.status))
    press(page, "Set up permissions")
    for role in roles:
        page.get_by_role("combobox", name=role["name"]).select_option(label="Administrator")
    press(page, "Save and continue")
    page.get_by_role("heading", name="Open the channels").wait_for()
    assert 429 in statuses
    assert [one["permissions"] for one in ada.call("GET", f"/guilds/{guild}/roles") if one["id"] != guild] == ["8"] * 3


def test_the_most_channels_open_at_once(server, people, tmp_path):
    node = server.nodes[0]
    ada = people("ada", node)
    ada.make_account()
    guild, robert = snowflake(), author("robert")
    categories = [{"categoryId": snowflake(), "category": f"Area {number}"} for number in range(20)]
    places = [channel(f"room-{number}", **categories[number % 20]) for number in range(480)]
    for place in places:
        write(tmp_path / f"{place['name']}.json", guild, place, [message(0, robert, "Hello")])
    import_export(tmp_path, ada, node)
    page = ada.go(f"/channels/{guild}/{places[0]['id']}")
    press(page, "Set up permissions")
    expect(page.get_by_role("dialog").get_by_role("combobox")).to_have_count(21)
    page.get_by_role("combobox", name="All channels").select_option(label="Everyone")
    look(ada, "review-many")
    press(page, "Save and continue")
    expect(page.get_by_role("progressbar")).to_have_attribute("max", "500")
    page.get_by_role("heading", name="Invite your members").wait_for(timeout=600_000)
    assert [one["permission_overwrites"] for one in ada.call("GET", f"/guilds/{guild}/channels")] == [[]] * 500


def test_claims_are_confirmed_together_and_undone(server, people, tmp_path):
    node = server.nodes[0]
    ada, ben, cleo, dan = (people(name, node) for name in ("ada", "ben", "cleo", "dan"))
    ada.make_account()
    guild, talk, robert, greta = snowflake(), channel("talk"), author("robert"), author("greta")
    write(tmp_path / "talk.json", guild, talk, [message(0, robert, "The footbridge is closed"), message(1, greta, "Again?")])
    import_export(tmp_path, ada, node)
    ada.call("DELETE", f"/channels/{talk['id']}/permissions/{guild}")
    for person in (ben, cleo, dan):
        join(person, ada, talk["id"])
    for person in (cleo, dan):
        person.call("PUT", f"/guilds/{guild}/imported-authors/{greta['id']}/claims/@me")

    page = ben.go(f"/channels/{guild}/{talk['id']}")
    notice = page.get_by_text("Were you a member before the move?")
    notice.wait_for()
    look(ben, "claim-notice")
    press(page, "Find my former name", "This is me: Robert")
    page.get_by_text(f"{ben.name} claims to be Robert").wait_for()
    page.keyboard.press("Escape")
    press(page, "Dismiss")
    expect(notice).to_have_count(0)
    ben.until(lambda: ben.call("GET", "/users/@me/settings").get("hidden_claim_notices"), [guild])

    def writers() -> list[str]:
        return [one["author"]["id"] for one in ada.stored(talk["id"])]

    page = ada.go(f"/channels/{guild}/settings/import")
    page.get_by_role("tab", name="Claims").click()
    page.get_by_text("Authors whom several members claim").wait_for()
    press(page, "Confirm all")
    page.get_by_role("dialog", name="Confirm 1 claim?").get_by_role("button", name="Confirm all").click()
    expect(page.get_by_role("region", name="Confirmed claims")).to_contain_text(f"{ben.name} is Robert (robert)")
    expect(page.get_by_role("region", name="Pending claims").get_by_role("listitem")).to_have_count(2)
    ada.until(writers, [ben.call("GET", "/users/@me")["id"], greta["id"]])
    look(ada, "import-claims")
    press(page, "Undo")
    page.get_by_role("dialog").get_by_role("button", name="Undo").click()
    expect(page.get_by_role("region", name="Confirmed claims").get_by_role("listitem")).to_have_count(0)
    ada.until(writers, [robert["id"], greta["id"]])


def test_a_later_export_appears_in_the_open_channel(server, people, tmp_path):
    node = server.nodes[0]
    ada = people("ada", node)
    ada.make_account()
    guild, talk, robert = snowflake(), channel("talk"), author("robert")
    paddle = {"id": snowflake(), "name": "paddle", "code": "paddle", "isAnimated": False, "imageUrl": "https://cdn.example/paddle.png"}
    first = message(10, robert, f"Second <:paddle:{paddle['id']}>", reactions=[{"emoji": paddle, "count": 2, "users": []}])
    write(tmp_path / "first/talk.json", guild, talk, [first])
    import_export(tmp_path / "first", ada, node)
    page = ada.go(f"/channels/{guild}/{talk['id']}")
    texts = page.get_by_role("article").locator(".text")
    expect(texts).to_have_text(["Second :paddle:"])
    expect(page.locator(".reactions").get_by_role("button").first).to_have_text(":paddle:2")
    ada.call("POST", f"/channels/{talk['id']}/messages", {"content": "Written here"})

    write(tmp_path / "second/talk.json", guild, talk, [message(0, robert, "First"), first, message(20, robert, "Third")], year=2025)
    import_export(tmp_path / "second", ada, node)
    everything = ["First", "Second :paddle:", "Third", "Written here"]
    expect(texts).to_have_text(everything)
    ada.call("POST", f"/channels/{talk['id']}/messages", {"content": "And on"})
    expect(texts).to_have_text([*everything, "And on"])
    page.reload()
    expect(texts).to_have_text([*everything, "And on"])
