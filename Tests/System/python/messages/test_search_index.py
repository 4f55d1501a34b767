"""What a word finds, what the index keeps of deleted messages, and how it rebuilds itself."""
import json
import random

import pytest
from harness.client import Client, until
from harness.database import sql, tables_with
from harness.guilds import erase, purge
from harness.search import found, search
from nodes import wait_for

INSERT = "INSERT INTO messages (channel_id, id, seq, epoch, author_id, flags, kind, tts, mention_everyone, content)"


def check(club, texts):
    """Each text has the queries that find it, and those that must not."""
    for text in texts:
        club.owner.send(club.channel, text)
    wrong = []
    for text, (finding, missing) in texts.items():
        for query in finding + missing:
            page = search(club.member, f"/channels/{club.channel}", query)["messages"]
            if (text in [hit["content"] for hit, in page]) != (query in finding):
                wrong.append((query, text))
    assert not wrong


def test_affixes_and_compounds(club):
    check(club, {
        "הפגישה נדחתה למחר": (["פגישה"], ['"פגישה"']), "ובשולחנות": (["שולחן"], []), "والكتاب هنا": (["كتاب"], []),
        "بمدرستهم والأقلام": (["مدرسة", "قلم"], []), "کتاب‌های من": (["کتاب"], []),
        "Widzimy się w przyszłym miesiącu": (["miesiąc", "miesiac"], []), "Byłem w szkole z ojcem": (["szkoła", "ojciec"], []),
        "Bydlím v Praze": (["Praha"], []), "Поговоримо на зустрічі у школі": (["зустріч", "школа"], []), "у Львові": (["Львів"], []),
        "Toplantıya geç kaldım": (["toplantı"], []), "kitabınızdan": (["kitap"], []), "talossamme on sauna ja se on hyvä": (["talo"], []),
        "muutoksen vallassa": (["muutos", "valta"], []),
        "Die Tischfräsen sind kaputt": (["Fräse", "kaputt -Fräse"], ["Tisch", '"Fräse"']), "det är en brandbil": (["bil"], []),
        "great support": ([], ["port"]), "the keyboard is on the plane": ([], ["board", "plan"]), "new hat": ([], ["hate"]),
    })


def test_what_people_paste(club):
    check(club, {
        "upgraded to v1.2.3 today": (["1.2.3", "v1.2.3", '"to v1.2.3 today"'], ["1.3"]), "now on 4.5.6": (["v4.5.6"], ["v4.6"]),
        "my RTX4090 is hot": (["rtx 4090", "rtx4090", "rtx-4090", "hot -rtx"], ['"rtx"']), "an rtx 3060": (["RTX3060"], []),
        "iPhone15を買った": (["iphone", "iphone15", "iPhone 15"], []), "Q3_budgetReport2024-final.pdf": (["budget", "report 2024"], []),
        "got a NullPointerException again": (["NullPointer", "nullpointer", "pointer", '"a NullPointerException again"'], ['"pointer"']),
        "a null pointer": (["NullPointer"], []), "https://files.example/Annual%20Report.pdf": (["report", "annual"], []),
        "https://de.example/wiki/M%C3%BCnchen": (["München"], []), "Zmień hasło": (["haslo", '"haslo"', "hasl*"], []),
        "zmien haslo": (["hasło"], []), "Ma sœur": (["soeur"], []), "ma soeur": (["sœur"], []), "שָׁלוֹם": (["שלום"], []),
        "שלום": (["שָׁלוֹם"], []), "كتاب علي": (["کتاب علی"], []), "کتاب علی ۱۲": (["كتاب علي 12"], []), "Đường đi": (["duong"], []),
    })


