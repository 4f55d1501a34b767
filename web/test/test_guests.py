"""An owner invites a guest, who is told what that means and later becomes a member."""

import pytest
from playwright.sync_api import expect
from support.guilds import make_guild
from support.themes import check_themes

PHONE = {"viewport": {"width": 390, "height": 800}}


@pytest.mark.parametrize("options", [{}, PHONE], ids=["desktop", "phone"])
def test_a_guest_visits_and_then_stays(server, people, options):
    ada, lin = people("ada", server.nodes[0], **options), people("lin", server.nodes[-1], **options)
    ada.register()
    lin.register()
    guild, _ = make_guild(ada)
    size = "phone" if options else "desktop"

    page = ada.go(f"/channels/{guild}/settings/invites")
    page.get_by_role("button", name="Invite people").click()
    link = page.get_by_role("textbox", name="Invite link")
    expect(page.get_by_role("dialog").get_by_role("button", name="Copy")).to_be_enabled()
    lasting = link.input_value()
    page.get_by_role("switch", name="Grant temporary membership").check()
    expect(link).not_to_have_value(lasting)
    expect(page.get_by_role("dialog").get_by_role("button", name="Copy")).to_be_enabled()
    temporary = link.input_value()
    check_themes(ada, f"temporary-invite-{size}")
    page.keyboard.press("Escape")
    expect(page.get_by_role("listitem").filter(has_text="temporary membership")).to_have_count(1)

    visit = lin.go(temporary[temporary.index("/invite/"):])
    expect(visit.get_by_text("You join as a guest.")).to_be_visible()
    check_themes(lin, f"guest-invitation-{size}")
    visit.get_by_role("button", name="Join as").click()
    visit.wait_for_url(f"**/channels/{guild}/*")
    visit.reload()
    note = visit.get_by_text("You are a guest.")
    expect(note).to_have_count(1)
    check_themes(lin, f"guest-{size}")
    expect(ada.go(f"/channels/{guild}/settings/members").get_by_text("· guest")).to_have_count(1)

    lin.go(lasting[lasting.index("/invite/"):]).get_by_role("button", name="Become a member").click()
    visit.wait_for_url(f"**/channels/{guild}/*")
    expect(note).to_have_count(0)
    assert lin.call("GET", f"/guilds/{guild}/members/" + lin.call("GET", "/users/@me")["id"])["flags"] == 0
