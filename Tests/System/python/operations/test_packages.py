"""The packages in a fresh Debian without Swift. It needs root, mmdebstrap, pebble, umoci and qemu-system-x86, and the tools of web/test/run.

FLUX_PACKAGES and FLUX_FORMER_PACKAGES name two outputs of scripts/package. FLUX_BENCH names flux-bench, if it is not beside flux.
"""
import json
import os
import re
import shutil
import signal
import ssl
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import httpx
import pytest
from harness.client import TRANSPORT, Client, until
from harness.fresh_debian import RELEASES
from harness.machine import log_in, make_certificate, new_channel, run, stop_node
from harness.plugins import Plugin, files
from nodes import ROOT, Cluster, free_port
from pebble import DOMAIN, Pebble

NEW, FORMER = (Path(os.environ.get(name, "")) for name in ("FLUX_PACKAGES", "FLUX_FORMER_PACKAGES"))
pytestmark = [pytest.mark.long, pytest.mark.skipif("FLUX_PACKAGES" not in os.environ, reason="needs FLUX_PACKAGES")]
PORTS = ["--cluster-listen", "127.0.0.1:0", "--admin-listen", "127.0.0.1:0"]


@pytest.fixture(scope="module", autouse=True)
def browser():
    run(ROOT / "web/test/install", "chromium")


class Root:
    """A root directory. Each command has its own mounts, which end with it."""

    def __init__(self, path):
        self.path, self.data, self.enter = path, path / "var/lib/flux", path / "enter"
        self.enter.write_text(f"""#!/bin/sh
            exec unshare --mount sh -ec 'mount -t proc proc "$0/proc"; mount --rbind /dev "$0/dev"
                exec chroot "$0" env -i PATH=/usr/local/bin:/usr/sbin:/usr/bin DEBIAN_FRONTEND=noninteractive "$@"' {path} "$@"
            """)
        self.enter.chmod(0o755)

    def run(self, *command, **options):
        return run(self.enter, *command, **options).stdout

    def install(self, packages):
        shutil.copy(next(packages.glob("*.deb")), self.path / "tmp/flux.deb")
        self.run("apt-get", "install", "-y", "--allow-downgrades", "--no-install-recommends", "/tmp/flux.deb", "postgresql", "pgbackrest")

    def chat(self, command, earlier=None):
        """Runs a node as the user flux for one message. Returns the token and channel with which the next call finds it again."""
        url = f"http://127.0.0.1:{free_port()}"
        node = subprocess.Popen([self.enter, "setpriv", "--reuid=flux", "--regid=flux", "--clear-groups", *command, "--listen", url[7:], *PORTS])
        try:
            until((self.data / "node.json").exists)
            person = Client(url, earlier[0]) if earlier else Client(url).register()
            channel = earlier[1] if earlier else new_channel(person)
            assert bool(person.get(f"/channels/{channel}/messages")) == bool(earlier)
            person.connect().expect("MESSAGE_CREATE", id=person.send(channel, "Hello")["id"])
            assert "/assets/" in httpx.Client(transport=TRANSPORT).get(url).text
        finally:
            node.terminate()
            assert node.wait() == 0
        return person.token, channel


@pytest.fixture(scope="module")
def home():
    with tempfile.TemporaryDirectory(prefix="flux-roots-") as path:
        os.chmod(path, 0o755)
        yield Path(path)


@pytest.fixture(scope="module", params=RELEASES)
def debian(home, request):
    """Debian 12 and 13, one after the other. `-k trixie` chooses one."""
    for earlier in "debian", "booted":
        shutil.rmtree(home / earlier, ignore_errors=True)
    run("mmdebstrap", "--variant=apt", "--skip=cleanup/apt/lists", "--dpkgopt=force-unsafe-io", request.param, home / "debian")
    shutil.copy("/etc/hosts", home / "debian/etc")
    # No package may start a service on this machine's ports.
    policy = home / "debian/usr/sbin/policy-rc.d"
    policy.write_text("#!/bin/sh\nexit 101\n")
    policy.chmod(0o755)
    return Root(home / "debian")


@pytest.fixture
def root(debian):
    yield debian
    stop_node(debian.data)
    debian.run("sh", "-c", "dpkg --purge flux-chat; rm -rf /var/lib/flux /etc/flux /usr/local/*/flux")


