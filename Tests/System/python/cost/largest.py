"""The largest valid request of each kind. Each function sets a World up and yields (name, send), where `send(client)` makes the request."""
import base64
import json
import struct
import zlib

from costly import encoded
from costly_world import MESSAGES, offer
from entries.samples import fresh
from harness.voice import Talker, VoiceSocket

FACE = "\N{GRINNING FACE}"


def menus(text):
    options = [{"label": text * 100, "value": f"{index:02}{text * 98}", "description": text * 100} for index in range(25)]
    return [{"type": 1, "components": [{"type": 3, "custom_id": str(row), "options": options}]} for row in range(5)]


def large_message(content="Hello"):
    """About 550 kB: five full menus, and ten embeds with addresses of 2,048 characters."""
    link = "http://127.0.0.1/" + FACE * 2031
    embed = {"description": FACE * 500, "url": link, "image": {"url": link}, "thumbnail": {"url": link},
             "author": {"name": "Ada", "url": link, "icon_url": link}}
    return {"content": content, "embeds": [embed] * 10, "components": menus(FACE)}


def dense_message():
    """The most values: 20 menus of 25 options."""
    options = [{"label": "a", "value": str(index), "emoji": {"name": "👍"}} for index in range(25)]
    return {"flags": 1 << 15, "components": [{"type": 1, "components": [{"type": 3, "custom_id": str(row), "options": options}]}
                                             for row in range(20)]}


def call(method, path, body=None, **options):
    if body is not None:
        options = {"content": encoded(body), "headers": {"Content-Type": "application/json", **options.get("headers", {})}}
    # A debug build takes long over pictures.
    return lambda client: client.call(method, path, timeout=300, **options)


