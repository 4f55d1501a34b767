"""Runs benchmarks, and prints medians with their ranges. Build first (swift build -c release), and run nothing else meanwhile.

Finished runs are kept for each binary, so an interrupted command goes on where it stopped. --again measures anew.
"""
import argparse
import inspect
import os
import platform
import re
import shutil
import signal
import subprocess
import sys
import time
import traceback
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

from benchmarks import chat, long_requests, old_server, one_node, recovery, upgrade
from benchmarks.failover.measure import database
from benchmarks.page import with_section
from benchmarks.peers.measure import fan_out
from benchmarks.plugins.measure import plugins
from benchmarks.ranking.measure import commands, routes
from benchmarks.ranking.table import worst
from benchmarks.reads import reads
from benchmarks.results import Figures, Results
from benchmarks.scaling.measure import ROWS, nats, scaling, six_nodes
from benchmarks.scaling.nats import PROGRAM as NATS
from benchmarks.scaling.one_guild import one_guild
from benchmarks.search.size import search_size
from benchmarks.search.speed import search
from benchmarks.setup import Setup, fingerprint
from benchmarks.unattended import unattended
from benchmarks.undo import undo, undo_erasure
from benchmarks.voice.measure import voice
from nodes import ROOT, Cluster

# It returns one or more runs. Its docstring is the heading and the text of its section.
Benchmark = Callable[[Setup], list[Figures]]
ON_PAGE: dict[str, Benchmark] = {
    "sizes": chat.sizes,
    "idle": one_node.idle,
    "unattended": unattended,
    "old-server": old_server.actions,
    "routes": routes,
    "commands": commands,
    "reads": reads,
    "search": search,
    "search-size": search_size,
    "fan-out": fan_out,
    "rooms": one_node.rooms,
    "scaling": scaling,
    "six-nodes": six_nodes,
    "nats": nats,
    "one-guild": one_guild,
    "voice": voice,
    "plugins": plugins,
    "overload": one_node.overload,
    "upgrade": upgrade.upgrade,
    "recovery": recovery.recovery,
}
OTHERS: dict[str, Benchmark] = {"database": database, "stalls": long_requests.costly, "old-stalls": long_requests.everyday,
                                "undo": undo, "undo-erasure": undo_erasure}
BENCHMARKS = ON_PAGE | OTHERS
COMPARE_WITH_FORMER = {"reads", "search", "search-size", "scaling", "upgrade"}
# One run of these takes minutes, and is enough for the page.
ONE_RUN_SUFFICES = {"six-nodes", "nats", "one-guild", "routes", "commands"}
# Their sections have only the worst rows.
RANKED = {"routes", "commands"}
PAGE = ROOT / "docs/internals/benchmarks.md"
# Other programs measure these sections, which stay as they are.
MEASURED_ELSEWHERE = ["The cost of a send", "Distance", "Time to the first picture", "Noise suppression", "How much a search finds"]


def describe(name: str) -> list[str]:
    """Its heading and its text."""
    return str(inspect.getdoc(BENCHMARKS[name])).split("\n\n", 1)


def conditions(name: str, options: argparse.Namespace) -> dict[str, str]:
    """What the figures depend on besides the build. A key keeps their runs apart from others, and its value tells the reader."""
    found = {}
    if name in COMPARE_WITH_FORMER and options.former:
        found[fingerprint(options.former)] = f"The earlier build is `{options.former_commit}`." if options.former_commit else ""
    if name == "search-size":
        found[fingerprint(options.chat) if options.chat else "demo"] = f"The messages are {options.chat_source}."
    if name in ("scaling", "six-nodes") and options.rows:
        found["+".join(sorted(options.rows))] = ""
    if name == "nats":
        version = subprocess.check_output([NATS, "--version"], text=True).split()[-1]
        found[version] = f"NATS is {version}."
    if name == "unattended":
        found[str(options.minutes)] = f"They lasted {options.minutes} minutes."
    return found


