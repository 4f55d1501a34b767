"""A mail server on loopback."""
import email
import email.policy
import queue
import ssl
import subprocess
from urllib.parse import urlsplit

import pytest
from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult
from harness.client import TIMEOUT
from nodes import free_port


class Inbox(queue.Queue):
    # The replies to the next mails.
    refusals = ()

    async def handle_DATA(self, _server, session, envelope):
        if self.refusals:
            return self.refusals.pop(0)
        if not session.authenticated or envelope.rcpt_tos == ["full@example.org"]:
            return "552 refused"
        self.put(email.message_from_bytes(envelope.content, policy=email.policy.strict))
        return "250 OK"

    def token(self, recipient, page):
        letter = self.get(timeout=TIMEOUT)
        link = urlsplit(letter.get_content().split()[-1])
        assert (letter["To"], link.path) == (recipient, f"/login/{page}") and letter["Date"].datetime
        return link.fragment


@pytest.fixture
def mail(tmp_path, monkeypatch, request):
    """mail(security) starts an SMTP server that wants a password. It gives the inbox and a node's options."""
    def start(security, trusted=True):
        subprocess.run("openssl req -x509 -newkey ed25519 -nodes -keyout key -out cert -subj /CN=localhost "
                       "-addext subjectAltName=DNS:localhost".split(), cwd=tmp_path, check=True, capture_output=True)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(tmp_path / "cert", tmp_path / "key")
        if trusted:
            monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "cert"))
        (tmp_path / "password").write_text("mail secret")
        protection = {"starttls": {"tls_context": context, "require_starttls": True},
                      "tls": {"ssl_context": context, "auth_require_tls": False, "auth_exclude_mechanism": ["PLAIN"]}}[security]
        server = Controller(Inbox(), "127.0.0.1", free_port(), ready_timeout=TIMEOUT, **protection,
                            authenticator=lambda *call: AuthResult(success=tuple(call[-1]) == (b"flux", b"mail secret"), handled=False))
        server.start()
        request.addfinalizer(server.stop)
        keys = {"host": "localhost", "port": server.port, "security": security, "from": "flux@example.org", "username": "flux",
                "password_file": tmp_path / "password"}
        return server.handler, [part for key, value in keys.items() for part in ("--set", f"mail.{key}={value}")]
    return start
