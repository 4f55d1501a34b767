"""What an operator does and sees: metrics, readiness, mistakes on the command line, signals and logs."""
import http.server
import json
import os
import re
import signal
import socket
import threading

import httpx
import pytest
from harness.client import TIMEOUT, Client, until
from harness.machine import new_channel, run
from nodes import Cluster, Node

pytestmark = pytest.mark.standalone
SETTINGS = ["--set", "logging.level=trace", "--set", "logging.format=json", "--set", "limits.message_length=2500"]
# The parts of a sample of Prometheus's text format.
SAMPLE = re.compile(r'^([a-zA-Z_:][a-zA-Z0-9_:]*)(?:\{((?:[a-zA-Z_][a-zA-Z0-9_]*="(?:[^"\\\n]|\\[\\n"])*",?)*)\})? (\S+)$')
WANTED = [
    "flux_gateway_connections", "flux_sessions", "flux_messages_total", "flux_deliveries_total",
    "flux_gateway_deliveries_total", "flux_lane_rows", "flux_lane_oldest_seconds", "flux_lane_commit_seconds",
    "flux_live_to_final_seconds", "flux_replay_bytes", "flux_event_loop_lag_seconds", "flux_ready",
    "process_resident_memory_bytes", "process_cpu_seconds_total",
]


@pytest.fixture(scope="module")
def site():
    """One node on `flux postgres run`."""
    started = Cluster(1, SETTINGS, program=os.environ["FLUX"])
    yield started
    started.stop()


@pytest.fixture
def node(site):
    return site.nodes[0]


@pytest.fixture
def closed():
    """An address that refuses connections."""
    with socket.socket() as holder:
        holder.bind(("127.0.0.1", 0))
        yield f"127.0.0.1:{holder.getsockname()[1]}"


def get(node, path):
    return httpx.get(node.admin_url + path, timeout=TIMEOUT, trust_env=False)


def reasons(node):
    return [reason["code"] for reason in get(node, "/readyz").json()["reasons"]]


def password_of(site):
    return re.fullmatch(r"postgres://.*:([^:@/]+)@.*", site.database)[1]


def test_metrics_are_well_formed_and_complete(node):
    # A message, so that the histograms have something in them.
    person = Client(node.url).register()
    person.send(new_channel(person), "count me")
    until(lambda: re.search(r"^flux_live_to_final_seconds_count.* [1-9]", node.get("/metrics"), re.M))
    answer = get(node, "/metrics")
    assert (answer.status_code, answer.headers["Content-Type"]) == (200, "text/plain; version=0.0.4; charset=utf-8")
    text = answer.text
    assert text.endswith("\n")
    kinds, helped, family, seen = {}, set(), None, set()
    for line in text.splitlines():
        if line.startswith("# HELP "):
            _, _, family, told = line.split(" ", 3)
            assert family not in helped, f"{family} begins twice"
            assert told.strip(), f"{family} has no help"
            helped.add(family)
        elif line.startswith("# TYPE "):
            _, _, name, kind = line.split(" ")
            assert name == family, f"TYPE of {name} inside {family}"
            kinds[name] = kind
        else:
            match = SAMPLE.match(line)
            assert match, f"no sample: {line}"
            name, labels, value = match.groups()
            float(value)
            base = re.sub(r"_(bucket|sum|count)$", "", name) if kinds.get(family) == "histogram" else name
            assert base == family, f"{name} stands inside {family}"
            assert (name, labels) not in seen, f"twice: {line}"
            seen.add((name, labels))
    assert kinds.keys() == helped
    for name, kind in kinds.items():
        assert re.fullmatch(r"(flux|process)_[a-z_]+", name), f"{name}: prefix, lower case"
        assert name.endswith("_total") == (kind == "counter"), f"{name} is a {kind}"
        assert not re.search(r"_(milliseconds|ms|microseconds|us|minutes|kilobytes|kb|mb|percent)(_|$)", name), name
        if kind == "histogram":
            assert re.search(r"_(seconds|bytes|rows|ratio)$", name), f"{name}: a histogram without a unit"
    names = {re.sub(r"_(bucket|sum|count)$", "", name) if name not in kinds else name for name, _ in seen}
    assert not set(WANTED) - names, f"missing: {set(WANTED) - names}"


def test_without_postgres_the_node_lives_and_says_why_it_is_not_ready(site, node):
    # Or it would start its server again at once.
    site.postgres.send_signal(signal.SIGSTOP)
    try:
        site.kill_postgres(signal.SIGINT)
        until(lambda: get(node, "/readyz").status_code == 503)
        assert reasons(node) == ["postgres"]
        assert get(node, "/livez").status_code == 200
        assert re.search(r"^flux_ready 0$", node.get("/metrics"), re.M)
    finally:
        site.postgres.send_signal(signal.SIGCONT)
    node.wait_until_ready()


def test_provisioned_people_can_use_their_tokens_and_a_repeat_finds_them(node):
    found = []
    for admin in (node.admin_url, node.admin_url.removeprefix("http://")):
        done = run(node.program, "admin", "provision", "--admin", admin, "--users", 30, "--guilds", 3, "--members", 10, "--channels", 2,
                   "--prefix", "many")
        people = [json.loads(line) for line in done.stdout.splitlines()]
        assert [person["username"] for person in people] == [f"many{n}" for n in range(30)]
        assert all(len(p["guild_ids"]) == 1 and len(p["channel_ids"]) == 2 for p in people)
        found.append([(p["user_id"], p["guild_ids"], p["channel_ids"]) for p in people])
    assert found[0] == found[1], "the repeat made others"
    assert [guild["id"] for guild in Client(node.url, people[7]["access_token"]).get("/users/@me/guilds")] == people[7]["guild_ids"]


