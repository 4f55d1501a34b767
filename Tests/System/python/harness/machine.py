"""One node as its operator has it: a configuration file, a data directory and the `flux` command."""
import json
import os
import shutil
import signal
import subprocess
import tempfile
from pathlib import Path

from harness.client import Client, until
from nodes import NO_PREVIEWS, Cluster, free_port, psql


def run(*command, status=0, **options):
    """Runs a program, checks its exit status and returns the finished process."""
    done = subprocess.run([*map(str, command)], capture_output=True, text=True, timeout=1800, **options)
    assert status in (None, done.returncode), f"{command} ended with {done.returncode}\n{done.stdout[-3000:]}{done.stderr[-3000:]}"
    return done


def sql(url, text):
    return run(psql(), "-XAtc", text, url).stdout.strip()


def log_in(url, name, password):
    return Client(url, Client(url).post("/auth/login", {"login": name, "password": password, "return_token": True})["token"])


def new_channel(person):
    return person.post(f"/guilds/{person.post('/guilds', {'name': 'Club'})['id']}/channels", {"name": "talk"})["id"]


def upload(person, channel, content):
    return person.post(f"/channels/{channel}/messages", data={"payload_json": "{}"}, files={"files[0]": ("a.bin", content)})


def make_certificate(folder, name="localhost"):
    """Writes fullchain.pem and privkey.pem for a host name."""
    run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days", "2",
        "-subj", f"/CN={name}", "-addext", f"subjectAltName=DNS:{name}", "-keyout", folder / "privkey.pem",
        "-out", folder / "fullchain.pem")
    return folder / "fullchain.pem"


def stop_node(data):
    """Stops the node that serves from a data directory, if there is one."""
    if not (data / "node.json").exists():
        return
    process = json.loads((data / "node.json").read_text())["pid"]
    os.kill(process, signal.SIGTERM)
    until(lambda: not Path(f"/proc/{process}/exe").exists(), 300)


class Machine:
    def __init__(self, program=None):
        self.program = program or os.environ["FLUX"]
        self.home = Path(tempfile.mkdtemp(prefix="flux-machine-", dir=Cluster.place))
        self.home.chmod(0o755)
        self.data, self.config, self.port = self.home / "data", self.home / "node.yaml", free_port()
        self.url = f"http://127.0.0.1:{self.port}"
        self.database = f"host={self.data}/postgres/run user=flux dbname=flux"
        self.ports = ["--listen", self.url[7:], "--cluster-listen", "127.0.0.1:0", "--admin-listen", "127.0.0.1:0"]

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.stop()
        shutil.rmtree(self.home)

    def configure(self, **keys):
        self.config.write_text(json.dumps({"data_dir": str(self.data), "rate_limits": {"enabled": False}, **keys}))
        return self

    def flux(self, *words, **options):
        return run(self.program, *words, "--config", self.config, *self.ports, **options)

    def start(self):
        process = subprocess.Popen([self.program, "node", "run", "--config", self.config, *self.ports], env=os.environ | NO_PREVIEWS)
        until(lambda: (self.data / "node.json").exists() or process.poll() is not None, 300)
        assert process.poll() is None
        return self

    def stop(self):
        stop_node(self.data)

    def doctor(self, level):
        """The texts of the findings of one level, by check."""
        done = self.flux("doctor", "--json", status=None)
        findings = json.loads(done.stdout)["findings"]
        assert done.returncode == any(one["level"] == "problem" for one in findings)
        return {one["check"]: one["text"] for one in findings if one["level"] == level}
