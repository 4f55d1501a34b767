"""A channel's log, read while people write."""
from concurrent.futures import ThreadPoolExecutor

from harness.client import Client


def test_a_reader_that_goes_on_from_last_seq_misses_nothing(cluster):
    ada = Client(cluster.nodes[0].url).register()
    guild = ada.post("/guilds", {"name": "Club"})["id"]
    channel = ada.post(f"/guilds/{guild}/channels", {"name": "talk"})["id"]
    place, seen, is_over = 0, [], False
    with ThreadPoolExecutor(3) as pool:
        sends = [pool.submit(ada.send, channel, str(number)) for number in range(90)]
        while not is_over:
            is_over = all(send.done() for send in sends)
            page = ada.get(f"/channels/{channel}/events?after_seq={place}")
            place = page["last_seq"]
            seen += [event["d"]["seq"] for event in page["events"]]
    assert seen == sorted(send.result()["seq"] for send in sends)
