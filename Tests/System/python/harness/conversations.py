"""Friends, DMs, message requests and groups."""
from harness.client import until


def befriend(one, *others):
    for other in others:
        one.put(f"/users/@me/relationships/{other.id}", {})
        other.put(f"/users/@me/relationships/{one.id}", {})
        for a, b in (one, other), (other, one):
            until(lambda a=a, b=b: any(side["id"] == b.id and side["type"] == 1 for side in a.get("/users/@me/relationships")))


def begin(owner, *others):
    befriend(owner, *others)
    group = owner.post("/users/@me/channels", {"recipients": [other.id for other in others]})["id"]
    return group, f"/channels/{group}"


def direct(one, other):
    return one.post("/users/@me/channels", {"recipient_id": other.id})["id"]


def write(sender, recipient):
    """The channel as the sender sees it, after a first message."""
    channel = sender.post("/users/@me/channels", {"recipient_id": recipient.id})
    return {**channel, "first": sender.send(channel["id"], "Hello")["id"]}


def requests(person):
    return [one["id"] for one in person.get("/users/@me/channels") if one.get("is_message_request")]
