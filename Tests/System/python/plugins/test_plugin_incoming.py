"""Secret settings, and requests to a plugin's secret address. The examples are those of the manual."""
import base64
import hashlib
import hmac
import json
import os
import re
import signal
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import httpx
import pytest
from harness.client import TIMEOUT, Client, until
from harness.database import sql, tables_with
from harness.machine import run
from harness.messages import word
from harness.moving import flux
from harness.owners import guild_on
from harness.plugins import Operator, Plugin, files, install, start

MANUAL = (Path(__file__).parents[4] / "docs/plugins/incoming.md").read_text()
MANIFEST, GITHUB, TEST, TWITCH = re.findall(r"```\w+\n(.*?)```", MANUAL, re.DOTALL)
SECRET = {"key": "secret", "type": "secret", "label": "Secret"}
CHANNEL = {"key": "channel", "type": "channel", "label": "Channel"}
INCOMING = ["INCOMING_REQUEST"]
ECHO = """
    flux.on("INCOMING_REQUEST", function(request)
      if request.query.fail then error("failed at " .. flux.incoming_url) end
      if request.query.respond then return flux.json.decode(request.body) end
      if request.query.store then flux.storage:set(request.query.store, true) end
      request.body = flux.hmac(request.query.hash or "sha256", request.query.key or "", request.body, request.query.as)
      request.secret, request.url = flux.settings.secret, flux.incoming_url
      return { body = request }
    end)
"""


@pytest.fixture(scope="module")
def web():
    with httpx.Client(trust_env=False, timeout=TIMEOUT) as client:
        yield client


def address(plugin, node=None):
    url = plugin.person.get(f"{plugin.path}/address")["url"]
    return (node or plugin.person).url + url[url.index("/api/"):]


def sign(key, body):
    return "sha256=" + hmac.new(key.encode(), body, hashlib.sha256).hexdigest()


@pytest.fixture
def echo(cluster, club):
    return start(cluster, club, ECHO, INCOMING, settings=[SECRET])


def test_a_secret_is_kept_replaced_and_cleared(web, echo):
    for settings, expected in [({"secret": "one"}, "one"), ({}, "one"), ({"secret": True}, "one"), ({"secret": "ü" * 4096}, "ü" * 4096),
                               ({"secret": ""}, None), ({"secret": True}, None), ({"secret": "two"}, "two"), ({"secret": None}, None)]:
        assert echo.change(settings=settings)["settings"] == ({"secret": True} if expected else {})
        assert web.get(address(echo)).json().get("secret") == expected
    for wrong in "x" * 4097, 5, False:
        assert "secret" in echo.person.request("PATCH", echo.path, {"settings": {"secret": wrong}}).json()["errors"]["settings"]


def test_a_secret_shows_nowhere(cluster, club, tmp_path):
    secret = f'{word()}/"{word()}'
    source = """flux.on("CONFIGURE", function()
      print(flux.settings.secret, flux.url_encode(flux.settings.secret), flux.settings, flux.incoming_url)
      error("refused " .. flux.settings.secret:sub(1, -3))
    end)"""
    plugin = Plugin(club.owner, club.guild, install(cluster.nodes[0], source, events=INCOMING, settings=[{**SECRET, "required": True}]))
    assert club.owner.request("PATCH", plugin.path, {"enabled": True, "settings": {"secret": True}}).status_code == 400
    plugin.enable(secret=secret).logged("refused ***")
    token = address(plugin).rpartition("/")[2]
    assert plugin.log("info")[0].startswith('*** *** {"secret":"***"} http')
    shown = json.dumps([plugin.state(), plugin.log(), club.owner.get(f"/guilds/{club.guild}/audit-logs")])
    flux(cluster, "export", "guild", club.guild, "--out", tmp_path / "export")
    shown += (tmp_path / "export/plugins.flux").read_text()
    for part in *secret.split('/"'), token:
        assert part not in shown and tables_with(cluster.database, part) == set()
    club.owner.delete(plugin.path)
    assert sql(cluster, f"SELECT 1 FROM plugin_secrets WHERE guild_id = {club.guild} UNION SELECT 1 FROM plugin_addresses WHERE guild_id = {club.guild}") == ""


def test_an_update_seals_a_text_that_becomes_a_secret(cluster, club, web):
    secret = word()
    plugin = start(cluster, club, ECHO, INCOMING, settings=[{**SECRET, "type": "text"}]).enable(secret=secret)
    install(cluster.nodes[0], ECHO, plugin.id, events=INCOMING, settings=[SECRET])
    assert plugin.state()["settings"] == {"secret": True}
    until(lambda: secret not in sql(cluster, f"SELECT settings FROM guild_plugins WHERE bot_id = {plugin.bot}"))
    plugin.change(settings={})
    assert web.get(address(plugin)).json()["secret"] == secret


@pytest.mark.parametrize("settings", [
    [{**SECRET, "default": "x"}], [{**SECRET, "type": "list", "of": "secret"}], [{**SECRET, "type": "list", "fields": [SECRET]}],
    [{**SECRET, "key": f"key{number}"} for number in range(11)]])
def test_a_manifest_is_refused(cluster, settings):
    response = Operator(cluster.nodes[0]).request("PUT", "/admin/plugins/wrong", {"files": files("wrong", settings=settings)})
    assert response.status_code == 400 and "secret" in response.text


