"""How commands find the configuration, and how they help. No test here starts a node."""
import json
import os
import pty
import re
import socket

import pytest
from harness.machine import run
from nodes import ROOT

pytestmark = pytest.mark.standalone
FLUX = os.environ["FLUX"]
MISSPELT = "mial:\n  host: smtp.example.org\n"


@pytest.fixture
def installed(tmp_path):
    """Runs flux in a private view of /etc, where /etc/flux/node.yaml has this text."""
    file = tmp_path / "etc/flux/node.yaml"
    file.parent.mkdir(parents=True)
    view = ["unshare", "--mount", "sh", "-ec", 'mount -t overlay -o "lowerdir=$0:/etc" overlay /etc; exec "$@"', tmp_path / "etc"]
    if run(*view, "true", status=None).returncode:
        pytest.skip("needs the right to mount")

    def flux(text, *words, **options):
        file.write_text(text)
        return run(*view, "timeout", 60, FLUX, *words, cwd=tmp_path, **options)

    return flux


def test_every_command_finds_the_installed_file(installed):
    for words in "config check", "config print", "node run", "node init", "postgres upgrade", "postgres restored", "doctor", "backup", "admin stats", "node ls":
        assert "/etc/flux/node.yaml:1: unknown key mial" in installed(MISSPELT, *words.split(), status=78).stderr, words
    assert installed("name: ada\n", "config", "check").stdout == "/etc/flux/node.yaml is valid\n"
    assert installed("name: ada\n", "config", "print").stderr.startswith("Using /etc/flux/node.yaml.\n")


def test_the_installed_server_is_not_used_by_surprise(installed, tmp_path):
    assert "no file was read" in installed(MISSPELT, "config", "check", "--data-dir", "other").stdout
    assert "no file was read" in installed(MISSPELT, "config", "check", env=os.environ | {"FLUX_DATA_DIR": "other"}).stdout
    data = tmp_path / "server"
    data.mkdir()
    os.chown(data, 1, 1)
    assert "--data-dir" in installed(f"data_dir: {data}\n", "demo", status=64).stderr
    assert "sudo -u flux" in installed(f"data_dir: {data}\n", "node", "init", status=64).stderr
    assert not list(data.iterdir())


def test_a_mistyped_command_gets_a_suggestion():
    assert "`flux backup`" in run(FLUX, "bakup", status=64).stderr
    assert "`flux admin user show`" in run(FLUX, "admin", "user", "shwo", "ada", status=64).stderr
    assert "did you mean" not in run(FLUX, "zzzzzz", status=64).stderr


def test_removing_a_node_asks_only_on_a_terminal():
    keyboard, terminal = pty.openpty()
    with socket.socket() as closed, open(keyboard, "wb", buffering=0) as keys, open(terminal) as screen:
        closed.bind(("127.0.0.1", 0))
        remove = [FLUX, "node", "remove", "chat-3", "--admin", f"127.0.0.1:{closed.getsockname()[1]}"]
        keys.write(b"\n")
        assert "nothing was done" in run(*remove, stdin=screen, status=1).stderr
        # Status 17 shows that it went on to call the node.
        run(*remove, "--yes", stdin=screen, status=17)
        run(*remove, input="", status=17)


def test_examples_use_their_commands_options_and_every_list_is_ls():
    waiting, with_examples = [json.loads(run(FLUX, "--experimental-dump-help").stdout)["command"]], 0
    for command in waiting:
        waiting += command.get("subcommands", [])
        names = {command["commandName"], *command.get("aliases", [])}
        assert not names & {"find", "list", "ls"} or names >= {"list", "ls"}, command["superCommands"]
        if examples := re.search(r"^Examples?:(.*)", command.get("discussion", ""), re.M | re.S):
            with_examples += 1
            options = {name["name"] for argument in command["arguments"] for name in argument.get("names", [])}
            assert set(re.findall(r" --([\w-]+)", examples[1])) <= options, examples[1]
    assert with_examples >= 15


def test_the_reference_is_the_programs_help():
    page = run(ROOT / "scripts/command-reference", FLUX).stdout
    assert (ROOT / "docs/reference/commands.md").read_text() == page, "run scripts/command-reference FLUX >docs/reference/commands.md"
