"""The status of a voice channel."""
import pytest
from harness.client import Client
from harness.database import sql
from harness.permissions import VIEW, VIEW_AUDIT_LOG
from harness.voice import Talker, hosted_on, new_room, overwrite, room, talkers

UPDATE = "VOICE_CHANNEL_STATUS_UPDATE"
MANAGE_CHANNELS = 1 << 4


def statuses(client):
    """What a new session learns."""
    return {one["id"]: one["status"] for guild in client.connect().ready["guilds"] for one in guild["voice_statuses"]}


def test_a_status_from_setting_to_clearing(cluster, club):
    lounge, (owner, member) = room(club), talkers(club)
    path = f"/channels/{lounge}/voice-status"

    def log(reader, action):
        return reader.get(f"/guilds/{club.guild}/audit-logs?action_type={action}")["audit_log_entries"]

    assert club.member.refusal("PUT", path, {"status": "Chess"}) == (403, 50013)
    member.join(lounge)
    club.member.put(path, {"status": "Chess"})
    assert owner.expect(UPDATE) == member.expect(UPDATE) == {"id": lounge, "guild_id": club.guild, "status": "Chess"}
    assert statuses(club.owner) == {lounge: "Chess"}
    owner.send(43, {"guild_id": club.guild, "fields": ["status"]})
    assert {"id": lounge, "status": "Chess"} in owner.expect("CHANNEL_INFO")["channels"]
    member.wish(None)
    assert owner.expect(UPDATE)["status"] is member.expect(UPDATE)["status"] is None
    assert statuses(club.owner) == {} and log(club.owner, 193) == []

    club.owner.patch(f"/guilds/{club.guild}/roles/{club.guild}", {"permissions": str(VIEW | VIEW_AUDIT_LOG)})
    overwrite(club, lounge, deny=VIEW)
    club.owner.put(path, {"status": "Secret"})
    assert log(club.owner, 192)[0]["options"] == {"channel_id": lounge, "status": "Secret"}
    assert len(log(club.member, 192)) == 2 and "Secret" not in str(log(club.member, 192))
    assert statuses(club.member) == {}
    overwrite(club, lounge)
    member.expect("CHANNEL_CREATE", id=lounge, permission_overwrites=club.owner.get(f"/channels/{lounge}")["permission_overwrites"])
    assert not member.got(UPDATE) and member.expect(UPDATE)["status"] == "Secret"

    club.owner.put(path, {"status": None})
    assert [entry["target_id"] for entry in log(club.owner, 193)] == [lounge]
    club.owner.put(path, {"status": "Last"})
    club.owner.delete(f"/channels/{lounge}")
    assert sql(cluster, f"SELECT count(*) FROM voice_statuses WHERE channel_id = {lounge}") == "0"


def test_a_status_is_moderated_like_a_message(club):
    lounge, (_, member) = room(club), talkers(club)
    path = f"/channels/{lounge}/voice-status"
    member.join(lounge)
    club.owner.post(f"/guilds/{club.guild}/auto-moderation/rules", {
        "name": "Games", "event_type": 1, "trigger_type": 1, "trigger_metadata": {"keyword_filter": ["dice"]},
        "actions": [{"type": 1}], "enabled": True})
    assert club.member.refusal("PUT", path, {"status": "dice tonight"}) == (400, 200001)
    club.member.put(path, {"status": "Chess"})

    # The level also ends their call, so they need the permission to set one from outside.
    overwrite(club, lounge, allow=MANAGE_CHANNELS)
    club.owner.patch(f"/guilds/{club.guild}", {"verification_level": 3})
    refusal = club.member.refusal("POST", f"/channels/{club.channel}/messages", {"content": "Go"})
    assert club.member.refusal("PUT", path, {"status": "Go"}) == refusal


@pytest.mark.long
def test_a_status_outlives_its_owner(own_cluster):
    first, _, last = own_cluster(3).nodes
    ada = Client(first.url).register()
    adas = Talker(ada)
    lounge = hosted_on(last, adas, lambda: new_room(ada))
    empty = ada.post(f"/guilds/{adas.guild}/channels", {"name": "empty", "type": 2})["id"]
    for channel in lounge, empty:
        ada.put(f"/channels/{channel}/voice-status", {"status": "Chess"})
    last.process.kill()
    adas.invitation(lounge)
    assert statuses(ada) == {lounge: "Chess", empty: "Chess"}
    adas.wish(None)
    adas.expect(UPDATE, id=lounge, status=None)
    assert statuses(ada) == {empty: "Chess"}
