"""Mail servers, OpenID providers and push services that refuse, and what the operator learns of it."""
import json
import socketserver
import threading
import time
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import parse_qsl, urlsplit

import pytest
from harness.client import Client, until
from harness.machine import Machine
from harness.openid import come_back
from harness.push import decode, encode
from nodes import free_port

pytestmark = pytest.mark.standalone


def finding(check, options, *changes):
    """The doctor's level and text, with some keys changed."""
    keys = dict(one.split("=", 1) for one in [*options[1::2], *changes])
    with Machine() as machine:
        done = machine.configure().flux("doctor", "--json", *[f"--set={key}={value}" for key, value in keys.items()], status=1)
    return next(f"{one['level']}: {one['text']}" for one in json.loads(done.stdout)["findings"] if one["check"] == check)


def test_doctor_tries_the_mail_server(mail):
    inbox, options = mail("starttls")
    port = free_port()
    assert finding("mail", options).startswith("ok")
    assert finding("mail", options, "mail.username=other").startswith("problem: the server answered 535")
    assert finding("mail", options, "mail.host=127.0.0.1", f"mail.port={port}") == f"problem: 127.0.0.1:{port}: Connection refused"
    assert inbox.empty()


class Hasty(socketserver.StreamRequestHandler):
    """Sends its reply to EHLO in pieces, and two replies to STARTTLS."""

    def handle(self):
        self.wfile.write(b"220 mail\r\n")
        for line in self.rfile:
            self.server.heard.append(line[:4])
            for piece in [b"250-mail\r\n25", b"0 STARTTLS\r\n"] if line.startswith(b"EHLO") else [b"220 go on\r\n250 AUTH PLAIN\r\n"]:
                self.wfile.write(piece)


def test_a_reply_before_tls_does_not_pass_for_protected():
    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Hasty) as server:
        server.heard, server.daemon_threads = [], True
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        said = finding("mail", [], "mail.host=127.0.0.1", f"mail.port={server.server_address[1]}", "mail.from=flux@example.org")
        server.shutdown()
    assert said.endswith("the server does not speak SMTP") and server.heard[:2] == [b"EHLO", b"STAR"] and b"MAIL" not in server.heard


@pytest.mark.long
def test_doctor_tries_the_provider(provider, tmp_path):
    assert finding("openid", provider.options).startswith("ok")
    assert finding("openid", provider.options, f"auth.oidc.issuer=http://127.0.0.1:{free_port()}").endswith(": Connection refused.")
    (tmp_path / "secret").write_text("mistyped")
    assert finding("openid", provider.options).startswith("problem: the token endpoint answered")


@pytest.mark.long
def test_mail_is_retried_unless_its_link_is_void(own_cluster, mail):
    inbox, options = mail("starttls")
    options[options.index("mail.from=flux@example.org")] = "mail.from=Schach, Köln <flux@example.org>"
    url = own_cluster(1, *options).nodes[0].url
    inbox.refusals = ["451 greylisted"] * 2
    bob, ada = Client(url).register(), Client(url).register()
    for who in bob, ada:
        who.patch("/users/@me", {"email": f"{who.name}@example.org", "password": who.password})
        who.post("/auth/verify/resend")
    bob.patch("/users/@me", {"email": "other@example.org", "password": bob.password})
    assert inbox.empty() and not inbox.refusals
    letter = inbox.get(timeout=180)
    assert (letter["To"], letter["From"].addresses[0].display_name) == (f"{ada.name}@example.org", "Schach, Köln")
    ada.post("/auth/verify", {"token": letter.get_content().split("#")[-1].strip()})


class Particular(BaseHTTPRequestHandler):
    """A provider that lists Basic but refuses it, and tells names only at userinfo. Also a push service that refuses."""

    def answer(self, status, body):
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

    def do_GET(self):
        url = self.server.url
        if self.path == "/userinfo" and self.headers["Authorization"] == "Bearer access":
            return self.answer(200, {"sub": self.server.subject, "name": "Ada"})
        self.answer(200, {"issuer": url, "token_endpoint_auth_methods_supported": ["client_secret_basic", "client_secret_post"],
                          **{f"{name}_endpoint": f"{url}/{name}" for name in ("authorization", "token", "userinfo")}})

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if self.path != "/token":
            self.server.claims = json.loads(decode(self.headers["Authorization"].split(".")[1]))
            return self.answer(403, {"reason": "BadJwtToken", "path": self.path})
        form = dict(parse_qsl(body.decode()))
        if form.get("client_secret") != "the-secret":
            return self.answer(401, {"error": "invalid_client"})
        if form["code"] == "late":
            return self.answer(400, {"error": "invalid_grant", "error_description": "expired for the-secret"})
        claims = {"iss": self.server.url, "aud": "flux", "exp": time.time() + 60, "nonce": form["code"], "sub": "ada"}
        self.answer(200, {"access_token": "access", "id_token": f"e30.{encode(json.dumps(claims).encode())}."})


def test_the_log_has_the_other_sides_reason(own_cluster, device, request, monkeypatch):
    server = HTTPServer(("127.0.0.1", 0), Particular)
    server.url = f"http://127.0.0.1:{server.server_port}"
    threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
    request.addfinalizer(server.shutdown)
    monkeypatch.setenv("FLUX_AUTH_OIDC_CLIENT_SECRET", "the-secret")
    node = own_cluster(1, f"--set=auth.oidc.issuer={server.url}", "--set=auth.oidc.client_id=flux",
                       "--set=push.contact=mailto:admin@example.org").nodes[0]
    ada = Client(node.url)

    def flow(code=None):
        def visit(url):
            query = dict(parse_qsl(urlsplit(url).query))
            return f"/?state={query['state']}&code={code or query['nonce']}"
        return come_back(ada, visit)

    for server.subject, name in ("ada", "Ada"), ("another", ""):
        assert ada.post(**flow())["name"] == name
    assert ada.refusal("POST", **flow("late")) == (424, 0)

    ada.register().put("/users/@me/push", device.subscription | {"endpoint": server.url + "/secret-of-the-device"})
    answer = ada.request("POST", "/users/@me/push/test")
    assert answer.status_code == 400 and "BadJwtToken" not in answer.text
    assert server.claims["sub"] == "mailto:admin@example.org"
    log = until(lambda: "BadJwtToken" in (text := node.log.read_text()) and text)
    assert "invalid_grant: expired for ***" in log
    assert "the-secret" not in log and "secret-of-the-device" not in log
