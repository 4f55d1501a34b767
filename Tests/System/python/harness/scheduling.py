"""Scheduled messages, and making their time come."""
from harness.client import until
from harness.machine import sql
from harness.times import later

SCHEDULED, SAVED, REMINDERS = "/users/@me/scheduled-messages", "/users/@me/saved-messages", "/users/@me/reminders"


def schedule(who, channel, text, at=None, **more):
    return who.post(SCHEDULED, {"channel_id": channel, "content": text, "scheduled_timestamp": at or later(), **more})


def path(scheduled):
    return f"{SCHEDULED}/{scheduled['scheduled_message_id']}"


def let_time_come(cluster, *people):
    users = ", ".join(one.id for one in people)
    sql(cluster.database, f"""UPDATE scheduled_messages SET send_at = now(), due = now() WHERE user_id IN ({users}) AND due IS NOT NULL;
                              UPDATE pending_reminders SET due_at = now(), due = now() WHERE user_id IN ({users})""")


def settled(cluster, *people):
    """Waits until nothing of these people is left to fire."""
    users = ", ".join(one.id for one in people)
    until(lambda: sql(cluster.database, f"""SELECT 1 FROM scheduled_messages WHERE user_id IN ({users}) AND due IS NOT NULL UNION
                                            SELECT 1 FROM pending_reminders WHERE user_id IN ({users})""") == "")


def history(who, channel):
    """Oldest first."""
    found = []
    while page := who.get(f"/channels/{channel}/messages", params={"limit": 100, **({"before": found[-1]["id"]} if found else {})}):
        found += page
    return [one for one in reversed(found) if one["type"] in (0, 19)]


def texts(who, channel):
    return [one["content"] for one in history(who, channel)]
