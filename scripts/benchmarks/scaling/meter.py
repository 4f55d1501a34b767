"""What processes have used, by the kernel's counts for each thread."""
import re
from collections import defaultdict
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from time import monotonic

# Amounts by name: "seconds", "CPU" in milliseconds, "wake-ups", "statements", and the CPU of each group of processes.
Usage = defaultdict[str, float]


class Reading:
    def __init__(self, groups: Mapping[int, str], statements: int = 0) -> None:
        """`groups` has the name of each process's group."""
        self.time, self.statements = monotonic(), statements
        self.threads: dict[str, tuple[str, float, int]] = {}
        for process, group in groups.items():
            # A thread or a process may end meanwhile, and the other threads must still be read.
            with suppress(OSError):
                for thread in list(Path(f"/proc/{process}/task").iterdir()):
                    with suppress(OSError):
                        switches, = re.findall(r"^voluntary_ctxt_switches:\s+(\d+)", (thread / "status").read_text(), re.M)
                        self.threads[thread.name] = group, int((thread / "schedstat").read_text().split()[0]) / 1e6, int(switches)

    def since(self, earlier: "Reading") -> Usage:
        usage: Usage = defaultdict(float, seconds=self.time - earlier.time, statements=self.statements - earlier.statements)
        for thread, (group, milliseconds, switches) in self.threads.items():
            _, milliseconds_before, switches_before = earlier.threads.get(thread, (group, 0, 0))
            usage["CPU"] += milliseconds - milliseconds_before
            usage[group] += milliseconds - milliseconds_before
            usage["wake-ups"] += switches - switches_before
        return usage


def per_request(usage: Usage, idle: Usage, requests: int) -> Usage:
    """Without what the idle server would have used in that time."""
    return defaultdict(float, {name: (amount - idle[name] * usage["seconds"] / idle["seconds"]) / requests for name, amount in usage.items()})