def section(name: str, results: Results, commit: str, options: argparse.Namespace) -> str:
    heading, text = describe(name)
    origin = f"`scripts/bench {name}` made {len(results.runs)} run{'s' * (len(results.runs) != 1)} of commit `{commit}`, on {results.machine}."
    if name in RANKED and results.runs:
        runs, others = worst(results.runs)
        results, origin = replace(results, runs=runs), f"{others} {origin}"
    return f"## {heading}\n\n{text}\n\n{results.markdown()}\n\n{' '.join(filter(None, [origin, *conditions(name, options).values()]))}"


def measure(benchmark: Benchmark, setup: Setup, path: Path) -> Results:
    """Adds the missing runs to those in the file. It stops at the first failure."""
    results = Results.load(path)
    while (missing := setup.runs - len(results.runs)) > 0:
        start, results.machine = time.monotonic(), machine()
        Cluster.logs = str(path.with_name(f"{path.stem}-logs") / time.strftime("%Y%m%d-%H%M%S"))
        try:
            results.runs += benchmark(replace(setup, runs=missing))
        except Exception as error:
            traceback.print_exc()
            print(f"{path.stem} FAILED. Its logs are in {Cluster.logs}.", file=sys.stderr)
            # Other errors may quote a command with the password of Postgres.
            results.failures.append(str(error).partition("\n")[0] if isinstance(error, RuntimeError) else type(error).__name__)
            break
        finally:
            results.save(path)
        print(f"{path.stem}: {len(results.runs)} of {setup.runs} runs, +{time.monotonic() - start:.0f} s", file=sys.stderr)
    return results


def commit_of_build(folder: Path, stated: str | None) -> str:
    """Unless it is stated, the one that was checked out when the binary was first measured."""
    path = folder / "commit"
    if stated or not path.exists():
        path.write_text(stated or subprocess.check_output(["git", "describe", "--always", "--dirty"], cwd=ROOT, text=True).strip())
    return path.read_text()


def machine() -> str:
    model = re.search(r"^model name\s*: (.+)", Path("/proc/cpuinfo").read_text(), re.M)
    return f"{len(os.sched_getaffinity(0))} cores ({model[1] if model else platform.machine()})"


