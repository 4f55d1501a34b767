"""Turns locales/ into what the client imports and loads.

node_modules/strings/NAME has one section of the English catalogue with its types, so that a feature's texts load with its code.
.cache/strings/ has each translation as one file, and strings/languages has their addresses.
"""

import hashlib
import json
import re
import shutil
from pathlib import Path

Catalogue = dict[str, "str | Catalogue"]

root = Path(__file__).parent.parent
modules = root / "node_modules/strings"
assets = root / ".cache/strings"


def compact(value: object) -> str:
    return json.dumps(value, ensure_ascii=False, separators=(",", ":"))


def type_of_text(text: str, is_plural: bool) -> str:
    """A string, or a function of the placeholders. A single one needs no name."""
    names = dict.fromkeys([*(["count"] if is_plural else []), *re.findall(r"\{\{(\w+)\}\}", text)])
    fields = [f"{name}: {'number' if name == 'count' else 'string | number | readonly string[]'}" for name in names]
    if not fields:
        return "string"
    return f"({fields[0]}) => string" if len(fields) == 1 else f"(values: {{ {'; '.join(fields)} }}) => string"


def type_of(catalogue: Catalogue) -> str:
    # Codes, indexes and colours are looked up by values that are known only at run time.
    if all(re.fullmatch(r"\d+|#\w+", key) for key in catalogue):
        return "Readonly<Record<string, string>>"
    fields = []
    for key, value in catalogue.items():
        if not key.endswith("_one"):
            kind = type_of_text(value, key.endswith("_other")) if isinstance(value, str) else type_of(value)
            fields.append(f"readonly {compact(key.removesuffix('_other'))}: {kind};")
    return "{\n" + "\n".join(fields) + "\n}"


def write_module(name: str, code: str, types: str) -> None:
    (modules / f"{name}.js").write_text(code + "\n", encoding="utf-8")
    (modules / f"{name}.d.ts").write_text(types + "\n", encoding="utf-8")


for folder in (modules, assets):
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
catalogues = {path.stem: json.loads(path.read_bytes()) for path in sorted(root.glob("locales/*.json"))}

for name, section in catalogues.pop("en").items():
    write_module(
        name,
        f"export const {name}Strings = {compact({'name': name, 'en': section})};",
        f'export const {name}Strings: import("../../src/core/i18n/strings").StringTable<{type_of(section)}>;',
    )

addresses = {}
for language, catalogue in catalogues.items():
    data = compact(catalogue).encode()
    file = assets / f"{language}-{hashlib.sha256(data).hexdigest()[:8]}.json"
    file.write_bytes(data)
    addresses[language] = f"/assets/{file.name}"
write_module(
    "languages",
    f"export const catalogues = {compact(addresses)};",
    f"export type Language = {' | '.join(map(compact, ['en', *addresses]))};\n"
    'export const catalogues: Readonly<Record<Exclude<Language, "en">, string>>;',
)
