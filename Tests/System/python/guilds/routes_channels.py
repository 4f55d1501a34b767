"""The routes of channels."""
from driver.world import ANY_CHANNEL, LISTED
from entries import LAST, NO_BODY, Op, Read, Try, route
from entries.draws import applied_tags, named, overwrite, picture, tags
from entries.places import CHANNELS, DM, GROUP, GUILD, GUILD_CHATS, HISTORY, POST, STAFF, STAGE, TEXT, THREADS, VIEW, VOICE, WRITE


def new_channel(kind):
    def body(d):
        tags = {"available_tags": [named(d), named(d)]} if kind == 15 else {}
        private = {"permission_overwrites": [overwrite(d)]} if d.chance(0.2) else {}
        return {"name": d.name, "type": kind, "parent_id": None if kind == 4 else d.one(None, *d.ids("category")), **tags, **private}
    return body


route("GET /channels/{channel}", access=[Try(CHANNELS, VIEW), Try(POST, VIEW)], cost=NO_BODY, driver=Read(ANY_CHANNEL, every=True))
route("PATCH /channels/{channel}",
      access=[Try(POST, STAFF, {"flags": 2}),
              Try(THREADS, STAFF, {"archived": True}),
              Try(THREADS, WRITE, {"archived": False}),
              Try(TEXT, STAFF | HISTORY, {"parent_id": "{forum}"}, channel="spare_thread"),
              Try(TEXT, STAFF, {"topic": "{secret}"}),
              Try(GROUP, VIEW, {"name": "{secret} 2"})],
      cost=lambda w: {"topic": "Bread", "permission_overwrites": [{"id": w.role, "type": 0, "deny": "4096"}]},
      driver=[Op(4, LISTED, body=lambda d: d.part(name=d.name, position=d.one(0, 1, 2), permission_overwrites=d.some([overwrite(d)]))),
              Op(2, "text news", body=lambda d: d.part(topic=d.one(None, d.name), nsfw=d.chance(0.2), parent_id=d.one(None, *d.ids("category")))),
              Op(2, "forum", body=lambda d: {"available_tags": [*tags(d), {"name": d.name, "emoji_id": d.one(None, *d.ids("emoji"))}]}),
              Op(5, "thread post", body={"archived": True}),
              Op(4, "thread post", body=lambda d: {"archived": False, **d.part(name=d.name, locked=d.chance(0.2), auto_archive_duration=4320)}),
              Op(5, "thread post", body=lambda d: {"parent_id": d.one(*d.ids("text news forum")), **d.part(archived=d.chance(0.3))}),
              Op(2, "post", body=lambda d: d.part(flags=d.one(0, 2), **applied_tags(d))),
              Op(1, "group", "member", lambda d: d.part(name=d.name, icon=picture(d)))])
route("PATCH /guilds/{guild}/channels",
      access=Try(TEXT, STAFF, [{"id": "{channel}", "parent_id": "{category}"}]),
      cost=lambda w: [{"id": w.channel, "position": 3}],
      driver=Op(2, "text voice forum", body=lambda d: [{"id": d.channel, "position": d.one(0, 1, 2), "parent_id": d.one(None, *d.ids("category")),
          "lock_permissions": d.chance()}]))
route("GET /guilds/{guild}/channels", access=Try(GUILD, VIEW), cost=NO_BODY, driver=Read("guild"))
route("POST /guilds/{guild}/channels",
      access=Try(GUILD, STAFF, {"name": "{secret}"}),
      cost=lambda w: {"name": "room", "permission_overwrites": [{"id": w.role, "type": 0, "deny": "4096"}]},
      driver=[Op(4, "guild", body=new_channel(0), makes="text"),
              Op(1, "guild", body=new_channel(2), makes="voice"),
              Op(1, "guild", body=new_channel(4), makes="category"),
              Op(1, "guild", body=new_channel(5), makes="news"),
              Op(1, "guild", body=new_channel(13), makes="stage"),
              Op(2, "guild", body=new_channel(15), makes="forum")])
route("DELETE /channels/{channel}",
      access=[Try([*GUILD_CHATS, VOICE, STAGE], STAFF, turn=LAST), Try([DM, GROUP], VIEW, turn=LAST)],
      cost=NO_BODY,
      driver=[Op(3, LISTED, ends=True), Op(4, "thread post", ends=True), Op(4, "dm group", "member", moves=True)])
