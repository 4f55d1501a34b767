"""Draws the cases of a results file, as SVG files beside it: python -m benchmarks.headlines.charts FILE CASE..."""
import statistics
import sys
from pathlib import Path

from matplotlib import rcParams
from matplotlib.axes import Axes
from matplotlib.figure import Figure

from benchmarks.headlines.cases import CASES, Case, Group
from benchmarks.headlines.results import Measurement, Values, load
from benchmarks.headlines.tables import heading, median

rcParams.update({
    # Text stays text, and the same results give the same bytes.
    "svg.fonttype": "none", "svg.hashsalt": "flux", "font.sans-serif": ["DejaVu Sans", "Verdana", "Arial"], "font.size": 9,
    "axes.spines.top": False, "axes.spines.right": False, "ytick.left": False,
})


def panel(axes: Axes, group: Group, names: list[str], rows: dict[str, Values]) -> None:
    for place, name in enumerate(names):
        if name not in rows:
            continue
        known = [value for value in rows[name] if value is not None]
        if known:
            axes.barh(place, statistics.median(known), height=0.62, color="#9dbdf0")
            axes.plot(known, [place] * len(known), "o", markersize=3.5, color="#14284b", clip_on=False)
        axes.annotate(median(group, rows[name]), (max(known, default=0), place), xytext=(6, 0), textcoords="offset points", va="center")
    axes.set_yticks(range(len(names)), names)
    axes.set_ylim(max(len(names), 1) - 0.4, -0.6)
    axes.set_xlabel(heading(group))


def chart(case: Case, measurement: Measurement) -> Figure:
    labels = [list(dict.fromkeys(name for key in keys for name in measurement.rows(key))) for keys in case.panels]
    heights = [len(names) + 0.2 for names in labels]
    figure = Figure(figsize=(8, 0.6 + 0.55 * len(heights) + 0.3 * sum(heights)), layout="constrained", facecolor="white")
    grid = figure.subplots(len(heights), len(case.panels[0]), sharex="row", sharey="row", squeeze=False, height_ratios=heights)
    for row, keys, names in zip(grid, case.panels, labels):
        for axes, key in zip(row, keys):
            panel(axes, case.groups[key], names, measurement.rows(key))
        most = max((value or 0 for key in keys for values in measurement.rows(key).values() for value in values), default=0)
        # With room for the number after the last dot.
        row[0].set_xlim(0, most * 1.2 or 1)
    figure.suptitle(case.title, fontsize=11)
    failures = f" {measurement.failures} of them FAILED." if measurement.failures else ""
    figure.supxlabel(f"Bars and numbers are medians, and dots are single runs.\n{measurement.origin}.{failures}", fontsize=8, color="#444444")
    return figure


def main() -> None:
    path = Path(sys.argv[1])
    measurements = load(path)
    for name in sys.argv[2:]:
        chart(CASES[name], measurements[name]).savefig(path.with_name(f"{name}.svg"), bbox_inches="tight", pad_inches=0.15,
                                                       metadata=dict.fromkeys(["Date", "Creator", "Format", "Type"]))


if __name__ == "__main__":
    main()
