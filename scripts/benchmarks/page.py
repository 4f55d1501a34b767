"""The page of benchmarks, which is written section by section."""
import re
from collections.abc import Sequence
from pathlib import Path


def with_section(page: str, section: str, order: Sequence[str]) -> str:
    """The page with this section in place of the one that has its heading. `order` has all headings that belong on the page."""
    sections = {text.partition("\n")[0]: text.strip() for text in [*re.split(r"^(?=## )", page, flags=re.M), section]}
    introduction = Path(__file__).with_suffix(".txt").read_text().strip()
    return "\n\n".join([introduction, *filter(None, (sections.get(f"## {heading}") for heading in order))]) + "\n"
