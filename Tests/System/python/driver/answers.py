"""The answers of all GET routes, which must be the same once the actors were loaded again."""
import time

from driver.compare import differences
from driver.rest import HANG
from driver.world import Draw, Nothing
from entries import Read
from entries.table import ENTRIES
from harness.machine import sql
from nodes import wait_for

SAMPLES = 2
IGNORED = {
    # It counts a channel's owners.
    "epoch",
}


def questions(world, random):
    """Pairs of a person and a path."""
    found = []
    for path, read in ((name[4:], entry.driver) for name, entry in ENTRIES.items() if isinstance(entry.driver, Read)):
        things = world.all(read.on)
        if not read.every and not path.startswith("/users/@me"):
            things = random.sample(things, min(len(things), 1 if read.on == "person" else SAMPLES))
        for thing in things:
            try:
                draw = Draw(world, random, thing | read.values)
                who = draw.administrator if path.startswith("/admin") else thing.get("person") or draw.owner
                found.append((who, draw.fill(path) + read.query))
            except Nothing:
                pass
    return list(dict.fromkeys(found))


def wait_for_jobs(cluster):
    """Work that follows an operation in the background still changes answers."""
    pending = """SELECT FROM outbox UNION SELECT FROM imported_authors WHERE is_moving
        UNION SELECT FROM channels WHERE deleted_at IS NOT NULL AND NOT is_kept UNION SELECT FROM guilds WHERE deleted_at IS NOT NULL"""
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