def test_the_handler_gets_the_exact_request_through_any_node(cluster, web, echo):
    body = bytes(range(256)) * 4096
    for node in cluster.nodes:
        seen = web.put(address(echo, node) + "?a=1+2&a=3&b=", content=body, headers=[("X-Two", "1"), ("X-Two", "2"), ("Cookie", "a=b")]).json()
        assert (seen["method"], seen["query"], seen["headers"]["x-two"]) == ("PUT", {"a": "1 2", "b": ""}, "1, 2")
        assert "cookie" not in seen["headers"] and "sha256=" + seen["body"] == sign("", body)
    assert web.post(address(echo), content=body + b"x").status_code == 413
    for name in "sha1", "sha256", "sha512":
        for key in "k" * 64, "k" * 65, "k" * 128, "k" * 129:
            seen = web.post(address(echo), params={"hash": name, "key": key, "as": "base64"}, content=b"text").json()
            assert base64.b64decode(seen["body"]) == hmac.digest(key.encode(), b"text", name)


def test_a_response_is_never_a_page(web, echo):
    def respond(**response):
        return web.post(address(echo) + "?respond=1", json=response)

    page = respond(status=418, body="<script>alert(1)</script>", headers={"Content-Type": "text/html"})
    assert (page.status_code, page.text, page.headers["content-type"]) == (418, "<script>alert(1)</script>", "text/plain; charset=utf-8")
    assert page.headers["x-content-type-options"] == "nosniff" and "sandbox" in page.headers["content-security-policy"]
    assert len(respond(body="x" * 65_536).text) == 65_536 and respond().status_code == 204
    assert {respond(**wrong).status_code for wrong in ({"status": 302}, {"status": 101}, {"body": "x" * 65_537})} == {503}


def test_success_means_that_the_handler_has_run(cluster, web, echo):
    url, key = address(echo), word()
    assert web.post(f"{url}?store={key}").is_success and sql(cluster, f"SELECT value FROM plugin_data WHERE key = '{key}'") == "true"
    assert {web.post(f"{url}?fail=1").status_code for _ in range(12)} == {503}
    assert echo.logged("failed at").endswith("/***") and web.post(url).is_success
    echo.change(enabled=False)
    assert web.post(url).status_code == 503


def test_a_reset_ends_the_old_address(cluster, club, web, echo):
    old = [address(echo, node) for node in cluster.nodes]
    assert club.member.request("POST", f"{echo.path}/address").status_code == 403
    new = club.owner.post(f"{echo.path}/address")["url"]
    assert {web.post(url).status_code for url in old} == {404}
    assert web.post(address(echo)).json()["url"].endswith(new[new.index("/api/"):])
    assert club.owner.request("POST", f"/guilds/{club.guild}/plugins/greeting/address").status_code == 404


def test_the_rate_is_limited_over_all_nodes(cluster, web, echo):
    urls = [address(echo, node) for node in cluster.nodes]
    with ThreadPoolExecutor(30) as pool:
        responses = list(pool.map(lambda number: web.post(urls[number % len(urls)]), range(250)))
    assert sum(one.status_code != 429 for one in responses) >= 100
    assert "retry-after" in next(one for one in responses if one.status_code == 429).headers
    echo.logged("too many")


def test_twitchs_example(cluster, club, web):
    plugin = Plugin(club.owner, club.guild, install(cluster.nodes[0], TWITCH, events=INCOMING, settings=[SECRET, CHANNEL]))
    plugin.enable(secret="open sesame", channel=club.channel)

    def send(kind, message, key="open sesame", age=0):
        body, sent = json.dumps(message), time.strftime("%Y-%m-%dT%H:%M:%S.123456789Z", time.gmtime(time.time() - age))
        headers = {"Id": "7", "Timestamp": sent, "Type": kind, "Signature": sign(key, f"7{sent}{body}".encode())}
        return web.post(address(plugin), content=body, headers={f"Twitch-Eventsub-Message-{name}": value for name, value in headers.items()})

    live = {"event": {"broadcaster_user_name": "Ada"}}
    assert send("webhook_callback_verification", {"challenge": "pogchamp"}).text == "pogchamp"
    assert [send("notification", live, **how).status_code for how in ({"key": "wrong"}, {"age": 700}, {})] == [403, 403, 204]
    assert [one["content"] for one in plugin.messages(club.channel) if one["content"]] == ["Ada is live!"]


@pytest.mark.long
def test_githubs_example_passes_its_test(tmp_path):
    for name, text in {"plugin.yaml": MANIFEST, "main.lua": GITHUB, "test.lua": TEST}.items():
        (tmp_path / name).write_text(text)
    assert "posts a star" in run(os.environ["FLUX"], "plugin", "test", str(tmp_path)).stdout


@pytest.mark.long
@pytest.mark.parametrize("how", [signal.SIGKILL, signal.SIGTERM])
def test_no_acknowledged_request_is_lost_with_its_node(own_cluster, web, how):
    cluster = own_cluster(3)
    owner = Client(cluster.nodes[0].url).register()
    guild, _ = guild_on(cluster.nodes[1], owner)
    plugin = Plugin(owner, guild, install(cluster.nodes[0], ECHO, events=INCOMING)).enable()
    url, statuses = address(plugin), []

    def send():
        statuses.append(web.post(f"{url}?store={len(statuses)}").status_code)
        return statuses[-1] == 200

    assert all(send() for _ in range(20))
    cluster.nodes[1].end(how)
    while not send():
        assert len(statuses) < 200
        time.sleep(0.3)
    stored = sql(cluster, "SELECT key FROM plugin_data").split()
    assert set(statuses) <= {200, 503} and all(str(number) in stored for number, status in enumerate(statuses) if status == 200)
