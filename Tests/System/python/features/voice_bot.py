"""The bot of test_voice_bots.py: plays a file of raw sound with discord.py's voice client, and records what it hears."""
import logging
import os
import sys

import discord
import nacl.secret
import yarl

url, channel, tune, recording = sys.argv[1:]
discord.http.Route.BASE = url + "/api/v10"
discord.gateway.DiscordWebSocket.DEFAULT_GATEWAY = yarl.URL(url.replace("http", "ws", 1))
bot, decoder = discord.Client(intents=discord.Intents.default(), guild_ready_timeout=0.1), discord.opus.Decoder()
# A killed socket is expected, and the library logs it as an exception.
logging.getLogger("discord.voice_state").addFilter(lambda entry: "Reconnecting in" not in entry.msg)


def record(voice, packet):
    """The library hands out packets, but does not open them."""
    if packet[1] & 0x7F != 120 or not voice.is_connected():
        return
    head, extension = (16, 4 * int.from_bytes(packet[14:16])) if packet[0] & 0x10 else (12, 0)
    plain = nacl.secret.Aead(bytes(voice.secret_key)).decrypt(packet[head:-4], packet[:head], packet[-4:] + bytes(20))
    with open(recording, "ab") as file:
        file.write(decoder.decode(plain[extension:], fec=False))


@bot.event
async def on_ready():
    voice = await bot.get_channel(int(channel)).connect()
    voice._connection.add_socket_listener(lambda packet: record(voice, packet))
    voice.play(discord.PCMAudio(open(tune, "rb")))
    print("playing")


bot.run(os.environ["FLUX_BOT_TOKEN"])
