"""Somebody without an account, who reads public pages."""
import contextlib
import html
import re
from urllib.parse import urlsplit

import httpx
from harness.client import TIMEOUT, TRANSPORT

PUBLISH_CHANNELS = 1 << 60


def configure(node, key, value):
    httpx.post(f"{node.admin_url}/admin/v1/settings", json={"key": key, "value": value}, headers={"X-Flux-Admin": "1"},
               trust_env=False).raise_for_status()


@contextlib.contextmanager
def public_pages(node):
    configure(node, "public_pages.enabled", "on")
    try:
        yield
    finally:
        configure(node, "public_pages.enabled", "off")


class Visitor:
    def __init__(self, node, **headers):
        self.url, self.headers = node.url, headers

    def get(self, address, follow=True, **headers):
        """Asks this node, whichever one an address names."""
        path = urlsplit(address)._replace(scheme="", netloc="", fragment="").geturl()
        return httpx.Client(transport=TRANSPORT, timeout=TIMEOUT).get(self.url + path, headers={**self.headers, **headers}, follow_redirects=follow)

    def read(self, address):
        answer = self.get(address)
        assert answer.status_code == 200, f"{address}: {answer.status_code}"
        return answer.text

    def crawl(self, *channels):
        """Everything that the channels' pages, feeds and sitemaps lead to, by path."""
        found, wanted = {}, [path for channel in channels for path in (f"/public/{channel}", f"/public/sitemap-{channel}-0.xml")]
        while wanted:
            if (path := wanted.pop()) not in found:
                answer = self.get(path)
                found[path] = answer.text if answer.status_code == 200 else ""
                wanted += re.findall(r'/public/[^"<#&\s]+', html.unescape(found[path]))
        return found
