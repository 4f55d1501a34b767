"""What each level of scripts/test runs."""
import os
from collections.abc import Iterator
from dataclasses import replace

from nodes import ROOT

from testing import setup, swift_tests
from testing.options import Options
from testing.parts import PARTS, by_part
from testing.schedule import Job, Load

# The Swift tests that run without --all: the cluster, ordering, lanes and a few simulated worlds. No others are compiled.
QUICK_FOLDERS = {"ClusterTests": "ClusterTests", "RealtimeTests": "RealtimeTests/Channel", "SimulationTests": "SimulationTests",
                 "StoreTests": "StoreTests/Lane"}
QUICK_SIMULATION = "SimulationRunTests/whateverFailsNothingThatWasPromisedIsBroken"
PYTEST = ["-p", "testing.pytest_times", "-rfEs"]


def environment(options: Options) -> dict[str, str]:
    """The variables of the tests. The build does without them, because SwiftPM plans anew for 20 s when a variable changes."""
    return {
        "FLUX_SEED": os.environ.get("FLUX_SEED", str(options.seed)),
        "FLUX_TEST_LONG": str(int(options.level == "long")),
        "FLUX_TEST_SLOW": os.environ.get("FLUX_TEST_SLOW", "1"),
        "FLUX_FUZZ": "full" if options.fuzz else os.environ.get("FLUX_FUZZ", "" if options.level == "long" else "quick"),
        "TSAN_OPTIONS": f"halt_on_error=1 suppressions='{ROOT}/scripts/tsan.suppressions' {os.environ.get('TSAN_OPTIONS', '')}",
    }


def lint() -> Iterator[Job]:
    """Setup installs the linters, because a download at the lowest priority can starve beside the compilers."""
    for kind, needs in {"swift": [], "web": ["client"], "python": ["linters"], "lua": ["linters"], "links": []}.items():
        yield Job(f"lint-{kind}", "lint", Load.BACKGROUND, ["scripts/lint", kind], needs)


def swift_command(options: Options, pattern: str) -> list[str]:
    """One test at a time, because those that compute would keep the process's few threads from those that wait for sockets.

    The program is started directly, because `swift test` locks the build directory.
    """
    return [str(options.programs / "fluxPackageTests.xctest"), "--testing-library", "swift-testing", "--no-parallel", "--filter", pattern]


def swift(options: Options, targets: list[str]) -> Iterator[Job]:
    """A suite with a tag is a job of its own, and the others run with their target."""
    tagged = {suite: tag for suite, tag in swift_tests.tagged_suites().items() if suite.split(".")[0] in targets}
    parts = {"RealtimeTests": "realtime", "SystemTests": "nodes"}
    parts |= dict.fromkeys(["SimulationTests", "CoreTests", "MediaTests", "PicturesTests"], "compute")

    def job(name: str, part: str, pattern: str) -> Job:
        load = {"compute": Load.BACKGROUND, "faults": Load.ALONE, "clustered": Load.ALONE}.get(part, Load.NODES)
        return Job(name, part, load, swift_command(options, pattern), ["compile", "packages"])

    is_quick = options.level == "quick"
    for target in targets:
        chosen = QUICK_SIMULATION if is_quick and target == "SimulationTests" else ""
        yield job(target, parts.get(target, "suites"), rf"^(?!({'|'.join(tagged)})(/|$)){target}\.{chosen}")
    for suite, tag in () if is_quick else tagged.items():
        yield job(suite, tag, f"^{suite}/")
    if options.level == "long":
        yield replace(job("RealtimeTests.clustered", "clustered", r"^RealtimeTests\."), environment={"FLUX_TEST_NODES": "3"})
        # An unoptimised build would take an hour for these.
        simulate = ".build/run/release/flux-bench sim"
        yield Job("new-seeds", "seeds", Load.BACKGROUND, setup.shell(f"{simulate} --from {options.seed} --seeds 500"), ["simulator"])
        yield Job("failed-seeds", "seeds", Load.BACKGROUND, setup.shell(f"grep ^-- Tests/failed-seeds.txt | xargs -L1 {simulate}"), ["simulator"])


