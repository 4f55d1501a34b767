"""Tabs with the web client's real core (web/test/driver), in Node or in Chromium."""
import itertools
import json
import subprocess

from nodes import ROOT
from support.nodes import ORIGIN


def bundle(folder):
    path = folder / "page.js"
    subprocess.run(["esbuild", "test/driver/page.ts", "--bundle", "--target=es2022", "--log-level=warning", f"--outfile={path}"],
                   cwd=ROOT / "web", check=True)
    return path


class Tab:
    numbers = itertools.count()

    def __init__(self, host, person, node, is_plain=False):
        self.host, self.person, self.id, self.is_idle = host, person, next(self.numbers), False
        self.lead(node)
        # The driver renews the token.
        self.do("load", json.dumps({"user": person.id, "until": 2**50, "isPlain": is_plain}))

    def do(self, *call):
        return self.host.run([[self.id, *call]])[0]

    def ask(self, *call):
        """Calls a function of page.ts."""
        return self.do("ask", *call)

    def lead(self, node):
        """Sends later connections to this node, as a load balancer would."""
        self.node = node
        self.do("lead", node.url, self.person.token)


class NodeHost:
    def __init__(self, script):
        self.process = subprocess.Popen(["node", "--no-warnings", ROOT / "web/test/driver/host.mjs", script], text=True,
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE)

    def run(self, calls):
        print(json.dumps(calls), file=self.process.stdin, flush=True)
        answer = json.loads(self.process.stdout.readline())
        assert not answer["errors"], "\n".join(answer["errors"])
        return answer["results"]

    def stop(self):
        self.process.kill()
        self.process.wait()


class BrowserHost:
    """Each tab has a profile of its own, so that a new one finds nothing cached."""

    def __init__(self, script):
        from playwright.sync_api import sync_playwright
        from support.people import CHROMIUM, Person

        self.playwright, self.tabs = sync_playwright().start(), {}
        self.browser = self.playwright.chromium.launch(**CHROMIUM)
        self.new = lambda: Person("tab", 0, self.browser, bare=script, service_workers="block")

    def run(self, calls):
        results = []
        for id, method, *values in calls:
            tab = self.tabs.pop(id, None) or self.new()
            if method != "close":
                self.tabs[id] = tab
            results.append(getattr(self, method)(tab, *values))
            assert not tab.problems, "\n".join(tab.problems)
        return results

    def lead(self, tab, url, token):
        tab.line.lead_to(int(url.rpartition(":")[2]))
        tab.context.add_cookies([{"name": "flux_access", "value": token, "url": ORIGIN}])

    def load(self, tab, login):
        tab.page.add_init_script(f"localStorage.setItem('flux.login', {json.dumps(login)})")
        tab.go()

    def ask(self, tab, *call):
        return tab.page.evaluate("([name, ...values]) => page[name](...values)", list(call))

    def trace(self, tab):
        return ["Only tabs in Node keep a trace."]

    def cut(self, tab):
        tab.line.cut()
        tab.line.mend()

    def close(self, tab):
        tab.close_browser()
        tab.leave()

    def stop(self):
        self.browser.close()
        self.playwright.stop()
