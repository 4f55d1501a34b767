"""An everyday action reads about as many of Postgres's buffers after five years as after half a year."""
import json
import os
import re
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import pytest
from harness.machine import sql
from large_demo import Workshop, large_demo
from nodes import wait_for

pytestmark = pytest.mark.standalone
# For deeper indexes, and for small jobs that run meanwhile. The history is ten times as long.
FACTOR, SLACK = 2, 400
# A guild holds all its members, and has 4,500 more of them.
ALLOWANCES = {"load the guild": 3 * 4500}
# Badges are recounted a moment after the action that changed them, and so during some later action. They get a row of their own.
RECOUNT = r"^SELECT asked\.position"


def buffers_so_far(cluster):
    return Counter(json.loads(sql(cluster.database, """SELECT json_object_agg(query, buffers) FROM (
        SELECT query, sum(shared_blks_hit + shared_blks_read) AS buffers FROM pg_stat_statements GROUP BY 1) counted""")))


def buffers_of(cluster, action, ignored="pg_stat_statements"):
    """The buffers of each query that runs meanwhile."""
    before = buffers_so_far(cluster)
    action()
    return Counter({query: count for query, count in (buffers_so_far(cluster) - before).items() if not re.search(f"{ignored}|{RECOUNT}", query)})


def cost_of(cluster, name, action):
    """The indexer works every few seconds, with queries that a search uses too. The tries lie apart, so that one sweep cannot cover all."""
    if name.startswith("search"):
        return min((time.sleep(pause) or buffers_of(cluster, action) for pause in (0, 0, 0, 1, 2, 3, 4)), key=Counter.total)
    return buffers_of(cluster, action, ignored="search_")


def posts_of_plugins(workshop):
    return int(*workshop.column(f"SELECT count(*) FROM messages WHERE channel_id = {workshop.channels['reception']}"))


def wait_until_rested(workshop):
    """All jobs run when a node starts."""
    wait_for("the jobs to rest", lambda: cost_of(workshop.cluster, "idle", lambda: time.sleep(1)).total() < SLACK / 2
             and not workshop.column("SELECT pid FROM pg_stat_progress_create_index"), 300)


def measure(flags):
    # A connection reads the catalogue of each partition once. Inside a function or a trigger, Postgres charges that to the statement.
    one_connection_each = ["--set", "database.lanes=1", "--set", "database.connections=1"]
    with large_demo(os.environ["FLUX"], "--tenth", *flags, options=one_connection_each) as cluster:
        workshop = Workshop(cluster)
        wait_for("the plugins' buttons", lambda: posts_of_plugins(workshop) == 2)
        wait_until_rested(workshop)
        costs = {}
        for name, action in workshop.everyday():
            costs[name] = cost_of(cluster, name, action)
            if name == "join":
                wait_for("the greeting", lambda: posts_of_plugins(workshop) == 3)
        costs["recount badges"] = Counter({query: count for query, count in buffers_so_far(cluster).items() if re.search(RECOUNT, query)})
        # Its plugins had loaded the guild before the first action.
        workshop.unload()
        wait_until_rested(workshop)
        name, load = next(workshop.everyday())
        return costs | {name: cost_of(cluster, name, load)}


def test_no_everyday_action_grows_with_the_history():
    with ThreadPoolExecutor() as pool:
        young, old = pool.map(measure, (["--young"], []))
    grown = []
    for name in young:
        before, after = young[name].total(), old[name].total()
        print(f"{before:7} {after:7}  {name}")
        if after > FACTOR * before + SLACK + ALLOWANCES.get(name, 0):
            grown.append(f"{name}: from {before} to {after} buffers, most of them in\n{old[name].most_common(1)[0][0]}")
    assert old["open a channel"].total() > 0 and old["recount badges"].total() > 0 and old["load the guild"].total() > SLACK
    assert not grown, "\n".join(grown)


@pytest.mark.long
def test_the_large_demo_follows_its_seed_and_has_the_index_that_a_node_builds():
    digest = """SELECT md5(string_agg(line, '' ORDER BY line)) FROM messages JOIN users u ON u.id = author_id AND NOT is_bot,
        concat(seq, username, regexp_replace(content, '<@&?[0-9]+>', '@')) AS line"""
    digests = []
    for seed in "7", "7", "8":
        with large_demo(os.environ["FLUX"], "--tenth", "--young", "--seed", seed) as cluster:
            digests.append(sql(cluster.database, digest))
            if seed == "8":
                wait_for("the plugins' buttons in the index", lambda: sql(cluster.database, """
                    SELECT count(*) FROM search_entries JOIN channels c ON c.id = channel_id WHERE name = 'reception'""") == "2")
                compare_indexes(cluster.database)
    assert digests[0] == digests[1] != digests[2]


def compare_indexes(database):
    """The demo leaves `@everyone` out when it tells a text's language."""
    sql(database, "CREATE TABLE generated AS TABLE search_entries; TRUNCATE search_entries, search_cursors")
    wait_for("the index", lambda: time.sleep(1) or sql(database, "SELECT count(*) FROM search_queue") == "0", 600)
    assert sql(database, """SELECT g.terms, e.terms FROM generated g FULL JOIN search_entries e USING (channel_id, message_id)
        WHERE g.terms IS DISTINCT FROM e.terms AND (g.terms @@ '+everyone'::tsquery) IS NOT TRUE LIMIT 3""") == ""
