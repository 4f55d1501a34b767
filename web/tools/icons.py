"""Draws the icons of an installed page from public/icon.svg. To be run by hand when that changes: .venv/bin/python tools/icons.py"""

from pathlib import Path

from playwright.sync_api import sync_playwright

public = Path(__file__).parent.parent / "public"
drawing = (public / "icon.svg").read_text()
# A maskable icon reaches to the edge, and its middle is all that is sure to be seen.
masked = drawing.replace(' rx="9.5"', "").replace("<path", '<path transform="translate(3.4 3.4) scale(.8)"')
# Android's status bar shows only the shape.
outline = drawing.replace('fill="#1a1c18"', 'fill="none"').replace("#ffdf3d", "#fff").replace("0 0 34 34", "5 4.5 24 24")
icons = [("192", 192, drawing), ("512", 512, drawing), ("mask", 512, masked), ("apple", 180, masked), ("badge", 96, outline)]

with sync_playwright() as playwright:
    browser = playwright.chromium.launch(executable_path="/usr/bin/chromium", args=["--no-sandbox"])
    for name, size, picture in icons:
        page = browser.new_page(viewport={"width": size, "height": size})
        page.set_content(f"<style>*{{margin:0}}svg{{display:block;width:{size}px}}</style>{picture}")
        page.screenshot(path=public / f"icon-{name}.png", omit_background=True)
    browser.close()
