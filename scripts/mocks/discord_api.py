"""A small Discord for tests and measurements, on the loopback: one guild, one bot, and what a second Flux cluster cannot play.

That is signed links that expire, rate limits, missing intents, empty pages, and the sign-in. It follows Discord's documentation of API version 10.
"""
import base64
import bisect
import email.parser
import email.policy
import hashlib
import json
import re
import secrets
import socket
import threading
import time
from collections import Counter
from collections.abc import Callable, Sequence
from contextlib import suppress
from datetime import datetime, timezone
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import parse_qsl, unquote, urlsplit

Json = dict[str, Any]
Answer = tuple[int, Any]
PNG = base64.b64decode("iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg==")
MEMBERS_INTENT, CONTENT_INTENT = 1 << 15, 1 << 19
EVERYONE = 0x400 | 0x800 | 0x10000 | 0x40 | 0x8000 | 0x4000 | 1 << 38
UNKNOWN_MESSAGE: Answer = 404, {"message": "Unknown Message", "code": 10008}
MISSING_ACCESS: Answer = 403, {"message": "Missing Access", "code": 50001}


def moment(snowflake: int) -> str:
    return datetime.fromtimestamp(((snowflake >> 22) + 1_420_070_400_000) / 1000, timezone.utc).isoformat()


def options(url: str) -> list[str]:
    """For a node that is to take this server for Discord."""
    return ["--set", f"discord.api_url={url}/api/v10", "--set", f"discord.cdn_url={url}"]


class History:
    """A channel's messages. `make` gives those that are not stored, so that a million need no memory."""

    def __init__(self, ids: Sequence[int] = (), make: Callable[[int], Json] | None = None) -> None:
        self.ids, self.make = ids, make
        self.stored: dict[int, Json] = {}

    def get(self, number: int) -> Json | None:
        return self.make(number) if self.make else self.stored.get(number)

    def put(self, message: Json) -> None:
        self.stored[int(message["id"])] = message
        self.ids = sorted(self.stored)

    def remove(self, number: int) -> None:
        del self.stored[number]
        self.ids = sorted(self.stored)


