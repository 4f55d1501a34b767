"""Pebble, Let's Encrypt's ACME server for tests. It runs only inside `with_domain`."""
import contextlib
import json
import os
import ssl
import subprocess
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import httpx
from harness.client import until
from harness.machine import make_certificate
from nodes import free_port

DOMAIN = os.environ.get("ISOLATED_DOMAIN")


class Pebble:
    """`settings` point a node to it, and the file `root` verifies what it issues. It sends challenges to `http_port`."""

    def __init__(self, folder, http_port=80, lifetime=90 * 86400, reuses_validations=False, name="localhost", **more):
        assert DOMAIN, "needs the namespace of with_domain"
        folder.mkdir()
        own, port, management = make_certificate(folder, name), free_port(), free_port()
        self.root, self.log = folder / "root.pem", folder / "log"
        self.settings = {"tls.acme.directory": f"https://{name}:{port}/dir", "tls.acme.ca_file": str(own)}
        (folder / "config").write_text(json.dumps({"pebble": {
            "listenAddress": f"0.0.0.0:{port}", "managementListenAddress": f"127.0.0.1:{management}", "certificate": str(own),
            "privateKey": str(folder / "privkey.pem"), "httpPort": http_port, "certificateValidityPeriod": lifetime, **more}}))
        variables = {"PEBBLE_VA_NOSLEEP": "1", "PEBBLE_WFE_NONCEREJECT": "20", "PEBBLE_AUTHZREUSE": "100" if reuses_validations else "0"}
        with self.log.open("w") as log:
            self.process = subprocess.Popen(["pebble", "-strict", "-config", folder / "config"], stdout=log, stderr=log, env=variables)
        http = httpx.Client(verify=ssl.create_default_context(cafile=own), trust_env=False)

        def root():
            with contextlib.suppress(httpx.TransportError):
                http.get(self.settings["tls.acme.directory"])
                return http.get(f"https://{name}:{management}/roots/0").text

        self.root.write_text(until(root))

    @property
    def options(self):
        return [f"--set={key}={value}" for key, value in self.settings.items()]

    @property
    def orders(self):
        return self.log.read_text().count("Added order")

    @property
    def issued(self):
        return self.log.read_text().count("Issued certificate")

    def stop(self):
        self.process.kill()
        self.process.wait()


class Unreliable(ThreadingHTTPServer):
    """Stands in front of a Pebble, whose `settings` then point here.

    `faults` are used up in order. Each is the start of a path, a status and a body. Without a status, Pebble's response is lost."""

    def __init__(self, pebble, faults):
        super().__init__(("127.0.0.1", 0), self.Handler)
        own, context = pebble.settings["tls.acme.ca_file"], ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(own, pebble.root.with_name("privkey.pem"))
        self.socket, self.faults = context.wrap_socket(self.socket, server_side=True), faults
        self.pebble = httpx.Client(base_url=pebble.settings["tls.acme.directory"].removesuffix("/dir"),
                                   verify=ssl.create_default_context(cafile=own), trust_env=False)
        pebble.settings["tls.acme.directory"] = f"https://localhost:{self.server_port}/dir"
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            body, faults = self.rfile.read(int(self.headers.get("Content-Length", 0))), self.server.faults
            fails = faults and self.path.startswith(faults[0][0])
            if fails and faults[0][1]:
                _, status, answer = faults.pop(0)
                response = httpx.Response(status, json=answer)
            else:
                response = self.server.pebble.request(self.command, self.path, headers=self.headers.items(), content=body)
                if fails and response.is_success:
                    faults.pop(0)
                    return
            self.send_response_only(response.status_code)
            for name, value in response.headers.multi_items():
                if name != "transfer-encoding":
                    self.send_header(name, value)
            self.send_header("Connection", "close")
            self.end_headers()
            self.wfile.write(response.content)

        do_GET = do_HEAD = do_POST
