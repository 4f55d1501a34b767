"""The entries of all routes, and the check that they are those of the server."""
import importlib
from os.path import commonprefix

from entries import HOME, NO_BODY, Read, declared as ENTRIES

for path in sorted(HOME.glob("*/routes_*.py")):
    importlib.import_module(f"{path.parent.name}.{path.stem}")


def operations_of(document):
    """The operations of an OpenAPI document, by route."""
    return {f"{method.upper()} {path}": one for path, item in document["paths"].items() for method, one in item.items()}


def faults(operations):
    def likeness(name, other):
        return operations[name]["tags"] == operations[other]["tags"], len(commonprefix([name.split()[1], other.split()[1]]))

    for name in sorted(operations.keys() - ENTRIES.keys()):
        file = ENTRIES[max(sorted(ENTRIES.keys() & operations.keys()), key=lambda other: likeness(name, other))].file
        yield f"{name} has no entry. Add one to {file}, or to a new routes_*.py beside its feature's tests."
    # The scene makes the first two kinds.
    made = {"person", "imported", *(one.makes for entry in ENTRIES.values() if isinstance(entry.driver, list) for one in entry.driver)}
    for name, entry in ENTRIES.items():
        if name not in operations:
            yield f"{entry.file}: the server has no route {name}. Correct or remove its entry."
        elif (entry.cost is NO_BODY) == ("requestBody" in operations[name]):
            yield f"{entry.file}: `cost` of {name} must {'give a valid body' if entry.cost is NO_BODY else 'be NO_BODY'}."
        for one in entry.driver if isinstance(entry.driver, list) else [entry.driver] if isinstance(entry.driver, Read) else ():
            if unknown := set(one.on.split()) - made:
                yield f"{entry.file}: the driver would never try {name} on {sorted(unknown)}, because no Op makes that kind."


def check_entries(operations):
    if found := list(faults(operations)):
        raise AssertionError("\n".join(["The entries in Tests/System/python differ from the server's routes:", *found]))
