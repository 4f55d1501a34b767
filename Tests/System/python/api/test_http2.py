"""HTTP/2, WebSockets over it, and TLS resumption, with three independent clients: curl, httpx and h2."""
import os
import signal
import ssl
from concurrent.futures import ThreadPoolExecutor

import h2.connection
import h2.events
import pytest
from harness import http2
from harness.http2 import Line
from nodes import Cluster

api = http2.api


@pytest.fixture(scope="module")
def node():
    cluster = Cluster(1, tls=True, program=os.environ["FLUX"])
    yield cluster.nodes[0]
    cluster.stop()


def test_curl_sends_and_fetches_a_file_larger_than_every_window(node, api, tmp_path):
    http2.check_large_file(node, api, tmp_path)


def test_the_voice_gateway_answers(node):
    line = Line(node)
    line.begin("/voice/?v=8", {"op": 3, "d": {"t": 7}})
    assert line.payload(op=6) == {"t": 7}


def test_a_websocket_without_window_loses_nothing_and_holds_up_no_request(node, api):
    http2.check_websocket_without_window(node, api)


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
    http2.check_resumption(node, version)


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
