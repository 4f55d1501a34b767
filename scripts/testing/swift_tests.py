"""The Swift tests as their sources declare them, so that a run can choose its targets before it compiles any."""
import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path

from nodes import ROOT

DECLARATION = re.compile(r"^( *)(?:[@\w)].* )??(?:struct|enum|class|actor|extension) ([\w.]+)[^\n]*\{|^( *)@Test\b(?s:.*?)\bfunc (\w+)\(([^{]*)", re.M)


def targets() -> dict[str, Path]:
    """Each test target, with its folder."""
    return {folder.name: folder for folder in sorted(ROOT.glob("Tests/*Tests"))} | {"SystemTests": ROOT / "Tests/System"}


def names_in(source: str) -> Iterator[str]:
    """The tests of a formatted file as Swift Testing names them: `Suite/test(label:)`."""
    types: list[str] = []
    for type_indent, name, test_indent, test, parameters in DECLARATION.findall(source):
        del types[len(type_indent or test_indent) // 4:]
        if name:
            types.append(name.replace(".", "/"))
        else:
            labels = re.findall(r"(?:^|,)\s*(\w+)(?: \w+)?:", re.sub(r"\([^()]*\)", "", parameters))
            yield "/".join([*types, f"{test}({''.join(label + ':' for label in labels)})"])


def targets_matching(pattern: str) -> list[str]:
    """The targets that have a test for this `--filter`, which also sees the name of a test's file."""
    return [target for target, folder in targets().items()
            if any(re.search(pattern, f"{target}.{name}/{path.name}") for path in folder.rglob("*.swift") for name in names_in(path.read_text()))]


@cache
def tagged_suites() -> dict[str, str]:
    """The suites that have a tag of Tests/Fuzzing/Traits.swift, each as `Target.Suite` with its tag."""
    return {f"{target}.{suite}": tag for target, folder in targets().items() for path in sorted(folder.rglob("*.swift"))
            for tag, suite in re.findall(r"^@Suite.*\.tags\(\.(compute|nodes|faults)\).* (?:struct|enum|class) (\w+)", path.read_text(), re.M)}
