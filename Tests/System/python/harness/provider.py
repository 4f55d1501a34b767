"""A real OpenID provider on loopback: Debian's Glewlwyd, which here demands PKCE."""
import os
import shutil
import sqlite3
import subprocess
import time
from http.cookiejar import CookieJar
from json import dumps
from pathlib import Path
from urllib.error import HTTPError, URLError
from urllib.request import HTTPCookieProcessor, HTTPRedirectHandler, ProxyHandler, Request, build_opener

FILES = Path(__file__).parents[4] / ".build/glewlwyd"
SECRET = "secret-of-flux"


def unpack():
    """Unpacks the package and the libraries that are missing. Installing it would start a service."""
    if FILES.exists():
        return
    work = FILES.with_suffix(".part")
    shutil.rmtree(work, ignore_errors=True)
    work.mkdir(parents=True)
    plan = subprocess.check_output(["apt-get", "install", "-s", "--no-install-recommends", "glewlwyd", "dbconfig-no-thanks"], text=True)
    names = [line.split()[1] for line in plan.splitlines() if line.startswith("Inst lib")]
    subprocess.run(["apt-get", "download", "-qq", "glewlwyd", *names], cwd=work, check=True)
    for package in work.glob("*.deb"):
        subprocess.run(["dpkg", "-x", package, work], check=True)
    work.rename(FILES)


class NoRedirects(HTTPRedirectHandler):
    def redirect_request(self, *_):
        return None


class Provider:
    """`options` make a node its client."""

    def __init__(self, home, port, origin):
        unpack()
        self.url = f"http://127.0.0.1:{port}"
        issuer = f"{self.url}/api/oidc"
        (home / "secret").write_text(SECRET)
        keys = {"issuer": issuer, "client_id": "flux", "client_secret_file": home / "secret", "name": "Glewlwyd"}
        self.options = [part for key, value in keys.items() for part in ("--set", f"auth.oidc.{key}={value}")]
        self._launch(home, port)
        try:
            self._set_up(issuer, origin)
        except BaseException:
            self.stop()
            raise

    def _launch(self, home, port):
        database = sqlite3.connect(home / "db")
        schema = (FILES / "usr/share/dbconfig-common/data/glewlwyd/install/sqlite3").read_text()
        database.executescript("PRAGMA synchronous = off;" + schema)
        database.close()
        modules = FILES / "usr/lib/glewlwyd"
        (home / "empty").mkdir()
        (home / "conf").write_text(f"""
            port={port} bind_address="127.0.0.1" external_url="{self.url}" api_prefix="api" login_url="login.html"
            log_mode="console" log_level="WARNING" cookie_secure=0 hash_algorithm="SHA512"
            user_module_path="{modules}/user" client_module_path="{modules}/client" plugin_module_path="{modules}/plugin"
            user_middleware_module_path="{home}/empty" user_auth_scheme_module_path="{home}/empty"
            database={{ type="sqlite3" path="{home}/db" }}
        """)
        libraries = ":".join(map(str, FILES.glob("usr/lib/*-gnu")))
        self.process = subprocess.Popen([FILES / "usr/bin/glewlwyd", f"--config-file={home}/conf"],
                                        env={**os.environ, "LD_LIBRARY_PATH": libraries})

    def _set_up(self, issuer, origin):
        while True:
            try:
                self.admin = self._log_in("admin")
                break
            except URLError as error:
                assert isinstance(error.reason, ConnectionRefusedError) and self.process.poll() is None
                time.sleep(0.1)
        key = subprocess.check_output(["openssl", "genrsa", "2048"], text=True)
        public = subprocess.check_output(["openssl", "pkey", "-pubout"], input=key, text=True)
        self._call(self.admin, "POST", "/mod/plugin/", {"module": "oidc", "name": "oidc", "display_name": "oidc", "parameters": {
            "iss": issuer, "jwt-type": "rsa", "jwt-key-size": "256", "key": key, "cert": public, "access-token-duration": 3600,
            "refresh-token-duration": 3600, "code-duration": 600, "auth-type-code-enabled": True, "pkce-allowed": True,
            "pkce-required": True, "name-claim": "mandatory", "subject-type": "public", "allowed-scope": ["openid", "profile"]}})
        self._call(self.admin, "POST", "/scope/", {"name": "profile", "password_required": True})
        self._call(self.admin, "POST", "/client/", {
            "client_id": "flux", "confidential": True, "password": SECRET, "redirect_uri": [f"{origin}/login/oidc"], "enabled": True,
            "authorization_type": ["code"], "token_endpoint_auth_method": ["client_secret_basic"], "scope": []})

    def _call(self, browser, method, path, body):
        request = Request(f"{self.url}/api{path}", dumps(body).encode(), {"Content-Type": "application/json"}, method=method)
        browser.open(request, timeout=60).close()

    def _log_in(self, name):
        browser = build_opener(ProxyHandler({}), HTTPCookieProcessor(CookieJar()), NoRedirects)
        self._call(browser, "POST", "/auth/", {"username": name, "password": "password"})
        return browser

    def person(self, name):
        """Makes a person who has logged in and consented. Returns their visit: from Flux's URL to the URL that leads back."""
        self._call(self.admin, "POST", "/user/", {"username": name, "name": name, "password": "password", "scope": ["openid", "profile"]})
        browser = self._log_in(name)
        self._call(browser, "PUT", "/auth/grant/flux", {"scope": "openid profile"})

        def visit(url):
            try:
                browser.open(url + "&g_continue", timeout=60)
            except HTTPError as redirect:
                return redirect.headers["Location"]

        return visit

    def stop(self):
        self.process.kill()
        self.process.wait()
