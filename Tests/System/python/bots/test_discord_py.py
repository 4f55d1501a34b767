"""discord.py in depth: on one node, on one whose Postgres restarts in every test, and on a cluster of `scripts/cluster`."""
import io
import json
import os
import secrets
import shutil
import subprocess
import tempfile
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, nullcontext
from datetime import timedelta
from pathlib import Path

import discord
import httpx
import pytest
from harness.discord_py import World
from harness.everyday_bots import call, postgres_restart
from harness.voice_messages import form as voice_form
from nodes import NO_PREVIEWS, ROOT, Cluster

pytestmark = pytest.mark.standalone


@contextmanager
def scripted_cluster():
    """The addresses of the first and the last node of the README's cluster."""
    home = Path(tempfile.mkdtemp(prefix="flux-cluster-", dir=Cluster.place))
    home.chmod(0o755)
    command = [ROOT / "scripts/cluster", "3", "--flux", os.environ["FLUX"], "--free-ports", "--data", home]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, env=os.environ | NO_PREVIEWS) as script:
        try:
            assert any("Ctrl-C stops all" in line for line in script.stdout), "the cluster did not start"
            yield [json.loads((home / name / "node.json").read_text())["url"] for name in ("node1", "node3")]
        finally:
            script.terminate()
    shutil.rmtree(home)
    assert script.returncode == 143, "not ended in order by the signal"


@pytest.fixture(scope="module", params=["no faults", "cluster", "restarts"])
def world(request, standalone):
    with ExitStack() as stack:
        urls = stack.enter_context(scripted_cluster()) if request.param == "cluster" else [standalone.nodes[0].url]
        world = World(*urls, restarts=request.param == "restarts")
        stack.callback(world.close)
        yield world


@pytest.fixture(autouse=True)
def bot(world, standalone):
    with postgres_restart(standalone) if world.restarts else nullcontext():
        yield world.bot
    if world.twin:
        world.check_twin()


@pytest.fixture
def channel(world, bot):
    """A new channel, known to the bot."""
    made = int(world.owner.post(f"/guilds/{world.guild}/channels", {"name": "talk", "type": 0})["id"])
    bot.hear("guild_channel_create", lambda channel: channel.id == made)
    return bot.get_channel(made)


@pytest.fixture
def member(world, bot, channel):
    """The guest, who joins if need be."""
    guest = int(world.guest.id)
    if not channel.guild.get_member(guest):
        world.owner.invite(world.guest, channel.id)
        bot.hear("member_join", lambda member: member.id == guest)
    return call(channel.guild.fetch_member, guest)


async def history(channel, **options):
    return [message.id async for message in channel.history(**options)]


def test_messages_of_many_senders_come_once_and_in_the_order_of_their_ids(world, bot, channel, member):
    with ThreadPoolExecutor(40) as pool:
        list(pool.map(lambda person: person.send(channel.id, person.name), [world.owner, world.guest] * 20))
    bot.hear("message", lambda _: len(bot.messages(channel)) >= 40)
    ids = [message.id for message in bot.messages(channel)]
    assert ids == sorted(set(ids))
    assert call(history, channel, limit=100, oldest_first=True) == ids
    assert len(bot.dispatches()) > 40, "the second session would be compared with nothing"


def test_a_sticker_is_created_listed_and_sent(world, bot, channel):
    picture = httpx.get(f"{world.owner.url}/embed/avatars/0.png", trust_env=False).content
    sticker = call(channel.guild.create_sticker, name="wave", description="Hello", emoji="wave", file=discord.File(io.BytesIO(picture), "a.png"))
    bot.hear("guild_stickers_update", lambda guild, before, after: sticker in after)
    assert call(channel.guild.fetch_stickers) == [sticker] == [call(bot.fetch_sticker, sticker.id)]
    [item] = call(channel.send, stickers=[sticker]).stickers
    assert (item.name, item.format, call(item.read)) == ("wave", discord.StickerFormatType.png, picture)
    assert call(sticker.edit, name="bye").name == "bye"
    call(sticker.delete)
    [entry] = bot.hear("audit_log_entry_create", lambda entry: entry.action is discord.AuditLogAction.sticker_delete)
    assert (entry.before.name, entry.before.emoji) == ("bye", "wave")