def parse() -> argparse.Namespace:
    names = [f"  {name:13}{describe(name)[0]}" for name in BENCHMARKS]
    names.insert(len(ON_PAGE), f"  {'page':13}All of the above, with --write")
    parser = argparse.ArgumentParser("scripts/bench", description="\n".join([str(__doc__), *names]), formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("names", nargs="+", choices=[*BENCHMARKS, "page"], metavar="NAME")
    parser.add_argument("--runs", type=int, default=3, help="default: 3")
    parser.add_argument("--write", action="store_true", help=f"put each finished section into {PAGE.relative_to(ROOT)}")
    parser.add_argument("--again", action="store_true", help="discard what is kept of these benchmarks")
    parser.add_argument("--flux", type=os.path.abspath, default=f"{ROOT}/.build/release/flux", metavar="PATH", help="another build")
    parser.add_argument("--generator", type=os.path.abspath, metavar="PATH", help="default: the flux-bench beside that build")
    parser.add_argument("--commit", help="the commit of that build; default: the one checked out at its first run")
    parser.add_argument("--former", type=os.path.abspath, metavar="PATH", help="the earlier flux that `upgrade` begins with, and that `reads`, `scaling` and the searches compare with")
    parser.add_argument("--former-commit", metavar="COMMIT", help="the commit of that build, for the page")
    parser.add_argument("--rows", nargs="+", choices=ROWS, default=[], help="only these rows of `scaling` and `six-nodes`")
    parser.add_argument("--chat", type=Path, metavar="FILE", help="60,000 lines for `search-size` to send; default: the large demo's messages")
    parser.add_argument("--chat-source", metavar="TEXT", help="where these come from, for the page: 'The messages are TEXT.'")
    parser.add_argument("--minutes", type=int, default=60, help="how long `unattended` observes; default: 60, so that hourly jobs count")
    parser.add_argument("--keep", type=Path, default=ROOT / ".build/bench", metavar="DIR", help="for results and logs; default: .build/bench")
    parser.add_argument("--demo", type=Path, metavar="DIR", help="where each build's large demo is made once, and copied from; default: below --keep")
    parser.add_argument("--data", type=Path, nargs=2, default=[], metavar=("TENTH", "WHOLE"),
                        help="data directories of `flux demo --large`, which `routes` and `commands` copy instead of making their own")
    parser.add_argument("--prepare", action="store_true", help="only make the large demos, which needs no quiet machine")
    parser.add_argument("--small", action="store_true", help="only try the benchmarks, with tiny loads; the page then goes below --keep")
    options = parser.parse_args()
    options.write |= "page" in options.names
    options.names = list(dict.fromkeys(name for word in options.names for name in (ON_PAGE if word == "page" else [word])))
    options.generator = options.generator or f"{options.flux}-bench"
    options.chat_source = options.chat_source or (f"the lines of `{options.chat.name}`" if options.chat else "those of the large demo")
    if options.write and (others := OTHERS.keys() & options.names):
        parser.error(f"--write: the page has no section for {', '.join(sorted(others))}")
    if options.write and options.rows:
        parser.error("--write needs all rows")
    for folder in options.data:
        if not (folder / "identity.json").is_file():
            parser.error(f"{folder} is not a data directory")
    if options.chat and not options.chat.is_file():
        parser.error(f"{options.chat} is not a file")
    if options.runs < (3 if options.write and not options.small and not ONE_RUN_SUFFICES.issuperset(options.names) else 1):
        parser.error(f"--runs is at least 1, and 3 for the page, except for {', '.join(sorted(ONE_RUN_SUFFICES))}")
    if "upgrade" in options.names and not options.former:
        parser.error("the rolling upgrade needs --former")
    for program in filter(None, [options.flux, options.generator, options.former]):
        if not shutil.which(program):
            parser.error(f"{program} is not a program")
    return options


def main() -> int:
    options = parse()
    keep = options.keep.absolute() / ("small" if options.small else "")
    folder = keep / fingerprint(options.flux)
    folder.mkdir(parents=True, exist_ok=True)
    commit = commit_of_build(folder, options.commit)
    setup = Setup(options.flux, options.former, options.demo or keep / "demos", options.small, options.runs, options.minutes, options.generator, options.chat,
                  tuple(options.rows), tuple(options.data))
    if options.prepare:
        print(*map(old_server.demo, setup.builds().values()), old_server.demo(setup, is_tenth=True), sep="\n")
        return 0
    paths = {name: folder / f"{'-'.join([name, *conditions(name, options)])}.json" for name in options.names}
    for path in paths.values() if options.again else []:
        path.unlink(missing_ok=True)
    print(f"The results of {commit} are kept in {folder}.", file=sys.stderr)
    page, unfinished = folder / PAGE.name if options.small else PAGE, []
    for name, path in paths.items():
        results = measure(BENCHMARKS[name], setup, path)
        print(text := section(name, results, commit, options), end="\n\n", flush=True)
        if len(results.runs) < options.runs:
            unfinished.append(name)
        elif options.write:
            page.write_text(with_section(page.read_text() if page.exists() else "", text, [describe(one)[0] for one in ON_PAGE] + MEASURED_ELSEWHERE))
            print(f"Wrote that section to {page}.", file=sys.stderr)
    if unfinished:
        print(f"Not finished: {', '.join(unfinished)}.", file=sys.stderr)
    return int(bool(unfinished))


def interrupt(*_: object) -> None:
    """Unwinds, so that all servers are stopped. A second signal must not cut that short."""
    for number in signal.SIGINT, signal.SIGTERM:
        signal.signal(number, signal.SIG_IGN)
    sys.exit("Interrupted. The finished runs are kept.")


if __name__ == "__main__":
    signal.signal(signal.SIGINT, interrupt)
    signal.signal(signal.SIGTERM, interrupt)
    sys.exit(main())
