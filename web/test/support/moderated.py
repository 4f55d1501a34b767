"""A community with a moderator, for tests of undoing and restoring."""

import time

from .chat import say
from .guilds import join, make_guild

ADMINISTRATOR = str(1 << 3)


class Club:
    """Ada owns it, Mal is its administrator, and Ben has written in #huts."""

    def __init__(self, server, people, **screen):
        self.ada, self.mal, self.ben = people("ada", server.nodes[0], **screen), people("mal", server.nodes[-1]), people("ben", server.nodes[-1])
        for person in (self.ada, self.mal, self.ben):
            person.make_account()
        self.guild, self.general = make_guild(self.ada)
        self.api, self.settings = f"/guilds/{self.guild}", f"/channels/{self.guild}/settings"
        self.mal_id, self.ben_id = (person.call("GET", "/users/@me")["id"] for person in (self.mal, self.ben))
        join(self.mal, self.ada, self.general)
        join(self.ben, self.ada, self.general)
        self.mods = self.role("Mods", self.mal_id, permissions=ADMINISTRATOR)
        self.guides = self.role("Guides", self.ben_id)
        self.ada.call("PATCH", f"{self.api}/roles", [{"id": self.mods, "position": 2}, {"id": self.guides, "position": 1}])
        self.huts = self.channel("huts")
        [self.greeting] = say(self.ben, {"channel": self.huts}, "good evening")
        self.preview = f"{self.settings}/audit?undo={self.mal_id}&since={int(time.time() - 60) * 1000}"

    def role(self, name: str, holder: str, **fields) -> str:
        role = self.ada.call("POST", f"{self.api}/roles", {"name": name, **fields})["id"]
        self.ada.call("PUT", f"{self.api}/members/{holder}/roles/{role}")
        return role

    def channel(self, name: str, **fields) -> str:
        return self.ada.call("POST", f"{self.api}/channels", {"name": name, **fields})["id"]

    def names(self, of: str = "channels") -> list[str]:
        return sorted(one["name"] for one in self.ada.call("GET", f"{self.api}/{of}"))

    def restore(self, deleted: str) -> None:
        self.ada.call("POST", f"{self.api}/deleted/{deleted}/restore", {})
