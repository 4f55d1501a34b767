"""Stream keys and WHIP (protocol 9.8). The encoder uses the last node, and its owner the first."""
import signal

import pytest
from harness.client import Client, until
from harness.conversations import befriend
from harness.encoder import Encoder
from harness.machine import log_in, sql
from harness.permissions import STREAM
from harness.times import later
from harness.voice import Talker, VoiceSocket, hosted_on, new_room, overwrite, room

ENDED, NOT_ALLOWED = (401, 40101), (403, 40102)


class Streamer(Talker):
    """Somebody in a call, who has chosen Stream with OBS."""

    def __init__(self, client, guild=None):
        super().__init__(client, guild)
        self.client = client

    def enter(self, channel, **flags):
        self.channel, self.voice = channel, VoiceSocket(self.join(channel, **flags)).admitted()
        return self

    def allow(self, **body):
        self.token = self.client.post(f"/channels/{self.channel}/stream-key", body)["token"]
        return self.token

    def is_live(self):
        return self.sees(self, self.channel, self_stream=True, encoder="live")


@pytest.fixture
def encoder(cluster, request):
    def make(token, node=cluster.nodes[-1]):
        request.addfinalizer((one := Encoder(node.url, token)).close)
        return one

    return make


@pytest.fixture
def streamer(club):
    one = Streamer(club.member, club.guild).enter(room(club))
    one.allow()
    return one


def state_in_ready(club):
    guild = next(one for one in club.owner.connect().ready["guilds"] if one["id"] == club.guild)
    return next(((one["self_stream"], one.get("encoder")) for one in guild["voice_states"] if one["user_id"] == club.member.id), None)


@pytest.mark.quick
def test_an_encoder_streams_beside_its_owner(club, streamer, encoder):
    viewer = Talker(club.owner, club.guild)
    assert state_in_ready(club) == (False, "allowed")
    first = encoder(streamer.token).start()
    viewer.sees(streamer, streamer.channel, self_stream=True, session_id=streamer.ready["session_id"])
    streamer.wish(streamer.channel, self_mute=True, self_stream=False)
    viewer.sees(streamer, streamer.channel, self_stream=True, self_mute=True)
    assert state_in_ready(club) == (True, "live")

    assert encoder(streamer.token).refusal("v=0") == (400, 50102)
    second = encoder(streamer.token).start()
    until(lambda: first.is_hung_up)
    assert first.client.refusal("DELETE", first.path) == (404, 10049)
    assert state_in_ready(club) == (True, "live")
    assert second.client.request("DELETE", second.path).status_code == 200
    viewer.sees(streamer, streamer.channel, self_stream=False, self_mute=True)
    until(lambda: second.is_hung_up)
    assert state_in_ready(club) == (False, "allowed")
    streamer.voice.send(3, {"t": 1})
    streamer.voice.expect(6)


def test_a_key_lasts_and_streams_only_where_its_owner_has_just_allowed_it(club, streamer, encoder):
    token, lounge, obs = streamer.token, streamer.channel, encoder(streamer.token)
    befriend(club.owner, club.member)
    for guild, channel in (club.guild, room(club)), (club.guild, lounge), (None, club.member.direct(club.owner)):
        streamer.guild = guild
        streamer.enter(channel)
        assert obs.refusal() == NOT_ALLOWED
        assert "Stream with OBS" in streamer.expect("STREAM_REFUSAL", code=40102)["message"]
        assert streamer.allow() == token
        encoder(token).start()
        streamer.is_live()
    assert club.member.refusal("POST", f"/channels/{lounge}/stream-key", {}) == (400, 40032)


def member(club):
    return f"/guilds/{club.guild}/members/{club.member.id}"


ENDS = {
    "stop": (lambda club, s: club.member.delete(f"/channels/{s.channel}/encoder"), NOT_ALLOWED),
    "leave": (lambda club, s: s.wish(None), NOT_ALLOWED),
    "screen share": (lambda club, s: s.wish(s.channel, self_stream=True), NOT_ALLOWED),
    "move": (lambda club, s: club.owner.patch(member(club), {"channel_id": room(club)}), NOT_ALLOWED),
    "disconnect": (lambda club, s: club.owner.patch(member(club), {"channel_id": None}), NOT_ALLOWED),
    "channel's deletion": (lambda club, s: club.owner.delete(f"/channels/{s.channel}"), NOT_ALLOWED),
    "permission": (lambda club, s: overwrite(club, s.channel, deny=STREAM), (403, 50100)),
    "reset": (lambda club, s: s.allow(reset=True), ENDED),
    "kick": (lambda club, s: club.owner.delete(member(club)), ENDED),
    "ban": (lambda club, s: club.owner.put(f"/guilds/{club.guild}/bans/{club.member.id}", {}), ENDED),
    "timeout": (lambda club, s: club.owner.patch(member(club), {"communication_disabled_until": later()}), ENDED),
    "logout": (lambda club, s: club.member.post("/auth/logout"), ENDED),
    # The login and its call go on, so only the owner's regular check stops this stream.
    "password change": (lambda club, s: club.member.patch("/users/@me", {"password": club.member.password, "new_password": "another long one"}), ENDED),
}