def test_umlauts_and_hyphens(club):
    check(club, {
        "Wir fahren nach München": (["Muenchen", "munchen", "muench*"], ['"Muenchen"']), "Gruesse aus Koeln": (["Köln", "Grüße", "Grü*"], []),
        "We are going to Köln with the team": (["Koeln"], []), "Bäckereien": (["Baeckerei"], []), "Baeckereien": (["Bäckerei"], []),
        "Tromsø og Ålborg": (["Tromsoe", "Aalborg"], []), "Tromsoe og Aalborg": (["Tromsø", "Ålborg"], []),
        "the Wi-Fi is down": (["wifi", "WiFi", "wi fi", "down -wifi"], []), "no wifi here": (["Wi-Fi"], []), "two e-mails": (["email"], []),
        "three emails": (["e-mail"], []), "Node.js-Version": (["nodejs"], []), "use NodeJS": (["node.js"], []),
        "the pot is not able to boil": ([], ["poet", "notable"]), "das ist schon eine Bar": ([], ["schoen", "Baer"]),
    })
    for query, ranges in ("Muenchen", [[16, 23]]), ("wifi down", [[4, 9], [13, 17]]), ("Grüße", [[0, 7]]), ("Wi-Fi here", [[3, 7], [8, 12]]):
        (hit,), = search(club.member, f"/channels/{club.channel}", query)["messages"]
        assert hit["highlights"] == [{"field": "content", "ranges": ranges}], query


def test_entries_of_the_last_release_gain_their_spellings(cluster, club):
    place = f"/guilds/{club.guild}"
    for text in "plain", "Grüße", "Wi-Fi":
        club.owner.send(club.channel, text)
    thread = club.owner.post(f"/channels/{club.channel}/threads", {"name": "Köln", "type": 11})["id"]
    club.owner.send(thread, "first")
    queries = ["gruesse", "wifi", "koeln"]
    until(lambda: all(search(club.member, place, query)["messages"] for query in queries))
    here = f"channel_id IN ({club.channel}, {thread})"
    sql(cluster, f"""UPDATE search_entries SET terms = ts_delete(terms, ARRAY{queries}) WHERE {here};
        UPDATE search_cursors SET title_terms = ts_delete(title_terms, 'koeln') WHERE {here};
        SELECT index_titles(ARRAY[{thread}])""")
    assert not any(found(club.member, place, query) for query in queries)
    sql(cluster, f"UPDATE search_cursors SET recheck_up_to = message_id WHERE {here}")
    until(lambda: all(search(club.member, place, query)["messages"] for query in queries))


def test_an_error_that_some_messages_share_is_corrected(club):
    texts = ["old plywod"] * 4 + ["spare plywood"] * 3 + ["space for plywood"] * 30 + ["card"] * 4 + ["cart"] * 8
    for text in texts:
        club.owner.send(club.channel, text)
    for query, suggestion in [("spare plywod", "spare plywood"), ("plywod", "plywood"), ("plywood", None), ("card", None), ("old plywod", None)]:
        assert search(club.member, f"/channels/{club.channel}", query).get("suggestion") == suggestion, query


def test_suggestions_come_from_readable_messages(club):
    place = f"/guilds/{club.guild}"
    closed = club.owner.post(f"{place}/channels", {"name": "closed", "permission_overwrites": [{"id": club.guild, "type": 0, "deny": "1024"}]})
    club.owner.send(closed["id"], "the takeover")
    club.owner.send(club.channel, "necessary in München")
    for who, query, suggestion in [(club.member, "neccessary  Münhcen", "necessary  münchen"), (club.member, "necessary", None),
                                   (club.member, "takeovr", None), (club.owner, "takeovr", "takeover"), (club.owner, '"takeovr"', None)]:
        assert search(who, place, query).get("suggestion") == suggestion, query


def test_relevance_falls_back_to_the_rarest_words(club):
    texts = ["kiln shelf", "kiln glaze", "kiln", "cobalt glaze", "cobalt", "the tent"]
    for text in texts:
        club.owner.send(club.channel, text)
    for query, hits in [("the cobalt kiln shelf", [0, 4, 3, 2, 1]), ('"glaze" cobalt shelf', [3]), ("cobalt shelf -glaze", [4, 0])]:
        assert found(club.member, f"/guilds/{club.guild}", query, sort_by="relevance") == [texts[number] for number in hits], query
    assert found(club.member, f"/guilds/{club.guild}", "cobalt kiln") == []


