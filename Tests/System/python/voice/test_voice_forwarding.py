"""Whose media the node forwards, and what it tells the others about them."""
import asyncio
import time
from contextlib import ExitStack

import pytest
from harness.caller import talk
from harness.udp_bot import SILENCE, UDPBot
from harness.voice import Talker, VoiceSocket, overwrite, room

PRIORITY_SPEAKER, CONNECT, USE_VAD = 1 << 8, 1 << 20, 1 << 25


def next_sound(bot):
    while (frame := bot.receive()[1]) == SILENCE:
        pass
    return frame


async def told(caller, op, **fields):
    return (await asyncio.to_thread(caller.voice.expect, op, **fields))["d"]


def pair(club, channel):
    return (club.owner, club.guild, channel, club.member.id), (club.member, club.guild, channel, club.owner.id)


def test_a_bot_without_use_vad_is_heard_whole_and_once_however_it_numbers_its_songs(club):
    channel = room(club, permission_overwrites=[{"id": club.guild, "type": 0, "allow": "0", "deny": str(USE_VAD)}])
    with UDPBot(club.owner.make_bot(club.guild, 0), club.guild, channel) as player, UDPBot(club.member, club.guild, channel) as ear:
        for song, first in enumerate([0, 0, 40_000, 0, 20_000, 65_530, 0]):
            order = [0, 0, 1, 2, 2, 6, 3, 4, 5, 5, 7, 8, 9]
            for index in order:
                player.sent = first + index
                player.send(b"song %d, %d" % (song, index))
            assert [next_sound(ear) for _ in range(10)] == [b"song %d, %d" % (song, index) for index in dict.fromkeys(order)]


def test_a_bots_timestamps_never_go_back_or_leap(club):
    channel = room(club)
    with UDPBot(club.owner, club.guild, channel) as player, UDPBot(club.member, club.guild, channel) as ear:
        times = []
        for timestamp in 96_000, 96_960, 0, 960, 1 << 30, 0:
            player.send(b"a word", timestamp)
            next_sound(ear)
            times.append(ear.heard_timestamp)
        assert times == sorted(set(times)) and times[-1] < 1 << 30


def test_silent_microphones_keep_nobody_out(club):
    channel = room(club)
    with ExitStack() as stack:
        ear, *crowd = [stack.enter_context(UDPBot(club.owner.make_bot(club.guild, 0), club.guild, channel)) for _ in range(14)]
        for one in crowd:
            one.send(SILENCE)
        for one in crowd[:0:-1]:
            one.send(b"a word")
            assert next_sound(ear) == b"a word"


def test_a_moderators_mute_silences_a_stream_and_ones_own_does_not(club):
    async def scene(owner, member):
        member.talker.wish(channel, self_stream=True, self_mute=True)
        member.tracks[0]["source"] = owner.tracks[2]["source"] = "screen_sound"
        for one in owner, member:
            await one.connect()
        await owner.hears()
        club.owner.patch(f"/guilds/{club.guild}/members/{club.member.id}", {"mute": True})
        await owner.hears_nothing()
        club.owner.patch(f"/guilds/{club.guild}/members/{club.member.id}", {"mute": False})
        await owner.hears()

    channel = room(club)
    talk(scene, *pair(club, channel))


def test_marks_priority_and_demand_follow_the_room(club):
    async def scene(owner, member):
        await owner.connect()
        assert [one["d"]["connection"] for one in owner.voice.passed if one["op"] == 101] == ["connecting"] * 2
        assert await told(owner, 104) == {"source": "camera", "height": 0}
        member.voice.send(5, {"speaking": 5})
        await member.connect()
        member.voice.send(100, {"heights": {"3": 270}})
        await told(member, 101, user_id=club.member.id, connection="connected")
        await told(owner, 104, height=270)
        for allow, flags in (PRIORITY_SPEAKER, 5), (0, 0), (PRIORITY_SPEAKER, 5):
            overwrite(club, channel, allow=allow)
            assert (await told(owner, 5, user_id=club.member.id))["speaking"] == flags
        member.talker.wish(None)
        assert (await told(owner, 5))["speaking"] == 0

    channel = room(club)
    talk(scene, *pair(club, channel))


@pytest.mark.long
def test_a_browser_that_falls_silent_is_lost(club):
    async def scene(owner, member):
        for one in owner, member:
            await one.connect()
        await owner.hears()
        await member.peer.close()
        await told(owner, 101, user_id=club.member.id, connection="lost", quality="bad")

    talk(scene, *pair(club, room(club)))


@pytest.mark.long
def test_only_idle_people_are_moved_to_the_afk_channel(club, person):
    channel, afk, stage = room(club), room(club), room(club, type=13)
    club.owner.patch(f"/guilds/{club.guild}", {"afk_channel_id": afk, "afk_timeout": 60})
    overwrite(club, afk, deny=CONNECT)
    speaker, typist, streamer, listener, idler = people = [person() for _ in range(5)]
    for one in people:
        club.owner.invite(one, channel)
    bot = club.owner.make_bot(club.guild, 0)
    talkers = {one: Talker(one, club.guild) for one in (club.member, bot, typist, streamer, listener)}
    invitations = {one: talker.join(stage if one is listener else channel, self_stream=one is streamer) for one, talker in talkers.items()}
    typing = VoiceSocket(invitations[typist]).admitted()

    def place(one):
        return club.owner.get(f"/guilds/{club.guild}/voice-states/{one.id}")["channel_id"]

    with UDPBot(speaker, club.guild, channel) as speaking, UDPBot(idler, club.guild, channel) as idling:
        for _ in range(120):
            if place(idler) != channel:
                break
            speaking.send(b"a word")
            idling.send(SILENCE)
            typing.send(105, {})
            for talker in *talkers.values(), speaking.talker, idling.talker:
                talker.send(1, None)
            for socket in typing, speaking.voice:
                socket.send(3, {"t": 1})
            time.sleep(1)
        idling.talker.sees(idler, afk, suppress=True)
        assert [place(one) for one in (speaker, *talkers)] == [channel] * 5 + [stage]
