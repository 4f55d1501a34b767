"""Changes of one message that arrive together."""
from concurrent.futures import ThreadPoolExecutor

from harness.client import Client

SUPPRESS_EMBEDS = 4


def test_no_change_overwrites_another(club):
    # The change of a reply waits for the message that it quotes, so the others can overtake it.
    quoted = {"message_id": club.owner.send(club.channel, "question")["id"]}
    for _ in range(10):
        reply = club.member.send(club.channel, "before", message_reference=quoted)["id"]
        path, events = f"/channels/{club.channel}/messages/{reply}", club.owner.connect()
        changes = [(club.member, "PATCH", path, {"content": "after"}), (club.owner, "PATCH", path, {"flags": SUPPRESS_EMBEDS}),
                   (club.owner, "PUT", f"/channels/{club.channel}/pins/{reply}", None)]
        with ThreadPoolExecutor(len(changes)) as pool:
            list(pool.map(lambda change: Client.call(*change), changes))
        told = [events.expect("MESSAGE_UPDATE", id=reply) for _ in changes][-1]
        for message in told, club.owner.get(path):
            assert (message["content"], message["flags"], message["pinned"]) == ("after", SUPPRESS_EMBEDS, True)
