"""Compares the open clients with new ones."""
import json
import time

from driver.bot import Bot
from driver.rest import HANG
from driver.tabs import Tab
from harness.homes import counts_of
from nodes import wait_for


def differences(old, new, path=""):
    """Lines that name each value that differs. A missing key, null and an empty collection are the same."""
    if old == new or all(one in (None, [], {}) for one in (old, new)):
        return []
    if isinstance(old, dict) and isinstance(new, dict):
        return [line for key in sorted({*old, *new}) for line in differences(old.get(key), new.get(key), f"{path}.{key}")]
    if isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        # The order of overwrites has no meaning. A guild appends new ones, and loads them by id.
        if path.endswith("_overwrites"):
            old, new = (sorted(rows, key=lambda row: row["id"]) for rows in (old, new))
        return [line for index, pair in enumerate(zip(old, new)) for line in differences(*pair, f"{path}.{index}")]
    return [f"{path}: {json.dumps(old)[:300]}, but new {json.dumps(new)[:300]}"]


def between(old, new):
    if not (old["isSettled"] and new["isSettled"]):
        return [f": connected and loaded: {old['isSettled']}, new {new['isSettled']}"]
    histories = [one.get("history") or {} for one in (old, new)]
    # Two tabs that fail alike would be equal.
    if error := histories[1].get("error"):
        return [f".history.{histories[1]['channel']}: a new tab cannot load it: {error}"]
    # They may have loaded different numbers of older messages.
    first = max((int(one["messages"][0]["id"]) for one in histories if one.get("hasOlder") and one["messages"]), default=0)
    old, new = ({**view, "history": {**one, "hasOlder": None, "messages": {
        message["id"]: message for message in one.get("messages", []) if int(message["id"]) >= first}}}
        for view, one in zip((old, new), histories))
    return differences(old, new)


def at_home(node, person, rail):
    """The person's home server must be told what a new tab shows in its rail."""
    if not person.home_token:
        return []
    try:
        counts, = counts_of(node.url, person.home_token)
    except AssertionError as refusal:
        return [f".home: {refusal}"]
    # A first second factor ends the token.
    if counts == "refused" or counts == "unknown" and person.has_tried_factor:
        return []
    if isinstance(counts, str):
        return [f".home: {counts}"]
    guilds = {one["id"]: {"unread": one["unread"], "mentions": one["mentions"]} for one in counts["guilds"]}
    return differences({"guilds": guilds, "direct": counts["direct_mentions"]}, rail, ".home")


def compare_once(world, host, users, turn, pause):
    """The differences of each user's client. New clients take the nodes in turn."""
    people = [one for one in users if one is not world.bot]
    bot = Bot.open(world, turn) if world.bot in users else None
    places = host.run([[one.tab.id, "ask", "place"] for one in people])
    tabs = [Tab(host, one, world.serving[(turn + index) % len(world.serving)], is_plain=True) for index, one in enumerate(people)]
    host.run([[tab.id, "ask", "visit", place] for tab, place in zip(tabs, places)])
    # Calls follow READY as events.
    time.sleep(pause / 4)
    new = host.run([[tab.id, "ask", "view"] for tab in tabs])
    old = host.run([[one.tab.id, "ask", "view"] for one in people])
    host.run([[tab.id, "close"] for tab in tabs])
    found = {one: between(*map(json.loads, views)) for one, *views in zip(people, old, new)}
    for person, view in zip(people, new):
        found[person] += at_home(world.serving[turn % len(world.serving)], person, json.loads(view)["rail"])
    if bot:
        wait_for("a new bot", bot.is_settled, HANG)
        found[world.bot] = between(world.cache.view(), bot.view())
        bot.stop()
    return {one: lines for one, lines in found.items() if lines}


def lasting(attempt, subjects, timeout):
    """Nothing says that a cluster is quiet, so `attempt` is repeated for the subjects that differ. Returns what outlasts the timeout.

    Only the pauses count against it, so a slow machine gets as many attempts as a fast one.
    """
    pause = 0
    while (subjects := attempt(list(subjects), pause)) and timeout > 0:
        pause = min(2 * pause or 0.2, 4)
        timeout -= pause
        time.sleep(pause)
    return subjects