def test_a_scheduled_event_is_created_attended_and_ended(world, bot, channel, member):
    picture = httpx.get(f"{world.owner.url}/embed/avatars/0.png", trust_env=False).content
    guild, start = channel.guild, discord.utils.utcnow().replace(microsecond=0) + timedelta(days=1)
    event = call(guild.create_scheduled_event, name="Picnic", start_time=start, end_time=start + timedelta(hours=1), location="The park",
                 entity_type=discord.EntityType.external, privacy_level=discord.PrivacyLevel.guild_only, image=picture)
    bot.hear("scheduled_event_create", lambda heard: heard == event)
    assert (event.start_time, event.location, event.creator) == (start, "The park", bot.user) and call(event.cover_image.read)
    world.guest.put(f"/guilds/{guild.id}/scheduled-events/{event.id}/users/@me")
    bot.hear("scheduled_event_user_add", lambda heard, user: (heard, user.id) == (event, member.id))
    assert [one.user_count for one in call(guild.fetch_scheduled_events)] == [1]
    assert call(anext, event.users()).id == member.id
    room = call(guild.create_voice_channel, "room")
    moved = call(event.edit, channel=room, entity_type=discord.EntityType.voice)
    assert (moved.channel_id, moved.location) == (room.id, None)
    assert call(call(moved.start).end).status is discord.EventStatus.completed
    call(event.delete)
    [entry] = bot.hear("audit_log_entry_create", lambda entry: entry.action is discord.AuditLogAction.scheduled_event_delete)
    assert (entry.before.name, entry.before.entity_type) == ("Picnic", discord.EntityType.voice)


def test_a_voice_message_is_read(world, bot, channel):
    world.owner.post(f"/channels/{channel.id}/messages", **voice_form())
    [message] = bot.hear("message", lambda m: m.channel.id == channel.id)
    [file] = message.attachments
    assert (message.flags.voice, file.is_voice_message(), file.duration, file.waveform) == (True, True, 2.5, bytes([0, 128, 255, 0]))


def test_a_nonce_makes_one_message_even_at_the_same_time(world, bot, channel):
    with ThreadPoolExecutor(5) as pool:
        assert len(set(pool.map(lambda _: world.owner.send(channel.id, "once", nonce="n-1", enforce_nonce=True)["id"], range(5)))) == 1
    world.owner.send(channel.id, "end")
    bot.hear("message", lambda m: m.content == "end" and m.channel.id == channel.id)
    assert bot.texts(channel) == ["once", "end"]


def test_the_log_numbers_every_change_without_a_gap(world, channel):
    first = call(channel.send, "one")
    call(first.edit, content="uno")
    call(first.add_reaction, "\N{SPARKLES}")
    call(call(channel.send, "two").delete)
    log = world.owner.get(f"/channels/{channel.id}/events?after_seq=0&limit=100")
    assert [(entry["d"]["seq"], entry["t"]) for entry in log["events"]] == [
        (1, "MESSAGE_CREATE"), (2, "MESSAGE_UPDATE"), (3, "MESSAGE_REACTION_ADD"), (4, "MESSAGE_CREATE"), (5, "MESSAGE_DELETE")]
    assert log["last_seq"] == 5


def test_after_a_cut_the_bot_resumes_and_hears_each_message_once(world, bot, channel):
    world.owner.send(channel.id, "0")
    bot.hear("message", lambda m: m.channel.id == channel.id)
    before = len(bot.heard("resumed"))
    call(bot.ws.socket._response.connection.transport.abort)
    for n in range(1, 16):
        world.owner.send(channel.id, str(n))
    bot.hear("message", lambda m: m.channel.id == channel.id and m.content == "15")
    assert bot.texts(channel) == [str(n) for n in range(16)]
    bot.hear("resumed", lambda: len(bot.heard("resumed")) > before)


def test_a_permission_is_gone_when_the_call_returns_and_roles_are_told(world, bot, channel, member):
    world.guest.send(channel.id, "allowed")
    call(channel.set_permissions, member, send_messages=False)
    assert world.guest.refusal("POST", f"/channels/{channel.id}/messages", {"content": "not allowed"}) == (403, 50013)
    role = call(channel.guild.create_role, name="painter", colour=discord.Colour(0x336699), hoist=True)
    bot.hear("guild_role_create", lambda made: made.id == role.id)
    call(member.add_roles, role)
    bot.hear("member_update", lambda old, new: any(r.id == role.id for r in new.roles))
    call(role.delete)
    bot.hear("guild_role_delete", lambda gone: gone.id == role.id)


