"""`flux bot run`: what it leads to the server, what it leaves alone, and how it ends."""
import base64
import http.server
import os
import pty
import select
import shutil
import signal
import socket
import socketserver
import ssl
import subprocess
import sys
import threading
from contextlib import contextmanager, suppress
from pathlib import Path

import httpx
import pytest
from bot_run import ISOLATED, PROGRAMS, command, finish, make_scene, started, variables
from cryptography import x509
from harness.client import until
from harness.machine import run

pytestmark = ISOLATED
long = pytest.mark.long
# For programs that make no request.
NOWHERE = "http://127.0.0.1:1"


@contextmanager
def serving(server):
    server.daemon_threads = True
    threading.Thread(target=server.serve_forever, args=[0.01]).start()
    with server:
        try:
            yield server
        finally:
            server.shutdown()


class Site(http.server.BaseHTTPRequestHandler):
    """Answers with the request's host, path and proxy password, and the size of its body."""
    protocol_version = "HTTP/1.1"

    def do_GET(self):
        # It ignores `Connection: close`, as some servers do.
        self.close_connection = False
        self.server.paths.append(self.path)
        size = len(self.rfile.read(int(self.headers.get("Content-Length", 0))))
        body = bytes(64 << 20) if self.path == "/large" else f"{self.headers['Host']} {self.path} {self.headers['Proxy-Authorization']} {size};".encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_POST = do_GET


@pytest.fixture
def site(tmp_path):
    """An HTTPS server for localhost and other.test. Its `trust` are variables that make its certificate a root."""
    certificate, key = tmp_path / "site.pem", tmp_path / "site.key"
    run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-subj", "/CN=site",
        "-addext", "subjectAltName=DNS:localhost,DNS:other.test", "-keyout", key, "-out", certificate)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate, key)
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Site)
    server.socket = context.wrap_socket(server.socket, server_side=True)
    server.paths, server.context, server.host = [], context, f"localhost:{server.server_port}"
    server.url, server.trust = f"https://{server.host}", {"SSL_CERT_FILE": certificate, "CURL_CA_BUNDLE": certificate}
    with serving(server):
        yield server


class UsersProxy(socketserver.BaseRequestHandler):
    """Speaks CONNECT and SOCKS 5, notes what it is asked, and leads everything to the site."""

    def handle(self):
        asked = self.request.recv(4096)
        if asked[0] == 5:
            for reply in b"\5\2", b"\1\0":
                self.request.sendall(reply)
                asked += self.request.recv(4096)
        self.server.asked.append(asked)
        self.request.sendall(b"\5\0\0\1" + bytes(6) if asked[0] == 5 else b"HTTP/1.1 200 OK\r\n\r\n")
        with suppress(OSError), socket.create_connection(self.server.site.server_address) as inner:
            other = {inner: self.request, self.request: inner}
            while data := (source := select.select(other, [], [])[0][0]).recv(65536):
                other[source].sendall(data)


def contents(scene):
    return [one["content"] for one in scene.owner.get(f"/channels/{scene.channel}/messages") if one["author"]["id"] == scene.bot.id]


@pytest.fixture(scope="module")
def scene(standalone):
    return make_scene(standalone.nodes[0].url)


def test_python_reaches_the_server_with_and_without_the_proxy(scene):
    python = sys.executable, PROGRAMS / "plain.py"
    assert finish(scene.server, "sh", "-c", '"$@" && "$@" direct', "sh", *python, **scene.variables).stderr == ""
    assert contents(scene).count("from Python") == 2
    assert scene.bot.get("/gateway")["url"] == scene.server.replace("http", "ws") + "/"


@pytest.mark.skipif(not shutil.which("node"), reason="needs Node")
def test_node_reaches_the_server(scene):
    assert finish(scene.server, "node", PROGRAMS / "plain.mjs", **scene.variables).stderr == ""
    assert contents(scene)[:2] == ["from Node again", "from Node"]


@long
def test_a_server_with_tls(own_cluster, monkeypatch):
    cluster = own_cluster(1, tls=True)
    monkeypatch.setattr("harness.client.TRANSPORT", httpx.HTTPTransport(verify=ssl.create_default_context(cafile=cluster.certificate)))
    scene = make_scene(cluster.nodes[0].url)
    program = sys.executable, PROGRAMS / "plain.py"
    said = finish(scene.server, *program, status=1, **scene.variables).stderr
    assert f"cannot reach {scene.server}: the TLS handshake failed" in said and scene.variables["TOKEN"] not in said
    for way in "proxy", "direct":
        finish(scene.server, *program, way, SSL_CERT_FILE=cluster.certificate, **scene.variables)
    assert contents(scene) == ["from Python"] * 2


