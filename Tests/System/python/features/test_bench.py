"""The loads of flux-bench that the Swift suites do not run."""
import json
import subprocess
from pathlib import Path

import pytest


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
