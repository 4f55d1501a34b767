"""A line with the delay and the rate of a poor mobile network."""

import asyncio
import time
from contextlib import suppress

from .line import Line

PACKET = 1400


class SlowLine(Line):
    """It is fast until `round_trip` (seconds) and `rate` (bytes a second each way, for all connections together) are set."""

    def __init__(self, target: int):
        super().__init__(target)
        self.round_trip, self.rate = 0.0, float("inf")
        # The round trips before a new connection carries anything.
        self.handshakes = 1
        self.received = 0
        self._free_at = {True: 0.0, False: 0.0}

    async def _greet(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> bytes:
        await asyncio.sleep(self.handshakes * self.round_trip)
        return await super()._greet(reader, writer)

    async def _carry(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter, is_up: bool = False) -> None:
        packets: asyncio.Queue[tuple[float, bytes]] = asyncio.Queue()
        arrived = asyncio.StreamReader()

        async def send() -> None:
            with suppress(OSError):
                while data := await reader.read(PACKET):
                    self._free_at[is_up] = max(self._free_at[is_up], time.monotonic()) + len(data) / self.rate
                    packets.put_nowait((self._free_at[is_up] + self.round_trip / 2, data))
            packets.put_nowait((0, b""))

        async def deliver() -> None:
            while True:
                due, data = await packets.get()
                if not data:
                    return arrived.feed_eof()
                await asyncio.sleep(due - time.monotonic())
                self.received += 0 if is_up else len(data)
                arrived.feed_data(data)

        await asyncio.gather(send(), deliver(), super()._carry(arrived, writer, is_up))
