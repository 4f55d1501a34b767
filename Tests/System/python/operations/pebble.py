"""Pebble, Let's Encrypt's ACME server for tests. It runs only inside `with_domain`."""
import contextlib
import json
import os
import ssl
import subprocess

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
