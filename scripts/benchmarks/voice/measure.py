"""The cost and the delay of forwarding speech."""
import asyncio
import gc
import time

from benchmarks.results import Figures
from benchmarks.setup import Setup
from benchmarks.voice.room import Room, filled_room
from nodes import processor_seconds

FRAMES_A_SECOND = 50


async def talk(room: Room, copies: int, seconds: int) -> dict[str, float]:
    """Lets the speakers talk, evenly apart."""
    heard = []
    steps = FRAMES_A_SECOND * len(room.speakers)
    before, start = processor_seconds([room.process]), time.monotonic()
    for step in range(seconds * steps):
        room.speakers[step % len(room.speakers)].speak()
        await asyncio.sleep(start + (step + 0.5) / steps - time.monotonic())
        # Each socket is emptied five times a second, before its buffer is full.
        for peer in room.listeners[step % (steps // 5)::steps // 5]:
            heard.append((peer, list(peer.arrivals())))
        await asyncio.sleep(start + (step + 1) / steps - time.monotonic())
    share = (processor_seconds([room.process]) - before) / (time.monotonic() - start)
    await asyncio.sleep(0.2)
    heard += [(peer, list(peer.arrivals())) for peer in room.listeners]
    delays = sorted(peer.delay(*arrival) for peer, arrivals in heard for arrival in arrivals)
    return {"cores": share, "p99 of the delay, ms": delays[len(delays) * 99 // 100], "lost packets": seconds * steps * copies - len(delays)}


async def measure(setup: Setup, people: int, is_stage: bool, seconds: int) -> list[dict[str, float]]:
    async with filled_room(setup.flux, people, is_stage) as room:
        await asyncio.sleep(2)
        return [await talk(room, people - 1, setup.seconds(seconds)) for _ in range(setup.runs)]


def voice(setup: Setup) -> list[Figures]:
    """Voice

    The clients use WebRTC, and the runs follow each other in one call. The delay is from the speaker's socket to a listener's.
    One thread sends all copies of a packet in turn. Postgres is not counted here.
    """
    # A collection between a frame's time and its sending would count as the server's delay.
    gc.disable()
    try:
        talks, stages = asyncio.run(measure(setup, 10, False, 8)), asyncio.run(measure(setup, setup.size(1000) + 1, True, 8))
    finally:
        gc.enable()
    return [{"ten people talk at once": one, "one speaks to 1,000": other} for one, other in zip(talks, stages)]
