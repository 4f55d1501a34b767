"""`tls.kernel`. Where the kernel has no TLS, the same tests show that OpenSSL goes on."""
import os
import re
import socket
import ssl
import subprocess
import time
from pathlib import Path

import pytest
from harness import http2
from harness.client import TIMEOUT
from harness.http2 import trust
from nodes import Cluster

pytestmark = pytest.mark.long
COUNTERS = Path("/proc/net/tls_stat")
REQUEST = b"GET /api/v10/gateway HTTP/1.1\r\nhost: a\r\n\r\n"
api = http2.api


@pytest.fixture(scope="module")
def node():
    cluster = Cluster(1, ["--rate-limits", "off", "--set", "tls.kernel=on"], tls=True, program=os.environ["FLUX"])
    yield cluster.nodes[0]
    cluster.stop()


def connect(node):
    """A connection that has had two answers. The first may have left together with the ticket, which OpenSSL encrypts."""
    plain = socket.create_connection(("127.0.0.1", node.client), TIMEOUT)
    context = trust(node)
    context.options &= ~ssl.OP_IGNORE_UNEXPECTED_EOF
    line = context.wrap_socket(plain, server_hostname="127.0.0.1", suppress_ragged_eofs=False)
    for _ in range(2):
        line.sendall(REQUEST)
        while not (answer := line.recv(65536)).endswith(b"}"):
            assert answer
    return line


def test_curl_sends_and_fetches_a_file_larger_than_every_window(node, api, tmp_path):
    http2.check_large_file(node, api, tmp_path)


def test_a_websocket_without_window_loses_nothing_and_holds_up_no_request(node, api):
    http2.check_websocket_without_window(node, api)


@pytest.mark.parametrize("version", [ssl.TLSVersion.TLSv1_2, ssl.TLSVersion.TLSv1_3])
def test_a_tls_session_is_resumed(node, version):
    http2.check_resumption(node, version)


def test_the_kernel_takes_the_connection(node):
    def taken():
        return int(re.findall(r"TlsTxSw\s+(\d+)", COUNTERS.read_text())[0])

    if not COUNTERS.exists():
        pytest.skip("the kernel's module tls is not loaded")
    before = taken()
    with connect(node):
        assert taken() > before


def test_a_slow_reader_gets_the_last_byte_and_the_goodbye(node, api):
    content = os.urandom(8 << 20)
    url = api.post(api.messages, files={"files[0]": ("a.bin", content)}).json()["attachments"][0]["url"]
    with connect(node) as line:
        line.sendall(f"GET {url.removeprefix(node.url)} HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n".encode())
        parts = []
        while not b"".join(parts[-2:]).endswith(content[-32:]):
            parts.append(line.recv(16384))
            assert parts[-1]
            time.sleep(0.005)
        assert b"".join(parts).partition(b"\r\n\r\n")[2] == content
        assert line.recv(1) == b""


def test_a_damaged_record_gets_its_alert(node):
    with connect(node) as line, pytest.raises(ssl.SSLError, match="ALERT_BAD_RECORD_MAC"):
        os.write(line.fileno(), bytes([23, 3, 3, 0, 32]) + bytes(32))
        line.recv(1)


@pytest.mark.parametrize("cipher", ["TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256"])
def test_a_key_update_is_served_or_ends_the_connection_in_order(node, cipher):
    command = ["openssl", "s_client", "-connect", f"127.0.0.1:{node.client}", "-ciphersuites", cipher]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, bufsize=0) as client:
        def say(words, answer):
            client.stdin.write(words)
            assert any(answer in line for line in client.stdout)

        for _ in range(2):
            say(REQUEST, b"200 OK")
        say(b"K\n", b"KEYUPDATE")
        if COUNTERS.exists() and "AES" in cipher:
            assert b"closed" in client.stdout.read()
        else:
            say(REQUEST, b"200 OK")
