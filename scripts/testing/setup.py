"""What the tests need before they run: packages, the client and the compiled programs."""
import shlex
from collections.abc import Iterator

from testing.options import Options
from testing.schedule import Job, Load


def shell(script: str) -> list[str]:
    """The command for a script that uses lib.sh."""
    return ["bash", "-euo", "pipefail", "-c", f". scripts/lib.sh; {script}"]


def build(options: Options, targets: list[str], *words: str) -> str:
    """The script that compiles, with only these test targets."""
    command = "test_build"
    if options.sanitizer:
        command = f"in_build {options.sanitizer} swift_build --sanitize={'thread' if options.sanitizer == 'tsan' else 'address'}"
    elif options.level == "all":
        # Only in the gate: a new warning of a later compiler must not keep a newcomer from running Flux.
        command = f"FLUX_GATE=1 {command}"
    return f"FLUX_TEST_TARGETS={shlex.quote(' '.join(targets))} {command} {shlex.join(words)}"


def packages(options: Options) -> str:
    """The Debian packages that the tests need, as words for the shell."""
    more = {"quick": "", "all": '"${gate_packages[@]}"', "long": '"${gate_packages[@]}" prometheus'}[options.level]
    return '"${run_packages[@]}" "${test_packages[@]}" ' + ("" if options.only == "swift" or options.filter else more)


def jobs(options: Options, targets: list[str]) -> Iterator[Job]:
    is_quick = options.level == "quick"
    libraries = "features discord calendar readers" + ("" if is_quick else " disnake nextcord hikari voice")
    programs = build(options, targets, "--build-tests") if targets else build(options, [])
    if is_quick:
        # No quick test needs flux-bench.
        programs = "; ".join(build(options, targets, "--product", product) for product in ("fluxPackageTests", "flux"))
    scripts = {
        "compile": f"{programs}; refuse_boringssl {shlex.quote(str(options.programs))}",
        "simulator": "quick_build --product flux-bench",
        "client": "web/build --quick" if is_quick else "web/build --unchecked",
        "packages": f"need_packages {packages(options)}",
        "libraries": f'for name in {libraries}; do need_python "$name"; done',
        "linters": "need_python lint; need_packages lua-check",
        "browsers": "web/test/install " + {"quick": "chromium", "all": "chromium firefox", "long": "chromium firefox webkit"}[options.level],
    }
    for name, script in scripts.items():
        yield Job(name, "build", Load.SETUP, shell(script))
