"""The world at the start of a seed: five people and a bot, in a new guild and an imported one."""
from contextlib import suppress

from driver.faults import administer
from driver.operations import OPERATIONS
from driver.rest import HANG, RetryingClient
from driver.world import PASSWORD, Nothing, User
from harness.moving import flux
from mocks import discord_export as export
from nodes import wait_for


def populate(world, random):
    node, names = world.serving[0], {}
    administer(node, "/settings", {"key": "public_pages.enabled", "value": "on"})

    def add(kind, id, outer=None, **values):
        world.things.append({**(outer or {}), "kind": kind, "id": id, "within": (outer,) if outer else (), **values})
        return world.things[-1]

    for label in "ada", "ben", "cleo", "dan", "eva":
        names[label] = f"{label}{random.randrange(16**8):x}"
        answer = RetryingClient(node.url).post("/auth/register", {"username": names[label], "password": PASSWORD, "return_token": True})
        world.regulars.append(person := User(label, answer["user"]["id"], answer["token"], answer["refresh_token"]))
        add("person", person.id, person=person)
    administer(node, f"/users/{world.regulars[0].id}", {"administrator": True}, "PATCH")
    for person in world.regulars[1::2]:
        person.personal_token = person.at(node, retries=True).post("/users/@me/tokens", {"name": "IRC", "password": PASSWORD})["token"]
    # An administrator could have a home only with a second factor.
    for person in world.regulars[1:]:
        person.home_token = world.cluster.other.become_home_of(person.at(node, retries=True), PASSWORD)
    ada, ben = (one.at(node, retries=True) for one in world.regulars[:2])

    new, imported, authors = ada.post("/guilds", {"name": "Club"})["id"], export.snowflake(), [export.author(name) for name in ("old", "older")]
    messages = [export.message(second, author, "hello") for second, author in enumerate(authors * 2, 1)]
    file = export.write(world.cluster.home / f"{imported}.json", imported, export.channel("old"), messages)
    flux(world.cluster, "import", "discord", file, "--owner", names["ben"])
    wait_for("the import", lambda: ben.request("PATCH", f"/guilds/{imported}/import", {"reviewed": True}).is_success, HANG)

    # The bot is an administrator in one guild only, so that it also gains and loses channels.
    bot = ada.make_bot(new)
    world.bot = User("bot", bot.id, bot.token)
    ben.post(f"/oauth2/authorize?client_id={bot.id}&scope=bot", {"guild_id": imported, "permissions": "0", "authorize": True})
    world.note(", ".join(f"{one} is {one.id}" for one in (*world.regulars, world.bot)))

    for owner, id in (ada, new), (ben, imported):
        guild, channel = add("guild", id, guild=id), owner.get(f"/guilds/{id}/channels")[0]["id"]
        add("text", channel, guild, channel=channel)
        for person in world.regulars:
            owner.invite(person.at(node, retries=True), channel)
        world.read_members(guild)
    for author in ben.get(f"/guilds/{imported}/imported-authors"):
        add("imported", author["user"]["id"], guild)
    for kind in "role role role text text news voice stage category forum thread post dm dm".split():
        with suppress(Nothing):
            step = next(one for one in OPERATIONS if one.makes == kind).draw(world, random)
            step.start()
            step.finish()
