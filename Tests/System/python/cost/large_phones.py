"""`scripts/measure-large --phones`: a busy evening with and without phones that want all messages of a busy channel."""
import asyncio
import collections
import hmac
import json
import queue
import re
import statistics
import subprocess
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

from benchmarks.large_guild import audit, cpu, latency
from harness.client import Client
from harness.push import PATH, Device, encode

RATE, ANSWER_SECONDS = 5, 0.05


class PushService:
    """Counts each phone's pushes, and notes when those of one topic arrive. It decrypts nothing, because it shares the node's cores."""

    def __init__(self, topic):
        self.topic, self.counts, self.arrivals = topic.encode(), collections.Counter(), queue.Queue()
        loop = asyncio.new_event_loop()
        self.server = loop.run_until_complete(asyncio.start_server(self.serve, "127.0.0.1", 0, backlog=1024))
        self.url = f"http://127.0.0.1:{self.server.sockets[0].getsockname()[1]}"
        threading.Thread(target=loop.run_forever, daemon=True).start()

    async def serve(self, reader, writer):
        with suppress(asyncio.IncompleteReadError, ConnectionError):
            while head := await reader.readuntil(b"\r\n\r\n"):
                await reader.readexactly(int(re.search(rb"(?i)content-length: (\d+)", head)[1]))
                if self.topic in head:
                    self.arrivals.put(time.monotonic())
                else:
                    self.counts[head.split()[1]] += 1
                await asyncio.sleep(ANSWER_SECONDS)
                writer.write(b"HTTP/1.1 201 Created\r\nContent-Length: 0\r\n\r\n")
        writer.close()


def evening(command, *actions):
    """Runs flux-bench, and repeats each (seconds, action) meanwhile. Returns its report and each action's results."""
    def repeat(seconds, action):
        results, begun = [], time.monotonic()
        while load.poll() is None:
            results.append(action())
            time.sleep(max(0, begun + len(results) * seconds - time.monotonic()))
        return results

    with subprocess.Popen(command, stdout=subprocess.PIPE) as load, ThreadPoolExecutor() as pool:
        repeated = [pool.submit(repeat, *one) for one in actions]
        return json.loads(load.communicate()[0]), *(one.result() for one in repeated)


def measure_phones(workshop, phones, make_command):
    """Three evenings, of which only the second has subscriptions. `make_command` gives flux-bench's, for other members."""
    channel = workshop.owner.post(f"{workshop.path}/channels", {"name": "busy"})["id"]
    client = Client(workshop.cluster.nodes[0].url)

    def as_each():
        for one in phones:
            client.token, client.id = one["access_token"], one["user_id"]
            yield client

    for phone in as_each():
        phone.patch(f"/users/@me{workshop.path}/settings",
                    {"muted": False, "channel_overrides": [{"channel_id": channel, "message_notifications": 0}]})
    direct = workshop.member.direct(client)
    with Device() as device:
        service = PushService(encode(hmac.digest(device.secret, direct.encode(), "sha256")[:24]))

    def run(name, *actions):
        workshop.owner = workshop.log_in("nia")
        report, *results = evening(make_command(), (1 / RATE, lambda: workshop.owner.send(channel, "Who has the keys?")), *actions)
        step = report["steps"][0]
        print(f"{name}: {cpu(step) / step['seconds']:.2f} cores; {latency(step)}", flush=True)
        return report, *results

    def time_direct_message():
        begun = time.monotonic()
        workshop.member.send(direct, "Are you coming?")
        return service.arrivals.get(timeout=120) - begun

    before, _ = run("without phones")
    for phone in as_each():
        phone.put(PATH, device.subscription | {"endpoint": f"{service.url}/{phone.id}"})
    during, messages, delays = run(f"with {len(phones)} phones", (4.7, time_direct_message))
    workshop.column("DELETE FROM push_subscriptions")
    after, _ = run("without phones")

    first, loaded, last = (one["steps"][0]["delivery_ms"]["p99"] for one in (before, during, after))
    print(f"{len(messages)} messages made {sum(service.counts.values())} pushes, which reached {len(service.counts)} of {len(phones)} phones")
    print(f"a DM's push left after {statistics.median(delays):.1f} s, and at most {max(delays):.1f} s ({len(delays)} DMs)")
    print(f"p99 with phones is {2 * loaded / (first + last):.2f} times the mean of the runs without")
    return audit([before, during, after]) or int(len(service.counts) < len(phones))
