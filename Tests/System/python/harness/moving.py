"""What the tests of imports, moves, proofs and the bridge share."""
import re
import subprocess
from pathlib import Path

import httpx
from harness.client import Client, until
from harness.operating import admin


def command(cluster, *words):
    return [cluster.program, *words, *cluster.nodes[0].options]


def flux(cluster, *words, status=0, **options):
    done = subprocess.run(command(cluster, *words), capture_output=True, text=True, **options)
    assert done.returncode == status, done.stdout + done.stderr
    return done.stdout + done.stderr


def bring(cluster, folder, owner, *more, status=0):
    return flux(cluster, "import", "discord", folder, "--owner", owner.name, *more, status=status)


def details(said):
    """Reads and removes the file that lists an import's problems."""
    path = Path(re.search("listed in (.*)", said)[1])
    text = path.read_text()
    path.unlink()
    return text


def history(who, place):
    """All of it, oldest first."""
    messages = page = who.get(f"/channels/{place}/messages?limit=100")
    while len(page) == 100:
        page = who.get(f"/channels/{place}/messages?limit=100&before={page[-1]['id']}")
        messages = messages + page
    return messages[::-1]


def texts(who, place):
    return [one["content"] for one in history(who, place)]


def download(url):
    return httpx.get(url, trust_env=False).raise_for_status().content


def newcomer(cluster):
    return Client(cluster.nodes[0].url).register()


def administrator(cluster):
    person = newcomer(cluster)
    admin(cluster.nodes[0], "user", "promote", person.name)
    return person


def finished(owner, guild):
    return until(lambda: next((one for one in owner.get("/moves") if one["guild_id"] == guild and one["state"] != "running"), None))


def move(owner, discord, **more):
    """Moves the mock's guild, and returns the result."""
    owner.post("/moves", {"token": discord.token, "guild_id": discord.id, **more})
    result = finished(owner, discord.id)
    assert result["state"] == "done", result
    return result


def prove(person, discord, user):
    """Signs in with the mock as `user`, and uses the proof."""
    code = Client(person.url).post(f"/guilds/{discord.id}/proof", {"access_token": discord.sign_in(user)})["code"]
    person.post(f"/proofs/{code}")
    return person
