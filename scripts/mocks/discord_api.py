"""A small Discord for tests and measurements, on the loopback: one guild, one bot, and what a second Flux cluster cannot play.

It follows Discord's documentation of API version 10, and sends the fields that Discord's OpenAPI description requires.
Tests import only this module. It joins the routes, the CDN and the gateway, and adds rate limits and the sign-in.
"""
import hashlib
import re
import socket
import time
from collections import Counter
from collections.abc import Callable
from typing import Any

from mocks.discord_cdn import ANIMATED_WEBP, GIF, MP4, PNG, WEBP, content_type
from mocks.discord_guild import CONTENT_INTENT, MEMBERS_INTENT
from mocks.discord_http import API, Answer, Json, Request, Server, refusal
from mocks.discord_objects import moment
from mocks.discord_routes import Routes

__all__ = ["ANIMATED_WEBP", "CONTENT_INTENT", "GIF", "MEMBERS_INTENT", "MP4", "PNG", "WEBP", "Discord", "moment", "options", "refusal"]


def options(url: str) -> list[str]:
    """For a node that is to take this server for Discord."""
    return ["--set", f"discord.api_url={url}{API}", "--set", f"discord.cdn_url={url}"]


def answer_as_gif_site(request: Request) -> Answer:
    file = {"png": PNG, "gif": GIF, "mp4": MP4}.get(request.path.rpartition(".")[2])
    page = f'<meta property="og:type" content="video.other"><meta property="og:image" content="{request.path}.gif">'.encode()
    return 200, file or page, {"Content-Type": content_type(request.path) if file else "text/html"}


class Discord(Routes):
    """Fill it with `add_*`, and give a node or `flux import` its `options`."""

    def __init__(self, name: str = "Old Club", port: int = 0) -> None:
        super().__init__(name)
        # Who is signed in in the browser.
        self.visitor: Json | None = None
        # Requests that a route takes for one channel, and in how many seconds. Discord's are reported to be 5 in 5 for history.
        self.rate = 50, 0.2
        self.windows: dict[str, tuple[float, int]] = {}
        # Requests that came although the headers had said no, and the others by route.
        self.violations, self.counts = 0, Counter[str]()
        # Called with each request to `url`, and may block. An answer replaces the usual one; status 0 handles the request and drops the connection.
        self.instead: Callable[[Request], Answer | None] = lambda request: None
        self.server, self.gif_site = Server(self.answer, port), Server(answer_as_gif_site)
        self.url = self.server.url

    @property
    def options(self) -> list[str]:
        return options(self.url)

    @property
    def connections(self) -> int:
        """How many were made to `url`."""
        return self.server.accepted

    @property
    def sockets(self) -> list[socket.socket]:
        """Those with a session of the gateway."""
        return self.gateway.sockets

    def disconnect(self) -> None:
        """Ends the sessions. They cannot be resumed."""
        with self.lock:
            self.gateway.close()
            self.gateway.sessions.clear()

    def stop(self) -> None:
        for server in self.server, self.gateway.resume_server, self.gif_site:
            server.stop()

    def gif(self, name: str) -> Json:
        """The embed of a link to another site, with a still as `thumbnail` and the motion in `video`."""
        link = f"{self.gif_site.url}/view/{name}"
        return {"type": "gifv", "url": link, "provider": {"name": "GIFs", "url": self.gif_site.url},
                "thumbnail": {"url": f"{link}.png", "width": 498, "height": 280}, "video": {"url": f"{link}.mp4", "width": 640, "height": 360}}

    def add_gif(self, channel: str, author: Json, name: str = "splash", files: dict[str, bytes] | None = None, **more: Any) -> Json:
        """A GIF from the picker. KLIPY's have a `title`."""
        embed = self.gif(name) | more
        return self.add_message(channel, author, embed["url"], files, embeds=[embed])

    def answer(self, request: Request) -> Answer | None:
        other = self.instead(request)
        if other and other[0]:
            return other
        usual = self.usual_answer(request)
        return None if other else usual

    def usual_answer(self, request: Request) -> Answer | None:
        if request.headers.get("Upgrade"):
            self.gateway.serve(request)
            return None
        if request.path == "/oauth2/authorize":
            query = request.query
            result = f"access_token={self.sign_in(self.visitor, query['client_id'])}&token_type=Bearer" if self.visitor else "error=access_denied"
            return 302, None, {"Location": f"{query['redirect_uri']}#{result}&state={query.get('state', '')}"}
        if not request.is_api:
            return self.cdn.answer(request)
        with self.lock:
            headers, wait = self.limit(request)
            answer = (429, {"message": "You are being rate limited.", "code": 0, "retry_after": wait, "global": False}) if wait else self.route(request)
        return answer[0], answer[1], headers

    def limit(self, request: Request) -> tuple[dict[str, str], float]:
        """The headers, and how long the caller must wait. As on Discord, each token has its own limits."""
        route = request.method + re.sub(r"/(\d+|[\w-]{20,})", "/*", re.sub("/reactions/.*", "/reactions", request.path))
        key = request.headers.get("Authorization", "") + route + "".join(re.findall(r"^/(?:channels|guilds|webhooks)/(\d+)", request.path))
        now = time.monotonic()
        end, used = self.windows.get(key, (0, 0))
        end, used = self.windows[key] = (end, used + 1) if end > now else (now + self.rate[1], 1)
        self.counts[route] += 1
        self.violations += used > self.rate[0]
        headers = {"X-RateLimit-Bucket": hashlib.md5(route.encode()).hexdigest(), "X-RateLimit-Limit": str(self.rate[0]),
                   "X-RateLimit-Remaining": str(max(0, self.rate[0] - used)), "X-RateLimit-Reset-After": f"{end - now + 0.0005:.3f}"}
        return headers, end - now if used > self.rate[0] else 0