def messages(w, count=100):
    for kind, body in [("large", large_message(f"<@{w.owner.id}>")), ("dense", dense_message())]:
        channel = w.owner.post(f"/guilds/{w.guild}/channels", {"name": kind})["id"]
        path, post = f"/channels/{channel}/messages", call("POST", f"/channels/{channel}/messages", body)
        yield f"send a {kind} message", post
        ids = [post(w.member)["id"] for _ in range(count)]
        for id in ids[:count // 2]:
            w.owner.put(f"{path}/pins/{id}")
        unedited = [w.owner.send(channel, "Hello")["id"] for _ in range(6)]
        yield f"edit into a {kind} message", lambda client: call("PATCH", f"{path}/{unedited.pop()}", {"content": None, **body})(client)
        yield f"forward a {kind} message", call("POST", path, {"message_reference": {"type": 1, "channel_id": channel, "message_id": ids[0]}})
        yield f"history of {kind} messages", call("GET", f"{path}?limit=100&after=0")
        yield f"pins of {kind} messages", call("GET", f"{path}/pins")
        yield f"log of {kind} messages", call("GET", f"/channels/{channel}/events?after_seq=0&limit=500")
        if "content" in body:
            yield f"mentions in {kind} messages", call("GET", "/users/@me/mentions?limit=100")
        seq = w.owner.get(f"/channels/{channel}")["last_seq"]
        for id in ids:
            w.owner.send(channel, "Yes", message_reference={"message_id": id})
        yield f"history of replies to {kind} messages", call("GET", f"{path}?limit=100")
        yield f"log of replies to {kind} messages", call("POST", "/channels/events", {"channels": [{"id": channel, "after_seq": seq}]})
        # Only the first request finds anything to delete, so its time is the one that counts.
        yield f"delete {kind} messages in bulk, once", call("POST", f"{path}/bulk-delete", {"messages": ids})


def guilds(w):
    overwrites = [{"id": role, "type": 0, "deny": "2048"} for role in (2, 3)]
    founding = {"name": "Large", "roles": [{"id": index, "name": FACE * 100} for index in range(1, 251)],
                "channels": [{"name": FACE * 100, "topic": FACE * 320, "permission_overwrites": overwrites}] * 500}
    yield "found a guild of 250 roles, 500 channels and 1,000 overwrites", call("POST", "/guilds", founding)
    guild = w.owner.post("/guilds", founding)["id"]
    channels, roles = ([one["id"] for one in w.owner.get(f"/guilds/{guild}/{kind}")] for kind in ("channels", "roles"))

    def reorder(kind, ids):
        def send(client):
            ids.reverse()
            client.patch(f"/guilds/{guild}/{kind}", [{"id": id, "position": place + 1} for place, id in enumerate(ids)])
        return send

    yield "list 500 channels", call("GET", f"/guilds/{guild}/channels")
    yield "reorder 500 channels", reorder("channels", channels)
    yield "reorder 250 roles", reorder("roles", roles)
    # Removing the former ones would count towards the limit too.
    w.owner.patch(f"/channels/{channels[0]}", {"permission_overwrites": []})
    denials = iter(range(1, 1000))
    yield "set 1,000 overwrites", lambda client: client.patch(f"/channels/{channels[0]}", {
        "permission_overwrites": [{"id": str(id), "type": 1, "deny": str(deny)} for deny in [next(denials)] for id in range(1, 1001)]})
    yield "give 249 roles", call("PATCH", f"/guilds/{guild}/members/{w.owner.id}", {"roles": [id for id in roles if id != guild]})
    yield "logs of 100 channels", call("POST", "/channels/events", {"channels": [{"id": id, "after_seq": 0} for id in channels[:100]]})
    yield "last messages of 50 channels", call("GET", "/channels/last-messages?" + "&".join(f"channel_id={id}" for id in channels[:50]))
    yield "identify with large guilds", lambda client: client.connect().socket.close()
    words = {"keyword_filter": [f"*{index:04}{'abcdefghi' * 6}*" for index in range(1000)]}
    yield "a filter of 1,000 words", lambda client: client.patch(
        f"/guilds/{w.guild}/auto-moderation/rules/{w.rule}", {"name": fresh(), "enabled": True, "trigger_metadata": words})
    yield "a message through that filter", lambda client: w.member.send(w.channel, "0001abcdefghi" * 153)


def people(w):
    yield "64 KiB of settings", call("PATCH", "/users/@me/settings", {f"k{index:04x}": index % 10 for index in range(5000)})
    yield "500 notification settings", call("PATCH", f"/users/@me/guilds/{w.guild}/settings", {
        "channel_overrides": [{"channel_id": str(10 ** 18 + index), "muted": True, "message_notifications": 1} for index in range(500)]})
    # A chunk that readers pass over pads the picture to 10 MiB.
    padding = b"paDd" + bytes((10 << 20) - len(w.picture) - 12)
    png = w.picture[:-12] + struct.pack(">I", len(padding) - 4) + padding + struct.pack(">I", zlib.crc32(padding)) + w.picture[-12:]
    image = "data:image/png;base64," + base64.b64encode(png).decode()
    yield "two pictures of 10 MiB", call("PATCH", "/users/@me", {"avatar": image, "banner": image})
    files = {f"files[{index}]": (f"{index}.bin", bytes(25 << 20)) for index in range(10)}
    yield "ten files of 25 MiB", call("POST", w.fill(MESSAGES), files=files)


def bots(w):
    names = {f"l{index}": "name" for index in range(30)}
    options = [{"type": 3, "name": f"o{index}", "description": "Text", "name_localizations": names} for index in range(22)]
    commands = [{"name": f"c{index}", "description": "Text", "options": options} for index in range(100)]
    yield "100 commands of 1 MiB", call("PUT", f"/applications/{w.application}/commands", commands)
    yield "the index of those commands", call("GET", f"/channels/{w.channel}/application-command-index")
    commit = {"id": "0" * 40, "message": "Fix", "author": {"name": "Ada"}, "modified": [f"Sources/Engine/{n}.swift" for n in range(90)]}
    yield "a push of 5 MiB", call("POST", w.fill("/webhooks/{webhook}/{token}/github"), {
        "ref": "refs/heads/main", "commits": [commit] * 2048, "repository": {"full_name": "a/b"}}, headers={"X-GitHub-Event": "push"})
    slack = encoded({"attachments": [{"text": "<http://127.0.0.1/|a> " * 450}] * 100})
    yield "1 MiB from Slack", lambda client: client.request(
        "POST", w.fill("/webhooks/{webhook}/{token}/slack"), content=slack).raise_for_status()


def frames(w):
    def message(client):
        session = client.connect()
        session.send(100, {"channel_id": w.channel, "nonce": fresh(), "content": "Hello", "components": menus("a")})
        session.expect("MESSAGE_CREATE", content="Hello")
        session.socket.close()

    def call_offer(client):
        client.id = w.owner.id
        talker = Talker(client, w.guild)
        voice = VoiceSocket(talker.join(w.room)).admitted()
        body = offer(192)
        voice.send(1, {**body, "sdp": body["sdp"] + "a=x y\n" * ((250_000 - len(json.dumps(body))) // 7)})
        voice.expect(4)
        talker.socket.close()

    yield "five full menus over the gateway", message
    yield "a voice offer of 192 sections and 250 kB", call_offer


KINDS = [messages, guilds, people, bots, frames]
