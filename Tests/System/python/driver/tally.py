"""Counts what a run has done, so that it cannot pass by being refused."""
from collections import Counter, defaultdict

from driver.operations import OPERATIONS

# A route that was refused this often and never worked has a wrong entry.
ENOUGH_TRIES = 25


class Tally:
    def __init__(self):
        self.succeeded, self.refused = Counter(), defaultdict(Counter)
        self.faults, self.replaced = Counter(), Counter()
        self.comparisons = self.answers = 0
        self.failures = []

    def report(self):
        routes = sorted({one.route for one in OPERATIONS}, key=lambda route: route.split()[::-1])
        print("succeeded  refused  operation, and its most frequent refusal")
        for route in routes:
            refused = self.refused[route]
            print(f"{self.succeeded[route]:9} {refused.total():8}  {route}  {max(refused, key=refused.get, default='')}")
            if refused.total() >= ENOUGH_TRIES and not self.succeeded[route]:
                self.fail(f"{route} never succeeded.")
        succeeded, refused = self.succeeded.total(), sum(one.total() for one in self.refused.values())
        if succeeded <= refused:
            self.fail("Most operations were refused.")
        print(f"{succeeded + refused} operations, of which {succeeded} succeeded, of {len(+self.succeeded)} kinds out of {len(routes)}.")
        print(f"Compared {self.comparisons} clients and {self.answers} answers. Failures: {len(self.failures)}.")
        for name, count in sorted(self.faults.items()):
            print(f"Fault {name}: {count} times, {self.replaced[name]} sessions replaced.")

    def fail(self, text):
        self.failures.append(text)
        print(text)
