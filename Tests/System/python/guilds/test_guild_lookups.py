"""Looking up a guild's invites, roles and preview."""


def test_invites_and_authorization(club):
    for path in (f"/guilds/{club.guild}/invites", f"/channels/{club.channel}/invites"):
        assert [invite["uses"] for invite in club.owner.get(path)] == [1]
        assert club.member.refusal("GET", path) == (403, 50013)
    bot = club.owner.make_bot(club.guild)
    assert [guild["id"] for guild in club.owner.get(f"/oauth2/authorize?client_id={bot.application}")["guilds"]] == [club.guild]


def test_one_role_the_counts_of_roles_and_the_preview(club, person):
    owner, member, stranger, guild = club.owner, club.member, person(), f"/guilds/{club.guild}"
    empty, crew = (owner.post(f"{guild}/roles", {"name": name}) for name in ("Empty", "Crew"))
    owner.put(f"{guild}/members/{member.id}/roles/{crew['id']}")
    assert member.get(f"{guild}/roles/{crew['id']}") == crew
    assert member.refusal("GET", f"{guild}/roles/1") == (404, 10011)
    assert member.get(f"{guild}/roles/member-counts") == {crew["id"]: 1, empty["id"]: 0}
    assert member.get(f"{guild}/roles/{crew['id']}/member-ids") == [member.id]
    assert member.get(f"{guild}/roles/{empty['id']}/member-ids") == []
    assert member.refusal("GET", f"{guild}/roles/1/member-ids") == (404, 10011)
    assert member.refusal("GET", "/sticker-packs/1") == (404, 10061)

    assert member.get(f"{guild}/preview")["approximate_member_count"] == 2
    assert stranger.refusal("GET", f"{guild}/preview") == stranger.refusal("GET", "/guilds/1/preview") == (404, 10004)
    owner.patch(guild, {"features": ["DISCOVERABLE"]})
    assert stranger.get(f"{guild}/preview")["name"] == "Club"
