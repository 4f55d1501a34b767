"""Warnings that lead to a time-out, and clearing a channel. It needs Time Out Members and Manage Messages.

Warnings are kept in warnings.sqlite in the working directory, and count for 30 days.
"""
import contextlib
import sqlite3
from datetime import timedelta

import discord
from discord import app_commands
from flux_bot import FluxBot, require_above, whisper

STRIKES = 3
PAUSE = timedelta(hours=1)
REASONS = ["Spam", "Insults", "Off topic", "Spoilers"]

bot = FluxBot()
database = sqlite3.connect("warnings.sqlite", isolation_level=None)
database.execute("CREATE TABLE IF NOT EXISTS warnings (guild INTEGER, member INTEGER, reason TEXT, day TEXT DEFAULT CURRENT_DATE)")


def warnings_of(member: discord.Member) -> list[str]:
    database.execute("DELETE FROM warnings WHERE day < date('now', '-30 days')")
    rows = database.execute("SELECT day, reason FROM warnings WHERE guild = ? AND member = ? ORDER BY rowid", (member.guild.id, member.id))
    return [f"- {day}: {reason}" for day, reason in rows]


@bot.tree.command()
@app_commands.default_permissions(moderate_members=True)
@app_commands.describe(member="Who broke a rule", reason="They get this in a direct message")
async def warn(interaction: discord.Interaction, member: discord.Member, reason: app_commands.Range[str, 1, 150]) -> None:
    """Warn a member. Repeated warnings bring a time-out"""
    require_above(interaction, member.top_role)
    await interaction.response.defer(ephemeral=True)
    database.execute("INSERT INTO warnings (guild, member, reason) VALUES (?, ?, ?)", (member.guild.id, member.id, reason))
    count = len(warnings_of(member))
    # The warning stands even if they take no direct messages.
    with contextlib.suppress(discord.HTTPException):
        await member.send(f"You were warned in {member.guild.name}: {reason}")
    if count >= STRIKES and not member.is_timed_out():
        await member.timeout(PAUSE, reason=f"Warning {count}, by {interaction.user}: {reason}")
    await whisper(interaction, f"Warning {count} for {member.mention}." + (" They are timed out." if count >= STRIKES else ""))


@warn.autocomplete("reason")
async def usual_reasons(_: discord.Interaction, text: str) -> list[app_commands.Choice[str]]:
    return [app_commands.Choice(name=one, value=one) for one in REASONS if text.lower() in one.lower()]


@bot.tree.context_menu(name="Show warnings")
@app_commands.default_permissions(moderate_members=True)
async def show_warnings(interaction: discord.Interaction, member: discord.Member) -> None:
    await whisper(interaction, "\n".join(warnings_of(member)[-10:]) or "No warnings.")


@bot.tree.command()
@app_commands.default_permissions(manage_messages=True)
@app_commands.describe(count="How many messages to look at", author="Delete only this person's")
async def purge(interaction: discord.Interaction, count: app_commands.Range[int, 1, 100], author: discord.User | None = None) -> None:
    """Delete the latest messages, except pinned ones"""
    if not isinstance(interaction.channel, (discord.TextChannel, discord.Thread)):
        raise app_commands.CheckFailure("This works in text channels and threads.")
    await interaction.response.defer(ephemeral=True)
    deleted = await interaction.channel.purge(
        limit=count, check=lambda message: not message.pinned and author in (None, message.author), reason=f"By {interaction.user}")
    await whisper(interaction, f"Deleted: {len(deleted)}.")


bot.main()