def test_other_hosts_are_untouched(site):
    assert finish(NOWHERE, "curl", "-sS", f"{site.url}/a", **site.trust).stdout == f"{site.host} /a None 0;"
    # curl's status for a certificate that leads to no root.
    finish(NOWHERE, "curl", "-sS", site.url, status=60)


@long
def test_every_request_of_a_connection_names_the_server(site, tmp_path):
    (tmp_path / "body").write_bytes(bytes(20 << 20))
    done = finish(site.url, "curl", "-sS", "-w", "%{num_connects} ", "--data-binary", f"@{tmp_path}/body", "https://ptb.discord.com/[1-2]", **site.trust)
    assert done.stdout == f"{site.host} /1 None {20 << 20};1 {site.host} /2 None {20 << 20};0 "


@long
def test_a_slow_reader_costs_no_memory(site):
    script = """
import os, time, urllib.request
peak = lambda: int(open(f"/proc/{os.getppid()}/status").read().split("VmHWM:")[1].split()[0])
response = urllib.request.urlopen("https://cdn.discordapp.com/large")
before = peak()
time.sleep(2)
print(len(response.read()), peak() - before)"""
    size, kilobytes = map(int, finish(site.url, sys.executable, "-c", script, **site.trust).stdout.split())
    assert size == 64 << 20 and kilobytes < 16 << 10


@long
def test_a_whole_url_is_fetched_as_axios_expects(site):
    script = f'curl -sS -x "$HTTPS_PROXY" --request-target {site.url}/a?b http://other.test'
    assert finish(NOWHERE, "sh", "-c", script, **site.trust).stdout == f"{site.host} /a?b None 0;"


@long
def test_a_connection_for_whole_urls_serves_one_host(site):
    script = f"""
import base64, os, socket
login = base64.b64encode(b"flux:" + os.environb[b"FLUX_BOT_RUN_SECRET"])
proxy = socket.create_connection(("127.0.0.1", int(os.environ["FLUX_BOT_RUN_PORT"])))
proxy.sendall(b"".join(b"GET %s HTTP/1.1\\r\\nProxy-Authorization: Basic %s\\r\\n\\r\\n" % (url, login) for url in (b"{site.url}/a", b"https://discord.com/b")))
proxy.makefile().read()"""
    finish(NOWHERE, sys.executable, "-c", script, **site.trust)
    assert until(lambda: site.paths) == ["/a"]


@long
@pytest.mark.parametrize(("name", "scheme"), [("https_proxy", "http"), ("HTTPS_PROXY", "https"), ("ALL_PROXY", "socks5h")])
def test_the_users_proxy_keeps_working(site, name, scheme):
    proxy = socketserver.ThreadingTCPServer(("127.0.0.1", 0), UsersProxy)
    proxy.site, proxy.asked = site, []
    if scheme == "https":
        proxy.socket = site.context.wrap_socket(proxy.socket, server_side=True)
    settings = {name: f"{scheme}://ada:p%40ss@localhost:{proxy.server_address[1]}", **site.trust}
    with serving(proxy):
        done = finish("https://other.test", "curl", "-sS", "https://other.test/a", "https://discord.com/b", **settings)
        assert done.stdout == "other.test /a None 0;other.test /b None 0;"
        # Without the proxy, nobody knows this name.
        assert "unknown host" in finish("https://other.test", "curl", "https://discord.com", status=56, NO_PROXY="*", **settings).stderr
    login = b"\3ada\4p@ss" if scheme == "socks5h" else base64.b64encode(b"ada:p@ss")
    assert [login in one and b"other.test" in one for one in proxy.asked] == [True, True]


