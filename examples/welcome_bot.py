"""Greets new members in the system channel, and lets people choose their own roles. It needs Manage Roles.

A role's id is in its button, so the bot stores nothing and the buttons outlive a restart.
"""
import discord
from discord import app_commands
from flux_bot import FluxBot, explain, require_above, whisper

bot = FluxBot()


def require_harmless(role: discord.Role) -> None:
    if not role.is_assignable():
        raise app_commands.CheckFailure(f"I cannot give {role.name}. It must be an ordinary role below mine.")
    if role.permissions.value & discord.Permissions.elevated().value:
        raise app_commands.CheckFailure(f"{role.name} can moderate, so people cannot take it themselves.")


@bot.event
async def on_member_join(member: discord.Member) -> None:
    if not member.bot and (channel := member.guild.system_channel):
        await channel.send(f"Welcome to **{member.guild.name}**, {member.mention}!", allowed_mentions=discord.AllowedMentions(users=[member]))


@bot.tree.command()
@app_commands.default_permissions(manage_roles=True)
@app_commands.describe(text="The words above the buttons", role="A role that anybody may take", second="Another role", third="Another role")
async def roles(
    interaction: discord.Interaction, text: app_commands.Range[str, 1, 1000], role: discord.Role,
    second: discord.Role | None = None, third: discord.Role | None = None,
) -> None:
    """Post buttons with which people take and drop roles"""
    view = discord.ui.View()
    for one in dict.fromkeys(filter(None, [role, second, third])):
        require_above(interaction, one)
        require_harmless(one)
        view.add_item(discord.ui.Button(label=one.name[:80], custom_id=f"role:{one.id}"))
    await interaction.response.send_message(text, view=view)


@bot.event
async def on_interaction(interaction: discord.Interaction) -> None:
    kind, _, role_id = str(dict(interaction.data or {}).get("custom_id")).partition(":")
    member = interaction.user
    if kind != "role" or not isinstance(member, discord.Member):
        return
    try:
        if not (role := discord.utils.get(await member.guild.fetch_roles(), id=int(role_id))):
            await whisper(interaction, "That role has been deleted.")
        elif role in member.roles:
            await member.remove_roles(role)
            await whisper(interaction, f"You dropped {role.name}.")
        else:
            # The role may have gained permissions since its button was posted.
            require_harmless(role)
            await member.add_roles(role)
            await whisper(interaction, f"You have {role.name}.")
    except discord.DiscordException as error:
        await explain(interaction, error)


bot.main()
