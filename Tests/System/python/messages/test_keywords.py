"""Keywords notify like mentions, in what their person may read. Quiet hours hold pushes back."""
from datetime import datetime, timedelta, timezone

import pytest
from harness.client import until
from harness.machine import sql
from harness.push import PATH
from harness.search import search

SETTINGS, EVENT = "/users/@me/settings", "KEYWORD_HITS_UPDATE"


def listed(who, **filters):
    return [message["id"] for message in who.get("/users/@me/mentions", params=filters)]


def unread(who):
    return [id for channel in who.get("/users/@me/keyword-hits") for id in channel["message_ids"]]


def index(club):
    """A search first indexes what is waiting."""
    until(lambda: "messages" in search(club.owner, f"/guilds/{club.guild}", "anything"))


@pytest.mark.quick
def test_a_hit_stands_with_the_mentions_and_goes_with_its_message(cluster, club):
    ada, ben, path = club.owner, club.member, f"/channels/{club.channel}/messages"
    ada.patch(SETTINGS, {"notification_keywords": ["plywood"]})
    ada.send(club.channel, "plywood, before Ben chose it")
    index(club)
    ben.patch(SETTINGS, {"notification_keywords": ["Plywood", "Große Säge", "東京"]})
    session = ben.connect()
    ben.send(club.channel, "my own plywood")
    texts = ["PLYWOOD!", "die grosse sage", "明日東京へ", f"plywood <@{ben.id}>", "plywoods"]
    first, second, third, named, other = (ada.send(club.channel, text)["id"] for text in texts)
    index(club)
    assert session.expect(EVENT) == {}
    assert listed(ben) == unread(ben) == [named, third, second, first]
    assert listed(ben, keywords=False) == [named]

    ben.post(f"{path}/{first}/ack", {})
    ben.delete(f"/users/@me/mentions/{named}")
    until(lambda: unread(ben) == [third, second])
    assert listed(ben) == [third, second, first]

    ada.delete(f"{path}/{third}")
    ada.patch(f"{path}/{second}", {"content": "nothing"})
    ada.patch(f"{path}/{other}", {"content": "plywood"})
    index(club)
    assert (listed(ben), unread(ben)) == ([other, first], [other])
    assert sql(cluster.database, f"SELECT count(*) FROM keyword_hits WHERE message_id IN ({second}, {third})") == "0"
    ben.patch(SETTINGS, {"notification_keywords": None})
    assert listed(ben) == unread(ben) == []


def test_access_is_checked_at_each_use(club, person):
    ada, ben, cleo, guild = club.owner, club.member, person(), f"/guilds/{club.guild}"
    ada.invite(cleo, club.channel)
    role = ada.post(f"{guild}/roles", {"name": "staff"})["id"]
    staff = ada.post(f"{guild}/channels", {"name": "staff", "permission_overwrites": [
        {"id": club.guild, "type": 0, "deny": "1024"}, {"id": role, "type": 0, "allow": "1024"}]})["id"]
    ticket = ada.post(f"/channels/{club.channel}/threads", {"name": "ticket", "type": 12})["id"]
    ada.put(f"{guild}/members/{ben.id}/roles/{role}")
    for one in ben, cleo:
        one.patch(SETTINGS, {"notification_keywords": ["merger"]})
    told, untold = ben.connect(), cleo.connect()
    ada.send(ticket, "merger")
    secret = ada.send(staff, "merger")["id"]
    index(club)
    told.expect(EVENT)
    assert listed(ben) == unread(ben) == [secret] and listed(cleo) == unread(cleo) == []
    cleo.patch(SETTINGS, {"theme": "light"})
    untold.expect("USER_SETTINGS_UPDATE", theme="light")
    assert EVENT not in [one["t"] for one in untold.passed]

    public = ada.send(club.channel, "merger")["id"]
    index(club)
    ada.delete(f"{guild}/members/{ben.id}/roles/{role}")
    assert listed(ben) == unread(ben) == listed(cleo) == [public]
    ada.put(f"{guild}/bans/{ben.id}")
    cleo.put(f"/users/@me/relationships/{ada.id}", {"type": 2})
    assert listed(ben) == unread(ben) == listed(cleo) == unread(cleo) == []


def test_hits_are_pushed_and_only_chosen_people_break_quiet_hours(club, person, device):
    ada, ben, cleo = club.owner, club.member, person()
    ada.invite(cleo, club.channel)
    ben.put(PATH, device.subscription)
    ben.patch(SETTINGS, {"notification_keywords": ["kiln"]})

    def channel(**more):
        return ada.post(f"/guilds/{club.guild}/channels", {"name": "room", **more})["id"]

    def quiet(start, end):
        now = datetime.now(timezone(timedelta(hours=5, minutes=45)))
        start, end = ((now + timedelta(hours=hours)).strftime("%H:%M") for hours in (start, end))
        ben.patch(SETTINGS, {"quiet_hours": {"start": start, "end": end, "time_zone": "Asia/Kathmandu", "allowed_user_ids": [cleo.id]}})

    quiet(1, -1)
    ada.send(channel(), "silent kiln", flags=4096)
    ada.send(channel(permission_overwrites=[{"id": ben.id, "type": 1, "deny": "1024"}]), "hidden kiln")
    ben.send(channel(), "own kiln")
    ada.send(club.channel, "the KILN is hot")
    index(club)
    assert device.receive()["text"] == "the KILN is hot"

    quiet(-1, 1)
    ada.send(channel(), f"<@{ben.id}>")
    ada.send(channel(), "kiln")
    cleo.send(club.channel, "the kiln burns")
    ada.send(club.channel, "kiln again")
    index(club)
    assert device.receive()["text"] == "the kiln burns"
    # An unwanted push would arrive before this one.
    last = cleo.send(channel(), f"<@{ben.id}>")
    assert device.receive()["message_id"] == last["id"]


def test_settings_have_limits(person):
    ada, night = person(), {"start": "22:00", "end": "07:00", "time_zone": "Europe/Berlin"}
    most = {"notification_keywords": [f"{number:x<100}" for number in range(50)], "quiet_hours": night}
    ada.patch(SETTINGS, most)
    for wrong in "kiln", ["a"] * 51, ["a" * 101], ["a " * 33], ["?!"], [""], [None]:
        assert ada.refusal("PATCH", SETTINGS, {"notification_keywords": wrong}) == (400, 50035), wrong
    for wrong in {"end": "22:00"}, {"start": "24:00"}, {"start": None}, {"time_zone": "Mars/Olympus"}, {"allowed_user_ids": ["1"] * 101}:
        assert ada.refusal("PATCH", SETTINGS, {"quiet_hours": night | wrong}) == (400, 50035), wrong
    assert most.items() <= ada.get(SETTINGS).items()
