"""HTTP/2, WebSockets over it, and TLS resumption, with three independent clients: curl, httpx and h2."""
import json
import os
import signal
import socket
import ssl
import subprocess
from concurrent.futures import ThreadPoolExecutor

import h2.connection
import h2.events
import httpx
import pytest
from client import TIMEOUT
from nodes import Cluster
from websockets.protocol import Protocol, Side


@pytest.fixture(scope="module")
def node():
    cluster = Cluster(1, tls=True, program=os.environ["FLUX"])
    yield cluster.nodes[0]
    cluster.stop()


def trust(node):
    return ssl.create_default_context(cafile=node.cluster.certificate)


@pytest.fixture(scope="module")
def api(node):
    """A signed-in client; `api.messages` is the path of a channel's messages."""
    with httpx.Client(http2=True, verify=trust(node), base_url=node.url + "/api/v10", timeout=TIMEOUT, trust_env=False) as http:
        session = http.post("/auth/register", json={"username": "ada", "password": "a long password", "return_token": True})
        assert session.http_version == "HTTP/2"
        http.headers["authorization"] = session.json()["token"]
        guild = http.post("/guilds", json={"name": "Club"}).json()["id"]
        http.messages = f"/channels/{http.post(f'/guilds/{guild}/channels', json={'name': 'talk'}).json()['id']}/messages"
        yield http


class Line:
    """One connection, frame by frame. It gives window back only for data that `payload` reads."""

    def __init__(self, node):
        context = trust(node)
        context.set_alpn_protocols(["h2"])
        self.socket = context.wrap_socket(socket.create_connection(("127.0.0.1", node.client), TIMEOUT), server_hostname="127.0.0.1")
        self.h2, self.events, self.frames = h2.connection.H2Connection(), [], []
        self.h2.initiate_connection()
        self.h2.increment_flow_control_window(1 << 28)
        self.expect(h2.events.RemoteSettingsChanged)

    def open(self, method, path, *fields, end=True):
        stream = self.h2.get_next_available_stream_id()
        self.h2.send_headers(stream, [(":method", method), (":scheme", "https"), (":authority", "a"), (":path", path), *fields], end)
        return stream

    def expect(self, kind, stream=None):
        while True:
            self.socket.sendall(self.h2.data_to_send())
            for index, event in enumerate(self.events):
                if isinstance(event, kind) and getattr(event, "stream_id", None) == stream:
                    return self.events.pop(index)
            data = self.socket.recv(65536)
            assert data, "the connection ended"
            self.events += self.h2.receive_data(data)

    def status(self, stream):
        return int(dict(self.expect(h2.events.ResponseReceived, stream).headers)[b":status"])

    def begin(self, path, payload):
        self.tunnel = self.open("CONNECT", path, (":protocol", "websocket"), ("sec-websocket-version", "13"), end=False)
        assert self.status(self.tunnel) == 200
        self.web = Protocol(Side.CLIENT)
        self.web.send_text(json.dumps(payload).encode())
        self.h2.send_data(self.tunnel, b"".join(self.web.data_to_send()))

    def identify(self, token):
        self.begin("/?v=10", {"op": 2, "d": {"token": token}})
        self.payload(t="READY")

    def payload(self, **wanted):
        while True:
            while not self.frames:
                data = self.expect(h2.events.DataReceived, self.tunnel).data
                self.h2.acknowledge_received_data(len(data), self.tunnel)
                self.web.receive_data(data)
                self.frames += self.web.events_received()
            payload = json.loads(self.frames.pop(0).data)
            if wanted.items() <= payload.items():
                return payload["d"]


def test_curl_sends_and_fetches_a_file_larger_than_every_window(node, api, tmp_path):
    def curl(*arguments):
        command = ["curl", "-sS", "--noproxy", "*", "--cacert", node.cluster.certificate, "-w", "%{stderr}%{http_version}", *arguments]
        done = subprocess.run(command, capture_output=True, timeout=TIMEOUT, check=True)
        return done.stderr.decode(), done.stdout

    content = os.urandom(3 << 20)
    (tmp_path / "a.bin").write_bytes(content)
    version, message = curl("-H", f"authorization: {api.headers['authorization']}", "-F", f"files[0]=@{tmp_path}/a.bin",
                            f"{node.url}/api/v10{api.messages}")
    url = json.loads(message)["attachments"][0]["url"]
    assert version == "2" and curl(url) == ("2", content) and curl("--http1.1", url) == ("1.1", content)
    assert b"content-length: 3145728" in curl("--head", url)[1]


def test_the_voice_gateway_answers(node):
    line = Line(node)
    line.begin("/voice/?v=8", {"op": 3, "d": {"t": 7}})
    assert line.payload(op=6) == {"t": 7}


def test_a_websocket_without_window_loses_nothing_and_holds_up_no_request(node, api):
    line = Line(node)
    line.identify(api.headers["authorization"])
    texts = [f"{number} " + "x" * 1900 for number in range(150)]
    for text in texts:
        api.post(api.messages, json={"content": text}).raise_for_status()
    assert {line.status(stream) for stream in [line.open("GET", "/api/v10/gateway") for _ in range(90)]} == {200}
    assert [line.payload(t="MESSAGE_CREATE")["content"] for _ in texts] == texts


def test_a_bad_stream_leaves_the_connection_usable(node, api):
    line = Line(node)
    assert line.status(line.open("GET", "/", *[(f"x-{number}", "y") for number in range(200)])) == 431
    assert line.status(line.open("CONNECT", "/other", (":protocol", "websocket"), end=False)) == 400
    early = line.open("POST", "/api/v10/guilds", end=False)
    assert line.status(early) == 401 and line.expect(h2.events.StreamReset, early).error_code == 0
    for _ in range(50):
        cut = line.open("POST", "/api/v10" + api.messages, ("authorization", api.headers["authorization"]),
                        ("content-type", "application/json"), end=False)
        line.h2.send_data(cut, b'{"content": "half"}')
        line.h2.reset_stream(cut)
    assert line.status(line.open("GET", "/api/v10/gateway")) == 200
    assert "half" not in [message["content"] for message in api.get(api.messages).json()]


@pytest.mark.parametrize("version", [ssl.TLSVersion.TLSv1_2, ssl.TLSVersion.TLSv1_3])
def test_a_tls_session_is_resumed(node, version):
    context, session, reused = trust(node), None, []
    context.maximum_version = version
    for _ in range(2):
        with context.wrap_socket(socket.create_connection(("127.0.0.1", node.client)), server_hostname="127.0.0.1", session=session) as line:
            line.sendall(b"GET /api/v10/gateway HTTP/1.1\r\nhost: a\r\n\r\n")
            assert line.recv(12) == b"HTTP/1.1 200"
            session = line.session
            reused.append(line.session_reused)
    assert reused == [False, True]


def test_a_stop_is_heard_on_the_websocket_and_on_an_idle_connection(node, api):
    """The last test, because it ends the node."""
    idle, line = Line(node), Line(node)
    line.identify(api.headers["authorization"])
    with ThreadPoolExecutor() as pool:
        status = pool.submit(node.end, signal.SIGTERM)
        line.payload(op=7)
        line.socket.close()
        assert idle.expect(h2.events.ConnectionTerminated).error_code == 0
    assert status.result() == 0