@long
def test_the_run_is_private_and_leaves_nothing(site, tmp_path):
    (temporary := tmp_path / "tmp").mkdir()
    with started(site.url, "sh", "-c", 'echo "$FLUX_BOT_RUN_PORT" $(ls /proc/self/fd) ready; exec sleep 600', TMPDIR=temporary, **site.trust) as process:
        port, *descriptors, _ = process.output().split()
        assert descriptors == ["0", "1", "2", "3"]
        assert f"0100007F:{int(port):04X} 00000000:0000 0A" in Path("/proc/net/tcp").read_text()
        for head in "CONNECT discord.com:443 HTTP/1.1", f"CONNECT {site.host} HTTP/1.1\r\nProxy-Authorization: Basic Zmx1eDo=", "PRELOAD 00", "":
            with socket.create_connection(("127.0.0.1", int(port))) as stranger:
                stranger.sendall(f"{head}\r\n\r\n".encode())
                assert stranger.makefile().read().startswith("HTTP/1.1 407 ")

        [folder] = temporary.iterdir()
        assert not any(b"PRIVATE KEY" in file.read_bytes() for file in folder.iterdir())
        authority = x509.load_pem_x509_certificates((folder / "SSL_CERT_FILE.pem").read_bytes())[0]
        constraints = authority.extensions.get_extension_for_class(x509.NameConstraints)
        assert constraints.critical
        assert [one.value for one in constraints.value.permitted_subtrees] == [
            "discord.com", "discord.gg", "discord.media", "discordapp.com", "discordapp.net", "discord.invalid"]
        assert [str(one.value) for one in constraints.value.excluded_subtrees] == ["0.0.0.0/0", "::/0"]
    assert process.returncode == -signal.SIGINT and not list(temporary.iterdir())


@long
def test_the_exit_status_is_the_programs(tmp_path):
    assert "no request for Discord's hosts" in finish(NOWHERE, "sh", "-c", "exit 7", status=7).stderr
    finish(NOWHERE, "sh", "-c", "kill -PIPE $$", status=-signal.SIGPIPE)
    assert finish(NOWHERE, "echo", "--help", "--", "--server").stdout == "--help -- --server\n"
    assert "No such file" in finish(NOWHERE, tmp_path / "absent", status=127, TMPDIR=tmp_path).stderr
    finish(NOWHERE, tmp_path, status=126, TMPDIR=tmp_path)
    assert "secret" not in finish(NOWHERE, "true", status=125, HTTPS_PROXY="socks4://ada:secret@localhost", TMPDIR=tmp_path).stderr
    assert not list(tmp_path.iterdir())
    for server in "chat.example", "https://discord.com", f"{NOWHERE}/api/v10":
        finish(server, "true", status=64)


@long
@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGHUP, signal.SIGUSR1], ids=lambda number: number.name)
def test_a_signal_reaches_the_program(number):
    with started(NOWHERE, "sh", "-c", f"trap 'exit 9' {number.value}; echo ready; while :; do sleep 0.1; done") as process:
        process.send_signal(number)
        assert process.wait(30) == 9


@long
def test_the_program_does_not_outlive_a_killed_run(tmp_path):
    with started(NOWHERE, "sh", "-c", "echo $$ ready; exec sleep 600", TMPDIR=tmp_path) as process:
        process.kill()
        until(lambda: not Path(f"/proc/{process.output().split()[0]}/exe").exists())


@long
def test_a_terminal_is_the_programs_and_ctrl_c_comes_once():
    script = """
import signal
signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGINT])
print(input().upper(), flush=True)
signal.sigwait([signal.SIGINT])
raise SystemExit(1 if signal.sigtimedwait([signal.SIGINT], 1) else 5)"""
    keyboard, terminal = pty.openpty()
    process = subprocess.Popen(["setsid", "--ctty", *command(NOWHERE, sys.executable, "-c", script)], env=variables(), stdin=terminal, stdout=subprocess.PIPE)
    os.write(keyboard, b"token\n")
    assert process.stdout.readline() == b"TOKEN\n"
    os.write(keyboard, b"\3")
    assert process.wait(30) == 5


@long
def test_it_says_what_it_cannot_cover(site, tmp_path):
    os.chmod(shutil.copy(shutil.which("true"), tmp_path), 0o4700)
    assert "may ignore LD_PRELOAD" in finish(NOWHERE, tmp_path / "true").stderr
    own_roots = f"import ssl, urllib.request as u; u.urlopen('https://discord.com', context=ssl.create_default_context(cafile='{site.trust['SSL_CERT_FILE']}'))"
    assert "rejects this run's certificate" in finish(site.url, sys.executable, "-c", own_roots, status=1, **site.trust).stderr
    assert f"cannot reach {NOWHERE}: Connection refused" in finish(NOWHERE, "curl", "https://discord.com", status=56).stderr
    assert "no longer covered" in finish(NOWHERE, "sh", "-c", "sleep 2 &").stderr
