"""How many of a noun's sentences a search for its dictionary form finds, and how many of its hits are wrong.

    PYTHONPATH=scripts python3 -m benchmarks.languages FOLDER FLUX...

FOLDER holds treebanks of Universal Dependencies, as `*.conllu`. The nouns are split by a hash: change rules by `--part dev`, and report `test`."""
import argparse
import json
import re
import subprocess
import urllib.parse
import urllib.request
import zlib
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from nodes import Cluster, wait_for

SENTENCES, NOUNS = 1000, 100
# A noun's sentences must fit on a page.
MOST_SENTENCES = 20
COMPOUNDING = {"da", "de", "fi", "hu", "nl", "no", "sv"}
# People type neither vowel points nor the marks between the parts of a lemma.
UNTYPED = re.compile("[\u0591-\u05c7\u064b-\u0652\u0670#]")


@dataclass
class Sentence:
    text: str
    lemmas: set[str]
    nouns: set[str]


def read(path: Path) -> Iterator[Sentence]:
    for block in path.read_text().split("\n\n"):
        text = re.search("^# text = (.*)$", block, re.M)
        tokens = [line.split("\t") for line in block.splitlines() if re.match(r"\d+\t", line)]
        lemmas = [(UNTYPED.sub("", token[2]).replace("ٱ", "ا").lower(), token[3]) for token in tokens]
        if text:
            yield Sentence(text[1], {lemma for lemma, _ in lemmas}, {lemma for lemma, kind in lemmas if kind == "NOUN" and not re.search(r"[\x00-\x60]", lemma)})


class Server:
    def __init__(self, cluster: Cluster) -> None:
        self.cluster, self.token = cluster, ""
        self.token = self.call("/auth/register", {"username": "reader", "password": "a long made-up password", "return_token": True})["token"]
        self.guild = self.call("/guilds", {"name": "Languages"})["id"]

    def call(self, path: str, body: object = None) -> Any:
        headers = {"Content-Type": "application/json"} | ({"Authorization": self.token} if self.token else {})
        request = urllib.request.Request(f"{self.cluster.nodes[0].url}/api/v10{path}", json.dumps(body).encode() if body else None, headers)
        with urllib.request.urlopen(request) as response:
            return json.load(response)

    def fill(self, sentences: list[Sentence]) -> int:
        """Returns a new channel. The id of each sentence is the channel's plus its number, from 1."""
        channel = int(self.call(f"/guilds/{self.guild}/channels", {"name": "sentences"})["id"])
        texts = json.dumps([sentence.text for sentence in sentences], ensure_ascii=False).replace("'", "''")
        subprocess.run(["psql", "-Xq", "-v", "ON_ERROR_STOP=1", self.cluster.database], check=True, text=True, input=f"""
            INSERT INTO messages (channel_id, id, seq, epoch, author_id, flags, kind, tts, mention_everyone, content)
            SELECT {channel}, {channel} + n, n, 1, 1, 0, 0, false, false, text FROM json_array_elements_text('{texts}') WITH ORDINALITY t (text, n)""")
        wait_for("the index", lambda: self.call(f"/channels/{channel}/messages/search?limit=1").get("total_results") == len(sentences), 300)
        return channel

    def find(self, channel: int, word: str) -> set[int]:
        page = self.call(f"/channels/{channel}/messages/search?content={urllib.parse.quote(word)}")
        return {int(hit["id"]) - channel - 1 for hit, in page["messages"]}


def measure(server: Server, language: str, sentences: list[Sentence], part: int, explains: bool) -> Iterator[tuple[str, str]]:
    """A hit is wrong if it has neither the noun nor, where compounds are one word, a compound that ends in it."""
    channel = server.fill(sentences)
    places: dict[str, set[int]] = defaultdict(set)
    for number, sentence in enumerate(sentences):
        for noun in sentence.nouns:
            places[noun].add(number)
    nouns = sorted((noun for noun in places if len(noun) > 2 and zlib.crc32(noun.encode()) % 2 == part), key=lambda noun: zlib.crc32(noun.encode()))
    compounds = {noun: {number for other in places if other.endswith(noun) and len(other) >= len(noun) + 3 for number in places[other]}
                 for noun in (nouns if language in COMPOUNDING else [])}
    for name, wanted, least in (language, places, 2), (f"{language} compounds", compounds, 1):
        found = total = wrong = hits = 0
        for noun in [noun for noun in nouns if least <= len(wanted.get(noun, ())) <= MOST_SENTENCES][:NOUNS]:
            page = server.find(channel, noun)
            unrelated = {number for number in page - compounds.get(noun, set()) if noun not in sentences[number].lemmas}
            found, total, wrong, hits = found + len(page & wanted[noun]), total + len(wanted[noun]), wrong + len(unrelated), hits + len(page)
            for kind, numbers in (("missed", wanted[noun] - page), ("wrong", unrelated)) if explains else ():
                for number in numbers:
                    print(name, kind, noun, sentences[number].text, sep="\t")
        if total:
            yield name, f"{found / total:.0%} | {wrong / max(hits, 1):.0%}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path)
    parser.add_argument("programs", nargs="+", metavar="FLUX")
    parser.add_argument("--part", choices=["dev", "test"], default="test")
    parser.add_argument("--explain", action="store_true", help="print each missed sentence and each wrong hit")
    options = parser.parse_args()
    treebanks: dict[str, list[Sentence]] = defaultdict(list)
    for path in sorted(options.folder.glob("*.conllu")):
        treebanks[path.name.split("_")[0]] += read(path)
    rows: dict[str, list[str]] = defaultdict(list)
    for program in options.programs:
        cluster = Cluster(1, program=program)
        try:
            server = Server(cluster)
            for language, sentences in treebanks.items():
                for name, figures in measure(server, language, sentences[:SENTENCES], int(options.part == "test"), options.explain):
                    rows[name].append(figures)
        finally:
            cluster.stop()
    print("| language |" + " found | wrong |" * len(options.programs))
    for name, columns in rows.items():
        print(f"| {name} | {' | '.join(columns)} |")


if __name__ == "__main__":
    main()
