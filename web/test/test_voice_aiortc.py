"""Chromium beside participants that are no browsers. They differ in payload types, header extensions, redundancy and feedback."""

from voices import gather, guest, hears, join, needs_guests, sees

pytestmark = needs_guests


def test_they_hear_and_see_each_other(server, people):
    ada = people("ada", server.nodes[0])
    lounge = gather(ada)["id"]
    join(ada, camera=True)
    with guest("caller", server.nodes[-1], ada, lounge, ada.call("GET", "/users/@me")["id"]) as caller:
        assert caller.stdout.readline() == b"hears, and sees 180 lines\n"
        hears(ada)
        sees(ada)


def test_a_recording_bot_hears_speech_end(server, people):
    ada = people("ada", server.nodes[0])
    lounge = gather(ada, sound="speech")["id"]
    join(ada)
    with guest("udp_bot", server.nodes[-1], ada, lounge, "record") as bot:
        assert bot.stdout.readline() == b"joined\n"
        # Her microphone stays open, first in digital silence and then in a quiet room.
        for quiet in 0, 0.001:
            ada.page.evaluate("loudness.gain.value = 1")
            ada.page.wait_for_timeout(1500)
            ada.page.evaluate(f"loudness.gain.value = {quiet}")
            sound, silence = map(int, bot.stdout.readline().split())
            # Opus encodes digital silence as the same frame, so there may be more.
            assert sound > 20 and (silence == 5 if quiet else silence >= 5)
