"""Logs in with Chromium in two windows and sees a message pass from one to the other. test_packages.py runs it.

    web/.venv/bin/python first_chat.py URL NAME < PASSWORD
"""
import re
import sys

from playwright.sync_api import expect, sync_playwright

expect.set_options(timeout=60_000)
with sync_playwright() as playwright:
    browser = playwright.chromium.launch(executable_path="/usr/bin/chromium", args=["--no-sandbox", "--ignore-certificate-errors"])
    context = browser.new_context(locale="en-US")
    context.set_default_timeout(60_000)
    page = context.new_page()
    page.goto(f"{sys.argv[1]}/login")
    page.get_by_role("textbox").first.fill(sys.argv[2])
    page.get_by_role("textbox", name="Password").fill(input())
    page.keyboard.press("Enter")
    page.get_by_role("button", name="Add a community").click()
    page.get_by_role("button", name=re.compile("^Create my own")).click()
    page.get_by_label("Name", exact=True).fill("Club")
    page.keyboard.press("Enter")
    expect(page.get_by_text("Club is ready")).to_be_visible()
    other = browser.new_context(locale="en-US", storage_state=context.storage_state()).new_page()
    other.goto(page.url)
    other.get_by_role("textbox", name=re.compile("^Message ")).fill("Good evening")
    other.keyboard.press("Enter")
    expect(page.get_by_role("log").get_by_text("Good evening")).to_be_visible()
