"""The line between a browser and the server, which a test can cut, stall, and lead to another node."""

import asyncio
import threading


class Line:
    """
    A SOCKS proxy (RFC 1928) on a port of its own. Whatever address the browser asks for, it reaches the node: so a server has any name that a
    test wants, and nothing else is reached. All of it runs on a thread of its own.
    """

    _loop: asyncio.AbstractEventLoop | None = None

    def __init__(self, target: int):
        self.target = target
        # The port for connections that ask for this machine's address, as media over TCP do. Without it they go to `target`, and fail.
        self.media: int | None = None
        # The bytes that the browser has sent, and after how many of them all connections are reset each time.
        self.sent = self.reset_every = 0
        self._open = True
        self._flowing = asyncio.Event()
        self._writers: set[asyncio.StreamWriter] = set()
        self._forgotten: set[asyncio.StreamWriter] = set()
        if Line._loop is None:
            Line._loop = asyncio.new_event_loop()
            threading.Thread(target=Line._loop.run_forever, daemon=True).start()
        self.port = self._do(self._listen())

    def _do(self, work):
        return asyncio.run_coroutine_threadsafe(work, Line._loop).result(10)

    async def _listen(self) -> int:
        self._flowing.set()
        self._server = await asyncio.start_server(self._connected, "127.0.0.1", 0)
        return self._server.sockets[0].getsockname()[1]

    async def _connected(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        if not self._open:
            writer.transport.abort()
            return
        try:
            is_media = await self._greet(reader, writer) in (b"127.0.0.1", b"10.77.0.1")
            far_reader, far_writer = await asyncio.open_connection("127.0.0.1", is_media and self.media or self.target)
        except (OSError, EOFError):
            writer.transport.abort()
            return
        # The line may have been cut during the greeting.
        if not self._open:
            writer.transport.abort()
            far_writer.transport.abort()
            return
        writer.write(b"\x05\0\0\x01" + bytes(6))
        self._writers |= {writer, far_writer}
        await asyncio.gather(self._carry(reader, far_writer, is_up=True), self._carry(far_reader, writer))
        self._writers -= {writer, far_writer}

    async def _greet(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> bytes:
        """Reads whom the browser wants to reach, by name or by number."""
        _, methods = await reader.readexactly(2)
        await reader.readexactly(methods)
        writer.write(b"\x05\0")
        kind = (await reader.readexactly(4))[3]
        length = {1: 4, 4: 16}.get(kind) or (await reader.readexactly(1))[0]
        return (await reader.readexactly(length + 2))[:-2]

    async def _carry(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter, is_up: bool = False) -> None:
        try:
            while data := await reader.read(65536):
                await self._flowing.wait()
                if writer not in self._forgotten:
                    writer.write(data)
                    await writer.drain()
                if is_up:
                    self._count(len(data))
        except OSError:
            pass
        if writer not in self._forgotten:
            writer.close()

    def _count(self, size: int) -> None:
        self.sent += size
        if self.reset_every and self.sent % self.reset_every < size:
            for writer in self._writers:
                writer.transport.abort()

    def cut(self) -> None:
        """Breaks every connection, and lets none through."""

        async def cut() -> None:
            self._open = False
            for writer in self._writers | self._forgotten:
                writer.transport.abort()

        self._do(cut())

    def forget(self) -> None:
        """The open connections silently carry nothing any more, as behind a router that has restarted. New ones work."""

        async def forget() -> None:
            self._forgotten |= self._writers

        self._do(forget())

    def cut_forgotten(self) -> None:
        async def cut() -> None:
            while self._forgotten:
                self._forgotten.pop().transport.abort()

        self._do(cut())

    def mend(self) -> None:
        self._open = True

    def lead_to(self, target: int) -> None:
        """Leads later connections to another node."""
        self.target = target

    def stall(self) -> None:
        """Connections stand, and nothing comes through."""

        async def stall() -> None:
            self._flowing.clear()

        self._do(stall())

    def flow(self) -> None:
        async def flow() -> None:
            self._flowing.set()

        self._do(flow())

    def close(self) -> None:
        self.cut()

        async def close() -> None:
            self._server.close()

        self._do(close())
