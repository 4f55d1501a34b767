"""The runs of scripts/bench in one large guild. Each starts several generators, prints its result and returns an exit status."""
import json
import math
import re
import signal
import ssl
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Sequence
from contextlib import ExitStack
from pathlib import Path
from typing import Any
from urllib.request import Request, urlopen

from nodes import Cluster, Node, binary, processor_seconds, wait_for

Report = dict[str, Any]
# A process may have 20,000 open files.
SESSIONS_OF_A_PROCESS = 17_000
# How long hidden tabs are held at most. An access token lasts 900 s, and the tabs must open first.
LONGEST_SECONDS = 540
RECOVERY_SECONDS = 240
CONNECTING = ("--connect-rate", "100000", "--connecting", "128")


def metrics(node: Node) -> dict[str, float]:
    """Those without labels; none while the node does not respond."""
    return {name: float(value) for name, value in re.findall(r"^(\w+) (\S+)$", node.get("/metrics") or "", re.M)}


def cpu(step: Report) -> float:
    return sum(step["server_cpu_seconds"].values())


def latency(step: Report) -> str:
    warning = f" ({step['bottleneck']})" if step["bottleneck"] else ""
    return f"p50 {step['delivery_ms']['p50'] or math.nan:.1f} ms, p99 {step['delivery_ms']['p99'] or math.nan:.1f} ms{warning}"


def audit(reports: Sequence[Report]) -> int:
    def total(section: str, name: str) -> int:
        return sum(report[section][name] for report in reports)

    print(f"audit: {total('counters', 'acknowledgements')} of {total('counters', 'sends')} sends acknowledged, "
          f"{total('counters', 'deliveries')} deliveries, {total('counters', 'switches')} switches; {total('audit', 'badges')} badges, "
          f"{total('audit', 'unread')} of them unread, with {total('audit', 'mentions')} mentions")
    broken = [report for report in reports if report["violations"]]
    for report in broken:
        print(f"VIOLATIONS {report['violations']}", *report["violation_texts"][:10], sep="\n  ")
    if not broken:
        print("No violation.")
    return 2 if broken else 0


class Generator:
    """A process of flux-bench in the background. It takes marks on standard input."""

    def __init__(self, command: Sequence[str], name: Path) -> None:
        self.output, self.notices = name.with_suffix(".report.log"), name.with_suffix(".log")
        with self.output.open("w") as output, self.notices.open("w") as notices:
            self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=output, stderr=notices, text=True)

    def has_said(self, text: str) -> bool:
        if self.process.poll() is not None:
            sys.exit(f"a generator ended with {self.process.returncode}:\n{self.notices.read_text()[-2000:]}")
        return text in self.notices.read_text()

    def mark(self, text: str) -> None:
        print(text, file=self.process.stdin, flush=True)

    def report(self) -> Report:
        if self.process.wait() not in (0, 2):
            sys.exit(f"a generator ended with {self.process.returncode}:\n{self.notices.read_text()[-2000:]}")
        return json.loads(self.output.read_text())


