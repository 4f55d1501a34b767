"""The searches that are measured, for Flux and for SQLite."""
from dataclasses import dataclass

from large_demo import Workshop

PAGE = 25


@dataclass(frozen=True)
class Query:
    name: str
    # Flux's query parameters.
    parameters: dict[str, str]
    # The same as an expression of FTS5, and the rest of its statement.
    match: str
    rest: str = f"ORDER BY rowid DESC LIMIT {PAGE}"
    has_hits: bool = True


def queries(workshop: Workshop) -> list[Query]:
    """They choose people, channels and dates by rank, because each demo has ids of its own."""
    general = workshop.channels["general"]
    author, = workshop.column(f"SELECT author_id FROM messages WHERE channel_id = {general} GROUP BY 1 ORDER BY count(*) DESC, 1 LIMIT 1 OFFSET 9")
    quiet = workshop.channels["notices"]
    first, last = map(int, workshop.column(f"SELECT unnest(ARRAY[min(id), max(id)]) FROM messages WHERE channel_id = {general}"))
    # A tenth of the history, in its middle.
    start, end = (first + (last - first) * percent // 100 for percent in (45, 55))
    common = {"content": "plywood"}
    return [
        Query("a rare word", {"content": "harmonium"}, "harmonium"),
        Query("a common word", common, "plywood"),
        Query("`the`", {"content": "the"}, "the"),
        Query("a missing word", {"content": "zeppelin"}, "zeppelin", has_hits=False),
        Query("two words", {"content": "walnut lamp"}, "walnut lamp"),
        Query("two common words that never meet", {"content": "plywood thanks"}, "plywood thanks", has_hits=False),
        Query("a phrase", {"content": '"heat gun"'}, '"heat gun"'),
        Query("a phrase of common words that seldom adjoin", {"content": '"is the"'}, '"is the"', has_hits=False),
        Query("a prefix", {"content": "bird*"}, "bird*"),
        Query("a word without another", {"content": "plywood -offcuts"}, "plywood NOT offcuts"),
        Query("Japanese", {"content": "時間"}, '"時 間"'),
        Query("`from:`", {"author_id": author}, f"author:{author}"),
        Query("`has:link`, which no message has", {"has": "link"}, "has:link", has_hits=False),
        Query("a word `in:` a quiet channel", {"content": "the", "channel_id": quiet}, f"the channel:{quiet}"),
        Query("a word between two dates", common | {"min_id": str(start), "max_id": str(end)}, "plywood",
              f"AND rowid > {start} AND rowid < {end} ORDER BY rowid DESC LIMIT {PAGE}"),
        Query("oldest first", common | {"sort_order": "asc"}, "plywood", f"ORDER BY rowid LIMIT {PAGE}"),
        Query("page 20", common | {"offset": str(19 * PAGE)}, "plywood", f"ORDER BY rowid DESC LIMIT {PAGE} OFFSET {19 * PAGE}"),
        Query("by relevance", common | {"sort_by": "relevance"}, "plywood", f"ORDER BY rank LIMIT {PAGE}"),
    ]
