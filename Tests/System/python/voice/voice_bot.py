"""The bot of test_voice_bots.py: plays a file of raw sound with discord.py's voice client, and records what it hears if given a file."""
import asyncio
import logging
import os
import sys
import threading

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
    if recording:
        voice._connection.add_socket_listener(lambda packet: record(voice, packet))
    ended = threading.Event()

    def play():
        ended.clear()
        voice.play(discord.PCMAudio(open(tune, "rb")), after=lambda error: ended.set())

    play()
    print("playing")
    # The library drops its song if a frame falls due within the moment of its own disconnect. A music bot then plays the next.
    # Only `after` tells of that, because is_playing() stays true.
    while voice in bot.voice_clients:
        if voice.is_connected() and ended.is_set():
            logging.getLogger("discord").info("next song")
            voice.stop()
            play()
        await asyncio.sleep(0.2)


@bot.event
async def on_socket_event_type(name):
    for voice in bot.voice_clients:
        if name == "VOICE_SERVER_UPDATE" and voice.is_connected():
            assert voice.ws.ws.close_code != 1006, "an invitation during the library's pause always ends its song"


bot.run(os.environ["FLUX_BOT_TOKEN"])
