"""Explained permissions, previews of changes, and the view of a role."""
from harness.guilds import CATEGORY, PRIVATE_THREAD, PUBLIC_THREAD, denial, deny, make, promote
from harness.permissions import MANAGE_ROLES, SEND, VIEW
from harness.times import later

ADMINISTRATOR, MANAGE_CHANNELS, ATTACH = 1 << 3, 1 << 4, 1 << 15


def why(club, bit, channel=None, user=None):
    answer = club.owner.get(f"/channels/{channel or club.channel}/members/{user or club.member.id}/permissions")
    assert sum(int(one["permission"]) for one in answer["decisions"] if one["allowed"]) == int(answer["permissions"])
    return next((one["allowed"], one["source"], *one["role_ids"]) for one in answer["decisions"] if one["permission"] == str(bit))


def test_each_permission_names_what_decides_it(club):
    owner, guild, room = club.owner, f"/guilds/{club.guild}", f"/channels/{club.channel}"
    muted, guest = (owner.post(f"{guild}/roles", {"permissions": "0"})["id"] for _ in range(2))
    public, private = (owner.post(f"{room}/threads", {"name": "plans", "type": kind})["id"] for kind in (PUBLIC_THREAD, PRIVATE_THREAD))
    owner.patch(f"{guild}/members/{club.member.id}", {"roles": [muted, guest]})
    assert why(club, SEND, user=owner.id) == (True, "owner")
    assert why(club, SEND) == (True, "roles", club.guild)
    assert why(club, MANAGE_ROLES) == (False, "roles")
    assert why(club, VIEW, private) == (False, "private_thread")
    owner.put(f"{room}/permissions/{muted}", {"deny": str(SEND)})
    assert why(club, SEND) == (False, "role_overwrite", muted)
    assert why(club, ATTACH) == (False, "needs_send_messages")
    owner.patch(f"/channels/{public}", {"archived": True})
    assert why(club, SEND, public) == (True, "thread")
    owner.put(f"{room}/permissions/{guest}", {"allow": str(SEND)})
    assert why(club, SEND) == (True, "role_overwrite", guest)
    deny(club, club.channel, VIEW)
    assert why(club, VIEW) == (False, "everyone_overwrite", club.guild)
    assert why(club, SEND) == (False, "needs_view_channel")
    owner.put(f"{room}/permissions/{club.member.id}", {"allow": str(VIEW)})
    owner.patch(f"{guild}/members/{club.member.id}", {"communication_disabled_until": later(hours=1)})
    assert why(club, VIEW) == (True, "member_overwrite")
    assert why(club, SEND) == (False, "timeout")
    owner.patch(f"{guild}/roles/{guest}", {"permissions": str(ADMINISTRATOR)})
    assert why(club, SEND) == (True, "administrator", guest)


def test_what_holds_back_a_new_member_is_named(club, person):
    guild, own, new = f"/guilds/{club.guild}", f"/channels/{club.channel}/members/@me/permissions", person()
    assert club.member.get(own)["restriction"] is None
    club.owner.patch(guild, {"verification_level": 3})
    assert club.member.get(own)["restriction"] == "verification_level"
    rules = {"field_type": "TERMS", "label": "Rules", "values": ["Be kind"], "required": True}
    club.owner.patch(f"{guild}/member-verification", {"enabled": True, "form_fields": [rules]})
    club.owner.invite(new, club.channel)
    assert why(club, SEND, user=new.id) == (False, "screening")


def test_a_preview_includes_synced_channels_and_saves_nothing(club):
    category, path = make(club, "staff", type=CATEGORY), f"/guilds/{club.guild}/permissions/preview"
    synced, own = (make(club, name, parent_id=category) for name in ("synced", "own"))
    deny(club, own, SEND)
    change = {"channel": {"id": category, "permission_overwrites": [denial(club, VIEW)]}}
    assert club.member.refusal("POST", path, change) == (403, 50013)
    promote(club, MANAGE_ROLES | MANAGE_CHANNELS)
    rows = [{"id": one, "gained": 0, "lost": 1, "lost_by_me": True} for one in (category, synced)]
    assert club.member.post(path, change) == {"gained": 0, "lost": 1, "channels": rows}
    assert club.member.get(f"/channels/{synced}")["permission_overwrites"] == []
    for body in {}, {**change, "moves": []}, {"role": {"id": club.guild}}:
        assert club.owner.refusal("POST", path, body) == (400, 50035)


def test_hidden_channels_are_neither_named_nor_counted(club):
    promote(club, MANAGE_ROLES)
    path, low = f"/guilds/{club.guild}/permissions", club.owner.post(f"/guilds/{club.guild}/roles", {})["id"]
    bot = club.owner.make_bot(club.guild, permissions=0)
    club.owner.put(f"/guilds/{club.guild}/members/{bot.id}/roles/{low}")
    hidden = make(club, "hidden", permission_overwrites=[denial(club, VIEW), {"id": low, "type": 0, "allow": str(VIEW)}])
    assert club.owner.post(f"{path}/preview", {"deleted_role_id": low})["lost"] == 1
    assert club.member.post(f"{path}/preview", {"deleted_role_id": low}) == {"gained": 0, "lost": 0, "channels": []}

    def view(asker, *roles):
        return {one["id"]: one["permissions"] for one in asker.post(f"{path}/view-as", {"role_ids": roles})["channels"]}

    assert view(club.owner)[hidden] == "0"
    assert view(club.owner, low)[hidden] == bot.get(f"/channels/{hidden}/members/@me/permissions")["permissions"]
    assert hidden not in view(club.member, low)