def test_a_purge_removes_many_messages_with_one_event(bot, channel):
    ids = {call(channel.send, f"m{n}").id for n in range(6)}
    call(channel.purge, limit=6)
    payload, = bot.hear("raw_bulk_message_delete", lambda p: p.channel_id == channel.id)
    assert payload.message_ids == ids
    assert call(history, channel, limit=10) == []


def test_a_file_with_an_odd_name_and_an_embed_come_back_as_sent(channel):
    blob = secrets.token_bytes(300_000)
    embed = discord.Embed(title="Title", description="Text", colour=0x112233).add_field(name="a", value="b")
    sent = call(channel.send, "both", embed=embed, file=discord.File(io.BytesIO(blob), "z\u00e4h l.bin"))
    read = call(channel.fetch_message, sent.id)
    assert read.embeds[0].title == "Title" and read.embeds[0].fields[0].value == "b"
    assert read.attachments[0].size == len(blob)
    assert call(read.attachments[0].read) == blob


def test_onboarding_and_the_welcome_screen(bot, channel):
    guild = channel.guild
    role = call(guild.create_role, name="Tea")
    option = discord.OnboardingPromptOption(title="Tea", emoji="🍵", roles=[role], channels=[channel])
    prompts = [discord.OnboardingPrompt(type=discord.OnboardingPromptType.multiple_choice, title=title, options=[option, discord.OnboardingPromptOption(title="No")])
               for title in ("Drink?", "More?")]
    call(guild.edit_onboarding, prompts=prompts, default_channels=[channel], enabled=True, mode=discord.OnboardingMode.advanced)
    read = call(guild.onboarding)
    first = read.prompts[0].options[0]
    assert (read.enabled, read.default_channels, str(first.emoji), first.role_ids) == (True, [channel], "🍵", {role.id})
    assert call(guild.edit_onboarding, prompts=read.prompts[::-1], enabled=False).prompts[1].options[0].id == first.id

    async def logged():
        return [entry.after.title async for entry in guild.audit_logs(action=discord.AuditLogAction.onboarding_prompt_create)]

    assert call(logged) == ["More?", "Drink?"]
    call(guild.edit_welcome_screen, description="Hello", enabled=True,
         welcome_channels=[discord.WelcomeChannel(channel=channel, description="Begin", emoji="👋")])
    screen = call(guild.welcome_screen)
    assert (screen.description, screen.welcome_channels[0].channel, str(screen.welcome_channels[0].emoji)) == ("Hello", channel, "👋")


def test_a_wrong_token_is_a_login_failure(world):
    stranger = discord.Client(intents=discord.Intents.none())
    with pytest.raises(discord.LoginFailure):
        call(stranger.login, world.token[:-3] + "xyz")
    call(stranger.close)


def test_a_kick_is_told_and_ends_reading(world, bot, channel, member):
    call(member.kick, reason="test")
    bot.hear("raw_member_remove", lambda p: p.user.id == member.id)
    assert world.guest.refusal("GET", f"/channels/{channel.id}/messages") == (403, 50001)


def test_no_event_made_the_library_raise(bot):
    assert not bot.heard("broken")


def test_the_notice_of_a_move_is_a_message_of_an_unknown_type(world, bot, channel):
    owner = world.owner
    forum = owner.post(f"/guilds/{world.guild}/channels", {"name": "help", "type": 15})["id"]
    question = owner.send(channel.id, "Why?")["id"]
    post = int(owner.post(f"/channels/{channel.id}/messages/{question}/move", {"parent_id": forum, "name": "Smoke"})["id"])
    [thread] = bot.hear("thread_create", lambda thread: thread.id == post)
    [notice] = bot.hear("message", lambda message: message.channel == channel and message.type.value == 200)
    assert notice.is_system() and notice.reference.channel_id == post and call(history, channel) == [notice.id]
    assert call(thread.fetch_message, post).content == "Why?"
    assert call(history, thread) == [post]