@pytest.mark.parametrize("way", ENDS)
def test_what_ends_a_stream(club, streamer, encoder, way):
    end, refusal = ENDS[way]
    obs = encoder(streamer.token).start()
    streamer.is_live()
    end(club, streamer)
    until(lambda: obs.is_hung_up)
    assert obs.refusal() == refusal
    until(lambda: state_in_ready(club) == {"reset": (False, "allowed"), "screen share": (True, None)}.get(way) or state_in_ready(club) == (False, None))


def test_an_encoder_waits_for_the_browser_and_its_screen(club, encoder):
    streamer = Streamer(club.member, club.guild)
    streamer.channel = room(club)
    invitation = streamer.join(streamer.channel, self_stream=True)
    obs = encoder(streamer.allow())
    assert obs.refusal() == (409, 40103)
    streamer.wish(streamer.channel)
    streamer.sees(streamer, streamer.channel, self_stream=False)
    assert obs.refusal() == (503, 40104) and obs.post().headers["Retry-After"] == "2"
    VoiceSocket(invitation).admitted()
    obs.start()
    streamer.is_live()


def test_on_a_stage_only_speakers_stream(club, encoder):
    streamer = Streamer(club.member, club.guild).enter(room(club, type=13))
    state = f"/guilds/{club.guild}/voice-states/{club.member.id}"
    assert club.member.refusal("POST", f"/channels/{streamer.channel}/stream-key", {}) == (403, 50100)
    club.owner.patch(state, {"suppress": False})
    obs = encoder(streamer.allow()).start()
    streamer.is_live()
    club.owner.patch(state, {"suppress": True})
    until(lambda: obs.is_hung_up)
    club.owner.patch(state, {"suppress": False})
    assert obs.refusal() == NOT_ALLOWED


def test_a_key_belongs_to_its_login_and_opens_only_whip(cluster, club, streamer, encoder):
    token, path = streamer.token, f"/channels/{streamer.channel}/stream-key"
    response = club.member.request("POST", path, {})
    assert response.headers["Cache-Control"] == "no-store" and response.json()["url"].endswith("/api/v10/whip")
    assert token not in sql(cluster.database, "SELECT * FROM stream_keys") + sql(cluster.database, "SELECT * FROM voice_states")
    for header in token, f"Bearer {token}", f"Bot {token}":
        assert Client(club.member.url, header).refusal("POST", path, {})[0] == 401
    assert encoder(club.member.token.removeprefix("Bearer ")).refusal() == ENDED
    obs = encoder(token).start()
    assert token not in obs.path
    streamer.is_live()
    other = log_in(club.member.url, club.member.name, club.member.password).post(path, {})["token"]
    until(lambda: obs.is_hung_up)
    assert other != token and obs.refusal() == NOT_ALLOWED
    assert not any(token in node.log.read_text() for node in cluster.nodes)


def test_the_http_of_rfc_9725(club, streamer, encoder):
    obs, anyone = encoder(streamer.token), Client(club.member.url)
    for path in "/whip", "/whip/1":
        response = anyone.request("OPTIONS", path, headers={"Origin": "https://studio.example", "Access-Control-Request-Method": "POST"})
        assert (response.status_code, response.headers["Accept-Post"]) == (200, "application/sdp")
        assert "Authorization" in response.headers["Access-Control-Allow-Headers"] and "POST" in response.headers["Access-Control-Allow-Methods"]
        assert anyone.request("GET", path).status_code == 204
    for request in ("POST", "/whip"), ("DELETE", "/whip/1"):
        response = anyone.request(*request)
        assert (response.status_code, response.headers["WWW-Authenticate"]) == (401, "Bearer")
    assert obs.client.request("PATCH", "/whip/1").status_code == 405

    assert obs.refusal(obs.offer, {"Content-Type": "text/plain"}) == (415, 50101)
    streamer.expect("STREAM_REFUSAL", code=50101)
    for offer in "", b"\xff\0":
        assert obs.refusal(offer) == (400, 50102)
    response = obs.post(obs.offer.replace("H264/", "AV1/"))
    assert response.status_code == 422 and "H.264" in response.json()["message"]
    streamer.voice.expect(102, code="ENCODER", problem="VIDEO_CODEC")

    largest = obs.offer + "a=x:".ljust(32_768 - len(obs.offer) - 2, "x") + "\r\n"
    assert obs.refusal(largest + "\n") == (413, 40005)
    response = obs.post(largest)
    assert response.status_code == 201 and response.headers["Access-Control-Allow-Origin"] == "*"
    assert "Location" in response.headers["Access-Control-Expose-Headers"]
    assert [obs.post().status_code for _ in range(17)] == [201] * 16 + [429]
    assert state_in_ready(club) == (False, "allowed")


@pytest.mark.long
@pytest.mark.parametrize("how", [signal.SIGKILL, signal.SIGTERM])
def test_an_encoder_reconnects_to_the_next_owner(own_cluster, request, how):
    first, second, last = own_cluster(3).nodes
    ada = Client(first.url).register()
    streamer = Streamer(ada)
    lounge = hosted_on(last, streamer, lambda: new_room(ada))
    streamer.enter(lounge, reconnect=True)
    before, after = (Encoder(second.url, streamer.allow()) for _ in range(2))
    for one in before, after:
        request.addfinalizer(one.close)
    before.start()
    streamer.is_live()
    last.process.send_signal(how)
    streamer.sees(streamer, lounge, self_stream=False, encoder="allowed")
    VoiceSocket(streamer.invitation(lounge)).admitted()
    after.start()
    streamer.is_live()
    if how == signal.SIGTERM:
        until(lambda: before.is_hung_up)
