"""Plain loads of flux-bench on one new node."""
from benchmarks.generator import Report, run_load
from benchmarks.results import Figures, column
from benchmarks.setup import Setup, require


def in_guilds_of_ten(setup: Setup, arguments: str, tls: bool = False) -> Report:
    users = setup.size(10_000)
    with setup.cluster(tls=tls) as cluster:
        return run_load(setup, cluster, cluster.provision(users, users // 10, 10), f"{arguments} --connect-rate 5000")


def idle(setup: Setup) -> list[Figures]:
    """An idle session

    10,000 sessions are in guilds of ten. They cost more in larger guilds. Memory here is the growth of the node's resident set.
    """
    run = {}
    for name, tls in ("without TLS", False), ("with TLS", True):
        figures = in_guilds_of_ten(setup, f"idle --heartbeat 6 --duration {setup.seconds(8)}", tls)["figures"]
        run[name] = {"memory, KB": figures["kb_per_session"], "CPU of its opening, ms": figures["opening_cpu_ms_per_session"]}
    return [run]


def rooms(setup: Setup) -> list[Figures]:
    """Many small channels

    One node has 1,000 channels of ten sessions, and everybody sends. The rates take turns on that node. When all cores are busy, the generator
    sends late too, which counts as latency. The count of CPU does not wait for the search index.
    """
    rates = [str(setup.size(rate)) for rate in (1000, 2500, 4000)]
    steps = in_guilds_of_ten(setup, f"rooms --rate {','.join(rates * setup.runs)} --size 200 --loops 1 --drain 20 --duration {setup.seconds(5)}")["steps"]
    return [{f"{step['rate']:,.0f} messages a second": {
        "CPU of a message, ms": sum(step["server_cpu_seconds"].values()) * 1e3 / step["counters"]["acknowledgements"],
        "p99 of a delivery, ms": step["delivery_ms"]["p99"],
        "failed sends": step["counters"]["failures"],
        "busy cores, with the load": step["machine_busy_cores"],
    } for step in steps[first:first + len(rates)]} for first in range(0, len(steps), len(rates))]


def overload(setup: Setup) -> list[Figures]:
    """Overload

    One node gets three times its capacity for a minute, and then half of it. A fifth of the requests are sends, a twentieth open a session, and the rest
    read history. A response is useful if it succeeds within a second. These can exceed the capacity, because the node refuses the costly reads first.
    """
    with setup.cluster() as cluster:
        users = setup.size(200)
        report = run_load(setup, cluster, cluster.provision(users, 2, users // 2), "overload" + " --capacity 40 --seconds 2 --duration 3" * setup.is_small)
    figures = report["figures"]
    require("recovery_seconds" in figures, "the usual latency did not come back")
    return [column({
        "capacity, requests a second": figures["capacity_per_second"],
        "requests a second that the generator could not send": figures["unsent_per_second"],
        "useful responses in the overload, % of the capacity": figures["useful_of_capacity_percent"],
        "p99 at half the capacity, ms": figures["usual_p99_ms"],
        "p99 of successful requests in the overload, ms": figures["overload_p99_ms"],
        "p99 of a quiet guild's sends in the overload, ms": figures["quiet_send_p99_ms"],
        "failed sends of that guild, and lost connections": figures["quiet_sends_failed"] + report["counters"]["lost_connections"],
        "time until the usual latency is back, s": figures["recovery_seconds"],
    })]
