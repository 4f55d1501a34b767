"""Small rows of the protocol that belong to no larger feature."""
import base64

import httpx


def test_settings_nicknames_and_mentions(club):
    owner, member, gateway = club.owner, club.member, club.member.connect()
    member.patch("/users/@me/settings", {"theme": "dark"})
    gateway.expect("USER_SETTINGS_UPDATE", theme="dark")
    assert member.get("/users/@me/settings")["theme"] == "dark"
    owner.put(f"/users/@me/relationships/{member.id}", {})
    gateway.expect("RELATIONSHIP_ADD", id=owner.id)
    member.put(f"/users/@me/relationships/{owner.id}", {})
    member.patch(f"/users/@me/relationships/{owner.id}", {"nickname": "Boss"})
    gateway.expect("RELATIONSHIP_UPDATE", nickname="Boss")
    mention = owner.send(club.channel, f"<@{member.id}>")
    assert [message["id"] for message in member.get("/users/@me/mentions")] == [mention["id"]]


def test_invites_and_authorization(club):
    for path in (f"/guilds/{club.guild}/invites", f"/channels/{club.channel}/invites"):
        assert [invite["uses"] for invite in club.owner.get(path)] == [1]
        assert club.member.refusal("GET", path) == (403, 50013)
    bot = club.owner.make_bot(club.guild)
    assert [guild["id"] for guild in club.owner.get(f"/oauth2/authorize?client_id={bot.application}")["guilds"]] == [club.guild]


def test_emoji_and_pictures(club):
    def fetch(path):
        return httpx.get(club.member.url + path, trust_env=False).raise_for_status().content

    owner, guild, gateway = club.owner, f"/guilds/{club.guild}", club.member.connect()
    picture = "data:image/png;base64," + base64.b64encode(fetch("/embed/avatars/0.png")).decode()
    emoji = owner.post(f"{guild}/emojis", {"name": "face", "image": picture})["id"]
    assert [one["id"] for one in gateway.expect("GUILD_EMOJIS_UPDATE")["emojis"]] == [emoji]
    banner = owner.patch(guild, {"banner": picture})["banner"]
    avatar = owner.patch(f"{guild}/members/@me", {"avatar": picture})["avatar"]
    for path in (f"/emojis/{emoji}", f"/banners/{club.guild}/{banner}", f"{guild}/users/{owner.id}/avatars/{avatar}"):
        assert fetch(path + ".png")[1:4] == b"PNG"
    assert owner.patch(f"{guild}/emojis/{emoji}", {"name": "other"})["name"] == "other"
    owner.delete(f"{guild}/emojis/{emoji}")
    assert owner.get(f"{guild}/emojis") == []


def test_one_role_the_counts_of_roles_and_the_preview(club, person):
    owner, member, stranger, guild = club.owner, club.member, person(), f"/guilds/{club.guild}"
    empty, crew = (owner.post(f"{guild}/roles", {"name": name}) for name in ("Empty", "Crew"))
    owner.put(f"{guild}/members/{member.id}/roles/{crew['id']}")
    assert member.get(f"{guild}/roles/{crew['id']}") == crew
    assert member.refusal("GET", f"{guild}/roles/1") == (404, 10011)
    assert member.get(f"{guild}/roles/member-counts") == {crew["id"]: 1, empty["id"]: 0}
    assert member.refusal("GET", "/sticker-packs/1") == (404, 10061)

    assert member.get(f"{guild}/preview")["approximate_member_count"] == 2
    assert stranger.refusal("GET", f"{guild}/preview") == stranger.refusal("GET", "/guilds/1/preview") == (404, 10004)
    owner.patch(guild, {"features": ["DISCOVERABLE"]})
    assert stranger.get(f"{guild}/preview")["name"] == "Club"
