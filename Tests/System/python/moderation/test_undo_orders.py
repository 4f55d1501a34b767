"""Whatever the order of a moderator's deeds, their undo does what its preview says, brings everything back, and opens nothing meanwhile."""
from random import Random

import pytest
from harness.guilds import CATEGORY, FORUM, PRIVATE_THREAD, PUBLIC_THREAD, join, make, members, role
from harness.permissions import HISTORY, KICK, MANAGE_THREADS, SEND, VIEW
from harness.takeover import ADMINISTRATOR, Cache
from harness.times import later
from harness.undo import members_of, preview, revealed, settings_of, since_now, undo

BITS = [0, VIEW, SEND, HISTORY, VIEW | HISTORY, KICK, MANAGE_THREADS]


class Scene:
    """A guild with a little of everything. Its lists also hold what has been deleted."""

    def __init__(self, club, person, seed):
        self.club, self.random, self.path = club, Random(seed), f"/guilds/{club.guild}"
        owner, one = club.owner, self.random.choice
        self.moderator = join(club, person(), role(club, ADMINISTRATOR))
        self.roles = [role(club, one(BITS)) for _ in range(4)]
        self.people = [join(club, person(), *self.random.sample(self.roles, 2)) for _ in range(3)]
        self.categories = [make(club, "rooms", type=CATEGORY, permission_overwrites=self.overwrites()) for _ in range(2)]
        self.rooms = [make(club, "room", parent_id=one(self.categories), permission_overwrites=self.overwrites()) for _ in range(3)]
        self.forum = make(club, "help", type=FORUM)
        self.threads = [self.thread(owner, room) for room in self.rooms]
        self.threads.append(owner.post(f"/channels/{self.forum}/threads", {"name": "post", "message": {"content": "Hi"}})["id"])
        owner.patch(f"/channels/{self.threads[0]}", {"archived": True})
        self.webhooks = [owner.post(f"/channels/{one(self.rooms)}/webhooks", {"name": "Hook"})["id"]]
        owner.patch(self.path, {"system_channel_id": None, "rules_channel_id": one(self.rooms)})

    def thread(self, author, room):
        return author.post(f"/channels/{room}/threads", {"name": "plans", "type": self.random.choice([PUBLIC_THREAD, PRIVATE_THREAD])})["id"]

    def overwrite(self, target):
        allow, deny = self.random.choice(BITS), self.random.choice(BITS)
        return {"id": target, "type": int(target in [one.id for one in self.people]), "allow": str(allow), "deny": str(deny & ~allow)}

    def targets(self):
        return [self.club.guild, *self.roles, *(one.id for one in self.people)]

    def overwrites(self):
        return [self.overwrite(target) for target in self.random.sample(self.targets(), self.random.randrange(4))]

    def deed(self, old_rooms):
        """A request, and the list that takes what it creates."""
        one, path = self.random.choice, self.path
        room, thread, target, name = one(self.rooms), one(self.threads), one(self.targets()), one(["a", "b"])
        channel, some_role, member = one([*self.rooms, *self.categories, self.forum]), one(self.roles), one(self.people).id
        return one([
            ("POST", f"{path}/roles", {"permissions": str(one(BITS))}, self.roles),
            ("PATCH", f"{path}/roles/{one([some_role, self.club.guild])}", {"name": name, "permissions": str(one([*BITS, ADMINISTRATOR]))}, None),
            ("PATCH", f"{path}/roles", [{"id": some_role, "position": one([1, 2, 3])}], None),
            ("DELETE", f"{path}/roles/{some_role}", None, None),
            ("POST", f"{path}/channels", {"name": name, "parent_id": one(self.categories)}, self.rooms),
            ("POST", f"{path}/channels", {"name": name, "type": CATEGORY}, self.categories),
            ("PATCH", f"/channels/{room}", {"name": name, "parent_id": one([None, *self.categories])}, None),
            ("PUT", f"/channels/{channel}/permissions/{target}", self.overwrite(target), None),
            ("PATCH", f"/channels/{channel}", {"permission_overwrites": self.overwrites()}, None),
            ("DELETE", f"/channels/{channel}", None, None),
            ("POST", f"/channels/{room}/threads", {"name": name, "type": PUBLIC_THREAD}, self.threads),
            ("PATCH", f"/channels/{thread}", {"name": name, "archived": one([True, False]), "locked": one([True, False])}, None),
            ("PATCH", f"/channels/{thread}", {"parent_id": one(old_rooms)}, None),
            ("DELETE", f"/channels/{thread}", None, None),
            ("POST", f"/channels/{room}/webhooks", {"name": name}, self.webhooks),
            ("PATCH", f"/webhooks/{one(self.webhooks)}", {"name": name, "channel_id": one(old_rooms)}, None),
            (one(["PUT", "DELETE"]), f"{path}/members/{member}/roles/{some_role}", None, None),
            ("PATCH", f"{path}/members/{member}", {"nick": name, "communication_disabled_until": later(days=1)}, None),
            one([("PUT", f"{path}/bans/{member}", {}, None), ("DELETE", f"{path}/bans/{member}", None, None),
                 ("DELETE", f"{path}/members/{member}", None, None)]),
            ("PATCH", path, {"name": name * 2, "rules_channel_id": room}, None),
        ])

    def attack(self):
        old_rooms = list(self.rooms)
        for _ in range(50):
            method, path, body, made = self.deed(old_rooms)
            answer = self.moderator.request(method, path, body)
            print(answer.status_code, method, path, body)
            assert answer.status_code < 500
            if answer.is_success and made is not None:
                made.append(answer.json()["id"])

    def sight(self, person):
        """The channels that somebody sees, and their active threads."""
        listed = person.get(f"{self.path}/channels") + person.get(f"{self.path}/threads/active")["threads"]
        return {one["id"] for one in listed}

    def state(self):
        owner, guild = self.club.owner, self.club.guild
        settings, threads = settings_of(owner, guild), owner.get(f"{self.path}/threads/active")["threads"]
        for id, channel in settings["channels"].items():
            channel.pop("last_message_id", None)
            for kind in {0: ["public", "private"], FORUM: ["public"]}.get(channel["type"], []):
                threads += owner.get(f"/channels/{id}/threads/archived/{kind}")["threads"]
        return settings | {"members": members_of(owner, guild), "webhooks": owner.get(f"{self.path}/webhooks"), "threads": {
            one["id"]: (one["name"], one["type"], one["parent_id"], one["thread_metadata"]["archived"], one["thread_metadata"]["locked"])
            for one in threads}}


