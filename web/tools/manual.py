"""MkDocs's hooks for manual/build. Most make it read pages that were written for GitHub."""

import json
import re
import textwrap
from pathlib import Path
from typing import Any

FENCE_OR_ITEM = re.compile(r"^```(?s:.*?)^```|^(?P<first>(?P<marker>\d\. |- ).*\n)(?P<rest>(?:\n*  .*\n)+)", re.M)
TABLE_ROW = re.compile(r"^\|.*", re.M)


def github_anchor(title: str, separator: str) -> str:
    return re.sub(r"[^\w -]", "", title.lower()).replace(" ", separator)


def navigation(docs: Path) -> list[dict[str, Any]]:
    """The pages that the index links to, below its headings and in its order."""
    first, *parts = re.split(r"^## (.*)", (docs / "README.md").read_text(), flags=re.M)

    def links(text: str) -> list[dict[str, Any]]:
        return [{title.replace("`", ""): path} for title, path in re.findall(r"\[([^]]+)\]\(([\w./-]+\.md)\)", text)]

    return [{"Overview": "README.md"}, *links(first), *({title: links(text)} for title, text in zip(parts[::2], parts[1::2]))]


def on_config(config: Any) -> None:
    config.mdx_configs["toc"]["slugify"] = github_anchor
    config.nav = navigation(Path(config.docs_dir))


def indented(item: re.Match[str]) -> str:
    """Python-Markdown needs four spaces before the rest of a list's item, and an empty line after an item that has several blocks."""
    if not item["first"]:
        return item[0]
    rest = textwrap.indent(item["rest"], " " * (4 - len(item["marker"])))
    return item["first"] + rest + ("\n" if "\n\n" in item[0] else "")


def unescaped(row: re.Match[str]) -> str:
    """In a table, Python-Markdown would show the backslash before a bar in code."""
    return re.sub(r"`[^`]*`", lambda code: code[0].replace("\\|", "|"), row[0])


def on_page_markdown(markdown: str, **_: Any) -> str:
    return TABLE_ROW.sub(unescaped, FENCE_OR_ITEM.sub(indented, markdown))


def on_page_content(html: str, **_: Any) -> str:
    """Wide tables and code scroll, which a keyboard can do only if they take the focus."""
    return re.sub(r"<(table|pre)\b", r'<\1 tabindex="0"', html)


def on_post_build(config: Any) -> None:
    """The index has each text twice, for its page and for its section. manual/search.ts reads only the sections."""
    file = Path(config.site_dir, "search/search_index.json")
    entries = [entry if "#" in entry["location"] else {**entry, "text": ""} for entry in json.loads(file.read_text())["docs"]]
    file.write_text(json.dumps({"docs": entries}, separators=(",", ":")))
