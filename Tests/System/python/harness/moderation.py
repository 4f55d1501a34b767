"""Filter rules and the audit log."""

BLOCKED = (400, 200000)


def rule(actions=({"type": 1},), trigger=1, **metadata):
    return {"name": "Manners", "event_type": 1, "trigger_type": trigger, "enabled": True, "actions": actions, "trigger_metadata": metadata}


def refused(person, channel, text, **more):
    return person.refusal("POST", f"/channels/{channel}/messages", {"content": text, **more})


def log(club, **query):
    return club.owner.get(f"/guilds/{club.guild}/audit-logs", params=query)["audit_log_entries"]


def listening_bot(club):
    gateway = club.owner.make_bot(club.guild).connect()
    gateway.expect("GUILD_CREATE")
    return gateway
