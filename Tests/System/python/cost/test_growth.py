"""An everyday action reads about as many of Postgres's buffers after five years as after half a year, and sends a tab as many events.
No read of messages is planned again.

Only the loading of a guild may cost more, because it grows with the number of members. The work that follows a response counts too,
such as a ban's purge. Planning does not count, because a connection's first plan on `messages` reads the catalogue of every partition.
"""
import itertools
import json
import os
import re
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import pytest
from harness.machine import sql
from harness.settling import settle
from large_demo import Workshop, large_demo
from nodes import wait_for

pytestmark = pytest.mark.standalone
# For deeper indexes, and for small jobs that run meanwhile. The history is ten times as long.
FACTOR, SLACK = 2, 400
# A guild holds all its members, and has 4,500 more of them.
ALLOWANCES = {"load the guild": 3 * 4500}
# Badges are recounted a moment after the action that changed them, and so during some later action. They get a row of their own.
RECOUNT = r"^SELECT asked\.position"
# These grow with the time that an action takes: the test's own polling, and the node's heartbeat and poll of the leases.
POLLING = r"pg_stat_statements|^SELECT \$1 FROM outbox LIMIT|AS polled FROM|^WITH withdrawn AS \(DELETE FROM verdicts|AS is_live"
# The rows of the member list that a tab shows.
SHOWN_MEMBERS = 100


def configure(cluster, setting):
    sql(cluster.database, f"ALTER SYSTEM SET {setting}")
    sql(cluster.database, "SELECT pg_reload_conf()")


def buffers_so_far(cluster):
    return Counter(json.loads(sql(cluster.database, """SELECT json_object_agg(query, buffers) FROM (
        SELECT query, sum(shared_blks_hit + shared_blks_read) AS buffers FROM pg_stat_statements GROUP BY 1) counted""")))


def buffers_of(cluster, action, ignored=()):
    """The buffers of each query that runs meanwhile."""
    before = buffers_so_far(cluster)
    action()
    pattern = "|".join([POLLING, RECOUNT, *ignored])
    return Counter({query: count for query, count in (buffers_so_far(cluster) - before).items() if not re.search(pattern, query)})


def wait_for_what_follows(cluster):
    """A ban's purge goes through the outbox. After it, a job hides what plugins have posted for the member."""
    settle(cluster, 300)
    wait_for("the plugins' job", lambda: not sql(cluster.database, "SELECT id AS polled FROM plugin_posts WHERE due <= now()"), 300, 0.25)


def cost_of(cluster, name, action):
    """With the work that follows the response. The indexer runs queries that a search uses too."""
    if name.startswith("search"):
        wait_for("the indexer to rest", lambda: not sql(cluster.database, "SELECT 1 FROM search_marks UNION SELECT 1 FROM search_queue"), 300, 0.5)
        return min((buffers_of(cluster, action) for _ in range(3)), key=Counter.total)
    return buffers_of(cluster, lambda: (action(), wait_for_what_follows(cluster)), ignored=["search_"])


def plans_so_far(cluster):
    return Counter(json.loads(sql(cluster.database, r"""SELECT json_object_agg(query, plans) FROM (
        SELECT query, sum(plans) AS plans FROM pg_stat_statements WHERE query ~ '(FROM|JOIN) messages\M' GROUP BY 1) counted""")))


def replanned(workshop):
    """The statements on messages that each of three rounds of reads has planned."""
    room, forum = (f"/channels/{workshop.channels[name]}" for name in ("general", "help"))
    search = f"{workshop.path}/messages/search?exact_total=false"
    # Not earlier, because it also counts the planner's buffers. A connection's first plan on messages reads the catalogue of each partition.
    configure(workshop.cluster, "pg_stat_statements.track_planning = on")
    counts = [plans_so_far(workshop.cluster)]
    for _ in range(3):
        for path in f"{room}/pins", f"{room}/messages/pins", f"{forum}/threads/search", f"{search}&pinned=true", f"{search}&content=plywod":
            workshop.moderator.get(path)
        workshop.owner.get(f"{workshop.path}/retention/preview?message_seconds=315360000")
        counts.append(plans_so_far(workshop.cluster))
    assert counts[-1].total() > 0
    return set.intersection(*(set(after - before) for before, after in itertools.pairwise(counts)))


