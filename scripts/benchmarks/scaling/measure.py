"""The sections that compare clusters of several sizes."""
import sys
from collections.abc import Callable, Mapping, Sequence
from contextlib import ExitStack

from benchmarks.results import Figures, Results
from benchmarks.scaling import rows
from benchmarks.scaling.flux import Flux, start_flux
from benchmarks.scaling.nats import start_nats
from benchmarks.scaling.rows import Comparison
from benchmarks.scaling.server import Server
from benchmarks.setup import FORMER, Setup

LOADS: dict[str, Callable[[Comparison[Flux]], Figures]] = {
    "messages": rows.messages, "index": rows.index, "dms": rows.direct_messages, "pages": rows.pages}
ROWS = [*LOADS, "idle"]
ONE, THREE = "one node", "three nodes"
# More runs get new servers, because the people's tokens expire.
RUNS_ON_ONE_SERVER = 3


def noted(figures: Figures) -> Figures:
    """Shows rows as soon as they are measured, because the runs of one server are kept only together."""
    print(Results([figures]).markdown(), file=sys.stderr, flush=True)
    return figures


def measure(setup: Setup, servers: Mapping[str, Flux], offered: Sequence[str]) -> list[Figures]:
    comparison, wanted = Comparison(setup, servers), [name for name in offered if name in (setup.rows or offered)]
    runs: list[Figures] = [{} for _ in range(min(setup.runs, RUNS_ON_ONE_SERVER))]
    comparison.settle()
    if "idle" in wanted:
        runs = [noted(rows.idle(comparison)) for _ in runs]
    if loads := [LOADS[name] for name in wanted if name in LOADS]:
        comparison.populate()
        runs = [{row: cells for load in loads for row, cells in noted(load(comparison)).items()} | run for run in runs]
    return runs


def with_ratios(run: Figures, ratios: Mapping[str, tuple[str, str]]) -> Figures:
    """Adds a column for each ratio of two others, in the rows of CPU time."""
    return {row: cells | {heading: cells[first] / cells[second] for heading, (first, second) in ratios.items() if row.endswith(", ms")}
            for row, cells in run.items()}


def scaling(setup: Setup) -> list[Figures]:
    """One node and three

    Each node has 500 sessions in guilds of ten, and a guild's sessions are spread over all nodes. The servers take turns. They share the machine's cores,
    so a ratio shows the extra work, and not the speed of several machines.

    | load | requests |
    | --- | --- |
    | quiet | Each node gets 100 a second. |
    | busy | Each node gets 75 messages at once, or 30 DMs or pages, and more when all are answered. The nodes then batch as they do on full machines. |
    | steady | The whole cluster gets 1,000 a second, for 12 s. |
    | idle | Nobody is online. |

    A message has eleven words on average, of 50,000 with the frequencies of natural text. A page has 50 messages. Every delivery and response must arrive.
    **A message's CPU is counted until it is in the search index.** What the idle server uses is subtracted, and autovacuum is left out.
    The CPU of indexing is all of Postgres's outside the lanes. The bare INSERT copies the same entries to an empty table with the same indexes.
    Postgres counts statements with `pg_stat_statements`, without BEGIN and COMMIT. Wake-ups are the voluntary context switches of the nodes and Postgres.
    """
    ratios = {"three against one": (THREE, ONE)}
    with ExitStack() as stack:
        servers = {}
        for build, its_setup in setup.builds().items():
            for name, nodes in (ONE, 1), (THREE, 3):
                servers[f"{name}, earlier" if build == FORMER else name] = stack.enter_context(start_flux(its_setup, nodes))
        if setup.former:
            ratios["one node against the earlier build"] = ONE, f"{ONE}, earlier"
        return [with_ratios(run, ratios) for run in measure(setup, servers, ROWS)]


def six_nodes(setup: Setup) -> list[Figures]:
    """More nodes and more loops

    The loads and the method are those of [one node and three](#one-node-and-three). The node with 16 loops gets one node's load, so its batches are
    smaller than on a full machine with 16 cores.
    """
    six, loops = "six nodes", "16 loops"
    with start_flux(setup, 1) as first, start_flux(setup, 6) as second, start_flux(setup, 1, ["loops=16"]) as third:
        runs = measure(setup, {ONE: first, six: second, loops: third}, ["messages", "dms", "pages", "idle"])
    return [with_ratios(run, {"six nodes against one": (six, ONE), "16 loops against one node": (loops, ONE)}) for run in runs]


def nats(setup: Setup) -> list[Figures]:
    """Beside NATS

    Debian's NATS gets [the same messages](#one-node-and-three) with its default settings. One stream of JetStream stores them, with a copy on each node.
    The readers have plain subscriptions, which is the cheapest way. NATS is a message broker, so the two do different work:

    | | Flux | NATS with JetStream |
    | --- | --- | --- |
    | stores | The message, the sender's read mark and the search index, in one Postgres. | The message's bytes, on each node. |
    | acknowledges | After Postgres has synced the commit to its disk. | After a majority of the nodes has written it, without waiting for a sync. |
    | checks | The JSON, the sender's and the readers' permissions, and the nonce. | The message's id, against duplicates. Nobody signs in. |
    | delivers | An event with the author and a sequence number, over a WebSocket. A session can resume. | The sender's bytes, over plain TCP. A reader that was away must ask the stream. |
    """
    with ExitStack() as stack:
        servers: dict[str, Server] = {}
        for name, nodes in (ONE, 1), (THREE, 3):
            servers |= {f"Flux, {name}": stack.enter_context(start_flux(setup, nodes)), f"NATS, {name}": stack.enter_context(start_nats(nodes))}
        comparison = Comparison(setup, servers)
        comparison.settle()
        comparison.populate()
        runs = [rows.messages(comparison) for _ in range(min(setup.runs, RUNS_ON_ONE_SERVER))]
    ratios = {f"Flux against NATS, {name}": (f"Flux, {name}", f"NATS, {name}") for name in (ONE, THREE)}
    return [with_ratios(run, ratios) for run in runs]
