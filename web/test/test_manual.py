"""The manual at /help, as packages have it. It needs MkDocs from PyPI, so it is not in the gate."""

import os
import re
import shutil
import subprocess
import tempfile
from pathlib import Path

import pytest
from playwright.sync_api import expect
from support.nodes import DIST, ORIGIN, ROOT, serve


@pytest.fixture(scope="module")
def client():
    with tempfile.TemporaryDirectory(prefix="flux-manual-") as folder:
        shutil.copytree(DIST, folder, dirs_exist_ok=True)
        subprocess.run([ROOT / "web/manual/build", folder], check=True)
        yield Path(folder)


@pytest.fixture(scope="module")
def node(client):
    """The disk for its dumps is missing, which raises an alert."""
    options = ["--set", "alerts.interval=200ms", "--set", f"backup.directory={client}/usb/dumps"]
    server = serve(os.environ["FLUX"], 1, options, client=client)
    yield server.nodes[0]
    server.stop()


def follow(person, control):
    with person.context.expect_page() as opened:
        control.click()
    return opened.value


def test_help_opens_past_the_service_worker_and_searches_under_the_clients_policy(node, people):
    ada = people("ada", node)
    ada.register()
    guild = ada.call("POST", "/guilds", {"name": "Garden"})
    page = ada.go(f"/channels/{guild['id']}")
    page.wait_for_function("() => navigator.serviceWorker.controller !== null")
    asked = []
    ada.context.on("request", lambda request: asked.append(request.url))
    ada.page = manual = follow(ada, page.get_by_role("link", name="Help"))
    expect(manual.get_by_role("heading", level=1)).to_have_text("Documentation")
    ada.check_access("manual")

    manual.get_by_role("searchbox").fill("calls cannot reach the media port")
    expect(manual.locator("#search-results a").first).to_have_text("Troubleshooting › Calls do not work")
    ada.check_access("search")
    manual.keyboard.press("Enter")
    expect(manual.get_by_role("heading", name="Calls do not work")).to_be_in_viewport()
    # A result on the same page.
    manual.get_by_role("searchbox").fill("Setup does not finish")
    manual.locator("#search-results").get_by_role("link", name="Setup does not finish").click()
    expect(manual.get_by_role("heading", name="Setup does not finish")).to_be_in_viewport()

    policy = manual.goto("/").headers["content-security-policy"]
    for address in "/help", "/help/", "/help/plugins/":
        assert manual.goto(address).headers["content-security-policy"] == policy
        assert manual.url.endswith("/index.html")
    assert manual.goto("/help/no/such/page").status == 404
    manual.get_by_role("navigation").get_by_role("link", name="Your first server").click()
    expect(manual.get_by_role("heading", level=1)).to_have_text("Your first server")
    assert [url for url in asked if not url.startswith(ORIGIN)] == []


def test_no_page_has_what_the_policy_forbids(client):
    forbidden = re.compile(r"""<style|<script(?! src="/help/)|<[^<>]*\s(style=|on\w+=|src="\w+:)""")
    pages = list(client.glob("help/**/*.html"))
    assert pages and [page.name for page in pages if forbidden.search(page.read_text())] == []


def test_an_alert_and_a_page_of_settings_lead_to_their_sections(node, people):
    ada = people("ada", node)
    ada.register()
    subprocess.run([node.program, "admin", "user", "promote", ada.name, "--admin", node.admin_url], check=True)
    page = ada.go("/admin/overview")
    alert = page.get_by_role("listitem").filter(has_text="Mount it")
    expect(follow(ada, alert.get_by_role("link", name="Learn more")).locator(":target")).to_have_text("Schedule and rotation")
    ada.check_access("alerts")
    ada.go("/admin/addresses")
    expect(follow(ada, page.get_by_role("link", name="Help")).locator(":target")).to_have_text("Banned addresses")


def test_a_client_without_the_manual_links_to_none(server, people):
    ada = people("ada", server.nodes[0])
    ada.register()
    page = ada.go("/settings/voice")
    expect(page.get_by_role("heading", name="Voice and video", level=1)).to_be_visible()
    expect(page.locator("a[href^='/help']")).to_have_count(0)
