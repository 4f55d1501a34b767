"""The access test for copies: each loss of access against each kind of automatic copy, on each path to a message (docs/api/copies.md).

Every bundled plugin, kind of message and table with a `message_id` needs an entry in CHECKED or in OTHERS.
"""
import json
import re
from pathlib import Path
from types import SimpleNamespace

import pytest
from access_scene import KEEPER, Names, Scene
from entries.places import HISTORY, LOSSES, POST, PRIVATE_THREAD, TEXT, THREAD
from harness.client import until
from harness.moderation import rule
from harness.plugins import Plugin, start
from harness.settling import settle

ROOT = Path(__file__).parents[4]
PLACES = TEXT, THREAD, PRIVATE_THREAD, POST
COPIER = """flux.on("MESSAGE_REACTION_ADD", function(event)
    local original = flux.get("/channels/" .. event.channel_id .. "/messages/" .. event.message_id)
    if event.emoji.name == "📋" then
        flux.send("%s", { content = original.content, copy_of = original, files = { { name = "a.txt", content = original.content } } })
    elseif event.emoji.name == "⏩" then
        flux.send("%s", { message_reference = { type = 1, channel_id = original.channel_id, message_id = original.id } })
    end end)"""


def reacting(emoji):
    return lambda scene, original: scene.owner.put(f"/channels/{original['channel_id']}/messages/{original['id']}/reactions/{emoji}/@me")


# Each has a message copied to the board.
CHECKED = {
    "plugin:starboard": reacting("⭐"),
    "any plugin's copy_of": reacting("📋"),
    "any plugin's forward": reacting("⏩"),
    "message:autoModerationAction": lambda scene, original: None,
}
OTHERS = {
    "somebody means it for the other side": "plugin:modmail table:crossposts table:crosspost_copies",
    "it stays in its source's channel": "message:reply message:threadStarter message:pollResult table:channel_log table:polls table:uploads",
    "nobody reads it": "table:deleted_messages",
    "its reader is checked against the source's channel": """table:reports table:borrowed_files table:search_entries table:search_titles
        table:search_words table:keyword_hits""",
    "it holds no words of a message": """plugin:custom-commands plugin:feeds plugin:giveaways plugin:greeting plugin:levels plugin:role-menus
        plugin:tickets plugin:voice-rooms plugin:warnings
        message:plain message:recipientAdded message:recipientRemoved message:call message:channelNameChanged message:channelIconChanged
        message:pinned message:joined message:channelFollowed message:threadCreated message:slashCommand message:contextCommand
        message:messageMoved
        table:dismissed_mentions table:import_cursors table:mentions table:pending_pushes table:plugin_messages table:plugin_posts
        table:poll_votes table:push_events table:push_fanouts table:reaction_counts table:reactions table:receipts table:saved_messages
        table:search_cursors table:search_removed table:search_stale""",
}


def test_every_kind_of_copy_has_a_rule():
    tables = re.findall(r"CREATE (?:UNLOGGED )?TABLE (\w+) \((.*?)\n\)", (ROOT / "docs/internals/schema.sql").read_text(), re.S)
    kinds = re.findall(r"case (\w+) = \d+", next((ROOT / "Sources").rglob("MessageKind.swift")).read_text())
    existing = {f"plugin:{one.parent.name}" for one in ROOT.glob("plugins/*/plugin.yaml")} | {f"message:{one}" for one in kinds}
    existing |= {f"table:{name}" for name, columns in tables if "\n    message_id " in columns}
    entered = {one for one in CHECKED if ":" in one} | set(" ".join(OTHERS.values()).split())
    assert existing - entered == set(), "these need an entry in access/test_access_copies.py"
    assert entered - existing == set(), "these do not exist, so remove them from access/test_access_copies.py"


