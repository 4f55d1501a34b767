"""The places of the access test, and what a request needs in them."""
from dataclasses import dataclass

LOSSES = {"kick", "ban", "time-out", "block", "lost role", "demoted", "hidden channel", "no history", "deleted account"}

# What a request needs, as the losses that take it away. Join them with |.
VIEW = set()
HISTORY = {"no history"}
WRITE = {"time-out", "block"}
STAFF = {"time-out", "lost role", "demoted"}


@dataclass(frozen=True, eq=False)
class Place:
    name: str
    closed_by: set  # The losses that take all of it.
    limited_by: set  # The losses that can take a part of it.

    def lost_by(self, need):
        return self.closed_by | (need & self.limited_by)


ANYWHERE = Place("anywhere", {"deleted account"}, LOSSES)
GUILD = Place("guild", {"deleted account", "kick", "ban"}, LOSSES - {"block"})
TEXT, THREAD, VOICE, STAGE, FORUM, POST = (Place(name, GUILD.closed_by | {"lost role", "hidden channel"}, GUILD.limited_by)
                                           for name in ("text", "thread", "voice", "stage", "forum", "post"))
# Nobody is a member of it: they see it by MANAGE_THREADS.
PRIVATE_THREAD = Place("private thread", TEXT.closed_by | {"demoted", "time-out"}, GUILD.limited_by)
DM = Place("DM", {"deleted account"}, {"block"})
GROUP = Place("group", {"deleted account", "kick"}, set())

THREADS = [PRIVATE_THREAD, THREAD]
GUILD_CHATS = [*THREADS, TEXT]
CHATS = [*GUILD_CHATS, DM, GROUP]
CHANNELS = [*CHATS, VOICE, STAGE]
