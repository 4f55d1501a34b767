"""The newest messages of several channels in one request."""
import pytest


def path(*channels):
    return "/channels/last-messages?" + "&".join(f"channel_id={id}" for id in channels)


@pytest.mark.quick
def test_each_readable_channel_gives_its_newest_message(club, person):
    ada, bob = club.owner, club.member
    direct = ada.post("/users/@me/channels", {"recipient_id": bob.id})["id"]
    assert ada.get(path(direct)) == ada.get(path()) == []
    ada.send(club.channel, "to all")
    ada.send(direct, "first")
    second = ada.send(direct, "second")["id"]
    both = path(direct, club.channel, direct, club.guild, 1)
    assert [one["content"] for one in bob.get(both)] == ["to all", "second"]
    ada.delete(f"/channels/{direct}/messages/{second}")
    assert [one["content"] for one in bob.get(both)] == ["to all", "first"]
    assert person().get(both) == []
    assert ada.get(path(*range(1, 51))) == []
    assert ada.refusal("GET", path(*range(1, 52))) == ada.refusal("GET", path("x")) == (400, 50035)


def test_a_long_query_is_read_whole_or_refused(club):
    sent = club.owner.send(club.channel, "last")
    path = f"/channels/last-messages?{'x&' * 1999}channel_id={club.channel}"
    assert [one["id"] for one in club.member.get(path)] == [sent["id"]]
    assert club.member.refusal("GET", f"{path}&x") == (400, 50035)