def events_of_removals(workshop):
    """What a tab hears of a prune, and of a common role's deletion and return, by name."""
    general, role = workshop.channels["general"], workshop.roles["Verified"]
    tab = workshop.regular.connect(lazy_members=True, watch=[general])
    tab.send(14, {"guild_id": workshop.id, "channel_id": general, "range": [0, SHOWN_MEMBERS - 1]})
    tab.expect("MEMBER_LIST_UPDATE")
    removals = dict(workshop.removals())
    holders = f"SELECT count(*) FROM members WHERE guild_id = {workshop.id} AND {role} = ANY (roles)"
    removals["prune"]()
    for name, count in ("delete a common role", ["0"]), ("restore that role", workshop.column(holders)):
        removals[name]()
        wait_for("the role's holders", lambda: tab.keep_alive() or workshop.column(holders) == count, 120, 0.25)
    tab.expect("MESSAGE_CREATE", id=workshop.owner.send(general, "Done")["id"])
    return Counter(event["t"] for event in tab.passed)


def wait_for_plugins(workshop, posts):
    query = f"SELECT count(*) AS polled FROM messages WHERE channel_id = {workshop.channels['reception']}"
    wait_for("the plugins' posts", lambda: workshop.column(query) == [str(posts)], interval=0.25)


def wait_until_rested(workshop):
    """All jobs run when a node starts. An overloaded node puts the heavy ones off, so a quiet second does not show that they have run."""
    def have_run():
        times = re.findall(r'^flux_job_last_success_seconds\{.*name="partitions\..*\} (\S+)$', workshop.cluster.nodes[0].get("/metrics"), re.M)
        return times and all(map(float, times))

    wait_for("the jobs on partitions", have_run, 300, 0.5)
    wait_for("the jobs to rest", lambda: cost_of(workshop.cluster, "idle", lambda: time.sleep(1)).total() < SLACK / 2, 300)


def measure(flags):
    # A connection reads the catalogue of each partition once. Inside a function or a trigger, Postgres charges that to the statement.
    one_connection_each = ["--set", "database.lanes=1", "--set", "database.connections=1"]
    with large_demo(os.environ["FLUX"], "--tenth", *flags, options=one_connection_each) as cluster:
        # It would discard plans at moments of its own. The demo has gathered statistics.
        configure(cluster, "autovacuum = off")
        workshop = Workshop(cluster)
        wait_for_plugins(workshop, posts=2)
        wait_until_rested(workshop)
        costs = {}
        for name, action in workshop.everyday():
            # A plugin greets the new member.
            costs[name] = cost_of(cluster, name, (lambda: (action(), wait_for_plugins(workshop, posts=3))) if name == "join" else action)
        costs["recount badges"] = Counter({query: count for query, count in buffers_so_far(cluster).items() if re.search(RECOUNT, query)})
        # Its plugins had loaded the guild before the first action.
        workshop.unload()
        wait_until_rested(workshop)
        name, load = next(workshop.everyday())
        costs[name] = cost_of(cluster, name, load)
        assert not replanned(workshop)
        return costs, events_of_removals(workshop)


def test_no_everyday_action_grows_with_the_history():
    with ThreadPoolExecutor() as pool:
        (young, young_events), (old, old_events) = pool.map(measure, (["--young"], []))
    grown = []
    for name in young:
        before, after = young[name].total(), old[name].total()
        print(f"{before:7} {after:7}  {name}")
        if after > FACTOR * before + SLACK + ALLOWANCES.get(name, 0):
            grown.append(f"{name}: from {before} to {after} buffers, most of them in\n{old[name].most_common(1)[0][0]}")
    assert old["open a channel"].total() > 0 and old["recount badges"].total() > 0 and old["load the guild"].total() > SLACK
    assert not grown, "\n".join(grown)
    assert old_events["GUILD_ROLE_DELETE"] == old_events["GUILD_ROLE_CREATE"] == 1 and old_events["GUILD_MEMBERS_REFRESH"] > 0, old_events
    assert old_events.total() <= young_events.total() + 2 * SHOWN_MEMBERS, old_events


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
