"""What the mock of Discord holds: one guild with one bot, and the calls by which a test fills it."""
import bisect
import secrets
import threading
import time
from collections.abc import Sequence
from datetime import datetime, timedelta, timezone
from typing import Any
from urllib.parse import quote

from mocks import discord_objects as whole
from mocks.discord_cdn import CDN, content_type
from mocks.discord_gateway import Gateway
from mocks.discord_http import Json

MEMBERS_INTENT, CONTENT_INTENT = 1 << 15, 1 << 19
BAN_MEMBERS, ADMINISTRATOR, MANAGE_GUILD, VIEW_CHANNEL, READ_HISTORY, MANAGE_THREADS = (1 << bit for bit in (2, 3, 5, 10, 16, 34))
EVERYONE = VIEW_CHANNEL | 0x800 | READ_HISTORY | 0x40 | 0x8000 | 0x4000 | 1 << 38


def snowflake(seconds: float) -> int:
    return int(seconds * 1000 - 1_420_070_400_000) << 22


class History:
    """A channel's messages."""

    def __init__(self) -> None:
        self.ids: list[int] = []
        self.stored: dict[int, Json] = {}

    def get(self, number: int) -> Json | None:
        return self.stored.get(number)

    def page(self, limit: int, after: str | None, before: str | None) -> list[Json]:
        """Newest first."""
        end = bisect.bisect_right(self.ids, int(after)) + limit if after else bisect.bisect_left(self.ids, int(before or 1 << 64))
        return [message for number in reversed(self.ids[max(0, end - limit):end]) if (message := self.get(number))]

    def put(self, message: Json) -> None:
        self.stored[int(message["id"])] = message
        self.ids = sorted(self.stored)

    def remove(self, number: int) -> None:
        del self.stored[number]
        self.ids = sorted(self.stored)


