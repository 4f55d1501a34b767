"""Writes the modules that follow from locales/ and from the folders of src/features/.

node_modules/strings/NAME has one section of the English catalogue with its types, so that a feature's texts load with its code.
.cache/strings/ has each translation as one file, and strings/languages has their addresses.
.cache/mounts.js and .cache/features.css import every feature, so that no list of them is kept by hand.
"""

import hashlib
import json
import re
from pathlib import Path

Catalogue = dict[str, "str | Catalogue"]

root = Path(__file__).parent.parent
modules = root / "node_modules/strings"
assets = root / ".cache/strings"
files: dict[Path, str] = {}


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


def add_module(name: str, code: str, types: str) -> None:
    files[modules / f"{name}.js"] = code + "\n"
    files[modules / f"{name}.d.ts"] = types + "\n"


catalogues = {path.stem: json.loads(path.read_bytes()) for path in sorted(root.glob("locales/*.json"))}

for name, section in catalogues.pop("en").items():
    add_module(
        name,
        f"export const {name}Strings = {compact({'name': name, 'en': section})};",
        f'export const {name}Strings: import("../../src/core/i18n/strings").StringTable<{type_of(section)}>;',
    )

addresses = {}
for language, catalogue in catalogues.items():
    data = compact(catalogue).encode()
    file = assets / f"{language}-{hashlib.sha256(data).hexdigest()[:8]}.json"
    files[file] = data.decode()
    addresses[language] = f"/assets/{file.name}"
add_module(
    "languages",
    f"export const catalogues = {compact(addresses)};",
    f"export type Language = {' | '.join(map(compact, ['en', *addresses]))};\n"
    'export const catalogues: Readonly<Record<Exclude<Language, "en">, string>>;',
)

for name, pattern, keyword in (("mounts.js", "mount.ts*", "import"), ("features.css", "*.css", "@import")):
    found = sorted(str(path.relative_to(root)) for path in root.glob(f"src/features/**/{pattern}"))
    files[root / ".cache" / name] = "".join(f'{keyword} "../{path}";\n' for path in found)

for folder in (modules, assets):
    folder.mkdir(parents=True, exist_ok=True)
    for stale in set(folder.iterdir()) - set(files):
        stale.unlink()
# Only what has changed is written, because `dev` watches these files.
for file, text in files.items():
    if not file.exists() or file.read_bytes() != text.encode():
        file.write_bytes(text.encode())
