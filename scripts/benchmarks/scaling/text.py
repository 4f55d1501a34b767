"""The text of messages. The search index's work depends on how many words are new, so a fixed sentence would be too cheap."""
import random
from collections.abc import Iterator
from functools import cache
from itertools import accumulate

WORDS = 50_000
FREQUENT = "the to and a I it is you of that in for on was but with have this not are be so we they at or if my".split()


@cache
def vocabulary() -> tuple[list[str], list[float]]:
    """English stop words and then invented ones, with the cumulative weights of the Zipf-Mandelbrot law."""
    chance = random.Random(0)

    def invent() -> str:
        return "".join(chance.choice(("tnsrldcmpbgh", "aeiou")[place % 2]) for place in range(chance.randint(4, 9)))

    return FREQUENT + [invent() for _ in range(WORDS - len(FREQUENT))], list(accumulate((rank + 3) ** -1.1 for rank in range(WORDS)))


def sentences() -> Iterator[str]:
    """Every call gives the same endless series, with eleven words in a sentence on average."""
    chance, (words, weights) = random.Random(1), vocabulary()
    while True:
        yield " ".join(chance.choices(words, cum_weights=weights, k=chance.randint(3, 19)))
