"""The loads of flux-bench that the Swift suites do not run, and how scripts/bench repeats and reports."""
import json
import re
import subprocess
from pathlib import Path

import pytest


def test_a_benchmark_goes_on_where_it_stopped_and_keeps_its_failures(tmp_path, monkeypatch):
    # Its WebRTC libraries would slow down the collection of all tests.
    from benchmarks.main import Setup, measure

    outcomes = [3, KeyboardInterrupt(), 1500, RuntimeError("a message was lost"), 0.5]

    def benchmark(_):
        if isinstance(outcome := outcomes.pop(0), BaseException):
            raise outcome
        return [{"send": {"ms": outcome}}]

    def attempt():
        return measure(benchmark, Setup("flux", None, tmp_path, False, 3), tmp_path / "results.json")

    monkeypatch.setattr("nodes.Cluster.logs", None)
    with pytest.raises(KeyboardInterrupt):
        attempt()
    assert len(attempt().runs) == 2
    text = attempt().markdown()
    assert "| send | 3 (0.5–1,500) |" in text and "a message was lost" in text
    assert attempt().markdown() == text


def test_a_section_of_the_page_is_replaced_alone():
    from benchmarks.page import with_section

    order = ["Idle", "Search", "Voice"]
    page = with_section("# Old words\n\n## Idle\n\ncommit a\n\n## Removed\n\ncommit a\n\n## Voice\n\ncommit a\n", "## Search\n\ncommit b", order)
    page = with_section(page, "## Idle\n\ncommit c", order)
    assert page.startswith("# Benchmarks\n") and page.count("\n## ") == 3
    assert page.endswith("\n\n## Idle\n\ncommit c\n\n## Search\n\ncommit b\n\n## Voice\n\ncommit a\n")


@pytest.mark.long
@pytest.mark.standalone
def test_every_load_runs_clean_and_draws_its_page(own_cluster, tmp_path):
    cluster = own_cluster(1)
    node, people = cluster.nodes[0], cluster.provision(10, 1, 10)

    def run(*command):
        return json.loads(subprocess.check_output([
            Path(cluster.program).with_name("flux-bench"), *command, "--people", people, "--url", node.url, "--pid", str(node.process.pid),
            "--duration", "2", "--warm-up", "0", "--json", "--html", tmp_path / "page.html"]))

    assert "kb_per_session" in run("idle")["figures"]
    storm = run("storm")["counters"]
    assert storm["resumptions"] == storm["lost_sessions"] == 10
    assert run("dm", "--rate", "20")["counters"]["deliveries"] == 80
    assert run("mixed", "--rate", "80")["audit"]["messages"] == 160
    for command in ("rest", "history"):
        assert run(command, "--width", "4")["figures"]["requests_per_second"] > 0
    assert "Latency in ms" in (tmp_path / "page.html").read_text()


@pytest.mark.long
@pytest.mark.standalone
def test_an_overloaded_node_sheds_reads_and_loses_nothing(own_cluster, tmp_path):
    cluster = own_cluster(1)
    node, page = cluster.nodes[0], tmp_path / "page.html"
    figures = json.loads(subprocess.check_output([
        Path(cluster.program).with_name("flux-bench"), "overload", "--people", cluster.provision(10, 2, 5), "--url", node.url, "--capacity", "300",
        "--factor", "10", "--sends", "2", "--openings", "1", "--seconds", "15", "--duration", "2", "--repeats", "20", "--json", "--html", page]))["figures"]
    assert figures["failed_per_second"] > 0 == figures["quiet_sends_failed"]
    assert re.search(r'flux_shed_total\{kind="history"\} [1-9]', node.get("/metrics"))
    assert "Useful answers a second" in page.read_text()


def test_a_ranking_shows_its_worst_rows_and_names_what_it_could_not_measure():
    from benchmarks.ranking.server import Cost
    from benchmarks.ranking.table import Outcome, rows, worst
    from benchmarks.results import Results

    tenth = {f"GET /{n}": Outcome(Cost(100 - n, 0, 1, 0)) for n in range(30)}
    whole = tenth | {"GET /20": Outcome(Cost(80, 0, 1, 5000)), "GET /21": Outcome(), "GET /22": Outcome(Cost(1, 0, 90, 0), 404)}
    runs, others = worst([rows(tenth, whole)])
    text = Results(runs).markdown()
    assert "`GET /0`" in text and "`GET /20` | 80 | 0 | 1 | 5,000" in text and "`GET /22`, refused" in text and "`GET /19`" not in text
    assert "worst of 29 rows" in others and "**Not measured:** `GET /21`." in others