def test_the_deb_and_one_setup_give_a_chat_over_https(root):
    root.install(NEW)
    root.run("sh", "-c", "! command -v swift")
    # apt needed the network. The rest runs without one.
    run(Path(__file__).with_name("with_domain"), sys.executable, "-c",
        "import sys; sys.path[:] = sys.argv[2:]; import test_packages; test_packages.set_up_with_pebble(sys.argv[1])", root.path, *sys.path)


def set_up_with_pebble(path):
    root, url = Root(Path(path)), f"https://{DOMAIN}"
    shutil.copy("/etc/hosts", root.path / "etc")
    # With only a loopback, Chromium takes itself to be offline. Both ends of this link stay in the namespace.
    run("ip", "-batch", "-", input="link add a0 type veth peer name b0\naddress add 10.0.0.1/32 dev a0\nlink set a0 up\nlink set b0 up\n")
    pebble = Pebble(root.path / "srv/pebble")
    try:
        for file in pebble.root, Path(pebble.settings["tls.acme.ca_file"]):
            shutil.copy(file, root.path / f"usr/local/share/ca-certificates/{file.stem}.crt")
        root.run("update-ca-certificates")
        said = root.run("flux", "setup", "--yes", "--address", DOMAIN, f"--set=tls.acme.directory={pebble.settings['tls.acme.directory']}")
        page = httpx.get(f"http://{DOMAIN}/login", follow_redirects=True, verify=ssl.create_default_context(cafile=pebble.root), trust_env=False)
        assert page.url == f"{url}/login" and "/assets/" in page.text
        run(ROOT / "web/.venv/bin/python", Path(__file__).with_name("first_chat.py"), url, "admin", input=re.search(r"with the password (\S+)", said)[1])
        root.run("flux", "doctor")
        assert root.run("find", "/var/lib/flux", "!", "-user", "flux") == ""
    finally:
        pebble.stop()
        stop_node(root.data)


def test_a_copy_is_restored_as_documented_from_a_directory_that_the_service_cannot_enter(root):
    root.install(NEW)
    setup = ["flux", "setup", "--yes", "--listen", f"127.0.0.1:{(port := free_port())}", *PORTS, "--address", f"http://localhost:{port}"]
    root.run(*setup)
    root.run("flux", "backup", "/root/copy")
    original = json.loads((root.data / "identity.json").read_text())["cluster"]
    stop_node(root.data)
    root.run("sh", "-c", "rm -r /etc/flux/* /var/lib/flux/*")

    root.run("flux", "restore", "/root/copy", "--set", f"public_url=http://localhost:{port}")
    root.run("sh", "-ec", "cd /root/copy; runuser -u flux -- flux node init --anew")
    assert "Created the administrator" not in root.run("flux", "setup", "--yes")
    assert json.loads((root.data / "identity.json").read_text())["cluster"] != original

    assert "belongs to root" not in root.run("flux", "doctor")
    (root.data / "left-by-root").touch(mode=0o600)
    assert "left-by-root belongs to root" in root.run("flux", "doctor")


def test_the_manual_comes_with_the_files_that_it_tells_an_operator_to_use(root):
    root.install(NEW)
    manual = root.path / "usr/share/doc/flux-chat"
    links = [page.parent / link for page in manual.rglob("*.md") for link in re.findall(r"\]\(([\w./-]+)[#)]", page.read_text())]
    bots = [manual / path for path in re.findall(r"examples/\w+\.py", (manual / "api/bots.md").read_text())]
    assert links and bots and [path for path in links + bots if not path.exists()] == []
    listed = root.run("dpkg", "--listfiles", "flux-chat")
    assert all(name in listed for name in ("man1/flux.1.gz", "completions/flux", "/_flux", "/flux.fish"))


def test_a_bundled_plugin_and_an_installed_one_work(root):
    root.install(NEW)
    url = f"http://127.0.0.1:{free_port()}"
    said = root.run("flux", "setup", "--yes", "--listen", url[7:], *PORTS, "--address", url)
    owner = log_in(url, "admin", re.search(r"with the password (\S+)", said)[1])
    channel = new_channel(owner)
    guild = owner.get(f"/channels/{channel}")["guild_id"]
    (root.path / "root/echo").mkdir()
    source = 'flux.on("MESSAGE_CREATE", function(message) flux.send(message.channel_id, message.content:upper()) end)'
    for name, text in files("echo", source, events=["MESSAGE_CREATE"]).items():
        (root.path / "root/echo" / name).write_text(text)
    root.run("flux", "plugin", "install", "/root/echo")

    echo, tickets = Plugin(owner, guild, "echo").enable(), Plugin(owner, guild, "tickets").enable(channel=channel)
    owner.send(channel, "hello")
    until(lambda: "HELLO" in [one["content"] for one in echo.messages(channel)])
    panel, = until(lambda: tickets.messages(channel))
    presser = tickets.invoker(owner, channel)
    assert "Your ticket is open" in presser.answer(presser.press(panel, "open"))["content"]
    # As the release workflow does.
    root.run("runuser", "-u", "flux", "--", "flux", "plugin", "test", "/usr/share/doc/flux-chat/plugins/greeting")


