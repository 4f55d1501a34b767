"""What both measurements of plugins need."""
from benchmarks.setup import metric, require
from harness.machine import sql
from nodes import Cluster, wait_for

# For each row, the figure without plugins and with them.
Pairs = dict[str, tuple[float, float]]
COMMANDS = [{"trigger": f"!topic{number}", "match": "words" if number % 4 == 0 else "start", "response": "Please read the pinned message, {name}."}
            for number in range(20)]


def count(cluster: Cluster, query: str) -> int:
    return int(sql(cluster.database, query) or 0)


def wait_until_running(cluster: Cluster, wanted: int) -> None:
    wait_for(f"{wanted} running plugins", lambda: metric(cluster.nodes[0], "flux_plugins_running") == wanted, 300, interval=0.5)


def handlers(cluster: Cluster) -> float:
    """How many have succeeded."""
    return metric(cluster.nodes[0], 'flux_plugin_handlers_total{outcome="ok"}')


def require_no_errors(cluster: Cluster) -> None:
    require(not metric(cluster.nodes[0], "flux_plugin_dropped_events_total"), "plugins missed events")
    error = sql(cluster.database, "SELECT plugin_id || ': ' || message FROM plugin_logs WHERE level = 'error' LIMIT 1")
    require(not error, error)
