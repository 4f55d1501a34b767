"""Chromium and aiortc in one channel. They differ in payload types, header extensions, redundancy and feedback."""

import subprocess

import pytest
from support.nodes import ROOT
from voices import gather, hears, join, sees

PYTHON = ROOT / ".build/venv-features/bin/python"


@pytest.mark.skipif(not PYTHON.exists(), reason="Tests/System/python/features/run installs aiortc")
def test_they_hear_and_see_each_other(server, people):
    ada = people("ada", server.nodes[0])
    lounge = gather(ada)["id"]
    join(ada, camera=True)
    invite = ada.call("POST", f"/channels/{lounge}/invites", {})["code"]
    command = [PYTHON, "-B", "caller.py", str(server.nodes[-1].client), invite, lounge, ada.call("GET", "/users/@me")["id"]]
    with subprocess.Popen(command, cwd=ROOT / "Tests/System/python/features", stdin=subprocess.PIPE, stdout=subprocess.PIPE) as guest:
        assert guest.stdout.readline() == b"hears, and sees 180 lines\n"
        hears(ada)
        sees(ada)
