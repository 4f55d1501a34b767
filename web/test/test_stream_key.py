"""The streamer's side of Stream with OBS. aiortc stands in for the encoder."""

import subprocess
import urllib.error
import urllib.request

import pytest
from playwright.sync_api import expect
from support.nodes import ROOT
from support.themes import look
from voices import PYTHON, button, gather, join, needs_guests, panel, room, sees, watch

pytestmark = needs_guests
STREAM = 1 << 9
FAIL_CONNECTION = """() => {
  Object.defineProperty(peers.at(-1), "connectionState", { value: "failed" });
  peers.at(-1).dispatchEvent(new Event("connectionstatechange"));
}"""


def refusal(url, token, offer="v=0"):
    headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/sdp"}
    with pytest.raises(urllib.error.HTTPError) as refused:
        urllib.request.urlopen(urllib.request.Request(url, offer.encode(), headers))
    return refused.value.code


def test_from_the_key_to_the_end_of_a_stream(server, people):
    ada, ben = people("ada", server.nodes[0]), people("ben", server.nodes[-1])
    gather(ada, ben, isMuted=True)
    join(ada)
    join(ben)
    page = ada.page
    dialog, notice = page.get_by_role("dialog", name="Stream with OBS"), page.locator(".strip").get_by_role("alert")
    field = dialog.get_by_role("textbox", name="Bearer Token")

    button(ada, "Stream with OBS").click()
    expect(dialog).to_contain_text("Waiting for OBS")
    expect(field).to_have_value("•" * 20)
    look(ada, "stream-key")
    dialog.get_by_role("button", name="Show: Bearer Token").click()
    assert dialog.get_by_role("textbox", name="Server").input_value().endswith("/api/v10/whip")
    # Only the browser resolves the cluster's public name.
    url, old = f"http://127.0.0.1:{server.nodes[-1].client}/api/v10/whip", field.input_value()
    dialog.get_by_role("button", name="Reset key").click()
    page.get_by_role("dialog", name="Reset your stream key?").get_by_role("button", name="Reset key").click()
    expect(field).not_to_have_value(old)
    token = field.input_value()
    assert (refusal(url, old), refusal(url, token)) == (401, 400)
    expect(dialog.get_by_role("alert")).to_contain_text("The SDP offer is invalid")

    command = [PYTHON, "-B", "-m", "harness.encoder", url, token]
    with subprocess.Popen(command, cwd=ROOT / "Tests/System/python", stdin=subprocess.PIPE):
        expect(dialog).to_contain_text("You are live from OBS.")
        expect(dialog.get_by_role("alert")).to_have_count(0)
        dialog.get_by_role("button", name="Done").click()
        watch(ben, ada)
        sees(ben)
        expect(button(ada, "1 watching")).to_be_visible()
        expect(room(ada)).to_contain_text("Your stream from OBS")
        look(ada, "stream-key-live")
        button(ada, "Share your screen").click()
        expect(room(ben)).not_to_contain_text("’s screen")
    expect(panel(ada)).to_contain_text("Connected")

    assert refusal(url, token) == 403
    expect(notice).to_contain_text("Choose Stream with OBS in your call.")
    page.set_viewport_size({"width": 360, "height": 740})
    look(ada, "stream-key-refused")
    page.locator(".strip").get_by_role("button", name="Stream with OBS").click()
    expect(dialog).to_contain_text("Waiting for OBS")
    expect(notice).to_have_count(0)
    look(ada, "stream-key-narrow")
    dialog.get_by_role("button", name="Stop streaming").click()
    expect(dialog).to_have_count(0)
    assert refusal(url, token) == 403


@pytest.mark.parametrize(("cause", "words"), [("permission", "permission"), ("reconnection", "while your call was reconnecting")])
def test_the_streamer_is_told_why_the_stream_has_ended(server, people, cause, words):
    ada, ben = people("ada", server.nodes[0]), people("ben", server.nodes[0])
    lounge = gather(ada, ben, isMuted=True)["id"]
    join(ben)
    token = ben.call("POST", f"/channels/{lounge}/stream-key", {})["token"]
    command = [PYTHON, "-B", "-m", "harness.encoder", f"http://127.0.0.1:{server.nodes[0].client}/api/v10/whip", token]
    with subprocess.Popen(command, cwd=ROOT / "Tests/System/python", stdin=subprocess.PIPE):
        expect(room(ben)).to_contain_text("Your stream from OBS")
        if cause == "permission":
            overwrite = {"type": 1, "allow": "0", "deny": str(STREAM)}
            ada.call("PUT", f"/channels/{lounge}/permissions/{ben.call('GET', '/users/@me')['id']}", overwrite)
        else:
            ben.page.evaluate(FAIL_CONNECTION)
        expect(ben.page.locator(".strip").get_by_role("alert").filter(has_text=words)).to_be_visible()