def test_invented_words_push_out_no_form(cluster, club):
    club.owner.send(club.channel, "Die Handkreissäge ist da")
    assert len(found(club.owner, f"/channels/{club.channel}", "Säge")) == 1
    sql(cluster, "UPDATE search_words SET added = added - 1 WHERE word = 'handkreissage'")
    for first in "ab":
        club.owner.send(club.channel, " ".join(f"{first}{a}{b}säge" for a in "abcdefghijklm" for b in "abcdefghijklm"))
    assert "Die Handkreissäge ist da" in found(club.owner, f"/channels/{club.channel}", "Säge")
    for longest in "Säge " * 204, "Säge-" * 204:
        assert len(found(club.owner, f"/channels/{club.channel}", longest, sort_by="relevance")) in (0, 3)


def test_pages_over_many_years(cluster, club):
    # Each message is half again as old as the one after it.
    ids = sorted(int(club.channel) - int(2**40 * 1.5**n) for n in range(35))
    channel = club.owner.post(f"/guilds/{club.guild}/channels", {"name": "old"})["id"]
    sql(cluster, f"""{INSERT} SELECT {channel}, id, n, 1, 1, 0, 0, false, false, 'tea'
                     FROM unnest(ARRAY{ids}) WITH ORDINALITY AS m (id, n)""")
    for order, offset, (low, high) in [(order, offset, bounds) for order in ("asc", "desc") for offset in (0, 20) for bounds in [(0, 34), (3, 30)]]:
        page = search(club.owner, f"/channels/{channel}", "tea", sort_order=order, offset=offset, exact_total=False, min_id=ids[low] - 1, max_id=ids[high])
        wanted = sorted(ids[low:high], reverse=order == "desc")
        assert ([int(hit["id"]) for hit, in page["messages"]], page["total_results"]) == (wanted[offset:offset + 25], len(wanted))


@pytest.mark.long
def test_a_search_that_its_budget_has_ended_can_be_continued(cluster, club):
    channel = club.owner.post(f"/guilds/{club.guild}/channels", {"name": "old"})["id"]
    place, count = f"/channels/{channel}", 24_000
    # One message an hour.
    ids = [int(channel) - (count + 1 - n) * (3_600_000 << 22) for n in range(1_000, count + 1, 1_000)]
    sql(cluster, f"""{INSERT} SELECT {channel}, {channel} - ({count + 1} - n) * {3_600_000 << 22}, n, 1, 1, 0, 0, false, false,
                         CASE WHEN n % 1000 = 0 THEN 'green tea' ELSE 'tea green' END FROM generate_series(1, {count}) n""")
    wait_for("the index", lambda: search(club.owner, place, "tea", limit=1).get("doing_deep_historical_index") is False, 300, interval=1)
    counted = search(club.owner, place, "tea", offset=9_975)
    assert (counted["total_results"] >= 10_000, counted["exact_total"], counted["continue_from"], len(counted["messages"])) == (True, False, None, 25)
    for order, bound in ("desc", "max_id"), ("asc", "min_id"):
        pages = [search(club.owner, place, '"green tea"', sort_order=order, min_id=ids[0] - (1_000 * 3_600_000 << 22))]
        while position := pages[-1]["continue_from"]:
            pages.append(search(club.owner, place, '"green tea"', sort_order=order, **{bound: position}))
        assert [int(hit["id"]) for page in pages for hit, in page["messages"]] == sorted(ids, reverse=order == "desc")
        assert len(pages) > 1 and [page["exact_total"] for page in pages] == [False] * (len(pages) - 1) + [True]


