"""Recent reads come from memory, and say what Postgres says."""
from harness.client import until

END = (1 << 63) - 1


def catch_up(who, channel, **cursor):
    return who.post("/channels/events", {"channels": [{"id": channel, "after_seq": 0, **cursor}]})["channels"][0]


def test_the_cache_follows_every_change(club):
    owner, member, channel = club.owner, club.member, club.channel
    messages = f"/channels/{channel}/messages"
    first = member.send(channel, "secret")["id"]
    reply = owner.post(messages, {"content": "reply", "message_reference": {"message_id": first}})["id"]
    poll = owner.post(messages, {"poll": {"question": {"text": "?"}, "answers": [{"poll_media": {"text": "yes"}}]}})["id"]
    for who, *request in [
        (member, "PUT", f"{messages}/{first}/reactions/👍/@me"),
        (owner, "PUT", f"{messages}/{first}/reactions/👍/@me"),
        (member, "PUT", f"{messages}/{reply}/reactions/❤/@me"),
        (member, "DELETE", f"{messages}/{first}/reactions/👍/@me"),
        (member, "PATCH", f"{messages}/{first}", {"content": "another secret"}),
        (owner, "PATCH", f"{messages}/{reply}", {"content": "edited"}),
        (owner, "PATCH", f"/guilds/{club.guild}/members/{member.id}", {"nick": "Nick"}),
        (member, "PUT", f"/channels/{channel}/polls/{poll}/answers/@me", {"answer_ids": [1]}),
        (owner, "PUT", f"/channels/{channel}/pins/{first}"),
        (owner, "DELETE", f"{messages}/{first}/reactions"),
        (member, "DELETE", f"{messages}/{first}"),
        (owner, "DELETE", f"/guilds/{club.guild}/members/{member.id}"),
        (owner, "PATCH", "/users/@me", {"global_name": "Renamed"}),
    ]:
        who.call(*request)
        # Without an epoch, and with a cursor, Postgres answers.
        if request[1] != "/users/@me":
            assert catch_up(owner, channel, epoch=0) == catch_up(owner, channel), request
        else:
            # The channel's node learns a new name a moment later.
            until(lambda: owner.get(f"{messages}?before={END}")[0]["author"]["global_name"] == "Renamed")
        for reader in {owner, who}:
            assert reader.get(messages) == reader.get(f"{messages}?before={END}"), request
    assert "error" in catch_up(member, channel, epoch=0) and member.refusal("GET", messages) == (403, 50001)
    assert "secret" not in str([catch_up(owner, channel, epoch=0), owner.get(messages)])


def test_a_client_that_is_far_behind_gets_the_newest_page(club):
    owner, channel = club.owner, club.channel
    last = [owner.send(channel, str(number)) for number in range(5)][-1]
    near, far = (catch_up(owner, channel, after_seq=last["seq"] - behind, epoch=last["epoch"], or_newest=2) for behind in (4, 5))
    assert len(near["events"]) == 4 and "messages" not in near
    assert (far["events"], far["last_seq"], far["messages"]) == ([], last["seq"], owner.get(f"/channels/{channel}/messages?limit=2"))
    for bad in 0, 101, "many":
        assert owner.refusal("POST", "/channels/events", {"channels": [{"id": channel, "after_seq": 0, "or_newest": bad}]}) == (400, 50035)
