"""An interactions.py bot as its guide has them. It knows nothing of Flux."""
import os

import interactions

bot = interactions.Client(intents=interactions.Intents.ALL)


@interactions.listen()
async def on_startup():
    print("ready")


@interactions.listen()
async def on_message_create(event):
    if event.message.content == "ping":
        await event.message.reply("pong", embed=interactions.Embed(title="Pong"))


@interactions.slash_command(name="greet", description="Greets somebody")
@interactions.slash_option(name="guest", description="Whom", opt_type=interactions.OptionType.USER, required=True)
async def greet(context, guest):
    button = interactions.Button(style=interactions.ButtonStyle.PRIMARY, label="Note", custom_id="note")
    await context.send(f"Hello {guest.username}", components=button)


@interactions.component_callback("note")
async def note(context):
    await context.send_modal(interactions.Modal(interactions.ShortText(label="Text", custom_id="text"), title="Note", custom_id="form"))


@interactions.modal_callback("form")
async def form(context, text):
    await context.send(f"Noted: {text}")


bot.start(os.environ["TOKEN"])
