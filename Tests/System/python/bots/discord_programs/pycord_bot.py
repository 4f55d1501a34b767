"""A py-cord bot as its guide has them. It knows nothing of Flux."""
import io
import os

import discord

bot = discord.Bot(intents=discord.Intents.all())


@bot.event
async def on_ready():
    print("ready")


@bot.event
async def on_resumed():
    await bot.get_channel(int(os.environ["CHANNEL"])).send("resumed")


@bot.event
async def on_message(message):
    if message.content == "cut":
        await bot.ws.close(code=4000)


class Confirm(discord.ui.View):
    @discord.ui.button(label="Yes", custom_id="yes")
    async def yes(self, button, interaction):
        await interaction.response.edit_message(content="confirmed", view=None)


@bot.slash_command()
async def shout(context, menu: discord.Attachment):
    await context.defer()
    avatar = await context.author.display_avatar.read()
    await context.respond(avatar[1:4].decode(), file=discord.File(io.BytesIO((await menu.read()).upper()), "loud.txt"), view=Confirm())


@bot.slash_command()
async def join(context):
    await context.defer()
    voice = await bot.get_channel(int(os.environ["LOUNGE"])).connect()
    was_connected = voice.is_connected()
    await voice.disconnect()
    await context.respond(f"connected: {was_connected}")


bot.run(os.environ["TOKEN"])
