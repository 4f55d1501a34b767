"""Writes made-up files in the JSON format of DiscordChatExporter, for tests and measurements."""
import json
import secrets
from collections.abc import Iterable
from datetime import datetime, timedelta, timezone
from pathlib import Path
from typing import Any

Json = dict[str, Any]
START = datetime(2021, 3, 1, tzinfo=timezone(timedelta(hours=2)))


def snowflake(second: int = 0) -> str:
    """A new id of so many seconds after START."""
    return str((int(START.timestamp()) + second - 1_420_070_400) * 1000 << 22 | secrets.randbits(22))


def author(name: str, **more: Any) -> Json:
    return {"id": snowflake(), "name": name, "discriminator": "0000", "nickname": name.title(), "color": None, "isBot": False,
            "roles": [], "avatarUrl": "", **more}


def channel(name: str, **more: Any) -> Json:
    return {"id": snowflake(), "type": "GuildTextChat", "categoryId": None, "category": None, "name": name, "topic": None, **more}


def message(second: int, by: Json, content: str, **more: Any) -> Json:
    return {"id": snowflake(second), "type": "Default", "timestamp": (START + timedelta(seconds=second)).isoformat(),
            "timestampEdited": None, "callEndedTimestamp": None, "isPinned": False, "content": content, "author": by,
            "attachments": [], "embeds": [], "stickers": [], "reactions": [], "mentions": [], "inlineEmojis": [], **more}


def write(path: Path, guild: str, place: Json, messages: Iterable[Json], year: int = 2024, indent: int | None = 2) -> Path:
    """Writes one channel's file, message by message."""
    head = {"guild": {"id": guild, "name": "Old Club", "iconUrl": ""}, "channel": place,
            "dateRange": {"after": None, "before": None}, "exportedAt": f"{year}-05-01T10:00:00.1234567+02:00"}
    path.parent.mkdir(parents=True, exist_ok=True)
    count = 0
    with path.open("w") as file:
        file.write(json.dumps(head, indent=2)[:-2] + ',\n  "messages": [')
        for count, one in enumerate(messages, 1):
            file.write(("," if count > 1 else "") + ("\n" + json.dumps(one, indent=indent)).replace("\n", "\n    "))
        file.write(f'\n  ],\n  "messageCount": {count}\n}}')
    return path
