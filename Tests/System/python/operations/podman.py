"""A Podman with storage of its own. It runs only inside `with_domain`, so its networks lead nowhere."""
import json
import os
import resource
import subprocess

from harness.client import until
from harness.machine import run
from pebble import DOMAIN


class Podman:
    def __init__(self, home):
        assert DOMAIN, "needs the namespace of with_domain"
        self.home, files = home, resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        (home / "containers.conf").write_text(f"""
            [containers]
            default_ulimits = ["nofile={files}:{files}", "nproc=4096:4096"]
            http_proxy = false
            [engine]
            runtime = "runc"
            cgroup_manager = "cgroupfs"
            events_logger = "file"
            tmp_dir = "{home}/tmp"
            [network]
            network_backend = "netavark"
            network_config_dir = "{home}/networks"
            """)
        (home / "storage.conf").write_text(f'[storage]\ndriver = "overlay"\ngraphroot = "{home}/storage"\nrunroot = "{home}/run"\n')
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(home), "DOCKER_HOST": f"unix://{home}/socket",
                            "CONTAINERS_CONF": f"{home}/containers.conf", "CONTAINERS_STORAGE_CONF": f"{home}/storage.conf"}
        self.service = subprocess.Popen(["podman", "system", "service", "--time=0", self.environment["DOCKER_HOST"]], env=self.environment)
        until((home / "socket").exists)

    def __call__(self, *words, **options):
        return run("podman", *words, env=self.environment, **options).stdout.strip()

    def inspect(self, container):
        return json.loads(self("container", "inspect", container))[0]

    def clear(self):
        """Prints the containers' logs, which pytest shows for a failed test, and removes everything but images."""
        for container in self("ps", "--all", "--quiet").split():
            subprocess.run(["podman", "logs", "--tail=20", container], env=self.environment)
        self("rm", "--all", "--force", "--time=0")
        self("volume", "rm", "--all")
        self("network", "prune", "--force")

    def stop(self):
        self.service.terminate()
        self.service.wait()
        run("umount", self.home / "storage/overlay", status=None)
