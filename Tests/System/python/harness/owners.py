"""People and guilds whose actors a chosen node owns."""
from harness.client import Client, until
from harness.machine import sql


def slot(id):
    mixed = int(id)
    for shift, factor in (30, 0xBF58476D1CE4E5B9), (27, 0x94D049BB133111EB):
        mixed = (mixed ^ mixed >> shift) * factor % 2**64
    return (mixed ^ mixed >> 31) % 1024


def owns(node, id):
    return sql(node.cluster.database, f"SELECT name FROM leases JOIN nodes ON id = node WHERE slot = {slot(id)}") == node.name


def person_on(node):
    """Somebody whose actor this node owns. Their requests go to the first node."""
    return until(lambda: owns(node, (one := Client(node.cluster.nodes[0].url).register()).id) and one)


def guild_on(node, owner):
    """Deletes the guilds that land elsewhere, because a session begins anew if one of them is unloaded while its node is cut off."""
    def found():
        id = owner.post("/guilds", {"name": "Club"})["id"]
        return id if owns(node, id) else owner.delete(f"/guilds/{id}")

    guild = until(found)
    return guild, owner.post(f"/guilds/{guild}/channels", {"name": "talk"})["id"]
