"""`outgoing.proxy` (docs/operating/operations.md). The proxy and every site are the test's own, on loopback."""
import base64
import os
import select
import socket
import socketserver
import subprocess
import threading
from contextlib import suppress

import pytest
from harness.client import Client, until
from harness.website import Website


class Tunnel(socketserver.BaseRequestHandler):
    def handle(self):
        head = self.request.recv(4096)
        target = head.split()[1].decode()
        self.server.asked.append(target)
        if b"Basic " + base64.b64encode(self.server.login) not in head:
            self.request.sendall(b"HTTP/1.1 407 Proxy Authentication Required\r\n\r\n")
            return
        with suppress(OSError), socket.create_connection(self.server.site.server_address) as inner:
            self.request.sendall(b"HTTP/1.1 200 OK\r\n\r\n")
            other = {inner: self.request, self.request: inner}
            while data := (source := select.select(other, [], [])[0][0]).recv(65536):
                other[source].sendall(data)


@pytest.fixture
def proxy():
    with Website() as site, socketserver.ThreadingTCPServer(("127.0.0.1", 0), Tunnel) as server:
        server.site, server.asked, server.login, server.daemon_threads = site, [], b"ada:p@ssword", True
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        yield server
        server.shutdown()


def test_the_proxy_gets_checked_addresses(own_cluster, proxy):
    [node] = own_cluster(1, "--set", "previews.enabled=on", "--set", f"outgoing.proxy=http://ada:p%40ssword@127.0.0.1:{proxy.server_address[1]}",
                         "--set", "outgoing.allowed_networks=127.0.0.1,127.0.0.3", "--set", "outgoing.no_proxy=127.0.0.3").nodes
    ada = Client(node.url).register()
    channel = ada.get(f"/guilds/{ada.post('/guilds', {'name': 'Club'})['id']}/channels")[0]["id"]

    def titles(*links):
        sent = ada.send(channel, " ".join(links))
        return [one["title"] for one in until(lambda: ada.get(f"/channels/{channel}/messages/{sent['id']}")["embeds"])]

    with Website("127.0.0.2") as inside, Website("127.0.0.3") as near:
        far = proxy.site.page("/", title="Far").replace("127.0.0.1", "localhost")
        assert titles(far, inside.page("/", title="Secret"), near.page("/", title="Near")) == ["Far", "Near"]
        assert proxy.asked == [f"127.0.0.1:{proxy.site.server_port}"] and inside.asked == []
        proxy.login = b"ada:changed"
        assert titles(proxy.site.page("/again", title="Again"), near.url) == ["Near"]
    assert proxy.site.asked == ["/"]
    until(lambda: "(status 407); check the username and password in outgoing.proxy" in node.log.read_text())
    assert "ssword" not in node.log.read_text().replace("password", "")


@pytest.mark.parametrize(("url", "works"), [("http://ada:s3cret@localhost:1", True), ("http://ada:12/s3cret@localhost", False), ("ftp://ada:s3cret@localhost", False)])
def test_the_login_is_never_printed(url, works):
    done = subprocess.run([os.environ["FLUX"], "config", "print", "--data-dir", "data"], env={"FLUX_OUTGOING_PROXY": url}, capture_output=True, text=True, check=False)
    said = done.stdout + done.stderr
    assert (done.returncode == 0) == works and "s3cret" not in said
    assert ('proxy: "***"' if works else "outgoing.proxy: needs a URL") in said