class Discord:
    """Fill it with `add_*`, and give a node or `flux import` its `options`."""

    def __init__(self, name: str = "Old Club", port: int = 0) -> None:
        self.lock = threading.RLock()
        self.last_id = int((time.time() - 86_400 * 30) * 1000 - 1_420_070_400_000) << 22 | secrets.randbits(21)
        self.token, self.flags = secrets.token_urlsafe(40), MEMBERS_INTENT | CONTENT_INTENT
        self.id = self.new_id()
        self.guild: Json = {"id": self.id, "name": name, "icon": None, "features": [], "emojis": [], "stickers": [], "roles": [
            {"id": self.id, "name": "@everyone", "permissions": str(EVERYONE), "position": 0}]}
        self.channels: dict[str, Json] = {}
        self.histories: dict[str, History] = {}
        self.members: dict[str, Json] = {}
        self.bans: list[Json] = []
        self.rules: list[Json] = []
        self.files: dict[str, bytes] = {}
        self.webhooks: dict[str, Json] = {}
        self.commands: list[Json] = []
        self.templates: dict[str, Json] = {}
        self.grants: dict[str, Json] = {}
        self.answers: dict[str, Json] = {}
        # Who is signed in in the browser.
        self.visitor: Json | None = None
        # Requests that a route takes for one channel, and in how many seconds. Discord's are reported to be 5 in 5 for history.
        self.rate = 50, 0.2
        self.windows: dict[str, tuple[float, int]] = {}
        # Requests that came although the headers had said no, and the others by route.
        self.violations, self.counts = 0, Counter[str]()
        # Called with each request's method and path. An answer replaces the usual one; status 0 handles it and drops the connection.
        self.interfere: Callable[[str, str], Answer | None] = lambda method, path: None
        # So many of the next links to files have expired already.
        self.expired_links = 0
        self.sockets: list[socket.socket] = []
        self.bot_role = self.add_role("Mover", 8)
        self.bot = self.add_member("mover", [self.bot_role], bot=True)
        self.guild["owner_id"] = self.new_id()
        self.server = Server(("127.0.0.1", port), Handler)
        self.server.discord = self
        self.url = f"http://127.0.0.1:{self.server.server_port}"
        threading.Thread(target=self.server.serve_forever, args=(0.05,), daemon=True).start()

    @property
    def options(self) -> list[str]:
        return options(self.url)

    def stop(self) -> None:
        self.disconnect()
        self.server.shutdown()
        self.server.server_close()

    # The guild

    def new_id(self, now: bool = False) -> str:
        """One second after the last, which begins a month ago, or of this moment."""
        with self.lock:
            self.last_id = max(self.last_id + 1, int(time.time() * 1000 - 1_420_070_400_000) << 22) if now else self.last_id + (1000 << 22)
            return str(self.last_id)

    def add_role(self, name: str, permissions: int = 0, **more: Any) -> str:
        self.guild["roles"].append({"id": self.new_id(), "name": name, "permissions": str(permissions), "position": len(self.guild["roles"]), **more})
        return self.guild["roles"][-1]["id"]

    def user(self, name: str, **more: Any) -> Json:
        return {"id": self.new_id(), "username": name, "global_name": name.title(), "discriminator": "0", "avatar": None, **more}

    def add_member(self, name: str, roles: Sequence[str] = (), nick: str | None = None, **more: Any) -> Json:
        user = self.user(name, **more)
        self.members[user["id"]] = {"user": user, "roles": list(roles), "nick": nick}
        return user

    def add_channel(self, name: str, **more: Any) -> str:
        channel = {"id": self.new_id(), "type": 0, "name": name, "position": len(self.channels), "permission_overwrites": [], "parent_id": None,
                   "last_message_id": None, **more}
        self.channels[channel["id"]], self.histories[channel["id"]] = channel, History()
        return channel["id"]

    def add_thread(self, name: str, parent: str, archived: bool = True, **more: Any) -> str:
        metadata = {"archived": archived, "archive_timestamp": moment(int(self.new_id())), "auto_archive_duration": 10080, "locked": False}
        return self.add_channel(name, **{"type": 11, "parent_id": parent, "thread_metadata": metadata, **more})

    def add_message(self, channel: str, author: Json, content: str, files: dict[str, bytes] | None = None, **more: Any) -> Json:
        """Once a bot is connected, it is of this moment."""
        with self.lock:
            message = {"id": self.new_id(now=bool(self.sockets or self.webhooks)), "channel_id": channel, "type": 0, "author": author, "content": content,
                       "edited_timestamp": None, "mentions": [], "attachments": [], "embeds": [], "pinned": False, **more}
            message["timestamp"] = moment(int(message["id"]))
            for name, data in (files or {}).items():
                path = f"/attachments/{channel}/{secrets.randbits(60)}/file"
                self.files[path] = data
                message["attachments"].append({"id": path.split("/")[3], "filename": name, "size": len(data), "url": path})
            self.histories[channel].put(message)
            self.channels[channel]["last_message_id"] = str(self.histories[channel].ids[-1])
        self.dispatch("MESSAGE_CREATE", message)
        return message

    def edit_message(self, message: Json, content: str) -> None:
        message |= {"content": content, "edited_timestamp": datetime.now(timezone.utc).isoformat()}
        self.dispatch("MESSAGE_UPDATE", message)

    def delete_message(self, message: Json) -> None:
        with self.lock:
            self.histories[message["channel_id"]].remove(int(message["id"]))
        self.dispatch("MESSAGE_DELETE", {"id": message["id"], "channel_id": message["channel_id"]})

    def messages(self, channel: str) -> list[Json]:
        with self.lock:
            return [message for _, message in sorted(self.histories[channel].stored.items())]

    def sign_in(self, user: Json, application: str | None = None) -> str:
        """An access token with the scope identify."""
        token = secrets.token_urlsafe(20)
        self.grants[token] = {"application": {"id": application or self.bot["id"]}, "scopes": ["identify"], "user": user}
        return token

    def use_command(self, user: Json) -> str:
        """The member uses the bot's command. Returns the key under which `answers` gets its answer."""
        token = secrets.token_urlsafe(20)
        self.dispatch("INTERACTION_CREATE", {"id": self.new_id(now=True), "type": 2, "token": token, "data": {"name": self.commands[0]["name"]},
                                             "member": self.members[user["id"]]})
        return token

    # The gateway

    def dispatch(self, name: str, data: Json) -> None:
        with self.lock:
            for connection in self.sockets:
                send_frame(connection, {"op": 0, "t": name, "s": 2, "d": {**data, "guild_id": self.id}})

    def disconnect(self) -> None:
        """Ends the sessions. They cannot be resumed."""
        with self.lock:
            for connection in self.sockets:
                with suppress(OSError):
                    connection.shutdown(socket.SHUT_RDWR)
            self.sockets = []

    # The API

    def shown(self, message: Json) -> Json:
        files = []
        for file in message["attachments"]:
            end = int(time.time()) + (-1 if self.expired_links > 0 else 86_400)
            self.expired_links -= 1
            files.append({**file, "url": f"{self.url}{file['url']}?ex={end:x}&hm={self.signature(file['url'], end)}"})
        return {**message, "attachments": files} | ({} if self.flags & CONTENT_INTENT else {"content": "", "attachments": [], "embeds": []})

    def signature(self, path: str, end: int) -> str:
        return hashlib.sha256(f"{self.token}{path}{end}".encode()).hexdigest()

    def limit(self, method: str, path: str, authorization: str) -> tuple[dict[str, str], float]:
        """The headers, and how long the caller must wait. As on Discord, each token has its own limits."""
        route = method + re.sub(r"/(\d+|[\w-]{20,})", "/*", re.sub("/reactions/.*", "/reactions", path))
        key, now = authorization + route + "".join(re.findall(r"^/(?:channels|guilds|webhooks)/(\d+)", path)), time.monotonic()
        end, used = self.windows.get(key, (0, 0))
        end, used = self.windows[key] = (end, used + 1) if end > now else (now + self.rate[1], 1)
        self.counts[route] += 1
        self.violations += used > self.rate[0]
        headers = {"X-RateLimit-Bucket": hashlib.md5(route.encode()).hexdigest(), "X-RateLimit-Limit": str(self.rate[0]),
                   "X-RateLimit-Remaining": str(max(0, self.rate[0] - used)), "X-RateLimit-Reset-After": f"{end - now + 0.0005:.3f}"}
        return headers, end - now if used > self.rate[0] else 0

    def answer(self, method: str, path: str, query: dict[str, str], authorization: str, body: Json, files: dict[str, bytes]) -> Answer:
        parts = path.strip("/").split("/")
        if path == "/oauth2/@me" and (grant := self.grants.get(authorization.removeprefix("Bearer "))):
            return 200, grant
        if parts[:2] == ["guilds", "templates"]:
            return (200, self.templates[parts[2]]) if parts[2] in self.templates else (404, {"message": "Unknown server template", "code": 10057})
        if parts[0] == "webhooks":
            return self.answer_webhook(method, parts[1:], body, files)
        if authorization != f"Bot {self.token}":
            return 401, {"message": "401: Unauthorized", "code": 0}
        if parts[0] == "channels":
            return self.answer_channel(method, parts[1], parts[2:], query, body)
        if parts[0] == "guilds":
            return self.answer_guild(parts[2:], query) if parts[1] == self.id else (404, {"message": "Unknown Guild", "code": 10004})
        if parts[0] == "interactions":
            self.answers[parts[2]] = body["data"]
            return 204, None
        if "commands" in parts:
            self.commands = {"POST": [{**body, "id": self.new_id()}], "DELETE": []}.get(method, self.commands)
            return 200, self.commands
        return 200, {"/users/@me": self.bot, "/applications/@me": {"id": self.bot["id"], "flags": self.flags},
                     "/users/@me/guilds": [{"id": self.id, "name": self.guild["name"]}],
                     "/gateway/bot": {"url": self.url.replace("http", "ws"), "session_start_limit": {"remaining": 999}}}[path]

    def answer_guild(self, parts: list[str], query: dict[str, str]) -> Answer:
        def page(entries: list[Json]) -> Answer:
            later = sorted((one for one in entries if int(one["user"]["id"]) > int(query.get("after", 0))), key=lambda one: int(one["user"]["id"]))
            return 200, later[:int(query.get("limit", 1))]

        match parts:
            case []:
                return 200, {**self.guild, "approximate_member_count": len(self.members)}
            case ["channels"]:
                return 200, [one for one in self.channels.values() if "thread_metadata" not in one]
            case ["members"]:
                return page(list(self.members.values())) if self.flags & MEMBERS_INTENT else MISSING_ACCESS
            case ["members", user]:
                return (200, self.members[user]) if user in self.members else (404, {"message": "Unknown Member", "code": 10007})
            case ["bans", user]:
                return next(((200, one) for one in self.bans if one["user"]["id"] == user), (404, {"message": "Unknown Ban", "code": 10026}))
            case ["bans"]:
                return page(self.bans)
            case ["threads", "active"]:
                return 200, {"threads": [one for one in self.channels.values() if one.get("thread_metadata", {}).get("archived") is False]}
            case _:
                return 200, self.rules if parts == ["auto-moderation", "rules"] else []

    def answer_channel(self, method: str, channel: str, parts: list[str], query: dict[str, str], body: Json) -> Answer:
        history, limit = self.histories[channel], int(query.get("limit", 50))
        match parts:
            case []:
                return 200, self.channels[channel]
            case ["messages"]:
                start = bisect.bisect_right(history.ids, int(query["after"])) if "after" in query else max(0, len(history.ids) - limit)
                return 200, [self.shown(message) for number in reversed(history.ids[start:start + limit]) if (message := history.get(number))]
            case ["messages", "pins"]:
                return 200, {"has_more": False, "items": [{"pinned_at": one["pinned_at"], "message": one} for one in history.stored.values() if one["pinned"]]}
            case ["messages", number, *rest]:
                if not (message := history.get(int(number))):
                    return UNKNOWN_MESSAGE
                if rest:
                    return 200, next(one["users"] for one in message["reactions"] if one["emoji"]["name"] == unquote(rest[1]).split(":")[0])
                if method == "DELETE":
                    self.delete_message(message)
                return (204, None) if method == "DELETE" else (200, self.shown(message))
            case ["threads", "archived", kind]:
                threads = [one for one in self.channels.values() if one["parent_id"] == channel and one.get("thread_metadata", {}).get("archived")
                           and (one["type"] == 12) == (kind == "private") and one["thread_metadata"]["archive_timestamp"] < query.get("before", "9")]
                threads.sort(key=lambda one: one["thread_metadata"]["archive_timestamp"], reverse=True)
                return 200, {"threads": threads[:limit], "has_more": len(threads) > limit}
            case ["thread-members"]:
                return 200, [{"user_id": user} for user in self.channels[channel].get("member_ids", [])]
            case _:
                if method == "GET":
                    return 200, [one for one in self.webhooks.values() if one["channel_id"] == channel]
                webhook = {"id": self.new_id(now=True), "token": secrets.token_urlsafe(40), "name": body["name"], "channel_id": channel, "user": self.bot}
                self.webhooks[webhook["id"]] = webhook
                return 200, webhook

    def answer_webhook(self, method: str, parts: list[str], body: Json, files: dict[str, bytes]) -> Answer:
        webhook = self.webhooks.get(parts[0])
        if not webhook or parts[1:2] not in ([], [webhook["token"]]):
            return 404, {"message": "Unknown Webhook", "code": 10015}
        if method == "DELETE":
            del self.webhooks[parts[0]]
            return 204, None
        name = body.get("username", "")
        if len(body.get("content", "")) > 2000 or len(name) > 80 or re.search("discord|clyde", name, re.I) or "allowed_mentions" not in body:
            return 400, {"message": "Invalid Form Body", "code": 50035}
        if sum(map(len, files.values())) > 10 << 20:
            return 413, {"message": "Request entity too large", "code": 40005}
        if method == "PATCH":
            if message := self.histories[webhook["channel_id"]].get(int(parts[3])):
                kept = [one["id"] for one in (body if "attachments" in body else message)["attachments"]]
                message["attachments"] = [one for one in message["attachments"] if one["id"] in kept]
                self.edit_message(message, body["content"])
            return (200, message) if message else UNKNOWN_MESSAGE
        named = {file["filename"]: files[f"files[{file['id']}]"] for file in body.get("attachments", [])}
        author = {"id": webhook["id"], "username": name, "bot": True, "discriminator": "0000"}
        return 200, self.add_message(webhook["channel_id"], author, body["content"], named, webhook_id=webhook["id"], embeds=body.get("embeds", []),
                                     allowed_mentions=body["allowed_mentions"])


