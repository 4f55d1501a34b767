"""Objects have the keys without which a Discord library fails (protocol 6). The needs were read in the libraries' sources.

D, H, S and N stand for discord.py, hikari, disnake and nextcord. A key that ends in `?` may be null, and any other breaks them if it is.
"""
from harness.pictures import PICTURE

NEEDS = {
    "user": {"DHSN": "id username discriminator avatar?", "H": "public_flags"},
    "own user": {"H": "mfa_enabled flags"},
    "member": {"DHSN": "user roles", "H": "joined_at", "D": "flags"},
    "role": {"DHSN": "id name permissions", "H": "color position hoist managed mentionable", "SH": "colors"},
    "role's colors": {"SH": "primary_color", "S": "secondary_color? tertiary_color?"},
    "text channel": {"DHSN": "id type position", "DN": "name",
                     "H": "guild_id permission_overwrites topic? rate_limit_per_user default_auto_archive_duration flags"},
    "voice channel": {"DH": "bitrate user_limit"},
    "overwrite": {"DHSN": "id type allow deny"},
    "DM": {"HN": "recipients"},
    "message": {"DHSN": "id channel_id author content type mentions mention_roles", "H": "timestamp flags", "SN": "mention_everyone",
                "HSN": "edited_timestamp? tts pinned attachments embeds", "DSN": "components"},
    "reference": {"DHSN": "channel_id"},
    "attachment": {"DHSN": "id filename size", "DHS": "url proxy_url"},
    "reaction": {"DHSN": "emoji burst_colors", "H": "count count_details", "DHS": "me"},
    "emoji": {"DHSN": "id name", "H": "roles require_colons managed animated available"},
    "guild": {"H": "id name icon? splash? owner_id afk_channel_id? afk_timeout verification_level default_message_notifications "
                   "explicit_content_filter roles emojis stickers features mfa_level application_id? system_channel_id? system_channel_flags "
                   "rules_channel_id? vanity_url_code? description? banner? premium_tier preferred_locale public_updates_channel_id? nsfw_level "
                   "max_presences? max_members"},
    "invite": {"H": "uses max_uses max_age temporary created_at"},
    "invite's guild": {"H": "id name icon? splash? banner? description? features verification_level vanity_url_code? nsfw_level"},
    "webhook": {"DHSN": "id type", "H": "guild_id channel_id name? avatar?"},
    "application": {"DHSN": "id name description bot_public bot_require_code_grant verify_key owner", "DSN": "icon?", "N": "rpc_origins",
                    "H": "flags approximate_guild_count approximate_user_install_count"},
    "command": {"DHS": "id application_id name description version type", "H": "default_member_permissions?"},
    "gateway": {"DHSN": "url shards session_start_limit"},
    "session limit": {"DHSN": "total remaining reset_after max_concurrency"},
    "voice state": {"DHSN": "user_id", "H": "channel_id? session_id deaf mute self_deaf self_mute self_video suppress member"},
    "activity": {"DHSN": "name", "H": "type created_at"},
    "READY": {"DHSN": "user session_id resume_gateway_url guilds", "H": "v application"},
    "GUILD_CREATE": {"H": "channels members threads presences voice_states large"},
    "GUILD_MEMBER_UPDATE": {"H": "joined_at", "D": "flags"},
    "PRESENCE_UPDATE": {"DHSN": "user status activities", "DH": "client_status", "H": "guild_id"},
    "MESSAGE_UPDATE": {"D": "id channel_id author content type"},
    "MESSAGE_REACTION_ADD": {"D": "type", "H": "member"},
    "MESSAGE_REACTION_REMOVE": {"D": "type"},
    "CHANNEL_PINS_UPDATE": {"N": "last_pin_timestamp?"},
    "INTERACTION_CREATE": {"DHSN": "id application_id type token version member app_permissions", "HS": "data guild_id guild locale guild_locale",
                           "DHS": "channel_id channel attachment_size_limit", "H": "entitlements authorizing_integration_owners context"},
    "interaction's data": {"HS": "id name type", "D": "guild_id"},
    "interaction's member": {"DHSN": "user", "H": "permissions", "D": "flags"},
}


def samples(club):
    owner, guild, channel = club.owner, f"/guilds/{club.guild}", f"/channels/{club.channel}"
    bot = owner.make_bot(club.guild)
    session = bot.connect()
    created = session.expect("GUILD_CREATE")
    owner.put(f"{channel}/permissions/{club.guild}", {"type": 0, "allow": "1024"})
    voice = owner.post(f"{guild}/channels", {"name": "Voice", "type": 2})
    first = owner.post(f"{channel}/messages", files={"files[0]": ("a.txt", b"a")})
    reply = owner.send(club.channel, "a reply", message_reference={"message_id": first["id"]})
    address = f"{channel}/messages/{reply['id']}"
    owner.put(f"{address}/reactions/👍/@me")
    message = bot.get(address)
    owner.delete(f"{address}/reactions/👍/@me")
    owner.put(f"{channel}/pins/{reply['id']}")
    owner.patch(f"{guild}/members/@me", {"nick": "Ada"})
    command = bot.post(f"/applications/{bot.application}{guild}/commands", {"name": "ping", "description": "Pings"})
    owner.post("/interactions", {"type": 2, "application_id": bot.application, "channel_id": club.channel, "data": {"id": command["id"]}})
    person = owner.connect(presence={"status": "online", "activities": [{"name": "Chess", "type": 0}]})
    person.send(4, {"guild_id": club.guild, "channel_id": voice["id"], "self_mute": False, "self_deaf": False})
    events = {name: session.expect(name) for name in NEEDS if name.isupper() and name not in ("DM", "READY", "GUILD_CREATE", "PRESENCE_UPDATE")}
    presence = session.expect("PRESENCE_UPDATE", user={"id": owner.id})
    text, role, invite, gateway = bot.get(channel), bot.get(f"{guild}/roles")[0], owner.post(f"{channel}/invites", {}), bot.get("/gateway/bot")
    return events | {
        "user": bot.get(f"/users/{owner.id}"), "own user": bot.get("/users/@me"), "member": bot.get(f"{guild}/members/{owner.id}"),
        "role": role, "role's colors": role["colors"], "text channel": text, "voice channel": voice, "overwrite": text["permission_overwrites"][0],
        "DM": bot.post("/users/@me/channels", {"recipient_id": owner.id}), "message": message, "reference": message["message_reference"],
        "attachment": first["attachments"][0], "reaction": message["reactions"][0], "guild": bot.get(guild),
        "emoji": owner.post(f"{guild}/emojis", {"name": "wave", "image": f"data:image/png;base64,{PICTURE}"}),
        "invite": invite, "invite's guild": invite["guild"], "webhook": owner.post(f"{channel}/webhooks", {"name": "Hook"}),
        "application": bot.get("/applications/@me"), "command": command, "gateway": gateway, "session limit": gateway["session_start_limit"],
        "voice state": session.expect("VOICE_STATE_UPDATE"), "PRESENCE_UPDATE": presence, "activity": presence["activities"][0],
        "READY": session.ready, "GUILD_CREATE": created,
        "interaction's data": events["INTERACTION_CREATE"]["data"], "interaction's member": events["INTERACTION_CREATE"]["member"],
    }


def test_objects_have_the_keys_that_libraries_need(club):
    found = samples(club)
    assert [f"{libraries} need {key} of {name}" for name, needs in NEEDS.items() for libraries, keys in needs.items() for key in keys.split()
            if (key[:-1] not in found[name] if key.endswith("?") else found[name].get(key) is None)] == []
