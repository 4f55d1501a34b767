"""Prints the licences of all that esbuild has bundled, and fails if one is missing. The arguments are esbuild's metafiles."""

import json
import re
import sys
from pathlib import Path

root = Path(__file__).parent.parent
OWN = ("src/", "vendor/", ".cache/", "node_modules/strings/", "<define:")
# Where the notices are for the folders that prepare.py fills, which lack some of their own.
NOTICES = {
    "react": ["docs/licences/react.txt"],
    "react-dom": ["docs/licences/react.txt"],
    "qrcode-generator": ["docs/licences/qrcode-generator.txt"],
    "emoji-names": ["/usr/share/doc/unicode-data/copyright", "web/node_modules/emoji-names/LICENSE-*"],
}
TITLES = {
    "silero-vad": "The weights of Silero VAD",
    "rnnoise": "RNNoise, with the parts of wasi-libc that it uses",
    "fonts": "Hanken Grotesk, reduced to its Latin letters",
    "emoji-names": "Names of emoji, selected and rearranged from Unicode's data and the Python packages emoji and PyMdown Extensions",
}


def package_of(source: str) -> Path:
    """The folder of the package that a bundled file belongs to."""
    found = re.match(r".*node_modules/(@[^/]+/)?[^/]+", source)
    if not found:
        raise SystemExit(f"{source} is bundled, but is neither ours nor in node_modules, so its licence is unknown.")
    return Path(found[0])


def matches(pattern: str) -> list[Path]:
    return sorted(Path("/").glob(pattern[1:]) if pattern.startswith("/") else root.parent.glob(pattern))


def notices(package: str, folder: Path) -> str:
    own = [f"web/{folder}/[Ll][Ii][Cc][Ee][Nn][CcSs][Ee]*"]
    files = []
    for pattern in NOTICES.get(package, own):
        if not (found := matches(pattern)):
            raise SystemExit(f"{package} is bundled, but its licence is not at {pattern}. Add it to NOTICES in web/tools/licences.py.")
        files += found
    return "\n\n".join(file.read_text().strip() for file in [*files, *matches(f"web/{folder}/NOTICE*")])


def main() -> None:
    sources = {source for name in sys.argv[1:] for source in json.loads(Path(name).read_text())["inputs"]}
    titles = {(root.parent / "LICENSE").read_text().strip("\n"): ["Flux"]}
    for folder in sorted({package_of(source) for source in sources if not source.startswith(OWN)}):
        package = str(folder).rpartition("node_modules/")[2]
        titles.setdefault(notices(package, folder), []).append(TITLES.get(package, package))
    for text, names in titles.items():
        print("=" * 79, ", ".join(names), "=" * 79, "", text, "", sep="\n")


if __name__ == "__main__":
    main()
