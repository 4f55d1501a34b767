"""A stream's preview and its viewers."""
import asyncio

from harness.caller import talk
from harness.client import Client
from harness.conversations import befriend
from harness.permissions import CONNECT
from harness.pictures import PICTURE, grey_jpeg
from harness.voice import Talker, overwrite, room

PREVIEW, NONE = {"image": grey_jpeg(640, 360)}, {"image": None}


def test_a_preview_is_for_those_who_may_join_and_ends_with_the_stream(club):
    lounge, booth, owner = room(club), room(club), Talker(club.owner, club.guild)
    own, shown = f"/channels/{lounge}/stream-preview", f"/channels/{lounge}/stream-previews/{owner.id}"

    def wish(channel, self_stream):
        owner.wish(channel, self_stream=self_stream)
        owner.sees(owner, channel, self_stream=self_stream)

    for ending in (lounge, False), (booth, True), (None, False):
        wish(lounge, True)
        assert club.member.get(shown) == NONE
        club.owner.put(own, PREVIEW)
        assert club.member.get(shown) == PREVIEW
        wish(*ending)
        assert club.member.get(shown) == club.member.get(shown.replace(lounge, booth)) == NONE
        assert club.owner.refusal("PUT", own, PREVIEW) == (400, 40032)

    wish(lounge, True)
    club.owner.put(own, PREVIEW)
    for image in 7, "", "/a.jpg", f"data:image/jpeg;base64,{PICTURE}", grey_jpeg(641), grey_jpeg().rstrip("=") + "A" * 65_536:
        assert club.owner.refusal("PUT", own, {"image": image}) == (400, 50035)
    overwrite(club, lounge, deny=CONNECT)
    assert club.member.refusal("GET", shown) == (403, 50013)
    assert club.member.get(shown.replace(lounge, booth)) == NONE
    assert club.owner.get(shown) == PREVIEW
    club.owner.put(own, NONE)
    assert club.owner.get(shown) == NONE


def test_a_preview_in_a_call(club):
    befriend(club.owner, club.member)
    direct = club.owner.post("/users/@me/channels", {"recipient_id": club.member.id})["id"]
    Talker(club.owner).join(direct, self_stream=True)
    club.owner.put(f"/channels/{direct}/stream-preview", PREVIEW)
    shown = f"/channels/{direct}/stream-previews/{club.owner.id}"
    assert club.member.get(shown) == PREVIEW
    assert Client(club.owner.url).register().refusal("GET", shown)[0] in (403, 404)


def test_the_streamer_and_the_viewers_learn_who_watches(club):
    async def viewers(caller):
        return (await asyncio.to_thread(caller.voice.expect, 106))["d"]

    async def scene(owner, member):
        nobody = {"user_id": club.owner.id, "count": 0, "viewer_ids": []}
        owner.tracks[1]["source"] = member.tracks[3]["source"] = "screen"
        await owner.connect()
        assert await viewers(owner) == nobody
        await member.connect()
        for one in owner, member:
            assert await viewers(one) == nobody | {"count": 1, "viewer_ids": [club.member.id]}
        club.owner.patch(f"/guilds/{club.guild}/members/{club.member.id}", {"channel_id": None})
        assert await viewers(owner) == nobody

    channel = room(club)
    talk(scene, (club.owner, club.guild, channel, club.member.id), (club.member, club.guild, channel, club.owner.id))