def test_setup_refuses_certbots_files_and_takes_the_copies_of_the_documented_hook(root):
    root.install(NEW)
    live = "/etc/letsencrypt/live/chat.example.org"
    (root.path / live[1:]).mkdir(parents=True, mode=0o700)
    make_certificate(root.path / live[1:])
    setup = [Path(__file__).with_name("with_domain"), root.enter, "flux", "setup", "--yes", "--no-start", "--address", "chat.example.org"]
    assert "--deploy-hook" in run(*setup, f"--set=tls.cert={live}/fullchain.pem", f"--set=tls.key={live}/privkey.pem", status=78).stderr
    root.run("sh", "-c", re.search(f"cd {live}.*", (ROOT / "docs/operating/tls.md").read_text())[0])
    run(*setup, "--front", "certificate")


def test_from_the_deb_to_a_chat_behind_nginx_then_purge_and_restore(root):
    begun, port = time.monotonic(), free_port()
    root.install(NEW)
    root.run("apt-get", "install", "-y", "--no-install-recommends", "nginx-light")
    live = root.path / "etc/letsencrypt/live/localhost"
    live.mkdir(parents=True)
    flux = [f"SSL_CERT_FILE=/{make_certificate(live).relative_to(root.path)}", "flux"]
    root.run(*flux, "setup", "--listen", f"127.0.0.1:{free_port()}", *PORTS, input=f"localhost:{port}\nnginx\n\n\n\n\nada\nlong enough\nno\n", status=69)
    site = (root.path / "etc/flux/flux-nginx.conf").read_text().replace(f"listen {port}", f"listen 127.0.0.1:{port}")
    (root.path / "etc/nginx/conf.d/flux.conf").write_text(re.sub(r"listen \[.*", "", site))
    (root.path / "etc/nginx/sites-enabled/default").unlink()
    root.run("nginx")
    try:
        root.run(*flux, "doctor")
        run(ROOT / "web/.venv/bin/python", Path(__file__).with_name("first_chat.py"), f"https://localhost:{port}", "ada", input="seven purple walnuts")
        print(f"from apt-get to the first message: {time.monotonic() - begun:.0f} s")
        root.run("flux", "backup", "/root/backup")
        stop_node(root.data)
        root.run("dpkg", "--remove", "flux-chat")
        assert (root.path / "etc/flux/node.yaml").exists() and not (root.path / "usr/lib/flux").exists()
        configuration = (root.path / "etc/flux/node.yaml").read_text()
        root.run("dpkg", "--purge", "flux-chat")
        assert (root.data / "identity.json").exists()
        kept = {path.name: path.read_text() for path in root.path.glob("etc/flux/*")}
        assert kept == ({"node.yaml.purged": configuration} if "passphrase" in configuration else {})

        shutil.rmtree(root.data)
        root.install(NEW)
        root.run("flux", "restore", "/root/backup")
        assert "Created the administrator" not in root.run(*flux, "setup", "--yes")
        assert root.run("find", "/var/lib/flux", "!", "-user", "flux") == ""
    finally:
        root.run("nginx", "-s", "stop")
        (root.path / "etc/nginx/conf.d/flux.conf").unlink()


