"""`flux admin` as an operator calls it."""
import json
import re
import subprocess


def attempt(node, *arguments, **options):
    if "input" not in options:
        options.setdefault("stdin", subprocess.DEVNULL)
    return subprocess.run([node.program, "admin", *arguments, "--admin", node.admin_url], capture_output=True, text=True, **options)


def admin(node, *arguments, **options):
    """The JSON of a command that must succeed."""
    done = attempt(node, *arguments, "--json", **options)
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout)


def metric(cluster, series):
    """The sum of a series over all nodes."""
    return sum(float(value) for node in cluster.nodes for value in re.findall(rf"^{re.escape(series)} (.+)$", node.get("/metrics"), re.M))