@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.long) for seed in range(1, 30))])
def test_a_random_rampage_is_undone_exactly(club, person, seed):
    scene = Scene(club, person, seed)
    before, caches = scene.state(), [Cache(one, club.guild) for one in (club.owner, club.member)]
    selection = since_now(scene.moderator)
    scene.attack()
    assert scene.state() != before

    present = [one for one in (club.member, *scene.people) if one.id in members(club)]
    watched = [(one, scene.sight(one), one.connect()) for one in present]
    caches += [Cache(one, club.guild) for one in present[1:]]

    items = undo(club.owner, club.guild, **selection)
    # An archived thread is in no list, so its channel stands for it.
    threads = scene.state()["threads"]
    archived = {id: parent for id, (_, _, parent, is_archived, _) in threads.items() if is_archived}
    for one, seen, session in watched:
        seen |= scene.sight(one)
        assert {id for id in revealed(session, club.owner, club.guild) - seen if archived.get(id) not in seen} == set()
    assert [item for item in items if item["outcome"] not in ("undone", "unchanged") or item["skipped"]] == []
    for one in scene.people:
        if one.id not in members(club):
            club.owner.invite(one, club.channel)
    assert scene.state() == before
    for cache in caches:
        cache.check()
    assert preview(club.owner, club.guild, **selection)["total"] == 0