@pytest.mark.long
def test_a_guild_with_most_of_the_index_finds_only_its_own(own_cluster):
    cluster = own_cluster(1)
    ada = Client(cluster.nodes[0].url).register()
    large, small = (ada.post("/guilds", {"name": name})["id"] for name in ("Large", "Small"))
    busy, quiet = (ada.post(f"/guilds/{guild}/channels", {"name": "talk"})["id"] for guild in (large, small))
    sql(cluster, f"{INSERT} SELECT {busy}, {busy} + n, n, 1, 1, 0, 0, false, false, 'tea' FROM generate_series(1, 100) n")
    ada.post(f"/channels/{quiet}/messages/{ada.send(quiet, 'tea')['id']}/threads", {"name": "otter"})
    until(lambda: sql(cluster, "SELECT count(*) > 100 AND EXISTS (SELECT FROM search_titles) FROM search_entries") == "t")
    # The first search reads the statistics.
    sql(cluster, "ANALYZE search_entries")
    for exact in True, False:
        assert [search(ada, place, words, exact_total=exact)["total_results"] for words in ("tea", "otter", "-otter")
                for place in (f"/channels/{busy}", f"/guilds/{small}")] == [100, 1, 0, 1, 100, 1]


def test_a_word_goes_with_its_last_message(cluster, club):
    def known():
        return set(json.loads(sql(cluster, f"SELECT coalesce(json_agg(word), '[]') FROM search_words WHERE word LIKE '{mark}%'")))

    owner, mark = club.owner, "".join(random.choices("bcdfghjklmnpqrstvwxz", k=9))
    messages = f"/channels/{club.channel}/messages"
    guild = owner.post("/guilds", {"name": "Gone"})["id"]
    channel, other = (owner.post(f"/guilds/{where}/channels", {"name": "gone"})["id"] for where in (club.guild, guild))
    ids = [owner.send(club.channel, mark + word)["id"] for word in ["kept", "kept", "deleted", "edited", "bulk", "bulk", "starter"]]
    for starter, word in (ids[6], "name"), (ids[1], "title"):
        owner.post(f"{messages}/{starter}/threads", {"name": mark + word})
    club.member.send(club.channel, mark + "banned")
    owner.send(channel, mark + "channel")
    owner.send(other, mark + "guild")
    until(lambda: len(known()) == 10)
    for message in ids[0], ids[2], ids[6]:
        owner.delete(f"{messages}/{message}")
    owner.patch(f"{messages}/{ids[3]}", {"content": "plain"})
    owner.post(f"{messages}/bulk-delete", {"messages": ids[4:6]})
    owner.patch(f"/channels/{ids[6]}", {"name": "plain"})
    owner.put(f"/guilds/{club.guild}/bans/{club.member.id}", {"delete_message_seconds": 3600})
    purge(owner, club.guild, channel)
    owner.delete(f"/channels/{ids[1]}")
    erase(owner, guild)
    until(lambda: known() == {mark + "kept"}, 90)
    owner.delete(f"{messages}/{ids[1]}")
    until(lambda: not any("search" in table for table in tables_with(cluster.database, mark)))


@pytest.mark.long
def test_the_index_keeps_itself(cluster, club):
    def entries(word):
        return sql(cluster, f"SELECT count(*) FROM search_entries WHERE channel_id = {club.channel} AND terms @@ '{word}'::tsquery")

    last = club.owner.send(club.channel, "apple")["id"]
    until(lambda: entries("apple") == "1")
    assert "\nflux_search_lag_seconds " in cluster.nodes[0].get("/metrics")
    # No lane knows of this message, as if its node had died.
    sql(cluster, f"{INSERT} VALUES ({club.channel}, {last} + 1, -1, 1, 1, 0, 0, false, false, 'plum')")
    until(lambda: entries("plum") == "1", 90)
    sql(cluster, "TRUNCATE search_cursors, search_entries")
    until(lambda: entries("apple") == "1")
    # An edit whose log entry was purged before the index saw it.
    sql(cluster, f"""UPDATE messages SET content = 'pear' WHERE channel_id = {club.channel} AND id = {last};
                     INSERT INTO channel_floors VALUES ({club.channel}, 2, 1, 0)""")
    until(lambda: entries("pear") == "1")
    purge(club.owner, club.guild, club.channel)
    until(lambda: entries("pear") == "0")
