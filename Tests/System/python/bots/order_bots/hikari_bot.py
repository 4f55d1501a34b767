"""The bot of test_bot_libraries.py in hikari."""
import os
import sys

import hikari
from hikari import OptionType, ResponseType

bot = hikari.GatewayBot(os.environ["FLUX_BOT_TOKEN"], rest_url=sys.argv[1] + "/api/v10", banner=None, logs=None)
resumes = 0


@bot.listen()
async def register(_: hikari.StartedEvent):
    order = bot.rest.slash_command_builder("order", "Orders a dish")
    for name, kind in [("dish", OptionType.STRING), ("guest", OptionType.USER), ("menu", OptionType.ATTACHMENT), ("role", OptionType.ROLE),
                       ("channel", OptionType.CHANNEL)]:
        order.add_option(hikari.CommandOption(type=kind, name=name, description=name, is_required=True, autocomplete=name == "dish"))
    cut = bot.rest.context_menu_command_builder(hikari.CommandType.MESSAGE, "Cut")
    await bot.rest.set_application_commands(await bot.rest.fetch_application(), [order, cut])
    print("ready")


@bot.listen()
async def resumed(_: hikari.ShardResumedEvent):
    global resumes
    resumes += 1


@bot.listen()
async def answer(event: hikari.InteractionCreateEvent):
    match it := event.interaction:
        case hikari.AutocompleteInteraction():
            dishes = [one for one in ("salad", "soup", "tea") if one.startswith(it.options[0].value)]
            await it.create_response([hikari.impl.AutocompleteChoiceBuilder(one, one) for one in dishes])
        case hikari.CommandInteraction(command_name="Cut"):
            bot.shards[0]._ws._ws._response.connection.transport.abort()
            await it.create_initial_response(ResponseType.MESSAGE_CREATE, f"cut at {it.resolved.messages[it.target_id].id}")
        case hikari.CommandInteraction(resolved=found):
            await it.create_initial_response(ResponseType.DEFERRED_MESSAGE_CREATE)
            dish, guest, menu, role, channel = (one.value for one in it.options)
            await it.edit_initial_response(
                f"{dish} for {found.members[guest].username}, {found.roles[role].name}, {found.channels[channel].name}",
                attachment=hikari.Bytes((await found.attachments[menu].read()).upper(), "bill.txt"),
                component=bot.rest.build_message_action_row().add_interactive_button(hikari.ButtonStyle.PRIMARY, "note", label="Add a note"))
        case hikari.ComponentInteraction():
            await it.create_modal_response("Note", "note", component=bot.rest.build_modal_action_row().add_text_input("text", "Text"))
        case hikari.ModalInteraction():
            await it.create_initial_response(ResponseType.MESSAGE_UPDATE, it.components[0].components[0].value)
            await it.execute(f"resumed {resumes}", flags=hikari.MessageFlag.EPHEMERAL)


bot.run(check_for_updates=False)
