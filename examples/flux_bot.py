"""The shared part of the example bots: a discord.py client that talks to Flux and registers its commands."""
import os
import sys

import discord
import yarl
from discord import app_commands


class FluxBot(discord.Client):
    def __init__(self) -> None:
        # Bots repeat what people write, so nothing notifies anybody unless a message asks for it.
        super().__init__(intents=discord.Intents(guilds=True, members=True), allowed_mentions=discord.AllowedMentions.none())
        self.tree = app_commands.CommandTree(self, allowed_contexts=app_commands.AppCommandContext(guild=True))
        self.tree.error(explain)

    async def setup_hook(self) -> None:
        await self.tree.sync()

    async def on_ready(self) -> None:
        print(f"{self.user} is ready.")

    def main(self) -> None:
        """Runs with the server's address from the command line, and the token from FLUX_BOT_TOKEN."""
        if len(sys.argv) != 2 or "FLUX_BOT_TOKEN" not in os.environ:
            sys.exit(f"usage: FLUX_BOT_TOKEN=… python {sys.argv[0]} https://chat.example.org")
        url = sys.argv[1].rstrip("/")
        discord.http.Route.BASE = url + "/api/v10"
        discord.gateway.DiscordWebSocket.DEFAULT_GATEWAY = yarl.URL(url.replace("http", "ws", 1) + "/")
        discord.asset.Asset.BASE = url
        self.run(os.environ["FLUX_BOT_TOKEN"])


async def whisper(interaction: discord.Interaction, text: str) -> None:
    """Answers so that only the person sees it."""
    if interaction.response.is_done():
        await interaction.followup.send(text, ephemeral=True)
    else:
        await interaction.response.send_message(text, ephemeral=True)


async def explain(interaction: discord.Interaction, error: Exception) -> None:
    """Tells the person why their command failed. An unexpected error also goes to the log."""
    cause = error.__cause__ or error
    if isinstance(cause, discord.Forbidden):
        await whisper(interaction, "I lack a permission for that, or my role is too low.")
    elif isinstance(error, (app_commands.CheckFailure, app_commands.TransformerError)):
        await whisper(interaction, str(error))
    else:
        await whisper(interaction, "That went wrong. The bot's log says why.")
        raise error


def require_above(interaction: discord.Interaction, role: discord.Role) -> None:
    """Keeps people from using the bot's rank for something that their own does not allow."""
    user = interaction.user
    if user.id != role.guild.owner_id and not (isinstance(user, discord.Member) and user.top_role > role):
        raise app_commands.CheckFailure(f"You need a role above {role.name} for that.")