def send_frame(connection: socket.socket, payload: Json) -> None:
    data = json.dumps(payload).encode()
    length = bytes([len(data)]) if len(data) < 126 else b"\x7e" + len(data).to_bytes(2, "big")
    with suppress(OSError):
        connection.sendall(b"\x81" + length + data)


class Server(ThreadingHTTPServer):
    discord: Discord
    request_queue_size = 256


class Handler(BaseHTTPRequestHandler):
    server: Server

    def log_message(self, format: str, *arguments: Any) -> None:
        pass

    def respond(self, status: int, body: Any, headers: dict[str, str] | None = None) -> None:
        data = body if isinstance(body, bytes) else b"" if body is None else json.dumps(body).encode()
        with suppress(OSError):
            self.send_response(status)
            for name, value in {"Content-Length": str(len(data)), **(headers or {})}.items():
                self.send_header(name, value)
            self.end_headers()
            self.wfile.write(data)

    def read_body(self) -> tuple[Json, dict[str, bytes]]:
        data, kind = self.rfile.read(int(self.headers.get("Content-Length", 0))), self.headers.get("Content-Type", "")
        if not kind.startswith("multipart/"):
            return json.loads(data or "{}"), {}
        form: Any = email.parser.BytesParser(policy=email.policy.HTTP).parsebytes(f"Content-Type: {kind}\r\n\r\n".encode() + data)
        parts = {part.get_param("name", header="content-disposition"): part.get_payload(decode=True) for part in form.iter_parts()}
        return json.loads(parts.pop("payload_json")), parts

    def handle_request(self) -> None:
        discord, address = self.server.discord, urlsplit(self.path)
        path, query = address.path, dict(parse_qsl(address.query))
        if self.headers.get("Upgrade"):
            return self.serve_gateway()
        if path == "/oauth2/authorize":
            result = f"access_token={discord.sign_in(discord.visitor, query['client_id'])}&token_type=Bearer" if discord.visitor else "error=access_denied"
            return self.respond(302, None, {"Location": f"{query['redirect_uri']}#{result}&state={query.get('state', '')}"})
        if not path.startswith("/api/v10/"):
            end = int(query.get("ex", "0"), 16)
            is_valid = path in discord.files and end > time.time() and query.get("hm") == discord.signature(path, end)
            return self.respond(*((200, discord.files[path]) if is_valid else (404, None) if path.startswith("/attachments/") else (200, PNG)))
        path, (body, files) = path.removeprefix("/api/v10"), self.read_body()
        other = discord.interfere(self.command, self.path.removeprefix("/api/v10"))
        if other and other[0]:
            return self.respond(*other)
        authorization = self.headers.get("Authorization", "")
        with discord.lock:
            headers, wait = discord.limit(self.command, path, authorization)
            answer = (429, {"message": "You are being rate limited.", "retry_after": wait, "global": False}) if wait else discord.answer(
                self.command, path, query, authorization, body, files)
        if not other:
            self.respond(answer[0], answer[1], headers)

    do_GET = do_POST = do_PATCH = do_DELETE = handle_request

    def serve_gateway(self) -> None:
        discord, key = self.server.discord, self.headers["Sec-WebSocket-Key"] + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"
        accept = base64.b64encode(hashlib.sha1(key.encode()).digest()).decode()
        self.wfile.write(f"HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: {accept}\r\n\r\n".encode())
        send_frame(self.connection, {"op": 10, "d": {"heartbeat_interval": 41_250}})
        with suppress(OSError):
            while len(head := self.rfile.read(2)) == 2 and head[0] == 0x81:
                length = head[1] & 0x7F if head[1] & 0x7F < 126 else int.from_bytes(self.rfile.read(2), "big")
                mask = self.rfile.read(4)
                payload = json.loads(bytes(byte ^ mask[index % 4] for index, byte in enumerate(self.rfile.read(length))))
                with discord.lock:
                    if payload["op"] == 2 and payload["d"]["token"] == discord.token:
                        send_frame(self.connection, {"op": 0, "t": "READY", "s": 1, "d": {"session_id": secrets.token_hex(8)}})
                        discord.sockets.append(self.connection)
                    else:
                        send_frame(self.connection, {"op": 11} if payload["op"] == 1 else {"op": 9, "d": False})
        with discord.lock, suppress(ValueError):
            discord.sockets.remove(self.connection)
