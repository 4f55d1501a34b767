"""The results of a case as Markdown."""
import statistics

from benchmarks.headlines.cases import Case, Group
from benchmarks.headlines.results import Measurement, Values


def median(group: Group, values: Values) -> str:
    known = [value for value in values if value is not None]
    if not known:
        return "no result"
    return group.number(statistics.median(known)) + (f" in {len(known)} of {len(values)} runs" if len(known) < len(values) else "")


def spread(group: Group, values: Values) -> str:
    known = [value for value in values if value is not None]
    return " to ".join(dict.fromkeys(map(group.number, (min(known), max(known))))) if known else ""


def cell(group: Group, values: Values) -> str:
    text = spread(group, values)
    return median(group, values) + (f" ({text})" if " to " in text else "")


def heading(group: Group, row: str = "") -> str:
    return group.title + (f": {row}" if row else "") + (f" ({group.unit})" if group.unit else "")


def table(head: list[str], rows: list[list[str]]) -> str:
    return "\n".join(f"| {' | '.join(row)} |" for row in [head, ["---"] * len(head), *rows]) if rows else ""


def markdown(case: Case, measurement: Measurement) -> str:
    columns = [(case.groups[key], measurement.rows(key)) for key in case.columns]
    names = dict.fromkeys(name for _, rows in columns for name in rows)
    parts = [
        f"## {case.title}",
        f"These are the median and the range of {measurement.origin}. Rate limits are off, and all other settings are the defaults.",
        table([case.heading, *(heading(group) for group, _ in columns)],
              [[name, *(cell(group, rows[name]) if name in rows else "" for group, rows in columns)] for name in names]),
        table(["figure", "median", "range"],
              [[heading(group, name), median(group, values), spread(group, values)]
               for key, group in case.groups.items() if key not in case.columns for name, values in measurement.rows(key).items()]),
        "\n".join(f"- Run {number}{verdict}: {text}." for number, run in enumerate(measurement.runs, 1)
                  for verdict, texts in ((" FAILED", run.problems), ("", run.notes)) for text in texts),
        "" if measurement.failures else "No run failed.",
    ]
    return "\n\n".join(filter(None, parts)) + "\n"
