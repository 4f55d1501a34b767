"""The measurements of scripts/bench-voice. They count the whole server process, and the delay from a speaker's socket to each listener's."""
import argparse
import asyncio
import gc
import statistics
import time

from benchmarks.voice.floor import floor_delays
from nodes import Cluster, processor_seconds
from benchmarks.voice.voice_servers import Room, flux, janus

FRAMES_A_SECOND = 50


def percentiles(delays: list[float]) -> str:
    return f"p50 {delays[len(delays) // 2]:.2f} ms, p99 {delays[len(delays) * 99 // 100]:.2f} ms"


async def measure(name: str, room: Room, copies: int, seconds: int) -> float:
    """Lets the speakers talk, evenly apart. Prints the figures, and returns the share of a core that the server took."""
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
    print(f"{name}: {share:.1%} of a core, {len(delays)} of {seconds * steps * copies} packets, {percentiles(delays)}", flush=True)
    return share


async def talk(people: int, seconds: int) -> None:
    async with flux(people, is_stage=False) as ours, janus(people) as theirs:
        ratios = [await measure("Flux", ours, people - 1, seconds) / await measure("Janus", theirs, people - 1, seconds) for _ in range(3)]
    print(f"Flux takes {statistics.median(ratios):.2f} times the processor of Janus")


async def stage(listeners: int, seconds: int) -> None:
    async with flux(listeners + 1, is_stage=True) as room:
        await asyncio.sleep(2)
        await measure("Flux", room, listeners, seconds)
    print(f"the kernel alone: {percentiles(floor_delays(listeners, seconds * FRAMES_A_SECOND))}")


if __name__ == "__main__":
    parser = argparse.ArgumentParser("scripts/bench-voice")
    parser.add_argument("load", choices=["talk", "stage"])
    parser.add_argument("--people", type=int, help="10 who talk, or 1,000 who listen")
    parser.add_argument("--seconds", type=int, default=10)
    options = parser.parse_args()
    Cluster.place = "/dev/shm"
    # A collection between a frame's time and its sending would count as the server's delay.
    gc.disable()
    asyncio.run(talk(options.people or 10, options.seconds) if options.load == "talk" else stage(options.people or 1000, options.seconds))