def test_three_nodes_go_from_deb_to_deb_under_load(root, tmp_path):
    root.install(FORMER)
    # Clusters of one program copy one database, and each Debian has another Postgres.
    program = tmp_path / "flux"
    program.write_text(f'#!/bin/sh\nexec {root.enter} flux "$@"\n')
    program.chmod(0o755)
    cluster = Cluster(3, program=str(program))
    load = subprocess.Popen(
        [os.environ.get("FLUX_BENCH", os.environ["FLUX"] + "-bench"), "chaos", "--people", cluster.provision(100, 10, 10),
         *(f"--url={node.url}" for node in cluster.nodes), "--rate=50", "--duration=600", "--drain=60", "--marks", "--json",
         "--expect-no-failure"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
    try:
        session = Client(cluster.nodes[0].url).post("/auth/register", {"username": "ada", "password": "seven purple walnuts", "return_token": True})
        assert any("messages a second" in line for line in load.stderr)
        root.install(NEW)
        for node in cluster.nodes:
            assert node.end(signal.SIGTERM) == 0
            node.start()
            cluster.wait_until_whole()
        report, complaints = load.communicate("end\n")
        counters = json.loads(report)["counters"]
        print(counters)
        assert load.returncode == 0, complaints + report
        assert counters["acknowledgements"] == counters["sends"] > 0 == counters["lost_sessions"]
        Client(cluster.nodes[1].url).post("/auth/refresh", {"refresh_token": session["refresh_token"]})
    finally:
        load.kill()
        cluster.stop()


def test_systemd_restarts_the_node_on_upgrade_and_stops_it_on_removal(root, home):
    """A copy of the root boots in an emulator without a network, so this machine needs no systemd."""
    root.install(FORMER)
    run("cp", "-a", root.path, home / "booted")
    booted, disk, console = Root(home / "booted"), home / "disk", home / "console"
    shutil.copy(next(NEW.glob("*.deb")), booted.path / "new.deb")
    shutil.copy(Path(__file__).with_name("under_systemd.sh"), booted.path)
    booted.run("sh", "-ec", """
        apt-get satisfy -y --no-install-recommends "$(dpkg -f /new.deb Depends)" systemd-sysv tiny-initramfs linux-image-cloud-amd64 curl jq procps
        rm /usr/sbin/policy-rc.d""")
    (booted.path / "etc/systemd/system/steps.service").write_text(
        "[Unit]\nSuccessAction=poweroff-immediate\nFailureAction=poweroff-immediate\n"
        "[Service]\nExecStart=/bin/sh /under_systemd.sh\nEnvironment=SYSTEMD_PAGER=\nStandardOutput=tty\nTTYPath=/dev/ttyS0\n")
    run("mke2fs", "-qF", "-t", "ext4", "-d", booted.path, disk, "4G")
    # With -icount the guest's clock follows its instructions, so a slow host causes no timeouts in it.
    run("qemu-system-x86_64", "-accel", "tcg", "-icount", "shift=0", "-m", "1500", "-nic", "none",
        "-display", "none", "-serial", f"file:{console}", "-no-reboot",
        "-drive", f"file={disk},format=raw,if=none,id=disk,cache=unsafe", "-device", "nvme,drive=disk,serial=1",
        "-kernel", next(booted.path.glob("boot/vmlinuz*")),
        "-append", "root=/dev/nvme0n1 rootwait rw console=ttyS0 quiet panic=-1 mitigations=off systemd.unit=steps.service")
    print(console.read_text())
    assert "All steps hold." in console.read_text()


def test_the_tarball_and_its_upgrade(root):
    earlier = None
    for packages in FORMER, NEW:
        root.run("bash", "-c", "rm -rf /usr/local/{bin,lib,share}/flux /usr/local/share/doc/flux-chat")
        run("tar", "-xf", next(packages.glob("*.tar.gz")), "-C", root.path / "usr/local", "--strip-components=1")
        root.run("sh", "-ec", """apt-get satisfy -y --no-install-recommends "$(cat /usr/local/share/flux/depends)" postgresql
            id flux || useradd --system flux; install -d -o flux -g flux /var/lib/flux""")
        earlier = root.chat(["flux", "node", "run", "--data-dir", "/var/lib/flux"], earlier)


def test_the_image_and_its_upgrade(home):
    earlier = volume = None
    for number, packages in enumerate((FORMER, NEW)):
        layout, bundle = home / f"layout{number}", home / f"bundle{number}"
        shutil.unpack_archive(next(packages.glob("*.oci.tar")), layout)
        run("umoci", "unpack", "--image", f"{layout}:{run('umoci', 'ls', '--layout', layout).stdout.strip()}", bundle)
        process, root = json.loads((bundle / "config.json").read_text())["process"], Root(bundle / "rootfs")
        assert process["user"]["uid"] == root.data.stat().st_uid != 0
        volume = volume.replace(root.data) if volume else root.data
        earlier = root.chat(["env", *process["env"], *process["args"]], earlier)
