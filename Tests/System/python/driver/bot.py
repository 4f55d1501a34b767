"""A real discord.py client, and its cache as plain data."""
import array
import asyncio
import logging
import socket
from collections import deque
from contextlib import suppress
from datetime import datetime, timezone
from functools import cache

import aiohttp
import discord
import yarl
from harness.everyday_bots import LOOP, call
from support.nodes import ORIGIN

discord.http.Route.BASE = ORIGIN + "/api/v10"
discord.gateway.DiscordWebSocket.DEFAULT_GATEWAY = yarl.URL(ORIGIN).with_scheme("ws").with_path("/")
# It logs every broken connection.
logging.getLogger("discord").setLevel(logging.CRITICAL)

# Attributes that are not compared, as NAME or CLASS.NAME.
IGNORED = {
    # They lead back up.
    "_state", "guild", "ThreadMember.parent",
    # discord.py applies no event to them.
    "_accent_colour", "User._banner", "Thread.message_count", "Thread.total_message_sent", "Thread.member_count", "ScheduledEvent.user_count",
    "VoiceState.session_id",
    # It keeps this after the bot has left the thread, and does not take it from THREAD_LIST_SYNC. The tabs compare their own.
    "Thread.me",
    # They hold whom events happened to name. GUILD_CREATE need not have them.
    "Thread._members", "ScheduledEvent._users", "ScheduledEvent.creator", "SoundboardSound._user",
}
# Attributes that are read in another way.
READ = {
    discord.VoiceState: lambda state: {"channel": state.channel and state.channel.id},
    # The library hides the ids of deleted roles.
    discord.Member: lambda member: {"_roles": [role.id for role in member.roles]},
    discord.Guild: lambda guild: {
        # It keeps an event that has ended, with that status.
        "_scheduled_events": {one.id: one for one in guild.scheduled_events if one.status.value < 3},
        # It stores the end of a voice state that it did not know, as a state without a channel.
        "_voice_states": {id: state for id, state in guild._voice_states.items() if state.channel},
    },
}


class Balancer(aiohttp.abc.AbstractResolver):
    """Leads every connection to a node that serves, and holds it while there is none: the library's backoff would grow to minutes."""

    def __init__(self, world, number):
        self.world, self.number = world, number

    async def resolve(self, host, port=0, family=0):
        while not (nodes := list(self.world.serving)):
            await asyncio.sleep(0.1)
        port = nodes[self.number % len(nodes)].client
        return [{"hostname": host, "host": "127.0.0.1", "port": port, "family": socket.AF_INET, "proto": 0, "flags": 0}]

    async def close(self):
        pass


class Bot(discord.Client):
    @classmethod
    def open(cls, world, number):
        return call(cls, world, number)

    def __init__(self, world, number):
        connector = aiohttp.TCPConnector(resolver=Balancer(world, number), use_dns_cache=False, force_close=True)
        super().__init__(intents=discord.Intents.all(), connector=connector, guild_ready_timeout=0.05, enable_debug_events=True)
        self._connection.parsers.update(
            MESSAGE_CREATE=self.created, MESSAGE_DELETE=self.deleted,
            GUILD_MEMBER_ADD=self.renewing("GUILD_MEMBER_ADD", lambda data: [data]),
            GUILD_CREATE=self.renewing("GUILD_CREATE", lambda data: data.get("members", [])))
        self.replaced, self.interactions, self.has_session, self.trace = -1, [], False, deque(maxlen=5000)
        self.former_ids = {}
        self.task = LOOP.create_task(self.start(world.bot.token.removeprefix("Bot ")))

    def renewing(self, event, members):
        """For somebody who returns, the library prefers a user that an old message still holds to the one in the event."""
        parse = self._connection.parsers[event]

        def renew(data):
            for member in members(data):
                if (user := self.get_user(int(member["user"]["id"]))) and user is not self.user and not user.mutual_guilds:
                    user._update(member["user"])
            parse(data)
        return renew

    def created(self, data):
        self.former_ids[data["id"]] = getattr(self.get_channel(int(data["channel_id"])), "last_message_id", None)
        self._connection.parse_message_create(data)

    def deleted(self, data):
        """The library never moves `last_message_id` back, not even for a dead owner's message that was never stored (protocol 10.5)."""
        channel = self.get_channel(int(data["channel_id"]))
        if "seq" not in data and getattr(channel, "last_message_id", None) == int(data["id"]):
            channel.last_message_id = self.former_ids.get(data["id"])
        self._connection.parse_message_delete(data)

    async def login(self, token):
        """The library gives up at a 503."""
        while True:
            with suppress(discord.DiscordServerError):
                return await super().login(token)
            await asyncio.sleep(1)

    async def before_identify_hook(self, shard_id, *, initial=False):
        """By default it waits 5 s."""

    def dispatch(self, event, /, *values):
        if event in ("connect", "resumed", "disconnect"):
            self.has_session = event != "disconnect"
        if event in ("connect", "guild_unavailable"):
            self.replaced += 1
        elif event == "interaction":
            self.interactions.append(values[0])
        elif event == "thread_remove":
            # The library reports that the bot was removed, but keeps even a private thread.
            thread = values[0]
            if thread.is_private() and thread.parent and not thread.parent.permissions_for(thread.guild.me).manage_threads:
                thread.guild._remove_thread(thread)
        elif event == "socket_raw_receive":
            self.trace.append(f"{datetime.now(timezone.utc):%T.%f}"[:-3] + f" < {values[0]}")

    def take_replaced(self):
        count = max(0, self.replaced)
        self.replaced -= count
        return count

    def is_settled(self):
        assert not self.task.done(), f"discord.py has ended: {self.task.result()}"
        return bool(self.is_ready() and self.has_session and self.ws.open and not any(guild.unavailable for guild in self.guilds))

    def view(self):
        return call(lambda: {"isSettled": self.is_settled(), "user": plain(self.user), "guilds": {str(one.id): plain(one) for one in self.guilds}})

    def stop(self):
        call(self.close)
        call(self.task.cancel)


@cache
def slots(kind):
    names = {name for one in kind.__mro__ for name in getattr(one, "__slots__", ()) if not name.startswith(("__", "_cs_"))}
    return [name for name in names - IGNORED if f"{kind.__name__}.{name}" not in IGNORED]


def plain(value):
    """Walks through all slots, so that whatever the library caches is compared."""
    if value is None or isinstance(value, (str, int, float)):
        return value
    if isinstance(value, (datetime, discord.Asset, discord.PartialEmoji)) or hasattr(value, "_actual_enum_cls_"):
        return str(value)
    if isinstance(value, discord.BaseActivity):
        return value.to_dict()
    if isinstance(value, dict):
        return {str(key): plain(one) for key, one in value.items()}
    if isinstance(value, (list, tuple, array.array)):
        return [plain(one) for one in value]
    kind = type(value)
    fields = {name: getattr(value, name, None) for name in slots(kind)}
    return {name: plain(one) for name, one in (fields | (READ[kind](value) if kind in READ else {})).items()}
