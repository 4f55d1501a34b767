"""Passkeys, with Chromium's virtual authenticator, and registration with approval. All by keyboard.

FLUX_PICTURES=1 keeps pictures of each screen, in two widths and both themes.
"""

import os
import subprocess

import pytest
from playwright.sync_api import expect
from support import accounts
from support.accounts import code_of, know
from support.keyboard import press, shows, write
from support.people import PASSWORD

house = accounts.house


def look(person, text):
    shows(person.page, text)
    person.check_access(text)
    for width in (360, 1280) if os.environ.get("FLUX_PICTURES") else ():
        person.page.set_viewport_size({"width": width, "height": 800})
        for theme in ("dark", "light"):
            person.page.emulate_media(color_scheme=theme)
            assert not person.ask_axe(text, colors=True)
            person.picture(f"sign-in-{text}-{width}-{theme}")


def plug_in(person, *, has_pin=True):
    """Gives the browser a security key. Returns the function that unplugs it."""
    tools = person.context.new_cdp_session(person.page)
    tools.send("WebAuthn.enable")
    abilities = dict.fromkeys(["hasResidentKey", "hasUserVerification", "isUserVerified"], has_pin)
    key = tools.send("WebAuthn.addVirtualAuthenticator", {"options": {"protocol": "ctap2" if has_pin else "u2f", "transport": "usb", **abilities}})
    return lambda: tools.send("WebAuthn.removeVirtualAuthenticator", key)


def add_first_passkey(person):
    person.make_account()
    page = person.go("/settings/security")
    press(page, "Add a passkey")
    write(page, "Your password", PASSWORD + "\n")
    look(person, "Backup codes left: 10")
    return page.locator(".two-step-codes code").all_inner_texts()


def log_in(person):
    write(person.page, "Username or email", person.name)
    write(person.page, "Password", PASSWORD + "\n")


@pytest.mark.gate
def test_a_passkey_logs_in(server, people):
    ada = people("ada", server.nodes[0])
    plug_in(ada)
    assert len(add_first_passkey(ada)) == 10
    press(ada.page, "Log out")
    look(ada, "Use a passkey")
    press(ada.page, "Use a passkey")
    shows(ada.page, "Backup codes left: 10")


def test_passkeys_as_second_factors(server, people):
    ada = people("ada", server.nodes[0])
    page, unplug = ada.page, plug_in(ada)
    codes = add_first_passkey(ada)
    press(page, "Rename: Linux")
    write(page, "Passkey name", "<b>Blue</b>\n")
    press(page, "Add a passkey")
    write(page, "Your password", PASSWORD)
    look(ada, "You will confirm this")
    write(page, "Passkey name", "Old key\n")
    shows(page, "already has a passkey")
    unplug()
    plug_in(ada, has_pin=False)
    write(page, "Passkey name", "Old key\n")
    shows(page, "Needs your password too")

    press(page, "Set up")
    write(page, "Your password", PASSWORD)
    write(page, "Code", code_of(page.locator(".two-step-key code").inner_text()) + "\n")
    shows(page, "codes from your app")
    assert codes != (codes := page.locator(".two-step-codes code").all_inner_texts())
    press(page, "Disable", "Disable")
    shows(page, "Require a code")

    press(page, "Log out")
    log_in(ada)
    look(ada, "Use a code")
    expect(page.get_by_role("button", name="Use a passkey")).to_be_focused()
    page.keyboard.press("Enter")
    press(page, "Remove: Old key", "Remove")
    expect(page.get_by_text("Old key")).to_have_count(0)
    expect(page.get_by_role("button", name="Add a passkey")).to_be_focused()

    press(page, "Log out")
    log_in(ada)
    press(page, "Use a code")
    write(page, "Code", codes[0] + "\n")
    press(page, "Remove: <b>Blue</b>", "Use a code")
    look(ada, "your last passkey")
    write(page, "Backup code", codes[1] + "\n")
    shows(page, "Off. Add a passkey")


def test_applicants_wait_for_an_administrator(house, people):
    node = house.node
    ada, bob, cy = (people(name, node) for name in ("ada", "bob", "cy"))
    ada.make_account()
    subprocess.run([node.program, "admin", "user", "promote", ada.name, "--admin", node.admin_url], check=True)
    ada.go("/admin/settings").get_by_role("radio", name="an administrator approves").press("Space")
    ada.until(lambda: ada.call("GET", "/auth/registration"), {"mode": "approval"})
    ada.go()

    shows(bob.go("/register"), "Why do you want")
    write(bob.page, "Name", bob.name)
    write(bob.page, "Password", PASSWORD + "\n")
    look(bob, "Enter a reason")
    write(bob.page, "Why do you want to join?", "I walk with <b>Ada</b>.\nOn Sundays.")
    press(bob.page, "Request an account", "Check again")
    look(bob, "not been reviewed")

    know(house.provider, cy, "Cy")
    press(cy.go("/login"), "Continue with Glewlwyd")
    write(cy.page, "Why do you want to join?", "x" * 120)
    press(cy.page, "Request an account")
    look(ada, "Pending registrations: 2")
    press(ada.page, "Review")
    shows(ada.page, "<b>Ada</b>")
    look(ada, "Reject all")
    press(ada.page, f"Approve: {bob.name}")
    shows(ada.page, "Approved @")
    press(ada.page, "Reject: cy")
    shows(ada.page, "Rejected @")
    press(cy.page, "Check again")
    shows(cy.page, "has rejected your request")
    press(bob.page, "Check again")
    expect(bob.page.locator(".rail")).to_be_visible()
