"""The bot of test_bot_libraries.py in discord.py, disnake and nextcord, each with its own way to declare commands."""
import importlib
import io
import os
import sys

import yarl

url, library = sys.argv[1:]
lib = importlib.import_module(library)
lib.http.Route.BASE = url + "/api/v10"
resumes = 0


def dishes(text):
    return [one for one in ("salad", "soup", "tea") if one.startswith(text)]


async def take_order(interaction, dish, guest, menu, role, channel):
    await interaction.response.defer()
    button = lib.ui.Button(label="Add a note", custom_id="note")
    button.callback = lambda pressed: pressed.response.send_modal(Note())
    view = lib.ui.View()
    view.add_item(button)
    await interaction.followup.send(f"{dish} for {guest.name}, {role.name}, {channel.name}", view=view,
                                    file=lib.File(io.BytesIO((await menu.read()).upper()), "bill.txt"))


async def take_note(interaction, text):
    await interaction.response.edit_message(content=text)
    await interaction.followup.send(f"resumed {resumes}", ephemeral=True)


if library == "discord":
    lib.gateway.DiscordWebSocket.DEFAULT_GATEWAY = yarl.URL(url.replace("http", "ws", 1) + "/")
    bot = lib.Client(intents=lib.Intents.default(), guild_ready_timeout=0.2)
    tree = lib.app_commands.CommandTree(bot)
    bot.setup_hook = tree.sync
    message_command = tree.context_menu

    @tree.command()
    async def order(interaction, dish: str, guest: lib.Member, menu: lib.Attachment, role: lib.Role, channel: lib.TextChannel):
        await take_order(interaction, dish, guest, menu, role, channel)

    @order.autocomplete("dish")
    async def complete(interaction, text):
        return [lib.app_commands.Choice(name=one, value=one) for one in dishes(text)]

    class Note(lib.ui.Modal, title="Note"):
        text = lib.ui.Label(text="Text", component=lib.ui.TextInput(custom_id="text"))

        async def on_submit(self, interaction):
            await take_note(interaction, self.text.component.value)

elif library == "disnake":
    bot = importlib.import_module("disnake.ext.commands").InteractionBot(guild_ready_timeout=0.2)
    message_command = bot.message_command

    @bot.slash_command()
    async def order(interaction, dish: str, guest: lib.Member, menu: lib.Attachment, role: lib.Role, channel: lib.TextChannel):
        await take_order(interaction, dish, guest, menu, role, channel)

    @order.autocomplete("dish")
    async def complete(interaction, text):
        return dishes(text)

    class Note(lib.ui.Modal):
        def __init__(self):
            super().__init__(title="Note", components=[lib.ui.Label("Text", lib.ui.TextInput(custom_id="text"))])

        async def callback(self, interaction):
            await take_note(interaction, interaction.text_values["text"])

else:
    bot = lib.Client(guild_ready_timeout=0.2)
    message_command = bot.message_command

    @bot.slash_command()
    async def order(interaction, dish: str, guest: lib.Member, menu: lib.Attachment, role: lib.Role, channel: lib.TextChannel):
        await take_order(interaction, dish, guest, menu, role, channel)

    @order.on_autocomplete("dish")
    async def complete(interaction, text):
        await interaction.response.send_autocomplete(dishes(text))

    class Note(lib.ui.Modal):
        def __init__(self):
            super().__init__("Note")
            self.add_item(lib.ui.TextInput("Text", custom_id="text"))

        async def callback(self, interaction):
            await take_note(interaction, self.children[0].value)


@message_command(name="Cut")
async def cut(interaction, message: lib.Message):
    bot.ws.socket._response.connection.transport.abort()
    await interaction.response.send_message(f"cut at {message.id}")


@bot.event
async def on_resumed():
    global resumes
    resumes += 1


@bot.event
async def on_ready():
    print("ready")


bot.run(os.environ["FLUX_BOT_TOKEN"])
