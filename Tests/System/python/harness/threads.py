"""Starting and listing threads."""


def start(person, channel, kind=11, **more):
    return person.post(f"/channels/{channel}/threads", {"name": "plans", "type": kind, **more})["id"]


def overwrite(club, allow=0, deny=0):
    club.owner.put(f"/channels/{club.channel}/permissions/{club.member.id}", {"type": 1, "allow": str(allow), "deny": str(deny)})


def listen(person, guild):
    """A session, and the ids of the threads that it begins with."""
    gateway = person.connect()
    shown = next((one for one in gateway.ready["guilds"] if "threads" in one), None) or gateway.expect("GUILD_CREATE", id=guild)
    return gateway, ids(shown)


def ids(listing):
    return [thread["id"] for thread in listing["threads"]]
