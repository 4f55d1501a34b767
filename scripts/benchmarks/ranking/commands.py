"""The commands whose work can grow with the server."""
import json
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path

from harness.machine import run
from large_demo import Workshop
from mocks.discord_export import author, channel, message, snowflake, write

CHANNELS, AUTHORS = 10, 100


def discord_export(folder: Path, texts: list[str]) -> Path:
    folder.mkdir()
    guild, authors = snowflake(), [author(f"person{number}") for number in range(AUTHORS)]
    for number in range(CHANNELS):
        messages = (message(second, authors[second % AUTHORS], text) for second, text in enumerate(texts[number::CHANNELS], 1))
        write(folder / f"{number}.json", guild, channel(f"room-{number}"), messages)
    return folder


def slack_export(folder: Path, texts: list[str]) -> Path:
    def put(name: str, value: object) -> None:
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(json.dumps(value))

    put("users.json", [{"id": f"U{number}", "team_id": "T1", "name": f"person{number}"} for number in range(AUTHORS)])
    put("channels.json", [{"id": f"C{number}", "name": f"room-{number}", "created": 1_704_067_200} for number in range(CHANNELS)])
    for number in range(CHANNELS):
        put(f"room-{number}/2024-01-01.json", [
            {"type": "message", "user": f"U{second % AUTHORS}", "text": text, "ts": f"{1_704_067_200 + second}.{number:06}"}
            for second, text in enumerate(texts[number::CHANNELS], 1)])
    return folder


def long_commands(workshop: Workshop, folder: Path) -> Iterator[tuple[str, Callable[[], object]]]:
    """Yields each one's name and a function that runs it. Those that delete come last."""
    node, guild, backups = workshop.cluster.nodes[0], workshop.id, folder / "backups"
    writer, = workshop.column(f"SELECT user_id FROM members WHERE guild_id = {guild} ORDER BY joined_at, user_id OFFSET 2 LIMIT 1")
    texts = json.loads("".join(workshop.column(f"""SELECT json_agg(content) FROM (
        SELECT content FROM messages WHERE content !~ '[<@]' LIMIT (SELECT count(*) FROM members WHERE guild_id = {guild})) some_messages""")))

    def flux(name: str, *more: object, options: list[str] = node.options) -> tuple[str, Callable[[], object]]:
        """What follows a comma in the name only describes the command."""
        # The doctor's status tells of the machine.
        return f"flux {name}", partial(run, node.program, *name.split(",")[0].split(), *more, *options, status=None if name == "doctor" else 0)

    def admin(name: str, *more: object) -> tuple[str, Callable[[], object]]:
        return flux(f"admin {name}", *more, options=["--admin", node.admin_url])

    yield flux("doctor")
    yield flux("postgres repair")
    yield from map(admin, ["stats", "user find", "user find zoe", "user bulk list --since 3650d", "guild find", "file usage", "file find"])
    yield admin("guild members", guild)
    yield flux("backup", backups)
    elsewhere = ["--data-dir", str(folder / "restored")]
    yield flux("restore --check", backups, options=elsewhere)
    yield flux("restore --copy", backups, options=elsewhere)
    yield flux("export guild", guild, "--out", folder / "export")
    discord = discord_export(folder / "discord", texts)
    yield flux("import discord", discord, "--owner", "nia")
    yield flux("import discord, again", discord, "--owner", "nia")
    yield flux("import slack", slack_export(folder / "slack", texts), "--owner", "nia")
    yield admin("file clean --older-than 30d", "--yes")
    yield admin("message clean --older-than 1460d", "--guild", guild, "--yes")
    yield admin("user delete", writer, "--yes")
    yield admin("guild delete", guild, "--yes")
