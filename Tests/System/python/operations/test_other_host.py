"""This build's quick tests on Debian 13, with each cluster on a Postgres 18 as `harness.hosted` sets it up. It needs root."""
import os
import re
import shutil

import pytest
from harness.fresh_debian import HOME, USER, can_enter, fresh_debian
from harness.machine import run
from nodes import ROOT
from testing.jobs import QUICK_FOLDERS, QUICK_SIMULATION
from testing.swift_tests import names_in

pytestmark = [pytest.mark.long, pytest.mark.standalone]
# Debian 13 has only Postgres 17, so this comes from conda-forge.
POSTGRES = (ROOT / ".build/postgres-18").resolve()
FLUX = ".build/test/debug/flux"
HOSTED = ["env", "PYTHONPATH=scripts:Tests/System/python", ".build/venv-features/bin/python", "-m", "harness.hosted"]


@pytest.fixture(scope="module")
def debian():
    if not can_enter():
        pytest.skip("making a Debian root needs root and a mount namespace")
    if not (POSTGRES / "bin/initdb").exists():
        run(shutil.which("micromamba") or pytest.skip("Postgres 18 needs micromamba"), "create", "-y", "-p", POSTGRES, "-c", "conda-forge", "postgresql=18")
    with fresh_debian("trixie") as made:
        made.clone(ROOT)
        # Postgres gets Debian's time zones, which lack the old names. The Swift tests read files where they were compiled.
        made.share({made.runtime: made.runtime, ROOT: ROOT, POSTGRES: POSTGRES, POSTGRES / "share/zoneinfo": made.path / "usr/share/zoneinfo"})
        versions = made.path / "usr/lib/postgresql"
        versions.mkdir()
        (versions / "18").symlink_to(POSTGRES)
        for program in "psql", "pg_dump":
            (made.path / "usr/local/bin" / program).symlink_to(POSTGRES / "bin" / program)
        checkout = f"{made.path}{HOME}/flux"
        run("install", "-D", os.environ["FLUX"], f"{checkout}/{FLUX}")
        run("chroot", made.path, "chown", "-R", f"{USER}:", HOME)
        made.run("bash", "-ec", '. scripts/lib.sh; need_packages "${build_packages[@]}" "${run_packages[@]}"; need_python features; web/build --quick')
        yield made


def test_the_quick_python_tests_pass(debian):
    for choice in ["-m", "quick"], ["-m", "not long", "test_everyday_bot.py"], ["test_hosted_postgres.py"]:
        output = debian.run("env", "FLUX_TEST_HOSTED=1", "Tests/System/python/run", FLUX, *choice)
        assert re.match(r"[1-9]\d* passed", output.splitlines()[-1]), output


@pytest.mark.parametrize("target", QUICK_FOLDERS)
def test_the_quick_swift_tests_pass(debian, target):
    files = (ROOT / "Tests" / QUICK_FOLDERS[target]).rglob("*.swift")
    suites = {re.escape(name.split("/")[0]) + "(/|$)" for path in files for name in names_in(path.read_text())}
    pattern = rf"^{target}\.({QUICK_SIMULATION if target == 'SimulationTests' else '|'.join(suites)})"
    program = ROOT / ".build/test/debug/fluxPackageTests.xctest"
    command = "env", "FLUX_FUZZ=quick", program, "--testing-library", "swift-testing", "--no-parallel", "--filter", pattern
    output = run(debian.enter, *HOSTED, *command).stderr
    assert re.search(r"Test run with [1-9]\d* tests? .*passed", output), output


def test_the_quick_browser_tests_pass(debian):
    files = [f"test/{path.name}" for path in ROOT.glob("web/test/test_*.py") if "mark.quick" in path.read_text()]
    output = debian.run(*HOSTED, "web/test/run", FLUX, "-m", "quick", *files)
    assert re.match(r"[1-9]\d* passed", output.splitlines()[-1]), output
