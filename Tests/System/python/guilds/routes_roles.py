"""The routes of roles and permissions."""
from driver.world import ANY_CHANNEL, LISTED
from entries import LATE, NO_BODY, Op, Read, Try, route
from entries.draws import ADMINISTRATOR, MANAGE_MESSAGES, MANAGE_THREADS, MENTION_EVERYONE, READ_HISTORY, VIEW_CHANNEL, member_or_bot, overwrite
from entries.places import GUILD, HISTORY, STAFF, TEXT, VIEW
from entries.reasons import CHANGES_NOTHING


def overwrite_in_view(d):
    """Somebody gains or loses access to the channel that they have just opened."""
    person = d.online
    d.world.note(f"{person} opens {d.channel}")
    person.tab.ask("show", d.channel)
    d.overwrite = person.id
    return {"type": 1, "deny": str(d.one(0, VIEW_CHANNEL, READ_HISTORY, READ_HISTORY))}


def random_role(d):
    permissions = sum(d.some([ADMINISTRATOR, VIEW_CHANNEL, MANAGE_MESSAGES, MENTION_EVERYONE, MANAGE_THREADS]))
    return {"mentionable": d.chance(0.8), **d.part(name=d.name, permissions=str(permissions), hoist=d.chance(), color=d.one(0, 255))}


route("GET /channels/{channel}/members/{user}/permissions",
      access=[Try(TEXT, VIEW, user="me"), Try(TEXT, STAFF)], cost=NO_BODY, driver=Read(ANY_CHANNEL))
route("POST /guilds/{guild}/permissions/preview",
      access=[Try(TEXT, STAFF, {"channel": {"id": "{channel}", "permission_overwrites": []}}), Try(GUILD, STAFF, {"deleted_role_id": "{role}"}),
              Try(TEXT, STAFF | HISTORY, {"message": {"channel_id": "{channel}", "parent_id": "{forum}"}}),
              Try(TEXT, STAFF | HISTORY, {"thread": {"id": "{thread}", "parent_id": "{forum}"}})],
      cost=lambda w: {"channel": {"id": w.channel, "permission_overwrites": [{"id": w.role, "type": 0, "allow": "0", "deny": "1024"}]}},
      driver=CHANGES_NOTHING)
route("PUT /channels/{channel}/permissions/{overwrite}",
      access=Try(TEXT, STAFF, {"type": 1, "allow": "64"}, overwrite="user"),
      cost=lambda w: {"type": 0, "allow": "2048"},
      driver=[Op(10, LISTED, body=overwrite, makes="overwrite"), Op(6, "text news", body=overwrite_in_view, makes="overwrite")])
route("DELETE /channels/{channel}/permissions/{overwrite}",
      access=Try(TEXT, STAFF, overwrite="user"), cost=NO_BODY, driver=Op(10, "overwrite", ends=True))
route("GET /guilds/{guild}/roles", access=Try(GUILD, VIEW), cost=NO_BODY, driver=Read("guild"))
route("GET /guilds/{guild}/roles/{role}", access=Try(GUILD, VIEW), cost=NO_BODY, driver=Read("role"))
route("GET /guilds/{guild}/roles/{role}/member-ids", access=Try(GUILD, VIEW), cost=NO_BODY, driver=Read("role"))
route("GET /guilds/{guild}/roles/member-counts", access=Try(GUILD, VIEW), cost=NO_BODY, driver=Read("guild"))
route("POST /guilds/{guild}/roles",
      access=Try(GUILD, STAFF, {"name": "{secret}", "permissions": "0"}),
      cost=lambda w: {"name": "Role"},
      driver=Op(4, "guild", body=random_role, makes="role"))
route("POST /guilds/{guild}/permissions/view-as",
      access=Try(GUILD, STAFF, {"role_ids": ["{role}"]}), cost=lambda w: {"role_ids": [w.role]}, driver=CHANGES_NOTHING)
route("PATCH /guilds/{guild}/roles",
      access=Try(GUILD, STAFF, [{"id": "{role}", "position": 1}]),
      cost=lambda w: [{"id": w.role, "position": 1}],
      driver=Op(1, "role", body=lambda d: [{"id": d.role, "position": d.one(1, 2)}]))
route("PATCH /guilds/{guild}/roles/{role}",
      access=Try(GUILD, STAFF, {"hoist": True}), cost=lambda w: {"name": "Role"}, driver=Op(4, "role", body=random_role))
route("PUT /guilds/{guild}/members/{user}/roles/{role}", access=Try(GUILD, STAFF), cost=NO_BODY, driver=Op(8, "role", user=member_or_bot))
route("DELETE /guilds/{guild}/members/{user}/roles/{role}", access=Try(GUILD, STAFF), cost=NO_BODY, driver=Op(4, "role", user=member_or_bot))
route("DELETE /guilds/{guild}/roles/{role}", access=Try(GUILD, STAFF, turn=LATE), cost=NO_BODY, driver=Op(3, "role", ends=True))
