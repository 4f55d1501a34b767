"""What the page does with the node's news of a call: connection marks, the inactive channel and a closed port."""

import os
import re
import subprocess

from playwright.sync_api import expect
from support.nodes import free_port, serve
from support.themes import look
from voices import gather, join, link, panel


def test_somebody_without_media_has_no_good_connection(server, people):
    ada, ben = people("ada", server.nodes[0]), people("ben", server.nodes[-1])
    gather(ada, ben)
    join(ada)
    ben.page.evaluate("() => { RTCPeerConnection.prototype.setRemoteDescription = () => new Promise(() => {}); }")
    link(ben, "Lounge").click()
    rows = ada.page.get_by_role("list", name="In Lounge").get_by_role("listitem")
    for one, label in (ben, "Connecting"), (ada, "Good connection"), (ben, "No connection"):
        expect(rows.filter(has_text=one.name).get_by_role("img", name=label)).to_be_visible()
    look(ada, "no-connection")


def test_an_idle_member_follows_into_the_inactive_channel(server, people):
    ada = people("ada", server.nodes[0])
    guild = gather(ada, isMuted=True)["guild_id"]
    ada.call("POST", f"/guilds/{guild}/channels", {"name": "Away", "type": 2})
    chat = ada.page.evaluate("location.pathname")
    ada.go(f"/channels/{guild}/settings/overview")
    ada.page.get_by_label("Inactive channel").select_option(label="Away")
    ada.page.get_by_label("Inactive timeout").select_option("60")
    ada.page.get_by_label("Inactive timeout").focus()
    look(ada, "inactive-channel")
    ada.page.get_by_role("button", name="Save").click()
    ada.until(lambda: ada.call("GET", f"/guilds/{guild}")["afk_timeout"], 60)
    ada.go(chat)
    join(ada)
    expect(panel(ada)).to_contain_text("ConnectedAway", timeout=150_000)
    expect(ada.page.get_by_text("Inactive members are moved to this channel")).to_be_visible()


def test_a_closed_media_port_is_named_to_the_administrator(people, request):
    closed = f"127.0.0.1:{free_port()}"
    server = serve(os.environ["FLUX"], 1, ["--set", f"voice.public_addresses={closed}"])
    request.addfinalizer(server.stop)
    [node] = server.nodes
    ada = people("ada", node)
    gather(ada)
    subprocess.run([node.program, "admin", "user", "promote", ada.name, "--admin", f"127.0.0.1:{node.admin}"], check=True)
    assert ada.call("GET", "/admin/status")["unreached_media_port"] is None
    link(ada, "Lounge").click()
    ada.until(lambda: bool(ada.call("GET", "/admin/status")["unreached_media_port"]), True)
    assert any("cannot reach the media port" in line and closed in line for line in node.log.read_text().splitlines())
    assert re.search(r"^flux_voice_unreached_total\S* [1-9]", node.get("/metrics"), re.M)
    ada.go("/admin/overview")
    expect(ada.page.get_by_role("listitem").filter(has_text="could not reach the media port")).to_contain_text(closed)
    look(ada, "closed-port")