def api(options: Options) -> Iterator[Job]:
    def job(name: str, part: str, marks: str, *words: str, **environment: str) -> Job:
        marks += "" if options.level == "long" else " and not long"
        command = ["Tests/System/python/run", str(options.programs / "flux"), *PYTEST, "-p", "conformance", "-m", marks, *words]
        return Job(name, part, Load.NODES, command, ["compile", "packages", "client", "libraries"], environment)

    if options.level == "quick":
        yield job("features", "protocol", "quick")
        yield job("discord.py", "bots", "standalone", "test_everyday_bot.py")
        return
    home = ROOT / "Tests/System/python"
    for part, folders in by_part("api", {path.relative_to(home).parts[0] for path in home.rglob("test_*.py")}).items():
        yield job(part, part, "not isolated", "--ignore=operations/test_first_run.py", "--ignore=operations/test_other_host.py", *folders)
    yield job("acme", "operations", "isolated", "test_acme.py")
    programs = ["test_real_programs.py"] if options.level == "long" else []
    yield job("bot-run", "bots", "isolated", "test_bot_run.py", *programs, FLUX_TEST_NODES="1")
    for library in "disnake", "nextcord", "hikari":
        yield job(library, "bots", "standalone", f"--library={library}", "test_everyday_bot.py")
    if options.level == "long":
        yield replace(job("failover", "failover", "isolated", "test_failover.py"), load=Load.ALONE)
        yield replace(job("sick-nodes", "failover", "isolated", "test_sick_nodes.py"), load=Load.ALONE)
        yield replace(job("hosted", "hosted", "long", "test_other_host.py"), load=Load.ALONE)
    for release in ["bookworm", "trixie"] if options.level == "long" else []:
        # It builds a Flux of its own.
        yield replace(job(release, release, "long", "test_first_run.py", "-k", release), load=Load.ALONE, needs=[])


def web(options: Options) -> Iterator[Job]:
    flux, needs = str(options.programs / "flux"), ["compile", "packages", "client", "libraries", "browsers"]
    mark = {"quick": "quick", "all": "gate", "long": ""}[options.level]
    files = [path.name for path in ROOT.glob("web/test/test_*.py") if not mark or f"mark.{mark}" in path.read_text()]
    for part, names in by_part("web", files).items():
        # Its long tests check frame rates and lost sound.
        load = Load.ALONE if part == "networks" and options.level == "long" else Load.NODES
        yield Job(part, part, load, ["web/test/run", flux, *PYTEST, "-m", mark, *(f"test/{name}" for name in names)], needs)
    driver = ["Tests/System/python/driver/run", flux]
    if options.level == "all":
        # One request at a time makes the steps nearly the same in every run.
        yield Job("driver", "driver", Load.NODES, [*driver, *"--seed 1 --operations 1400 --fault-every 2 --parallel 1".split()], needs)
    if options.level == "long":
        yield Job("driver", "driver", Load.NODES, [*driver, "--seed", str(options.seed), "--seconds", "1200", "--browser"], needs)


def plan(options: Options) -> list[Job]:
    """The jobs that the options choose, and the setup that those need. The longest come first."""
    folders = QUICK_FOLDERS if options.level == "quick" else {target: target for target in swift_tests.targets()}
    tests = [replace(job, environment={**environment(options), **job.environment})
             for job in (*lint(), *swift(options, list(folders)), *api(options), *web(options))
             if options.part in (None, job.part) and options.only in (None, PARTS[job.part].kind)]
    tests.sort(key=lambda job: -PARTS[job.part].budgets["quick" if options.level == "quick" else "all"])
    wanted = {target for job in tests for target in (QUICK_FOLDERS if job.part == "hosted" else [job.name.split(".")[0]])}
    targets = [folder for target, folder in folders.items() if target in wanted]
    return [*(job for job in setup.jobs(options, targets) if any(job.name in test.needs for test in tests)), *tests]