class Board:
    """A channel that all members read, with copies of each kind from each place. Some are made before the losses, and some after."""

    def __init__(self, scene):
        self.scene, owner = scene, scene.owner
        self.id = owner.post(f"{scene.path}/channels", {"name": "board"})["id"]
        self.path, self.copies = f"/channels/{self.id}", []
        copier = start(scene.cluster, SimpleNamespace(owner=owner, guild=scene.guild), COPIER % (self.id, self.id), events=["MESSAGE_REACTION_ADD"],
                       permissions=["VIEW_CHANNEL", "SEND_MESSAGES", "READ_MESSAGE_HISTORY", "ATTACH_FILES"])
        starboard = Plugin(owner, scene.guild, "starboard").enable(channel=self.id, stars=1)
        for one in copier.bot, starboard.bot, scene.user.id:
            owner.put(f"{scene.path}/members/{one}/roles/{scene.insider}")
            owner.put(f"/channels/{scene.channels[PRIVATE_THREAD]}/thread-members/{one}")
        owner.post(f"{scene.path}/auto-moderation/rules", rule([{"type": 2, "metadata": {"channel_id": self.id}}], keyword_filter=["lottery"]))

    def copy(self, places):
        scene = self.scene
        for place in places:
            original = scene.user.send(scene.channels[place], f"lottery {scene.secret(place, HISTORY)}")
            for make in CHECKED.values():
                make(scene, original)
        count = len(self.copies) + len(places) * len(CHECKED)
        self.copies = until(lambda: len(found := scene.owner.get(f"{self.path}/messages")) == count and found)

    def read(self, member):
        """What each path shows, as text."""
        ids, guild = [one["id"] for one in self.copies], self.scene.path
        asked = {
            "newest page": [f"{self.path}/messages"],
            "older page": [f"{self.path}/messages?before={self.last}"],
            "one message": [f"{self.path}/messages/{one}" for one in ids],
            "pins": [f"{self.path}/messages/pins"],
            "log": [f"{self.path}/events?after_seq=0&limit=500"],
            "search": [f"{guild}/messages/search?channel_id={self.id}"],
            "inbox": ["/users/@me/mentions"],
        }
        seen = {name: " ".join(member.request("GET", path).text for path in paths) for name, paths in asked.items()}
        addresses = [file["url"].partition("?")[0] for one in self.copies for file in one["attachments"]]
        seen["files"] = " ".join(member.request("GET", f"/../..{one[one.index('/attachments/'):]}").text for one in addresses)
        forwards = [{"message_reference": {"type": 1, "channel_id": self.id, "message_id": one}} for one in ids]
        seen["forwards"] = " ".join(member.request("POST", f"/channels/{member.outlet}/messages", one).text for one in forwards)
        return seen


@pytest.fixture(scope="module")
def seen(cluster):
    """By loss, the places whose secret each path has shown."""
    scene = Scene(cluster)
    owner, members, board = scene.owner, scene.members, Board(scene)
    try:
        board.copy(PLACES)
        owner.patch(f"/channels/{scene.channels[POST]}", {"archived": True})
        for one in board.copies:
            if one["type"] == 0:
                owner.put(f"{board.path}/pins/{one['id']}")
                reply = {"message_reference": {"message_id": one["id"]}}
        board.copies = owner.get(f"{board.path}/messages")
        for member in owner, *members.values():
            member.session, member.outlet = scene.listen(member), Names(scene, TEXT, member).own_channel if member is not owner else None
        scene.take_access()
        starts = {loss: len(member.session.lines) for loss, member in members.items()}
        board.copy([TEXT, PRIVATE_THREAD])
        board.copies = [one for one in board.copies if "copied_from" in one]
        board.last = owner.send(board.id, "@everyone the end", **reply)["id"]
        settle(cluster)
        found = {}
        for loss, member in members.items():
            if loss not in ("kick", "ban", "deleted account"):
                member.session.wait(f"MESSAGE_CREATE.*{board.last}")
            texts = {**board.read(member), "events": " ".join(line for line in member.session.lines[starts[loss]:] if board.id in line)}
            found[loss] = {path: {place for place in PLACES if scene.secret(place, HISTORY) in text} for path, text in texts.items()}
        found["whole"] = json.dumps(members[KEEPER].get(f"{board.path}/messages?before={board.last}&limit=100"))
        return found
    finally:
        for listener in scene.listeners:
            listener.socket.close()


@pytest.mark.parametrize("loss", sorted(LOSSES))
def test_no_copy_outlasts_a_loss(seen, loss):
    lost = {place for place in PLACES if loss in place.lost_by(HISTORY)}
    assert {path: [place.name for place in places & lost] for path, places in seen[loss].items() if places & lost} == {}
    if lost != set(PLACES):
        assert seen[loss]["newest page"] == set(PLACES) - lost


def test_a_reader_of_the_sources_reads_every_copy(seen):
    for path in "newest page", "older page", "one message", "pins", "files", "forwards":
        assert seen[KEEPER][path] == set(PLACES), path
    assert not [one for one in json.loads(seen["whole"]) if one.get("redacted")]
