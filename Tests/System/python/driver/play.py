"""One seed: rounds of operations, some with a fault, and a comparison after each."""
import itertools
import re
import time
from contextlib import contextmanager, suppress
from random import Random

from driver import answers
from driver.bot import Bot
from driver.compare import compare_once, lasting
from driver.faults import FAULTS, metrics
from driver.operations import OPERATIONS
from driver.rest import HANG
from driver.scene import populate
from driver.tabs import Tab
from driver.world import ANY_CHAT, Nothing, World
from nodes import wait_for

# The counters that grow when nodes get too little of a crowded machine.
STRAIN = "slot_takeovers", "link_losses", "postgres_connections_lost", "shed", "slot_handovers"


def shuffled(random, items):
    """Deals them for ever, so that even a short run meets each."""
    while items:
        yield from random.sample(items, len(items))


class Play:
    def __init__(self, seed, cluster, host, options, tally):
        self.seed, self.cluster, self.host, self.options, self.tally = seed, cluster, host, options, tally
        self.world, self.random = World(cluster, host), Random(seed)
        self.deck = enumerate(shuffled(Random(seed), [one for one in OPERATIONS for _ in range(one.weight)]))
        self.count, self.fault, self.turns = 0, None, itertools.count()
        # What only a fault excuses, since the last comparison.
        self.disturbances, self.strain = [], metrics(cluster.nodes, *STRAIN)

    def run(self, end):
        populate(self.world, self.random)
        self.open_clients()
        faults = shuffled(self.random, self.options.faults)
        for round in itertools.count(1):
            self.fault = next(faults, None) if round % self.options.fault_every == 0 else None
            if self.fault:
                node = self.random.choice(self.cluster.nodes)
                self.world.note(f"fault: {self.fault}, {node.name}")
                self.tally.faults[self.fault] += 1
                FAULTS[self.fault](self, node, self.options.round)
            else:
                self.operate(self.options.round)
            self.compare(is_strict=not self.fault)
            self.world.refresh()
            if self.count >= self.options.operations or time.monotonic() > end:
                break
        self.close_clients()

    def draw(self):
        for number, operation in self.deck:
            # A generator for each step, so that a race with another outcome does not alter all later steps.
            with suppress(Nothing):
                return operation.draw(self.world, Random(f"{self.seed} {number}"))

    def operate(self, count, during_last=None):
        end = self.count + max(1, count)
        while self.count < end:
            steps = [self.draw() for _ in range(min(self.options.parallel, end - self.count))]
            self.count += len(steps)
            for step in steps:
                step.start()
            if during_last and self.count == end:
                during_last()
            for step in steps:
                if refusal := step.finish():
                    self.tally.refused[step.route][refusal] += 1
                    if step.is_error:
                        self.disturbances.append(f"{step.route}: {refusal}")
                else:
                    self.tally.succeeded[step.route] += 1

    def serve(self, nodes):
        """Takes all other nodes out of the load balancer."""
        self.world.serving = list(nodes)
        self.world.note(f"serving: {[node.name for node in nodes]}")
        for index, tab in enumerate(self.world.tabs() if nodes else []):
            if tab.node not in nodes:
                tab.lead(nodes[index % len(nodes)])

    def open_clients(self):
        world = self.world
        for index, person in enumerate(world.regulars):
            if not person.tab:
                person.tab = Tab(self.host, person, world.serving[index % len(world.serving)])
                person.tab.ask("show", Random(f"{self.seed} {self.count} {index}").choice(world.all(ANY_CHAT))["id"])
        world.cache = world.cache or Bot.open(world, self.seed)
        self.wait_for_clients()

    def wake_tabs(self):
        """They reconnect now, instead of after a backoff."""
        self.host.run([[tab.id, "ask", "wake"] for tab in self.world.tabs()])

    def wait_for_clients(self):
        wait_for("the tabs", lambda: all(self.host.run([[tab.id, "ask", "settle"] for tab in self.world.tabs()])), HANG)
        wait_for("the bot", self.world.cache.is_settled, HANG)

    def close_clients(self, users=None):
        for user in users or [self.world.bot, *self.world.regulars]:
            if user is self.world.bot:
                self.world.cache = self.world.cache.stop()
            elif user.tab:
                user.close_tab()

    def compare(self, is_strict):
        world = self.world
        for node in self.cluster.nodes:
            assert node.process.poll() is None, f"{node.name} ended with {node.process.returncode}"
        self.wait_for_clients()
        # A new tab would end its person's idleness for the others.
        users, turn = [world.bot, *(tab.person for tab in world.tabs() if not tab.is_idle)], next(self.turns)
        found = lasting(lambda users, pause: compare_once(world, self.host, users, turn, pause), users, self.options.timeout)
        world.note("compared")
        self.tally.comparisons += len(users)
        lines = [f"{user}{line}" for user, lines in found.items() for line in lines]
        for user in found:
            world.traces[f"{self.count}-{user}"] = list(world.cache.trace) if user is world.bot else user.tab.do("trace")
        replaced = [world.bot] * world.cache.take_replaced() + [one for one in world.regulars for _ in range(one.take_replaced())]
        disturbances, self.disturbances = self.disturbances + [f"{user}: the session was replaced" for user in replaced], []
        cause = self.unplanned_fault() if is_strict and disturbances else self.fault
        self.tally.replaced[cause] += len(replaced)
        self.fail(lines + ([] if cause else disturbances))
        if cause:
            self.strain = metrics(self.cluster.nodes, *STRAIN)
        if found:
            self.close_clients(found)
            self.open_clients()

    def unplanned_fault(self):
        """Names what the nodes have met since the last fault, if anything. A drain's hand-overs excuse nothing."""
        for name, count in metrics(self.cluster.nodes, *STRAIN).items():
            if count != self.strain[name] and (name, self.fault) != ("slot_handovers", "drain"):
                self.tally.faults[f"unplanned {name}"] += 1
                return f"unplanned {name}"
        return None

    @contextmanager
    def same_answers(self):
        world = self.world
        # What ends with a session ends beforehand.
        self.close_clients(world.regulars)
        self.open_clients()
        self.compare(is_strict=True)
        answers.wait_for_jobs(self.cluster)
        questions = answers.questions(world, Random(f"{self.seed} {self.count}"))
        answers.wait_for_empty_calls(world, questions)
        before = answers.ask(world, questions)
        yield
        found = lasting(lambda questions, pause: answers.changed(world, before, questions), questions, self.options.timeout)
        self.tally.answers += sum(one["status"] == 200 for one in before.values())
        self.fail([f"{who}{line}" for (who, _), lines in found.items() for line in lines])

    def fail(self, lines):
        if not lines:
            return
        # The last id of a difference's path is its subject.
        ids = {id for line in lines for id in re.findall(r"\d{15,}", line.partition(": ")[0])[-1:]}
        steps = [step for step in self.world.steps if any(id in step for id in ids)][-20:]
        text = "\n".join([f"Seed {self.seed}, after {self.count} operations, fault: {self.fault}", *(f"! {line}" for line in lines), *steps])
        assert self.options.keep_going, text
        self.tally.fail(text)
