"""The recovery benchmark is only worth something while `flux-bench community --browser` asks for what the web client asks for."""

import json
import os
import signal
from contextlib import ExitStack
from pathlib import Path
from urllib.request import Request, urlopen

import pytest
from playwright.sync_api import expect
from support.chat import message
from support.member_list import members
from support.nodes import serve, wait_for
from support.recorder import Recorder
from support.watch import HIDE

# support.nodes has put the scripts on the path.
from benchmarks.generator import Generator

HEARTBEAT, RESUME, MEMBERS, MEMBER_LIST, WATCH = 1, 6, 8, 14, 102


def shape(value):
    """The keys and the flags, and whether the other values are empty. A browser has a cookie instead of a token."""
    if isinstance(value, dict):
        return {key: shape(inner) for key, inner in value.items() if key not in ("token", "presence")}
    return value if isinstance(value, bool) else value not in ("", [], None)


def summary(recorder: Recorder):
    requests = [(method, sorted(address.replace("?", "&").split("&")), "permessage-deflate" in headers.get("Sec-WebSocket-Extensions", ""))
                for method, address, headers in recorder.requests]
    return sorted(requests), [(one["op"], shape(one["d"])) for one in sorted(recorder.payloads, key=lambda one: one["op"]) if one["op"] != HEARTBEAT]


def opcodes(recorder: Recorder) -> set[int]:
    return {one["op"] for one in recorder.payloads}


@pytest.mark.parametrize("is_hidden", [False, True], ids=["visible", "hidden"])
def test_the_generator_returns_with_the_requests_of_a_browser(people, tmp_path, is_hidden):
    with ExitStack() as stack:
        server = serve(os.environ["FLUX"], 1, ["--rate-limits", "off"])
        stack.callback(server.stop)
        # More than 250 members make a guild large.
        node, roster = server.nodes[0], server.provision(260, 1, 260)
        owner = json.loads(Path(roster).read_text().splitlines()[0])
        (guild,), (channel,) = owner["guild_ids"], owner["channel_ids"]
        real, generated = recorders = [stack.enter_context(Recorder(node.client)) for _ in range(2)]

        def post(path, body):
            headers = {"Authorization": owner["access_token"], "Content-Type": "application/json"}
            with urlopen(Request(f"{node.url}/api/v10/channels/{channel}/{path}", json.dumps(body).encode(), headers)) as response:
                return json.load(response)

        ada = people("ada", real, service_workers="block")
        ada.make_account()
        ada.call("POST", f"/invites/{post('invites', {})['code']}", {})
        post("messages", {"content": "before the crash"})
        ada.go(f"/channels/{guild}/{channel}")
        expect(message(ada.page, "before the crash")).to_be_visible()
        expect(members(ada).get_by_text(ada.name)).to_be_visible()
        ada.until(lambda: any(one["op"] == 103 and one["d"]["type"] == "ack" for one in real.payloads), True)
        if is_hidden:
            ada.page.evaluate(HIDE, True)
            ada.until(lambda: any(one["op"] == WATCH and not one["d"]["channels"] for one in real.payloads), True)
        url = f"http://127.0.0.1:{generated.client}"
        generator = Generator(
            [Path(server.program).with_name("flux-bench"), "community", "--browser", "--member-list", "--people", roster, "--url", url, "--sessions", "1",
             "--looking", str(int(not is_hidden)), "--rate", "0", "--switch", "1e9", "--marks", "--duration", "300", "--json"], tmp_path / "generator")
        stack.callback(generator.process.kill)
        generator.mark(f"kill {url}")
        wait_for("the generator", lambda: generator.has_said("mark: kill"))
        ada.page.wait_for_timeout(2000)

        real.is_open = generated.is_open = False
        node.end(signal.SIGKILL)
        node.start()
        for recorder in recorders:
            recorder.requests, recorder.payloads, recorder.is_open = [], [], True
        ada.page.evaluate("dispatchEvent(new Event('online'))")
        expected = {RESUME} if is_hidden else {RESUME, MEMBERS, MEMBER_LIST}
        wait_for("the returns", lambda: generator.has_said("all sessions are back") and all(opcodes(one) >= expected for one in recorders), 120)
        # Only time shows that nothing more follows.
        ada.page.wait_for_timeout(3000)
        assert summary(generated) == summary(real)
        generator.mark("end")
        report = generator.report()
        assert report["counters"]["lost_sessions"] == 1 and not report["violations"]