class LargeGuild(ExitStack):
    """The first `watchers` people look, and the others have a hidden tab. Leaving the context ends all generators."""

    def __init__(self, cluster: Cluster, people: str, watchers: int, options: Sequence[str], generator: str | None = None,
                 browsers: bool = False) -> None:
        super().__init__()
        self.browsers = browsers
        self.generator = generator or binary("flux-bench")
        self.cluster, self.people, self.watchers, self.options = cluster, people, watchers, options
        self.lines = Path(people).read_text().splitlines(keepends=True)
        self.channels: list[str] = json.loads(self.lines[0])["channel_ids"]
        self.started = 0
        # What `failover` has measured so far, for programs. None stands for a figure that could not be measured.
        self.figures: Report = {}

    @property
    def running(self) -> list[Node]:
        return [node for node in self.cluster.nodes if node.process.poll() is None]

    def start(self, load: str, people: str, *options: str) -> Generator:
        nodes = [part for node in self.running for part in ("--url", node.url, "--pid", f"{node.process.pid}:{node.name}")]
        if self.cluster.certificate:
            nodes += ["--authority", str(self.cluster.certificate)]
        if self.browsers and load == "community":
            nodes.append("--browser")
        self.started += 1
        generator = Generator(
            [self.generator, load, "--people", people, *nodes, "--pid", f"{self.cluster.postgres.pid}:postgres", "--children",
             "--source", f"127.0.1.{self.started}", "--json", *CONNECTING, *options], self.cluster.home / f"generator{self.started}")
        self.callback(generator.process.kill)
        return generator

    def fanout(self, channel: str, *options: str) -> Report:
        people = self.cluster.home / "watchers.jsonl"
        people.write_text("".join(self.lines[:self.watchers]))
        return self.start("fanout", str(people), "--watch", "--channel", channel, *options, *self.options).report()

    def open_hidden_tabs(self) -> list[Generator]:
        lines = self.lines[self.watchers:]
        if not lines:
            sys.exit("--watchers leaves nobody for a hidden tab")
        servers = [[node.process.pid for node in self.cluster.nodes], [self.cluster.postgres.pid]]
        start, before = time.monotonic(), [processor_seconds(group) for group in servers]
        count = math.ceil(len(lines) / SESSIONS_OF_A_PROCESS)
        generators = []
        for number in range(count):
            part = self.cluster.home / f"hidden{number}.jsonl"
            part.write_text("".join(lines[number::count]))
            generators.append(self.start("community", str(part), "--looking", "0", "--marks", "--loops", "1",
                                         "--duration", str(LONGEST_SECONDS), "--drain", "60"))
        wait_for("the hidden tabs", lambda: all([one.has_said("messages a second") for one in generators]), LONGEST_SECONDS)
        nodes, postgres = ((processor_seconds(group) - was) * 1e3 / len(lines) for group, was in zip(servers, before))
        self.figures["opening_cpu_ms"] = {"nodes": nodes, "postgres": postgres}
        memory = sum(metrics(node).get("process_resident_memory_bytes", math.nan) for node in self.cluster.nodes)
        print(f"{len(lines)} hidden tabs from {count} processes are open after {time.monotonic() - start:.0f} s; each took {nodes:.2f} ms "
              f"in the nodes and {postgres:.2f} ms in Postgres. The nodes hold {memory / 1e6:.0f} MB.", flush=True)
        return generators

    @staticmethod
    def end(generators: Sequence[Generator]) -> list[Report]:
        for generator in generators:
            generator.mark("end")
        return [generator.report() for generator in generators]

    def community(self) -> int:
        """`flux-bench community` with `watch` against the same without."""
        reports = []
        for flag in ("--watch", "--no-watch"):
            reports.append(report := self.start("community", self.people, flag, "--drain", "90", *self.options).report())
            step, figures = report["steps"][0], report["figures"]
            print(f"{flag}: {cpu(step):.2f} s of CPU for {step['counters']['sends']} messages, {latency(step)}; "
                  + ", ".join(f"{name.replace('_', ' ')} {value:.2f}" for name, value in figures.items()), flush=True)
        seconds = [cpu(report["steps"][0]) for report in reports]
        hidden = [report["figures"].get("bytes_per_second_to_a_hidden_tab", math.nan) for report in reports]
        print(f"with watch against without: CPU {seconds[0] / seconds[1]:.3f}, bytes to a hidden tab {hidden[0] / hidden[1]:.4f}")
        return audit(reports)

    def switch(self) -> int:
        """The watchers change channels every 10 s, against every ten minutes."""
        reports = []
        for name, seconds in (("staying", "600"), ("switching", "10")):
            reports.append(self.start("community", self.people, "--looking", str(self.watchers / len(self.lines)), "--rate", "20",
                                      "--switch", seconds, "--duration", "30", "--loops", "1", *self.options).report())
            step = reports[-1]["steps"][0]
            print(f"{name}: {cpu(step):.2f} s of CPU, of which Postgres {step['server_cpu_seconds']['postgres']:.2f}, for "
                  f"{step['counters']['sends']} messages and {step['counters']['switches']} switches; deliveries {latency(step)}", flush=True)
        staying, switching = (report["steps"][0] for report in reports)
        switches = switching["counters"]["switches"] - staying["counters"]["switches"]
        median, slow = (reports[1]["figures"].get(f"switch_{name}_ms", math.nan) for name in ("p50", "p99"))
        print(f"switching against staying: CPU {cpu(switching) / cpu(staying):.2f} times, or "
              f"{(cpu(switching) - cpu(staying)) * 1e3 / (switches or math.nan):.2f} ms a switch; a switch takes p50 {median:.1f} ms, p99 {slow:.1f} ms")
        return audit(reports)

    def hidden(self) -> int:
        """The watchers beside the hidden tabs against the watchers alone."""
        # The warm-up covers the one CHANNEL_UNREAD of each tab. In a channel that is still empty, the audit requires it.
        alone = self.fanout(self.channels[0], "--warm-up", "3")
        tabs = self.open_hidden_tabs()
        beside = self.fanout(self.channels[-1], "--warm-up", "3")
        for one, other in zip(alone["steps"], beside["steps"]):
            print(f"{one['rate']:.0f} msg/s: CPU {cpu(other) / cpu(one):.2f} times that of the {self.watchers} alone\n"
                  f"  alone: {cpu(one):.2f} s, {latency(one)}\n  beside them: {cpu(other):.2f} s, {latency(other)}", flush=True)
        return audit([alone, beside, *self.end(tabs)])

    def failover(self) -> int:
        """Latency with everybody online; then the guild's owner is killed under `community`; then latency again."""
        if len(self.cluster.nodes) < 2 or len(self.channels) < 2:
            sys.exit("failover needs at least --nodes 2 and --channels 2")
        tabs = self.open_hidden_tabs()
        before = self.steady(self.channels[0], "before the kill")
        owner = wait_for("the guild's owner", lambda: next((node for node in self.cluster.nodes if metrics(node).get("flux_messages_total")), None))
        everyone = [self.request("POST", "messages", {"content": "@everyone"})["id"] for _ in range(2)]
        # The last channel stays empty, so that its unread marks must come from the next owner.
        load = self.start("community", self.people, "--sessions", str(self.watchers), "--looking", "1", "--rate", "20", "--mentions", "0.5",
                          "--channels", str(len(self.channels) - 1), "--member-list", "--marks",
                          "--duration", str(RECOVERY_SECONDS + 30), "--drain", "60")
        wait_for("the load", lambda: load.has_said("messages a second"), 120)
        time.sleep(8)
        are_back = self.kill(owner, [load, *tabs])
        during = self.end([load])
        self.figures |= {name: during[0]["recoveries"][0][name] for name in ("take_over_ms", "delivery_after_take_over_p99_ms")}
        after = self.steady(self.channels[-1], "after the kill")
        start = time.monotonic()
        self.request("DELETE", f"messages/{everyone[0]}")
        hidden = self.end(tabs)
        print(f"one of two @everyone was deleted; the audit of the hidden tabs, which waits for their counts, took {time.monotonic() - start:.0f} s")
        reports = [before, *during, after, *hidden]
        status = audit(reports)
        recoveries = [row for report in during + hidden for row in report["recoveries"]]
        lost = sum(report["counters"]["lost_sessions"] for report in during + hidden)
        last = max(row["reopened_ms"]["max"] or 0 for row in recoveries)
        self.figures |= {
            "lost_sessions": lost, "all_back_ms": last if are_back else None,
            "before": before["steps"][-1], "after": after["steps"][-1],
            "violations": sum((Counter(report["violations"]) for report in reports), Counter()),
        }
        print(f"the kill: {lost} sessions began anew, the last after {last / 1e3:.1f} s; the median channel had no acknowledgement for "
              f"{(recoveries[0]['silence_ms']['p50'] or math.nan) / 1e3:.1f} s; deliveries of that load: {latency(during[0]['steps'][0])}")
        print(f"the new owner's first message came after {(recoveries[0]['take_over_ms'] or math.nan) / 1e3:.1f} s; from then on, deliveries "
              f"took {recoveries[0]['delivery_after_take_over_p99_ms'] or math.nan:.0f} ms at p99")
        return status or int(not are_back)

    def steady(self, channel: str, when: str) -> Report:
        report = self.fanout(channel, "--rate", "20,20", "--warm-up", "0")
        for name, step in zip(("while the hidden tabs learn that the channel is unread", "afterwards"), report["steps"]):
            print(f"{when}, {self.watchers} watch at {step['rate']:.0f} msg/s, {name}: {latency(step)}; {cpu(step) / step['seconds']:.2f} cores, "
                  f"of which Postgres {step['server_cpu_seconds']['postgres'] / step['seconds']:.2f}", flush=True)
        return report

    def request(self, method: str, path: str, body: object = None) -> Any:
        """A request of the person who owns the guild, about its first channel."""
        request = Request(f"{self.running[0].url}/api/v10/channels/{self.channels[0]}/{path}", method=method,
                          data=json.dumps(body).encode() if body else None,
                          headers={"Authorization": json.loads(self.lines[0])["access_token"], "Content-Type": "application/json"})
        with urlopen(request, timeout=60, context=ssl.create_default_context(cafile=self.cluster.certificate)) as response:
            return json.loads(response.read() or "null")

    @staticmethod
    def announce_kill(node: Node, generators: Sequence[Generator]) -> None:
        mark = f"kill {node.url}"
        for generator in generators:
            generator.mark(mark)
        wait_for("the mark", lambda: all(generator.has_said(f"mark: {mark}") for generator in generators))

    def kill(self, node: Node, generators: Sequence[Generator]) -> bool:
        """Waits for all sessions to be back, and returns whether they are."""
        print(f"killing {node.name}, the guild's owner, with {metrics(node).get('flux_sessions', math.nan):.0f} sessions", flush=True)
        groups = {"nodes": [one.process.pid for one in self.running if one is not node], "postgres": [self.cluster.postgres.pid],
                  "generators": [generator.process.pid for generator in generators]}
        self.announce_kill(node, generators)
        before = {name: processor_seconds(group) for name, group in groups.items()}
        node.end(signal.SIGKILL)
        killed = time.monotonic()
        while not all(generator.has_said("all sessions are back") for generator in generators):
            if time.monotonic() > killed + RECOVERY_SECONDS:
                print(f"NOT ALL SESSIONS ARE BACK after {RECOVERY_SECONDS} s", flush=True)
                self.figures["all_back_ms"] = None
                return False
            time.sleep(0.1)
        # The generators' reports replace this with the exact time, unless the run fails before.
        self.figures["all_back_ms"] = (time.monotonic() - killed) * 1e3
        self.figures["cpu_seconds"] = spent = {name: processor_seconds(group) - before[name] for name, group in groups.items()}
        print("CPU until all were back:", ", ".join(f"{name} {seconds:.1f} s" for name, seconds in spent.items()), flush=True)
        # The last ones catch up under the load too.
        time.sleep(3)
        return True
