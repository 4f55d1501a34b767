"""A node with a real mail server and a real OpenID provider, and the codes of a second factor."""

import base64
import hmac
import mailbox
import os
import re
import runpy
import subprocess
import time
from contextlib import ExitStack
from types import SimpleNamespace

import pytest

from .nodes import ORIGIN, ROOT, free_port, serve

Provider = runpy.run_path(str(ROOT / "Tests/System/python/harness/provider.py"))["Provider"]


@pytest.fixture(scope="module")
def house(tmp_path_factory):
    home, port = tmp_path_factory.mktemp("accounts"), free_port()
    subprocess.run(["bash", "-c", ". scripts/lib.sh; need_python features Tests/System/python/requirements/features.txt"], cwd=ROOT, check=True)
    with ExitStack() as stack:
        inbox = mailbox.Maildir(home / "mail")
        smtp = ["-m", "aiosmtpd", "-n", "-l", f"127.0.0.1:{port}", "-c", "aiosmtpd.handlers.Mailbox", home / "mail"]
        stack.callback(subprocess.Popen([ROOT / ".build/venv-features/bin/python", *smtp]).kill)
        provider = Provider(home, free_port(), ORIGIN)
        stack.callback(provider.stop)
        keys = ["host=127.0.0.1", f"port={port}", "security=plain", "from=flux@example.org"]
        server = serve(os.environ["FLUX"], 1, provider.options + [part for key in keys for part in ("--set", f"mail.{key}")])
        stack.callback(server.stop)
        yield SimpleNamespace(node=server.nodes[0], provider=provider, inbox=inbox)


def code_of(key):
    digest = hmac.digest(base64.b32decode(key.replace(" ", "")), int(time.time() // 30).to_bytes(8), "sha1")
    return f"{(int.from_bytes(digest[digest[-1] & 15 :][:4]) & 0x7FFFFFFF) % 10**6:06}"


def know(provider, person, name):
    """A browser here reaches only its node, so the visit to the provider is made for it."""
    visit = provider.person(name)
    person.context.route(
        re.compile("^" + re.escape(provider.url)), lambda route: route.fulfill(status=302, headers={"Location": visit(route.request.url)})
    )