class Guild:
    """Its objects are short, and a test may change them in place. They are completed when they are sent."""
    url: str

    def __init__(self, name: str) -> None:
        self.lock = threading.RLock()
        self.last_id = snowflake(time.time() - 86_400 * 30) | secrets.randbits(21)
        self.token, self.flags = secrets.token_urlsafe(40), MEMBERS_INTENT | CONTENT_INTENT
        self.id = self.new_id()
        self.guild: Json = {"id": self.id, "name": name, "icon": None, "features": [], "emojis": [], "stickers": [], "roles": [
            {"id": self.id, "name": "@everyone", "permissions": str(EVERYONE), "position": 0}]}
        self.channels: dict[str, Json] = {}
        self.histories: dict[str, History] = {}
        self.members: dict[str, Json] = {}
        self.bans: list[Json] = []
        self.rules: list[Json] = []
        self.events: list[Json] = []
        self.webhooks: dict[str, Json] = {}
        # So many of the next links to files have expired already.
        self.expired_links = 0
        self.bot_role = self.add_role("Mover", ADMINISTRATOR)
        self.bot = self.add_member("mover", [self.bot_role], bot=True)
        self.guild["owner_id"] = self.new_id()
        self.cdn, self.gateway = CDN(), Gateway(self.lock, self.ready)
        self.files = self.cdn.files

    def new_id(self, now: bool = False) -> str:
        """One second after the last, which begins a month ago, or of this moment."""
        with self.lock:
            self.last_id = max(self.last_id + 1, snowflake(time.time())) if now else self.last_id + (1000 << 22)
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

    def add_emoji(self, name: str, uploaded_as: str = "png", **more: Any) -> str:
        """A "gif" or a "webp" is animated."""
        emoji = {"id": self.new_id(), "name": name, "animated": uploaded_as != "png", **more}
        self.guild["emojis"].append(emoji)
        self.cdn.uploaded_as[emoji["id"]] = uploaded_as
        return emoji["id"]

    def add_event(self, name: str, start: datetime, weekly: bool = False, **more: Any) -> Json:
        """Two hours at an outside place."""
        self.events.append({
            "id": self.new_id(), "name": name, "entity_type": 3, "entity_metadata": {"location": "Boat house"}, "scheduled_start_time": start.isoformat(),
            "scheduled_end_time": (start + timedelta(hours=2)).isoformat(),
            "recurrence_rule": {"frequency": 2, "by_weekday": [start.weekday()]} if weekly else None, **more})
        return self.events[-1]

    def add_exception(self, event: Json, usual_start: datetime, **changes: Any) -> None:
        """Only its id says which occurrence it changes."""
        event.setdefault("guild_scheduled_event_exceptions", []).append({"event_exception_id": str(snowflake(usual_start.timestamp())), **changes})

    def add_channel(self, name: str, **more: Any) -> str:
        channel = {"id": self.new_id(), "type": 0, "name": name, "position": len(self.channels), "permission_overwrites": [], "parent_id": None,
                   "last_message_id": None, **more}
        self.channels[channel["id"]], self.histories[channel["id"]] = channel, History()
        return channel["id"]

    def add_thread(self, name: str, parent: str, archived: bool = True, **more: Any) -> str:
        metadata = {"archived": archived, "archive_timestamp": whole.moment(int(self.new_id())), "auto_archive_duration": 10080, "locked": False}
        return self.add_channel(name, **{"type": 11, "parent_id": parent, "thread_metadata": metadata, **more})

    def add_file(self, channel: str, name: str, data: bytes, **more: Any) -> Json:
        """An attachment. Its `url` is its path in `files`, and becomes a signed link when it is sent, in an embed too."""
        number = more.get("id") or str(secrets.randbits(60))
        path = f"/attachments/{channel}/{number}/{quote(name, safe='')}"
        self.files[path] = data
        return {"id": number, "filename": name, "size": len(data), "url": path, "content_type": content_type(name), **more}

    def add_message(self, channel: str, author: Json, content: str, files: dict[str, bytes] | None = None, **more: Any) -> Json:
        """Once a bot is connected, it is of this moment."""
        with self.lock:
            message = {"id": self.new_id(now=bool(self.gateway.identified or self.webhooks)), "channel_id": channel, "type": 0, "author": author,
                       "content": content, "edited_timestamp": None, "mentions": [], "embeds": [], "pinned": False,
                       "attachments": [self.add_file(channel, name, data) for name, data in (files or {}).items()], **more}
            message["timestamp"] = whole.moment(int(message["id"]))
            self.histories[channel].put(message)
            self.channels[channel]["last_message_id"] = str(self.histories[channel].ids[-1])
            self.dispatch("MESSAGE_CREATE", message)
        return message

    def add_link_to_upload(self, channel: str, author: Json, name: str, data: bytes) -> Json:
        """A pasted link to a picture on Discord. Only the embed has a signature."""
        path = self.add_file(channel, name, data)["url"]
        return self.add_message(channel, author, self.url + path, embeds=[
            {"type": "image", "url": self.url + path, "thumbnail": {"url": path, "width": 1, "height": 1}}])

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

    # What the bot gets

    def bot_may(self, permission: int, channel: str | None = None) -> bool:
        roles = self.members[self.bot["id"]]["roles"]
        bits = 0
        for role in self.guild["roles"]:
            bits |= int(role["permissions"]) if role["id"] in (self.id, *roles) else 0
        if bits & ADMINISTRATOR or not channel:
            return bool(bits & (ADMINISTRATOR | permission))
        place = self.channels[channel]
        overwrites = (self.channels[place["parent_id"]] if "thread_metadata" in place else place)["permission_overwrites"]
        for ids in [self.id], roles, [self.bot["id"]]:
            level = [one for one in overwrites if one["id"] in ids]
            for one in level:
                bits &= ~int(one["deny"])
            for one in level:
                bits |= int(one["allow"])
        return bool(bits & VIEW_CHANNEL and bits & permission)

    def ready(self, token: str) -> Json | None:
        ready = {"v": 10, "user": whole.user(self.bot), "guilds": [{"id": self.id, "unavailable": True}],
                 "application": {"id": self.bot["id"], "flags": self.flags}}
        return ready if token.removeprefix("Bot ") == self.token else None

    def dispatch(self, name: str, data: Json) -> None:
        with self.lock:
            if self.gateway.sessions and (not name.startswith("MESSAGE_") or self.bot_may(VIEW_CHANNEL, data["channel_id"])):
                self.gateway.dispatch(name, (self.shown(data) if "author" in data else data) | {"guild_id": self.id})

    def signed(self, file: Json) -> Json:
        if not file.get("url", "").startswith("/attachments/"):
            return file
        end = int(time.time()) + (-1 if self.expired_links > 0 else 86_400)
        self.expired_links = max(0, self.expired_links - 1)
        return file | dict.fromkeys(["url", "proxy_url"], self.url + self.cdn.signed(file["url"], end))

    def with_links(self, message: Json) -> Json:
        embeds = [embed | {key: self.signed(embed[key]) for key in ("thumbnail", "image", "video") if key in embed} for embed in message["embeds"]]
        return message | {"attachments": [self.signed(file) for file in message["attachments"]], "embeds": embeds}

    def shown(self, message: Json, channel: str | None = None, with_reference: bool = True) -> Json:
        shown = self.with_links(whole.message(message, channel or message["channel_id"]))
        if "message_snapshots" in shown:
            shown["message_snapshots"] = [{"message": self.with_links(one["message"])} for one in shown["message_snapshots"]]
        if with_reference and shown["type"] == 19 and "message_reference" in shown:
            original = self.histories[shown["channel_id"]].get(int(shown["message_reference"]["message_id"]))
            shown["referenced_message"] = original and self.shown(whole.without(original, "reactions"), shown["channel_id"], with_reference=False)
        return shown | ({} if self.flags & CONTENT_INTENT else {"content": "", "attachments": [], "embeds": []})
