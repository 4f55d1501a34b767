"""The answers of all GET routes, which must be the same once the actors were loaded again."""
import re
import time

from compare import differences
from exempt import UNSTABLE, matches
from harness.machine import sql
from nodes import wait_for
from rest import HANG
from world import CHANNELS, Draw, Nothing

SAMPLES = 2
# The routes that are asked for every channel or person, and not for a sample.
WHOLE = {"/channels/{channel}", "/channels/{channel}/messages"}
QUERIES = {"members": "?limit=100", "search": "?query=p&content=hello", "events": "?after_seq=0", "similar": "?name=n",
           "authors": "?query=p"}
# The kinds of things that a route is about, where the last parameter's name does not say it.
KINDS = {"/invites/{code}": "invite", "/guilds/templates/": "template", "/polls/": "poll", "/thread-members": "thread post",
         "/threads/s": "forum", "/threads/": "text forum", "/receipts": "dm group", "/stage-instances": "live", "/reactions/": "reaction",
         "/bans/": "ban", "{token}/messages": "hooked"}
IGNORED = {
    # It counts a channel's owners.
    "epoch",
}


def questions(world, routes, random):
    """Pairs of a person and a path."""
    found = []
    for path in (route[4:] for route in routes if route.startswith("GET ") and not matches(route, UNSTABLE)):
        names = [name for name in re.findall(r"{(\w+)}", path) if name not in ("user", "token")]
        kinds = next((kinds for part, kinds in KINDS.items() if part in path), names[-1].replace("channel", CHANNELS) if names else "person")
        things = world.all(kinds)
        if path not in WHOLE and not path.startswith("/users/@me"):
            things = random.sample(things, min(len(things), SAMPLES if names else 1))
        for thing in things:
            try:
                draw = Draw(world, random, thing)
                who = draw.administrator if path.startswith("/admin") else thing.get("person") or draw.owner
                found.append((who, draw.fill(path) + QUERIES.get(path.rpartition("/")[2], "")))
            except Nothing:
                pass
    return list(dict.fromkeys(found))


def wait_for_jobs(cluster):
    """Work that follows an operation in the background still changes answers."""
    pending = """SELECT FROM outbox UNION SELECT FROM imported_authors WHERE is_moving
        UNION SELECT FROM channels WHERE deleted_at IS NOT NULL UNION SELECT FROM guilds WHERE deleted_at IS NOT NULL"""
    wait_for("the background jobs", lambda: sql(cluster.database, f"SELECT EXISTS ({pending})") == "f" or time.sleep(1), HANG)


def wait_for_empty_calls(world, questions):
    """A voice state outlives a session that was lost with its node by some seconds, so that its client can return."""
    states = [one for one in questions if "/voice-states/" in one[1]]
    wait_for("the end of the voice states", lambda: all(one["status"] != 200 for one in ask(world, states).values()) or time.sleep(1), HANG)
    # No route shows the states of a DM. Its call has a row until the call's message has got its end.
    calls = "SELECT FROM voice_states WHERE user_id = host_id"
    wait_for("the end of the calls", lambda: sql(world.cluster.database, f"SELECT EXISTS ({calls})") == "f" or time.sleep(1), HANG)


def ask(world, questions):
    def one(question):
        who, path = question
        answer = who.at(world.serving[len(path) % len(world.serving)], retries=True).request("GET", path)
        is_json = "json" in answer.headers.get("Content-Type", "")
        body = answer.json(object_hook=lambda row: {key: row[key] for key in row.keys() - IGNORED}) if is_json else answer.text
        return {"status": answer.status_code, "body": body}

    return dict(zip(questions, world.threads.map(one, questions)))


def changed(world, before, questions):
    return {one: lines for one, answer in ask(world, questions).items() if (lines := differences(before[one], answer, f" GET {one[1]} "))}
