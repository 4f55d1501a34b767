"""What plugins cost."""
from benchmarks.plugins import large_guild, many_guilds
from benchmarks.results import Figures
from benchmarks.setup import Setup


def plugins(setup: Setup) -> list[Figures]:
    """Plugins

    The old server has [its busiest evening](#a-communitys-busiest-evening), without TLS, while the seven bundled plugins are turned on and off.
    Two of them handle each message: it is compared with 20 custom commands, and earns XP once a minute. The others wait for their events.
    On another node, 1,000 guilds of ten have a greeting, custom commands and levels. After a restart, somebody joins each guild and sends a command.
    A run counts only if every plugin has done its work.
    """
    runs = zip(many_guilds.measure(setup), large_guild.measure(setup))
    return [{row: {"without plugins": without, "with them": with_them, "difference": with_them - without, "ratio": with_them / without}
             for row, (without, with_them) in (large | many).items()} for many, large in runs]