def test_the_configured_length_bounds_new_and_edited_messages(node):
    person = Client(node.url).register()
    path = f"/channels/{new_channel(person)}/messages"
    message = person.post(path, {"content": "short"})
    for method, target in (("POST", path), ("PATCH", f"{path}/{message['id']}")):
        assert [person.request(method, target, {"content": "é" * length}).status_code for length in (2500, 2501)] == [200, 400], method


def test_a_proxy_that_expects_100_continue_is_told_once(node):
    with socket.create_connection(("127.0.0.1", node.client), TIMEOUT) as line, line.makefile("rb") as answers:
        line.sendall(b"POST /api/v10/auth/login HTTP/1.1\r\nHost: flux\r\nConnection: close\r\n"
                     b"Expect: 100-continue\r\nContent-Length: 2\r\n\r\n")
        first = answers.readline()
        line.sendall(b"{}")
        assert re.findall(rb"^HTTP/1.1 (\d+)", first + answers.read(), re.M) == [b"100", b"400"]


def test_each_mistake_has_its_own_status_and_one_clear_line(site, node, closed):
    taken, private = f"127.0.0.1:{node.client}", site.home / "private"
    cases = [
        (64, ["node", "run", "--nonsense"], "nonsense"),
        (64, ["admin", "provision", "--admin", node.admin_url, "--users", "0"], "--users"),
        (17, ["admin", "provision", "--admin", f"http://{closed}"], "no node answers"),
        (69, ["node", "run", "--data-dir", node.data], "another node is running in it"),
        (69, ["node", "run", "--data-dir", private, "--admin-listen", taken], "admin_listen"),
        (69, ["node", "run", "--data-dir", private, "--admin-listen", "127.0.0.1:0", "--listen", "127.0.0.1:0",
              "--database-url", f"postgres://flux:hush@{closed}/flux"], "Postgres cannot be reached"),
        (78, ["node", "run", "--data-dir", private, "--admin-listen", "127.0.0.1:0", "--listen", "127.0.0.1:0",
              "--database-url", site.database.replace(password_of(site), "hush")], "password authentication failed"),
        (73, ["node", "run", "--data-dir", "/proc/none"], "data_dir"),
        (78, ["node", "run", "--data-dir", private, "--rate-limits", "maybe"], "on or off"),
        (78, ["node", "run", "--data-dir", private, "--set", "nonsense=1"], "unknown key nonsense"),
        (78, ["node", "run", "--data-dir", private, "--set", "tls.cert=/none", "--set", "tls.key=/none"], "/none"),
        (78, ["config", "check", "--data-dir", private, "--set", "tls.cert=/none", "--set", "tls.key=/none"], "/none"),
    ]
    for status, arguments, words in cases:
        error = run("timeout", 2 * TIMEOUT, node.program, *arguments, status=status).stderr
        assert words in (error if status == 64 else error.strip().splitlines()[-1]), arguments
        assert "hush" not in error, "a password is shown"
    assert not (private / "postgres").exists(), "something was made before the mistake was found"


class StoreWithoutBuckets(http.server.BaseHTTPRequestHandler):
    """An S3 service that knows no bucket."""

    def do_PUT(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        body = b"<Error><Code>NoSuchBucket</Code></Error>"
        self.send_response(404)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_): pass


def test_a_store_that_refuses_keeps_the_node_from_being_ready(own_cluster, request):
    store = http.server.HTTPServer(("127.0.0.1", 0), StoreWithoutBuckets)
    threading.Thread(target=store.serve_forever, daemon=True).start()
    request.addfinalizer(store.shutdown)
    keys = ["kind=s3", f"s3.endpoint=http://127.0.0.1:{store.server_port}", "s3.bucket=gone", "s3.access_key=id", "s3.secret_key=hush"]
    cluster = own_cluster(0, *SETTINGS, *(word for key in keys for word in ("--set", f"storage.{key}")))
    cluster.nodes.append(node := Node(cluster, 1))
    node.launch()
    until(lambda: node.get("/livez"))
    until(lambda: reasons(node) == ["storage"])
    node.end(signal.SIGTERM)
    log = node.log.read_text()
    assert "NoSuchBucket" in log and "hush" not in log


def test_sigterm_ends_the_node_well_even_with_a_sigint_behind_it(node):
    node.process.terminate()
    assert node.end(signal.SIGINT) == 0
    assert not (node.data / "node.json").exists()
    node.start()


def test_log_lines_are_json_without_secrets(site, node):
    """It comes last, to read what the other tests have caused."""
    lines = node.log.read_text().splitlines()
    assert lines
    for line in lines:
        event = json.loads(line)
        assert {"time", "level", "logger", "message"} <= event.keys(), line
        assert "EventLoop" not in event["message"] and "no longer not" not in event["message"], line
    for log in (node.log, site.home / "postgres.log"):
        assert password_of(site) not in log.read_text(), log
