"""What a browser needs of a running node, done as a web client does it: by cookie, over REST and the gateway. Told as PASS or FAIL.

    python web_scenarios.py --url http://127.0.0.1:8080

Needs a server that lets anybody register. Exit status 0 when every scenario passed, else 1.
"""
import argparse
import asyncio
import base64
import json
import secrets
import struct
import sys
import traceback
import zlib
from datetime import datetime, timedelta, timezone
from urllib.parse import urlsplit

import aiohttp

from people import TIMEOUT, Refused


def picture(width=2, height=1, notes=b""):
    """A PNG of one colour; `notes` are chunks that go before its pixels."""
    def chunk(kind, data):
        return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))
    pixels = (b"\0" + b"\xc0\x30\x20" * width) * height
    return (b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", struct.pack(">IIBBBBB", width, height, 8, 2, 0, 0, 0))
            + (chunk(b"tEXt", notes) if notes else b"") + chunk(b"IDAT", zlib.compress(pixels)) + chunk(b"IEND", b""))


def data_uri(content):
    return "data:image/png;base64," + base64.b64encode(content).decode()


class Browser:
    """A signed-in page: a cookie jar, the origin that its requests come from, and a gateway connection."""

    def __init__(self, url):
        self.url, self.origin = url, url
        self.http = aiohttp.ClientSession(cookie_jar=aiohttp.CookieJar(unsafe=True))
        self.socket = self.ready = None
        self.events, self.news, self.reading = [], asyncio.Condition(), None

    async def request(self, method, path, body=None, form=None, origin=None, headers={}):
        """Status, fields and body of an answer; waits where it is told to."""
        fields = {"Origin": origin or self.origin, "Sec-Fetch-Site": "same-origin", **headers}
        while True:
            async with self.http.request(method, self.url + path, json=body, data=form, headers=fields) as answer:
                value = await answer.json() if answer.content_type == "application/json" else await answer.read()
                if answer.status != 429: return answer.status, answer.headers, value
                await asyncio.sleep(value["retry_after"])

    async def call(self, method, path, body=None, **more):
        status, _, value = await self.request(method, "/api/v10" + path, body, **more)
        if status >= 300: raise Refused(status, value)
        return value

    async def register(self):
        self.name, self.password = "web_" + secrets.token_hex(6), secrets.token_urlsafe(12)
        session = await self.call("POST", "/auth/register", {"username": self.name, "password": self.password})
        assert "token" not in session and "refresh_token" not in session, "a script could read the tokens"
        self.id = session["user"]["id"]
        return self

    async def connect(self):
        """IDENTIFY without a token: the cookie of the upgrade says who it is."""
        gateway = "ws" + self.url[4:] + "/?v=10&encoding=json"
        self.socket = await self.http.ws_connect(gateway, origin=self.origin)
        hello = await self.socket.receive_json(timeout=TIMEOUT)
        assert hello["op"] == 10, hello
        await self.socket.send_json({"op": 2, "d": {"token": None, "properties": {"os": "test"}}})
        self.reading = asyncio.ensure_future(self._read())
        self.ready = await self.hear("READY")
        return self.ready

    async def _read(self):
        async for frame in self.socket:
            async with self.news:
                self.events.append(json.loads(frame.data))
                self.news.notify_all()

    async def hear(self, kind, fits=lambda d: True):
        """The first dispatch of a kind, or payload of an opcode, that fits."""
        def found():
            return next((e for e in self.events if kind in (e.get("t"), e["op"]) and fits(e["d"])), None)
        try:
            async with self.news:
                await asyncio.wait_for(self.news.wait_for(found), TIMEOUT)
        except asyncio.TimeoutError:
            raise AssertionError(f"no fitting {kind}; heard: {[e.get('t') for e in self.events]}") from None
        return found()["d"]

    async def close(self):
        if self.reading: self.reading.cancel()
        await self.http.close()


async def refused(status, work):
    """Checks that something is refused with a status, and returns the refusal's body."""
    try:
        await work
    except Refused as refusal:
        assert refusal.status == status, f"{refusal} instead of {status}"
        return refusal.body
    raise AssertionError(f"not refused with {status}")


class Scenarios:
    """One guild of two people; the scenarios go on from what the former ones have made."""

    def __init__(self, url):
        self.url = url
        self.ada, self.ben = Browser(url), Browser(url)

    async def sign_in(self):
        """register, who am I, log out, wrong password, log in, refresh by cookie"""
        ada = await self.ada.register()
        assert (await ada.call("GET", "/users/@me"))["id"] == ada.id
        await ada.call("POST", "/auth/logout", {})
        await refused(401, ada.call("GET", "/users/@me"))
        await refused(401, ada.call("POST", "/auth/login", {"login": ada.name, "password": "wrong password"}))
        session = await ada.call("POST", "/auth/login", {"login": ada.name, "password": ada.password})
        assert session["expires_in"] > 0 and "token" not in session
        assert "token" not in await ada.call("POST", "/auth/refresh", {})
        taken = await refused(400, self.ben.call("POST", "/auth/register", {"username": ada.name, "password": "long enough"}))
        assert "username" in taken["errors"], taken
        await self.ben.register()

    async def strangers(self):
        """a page of another origin writes nothing with our cookies; one that was loaded by another name of the host does"""
        body = await refused(403, self.ada.call("PATCH", "/users/@me", {"bio": "x"}, origin="http://evil.example"))
        assert body["code"] == 40333, body
        port = urlsplit(self.url).port
        status, _, _ = await self.ada.request(
            "PATCH", "/api/v10/users/@me", {"bio": "x"}, origin=f"http://chat.local:{port}", headers={"Host": f"chat.local:{port}"})
        assert status == 200, status

    async def ready(self):
        """READY by cookie holds all that the first screen shows"""
        await self.ben.connect()
        ready = await self.ada.connect()
        for key in ("user", "guilds", "private_channels", "relationships", "presences", "read_state", "user_settings",
                    "user_guild_settings", "session_id", "resume_gateway_url"):
            assert key in ready, f"no {key} in {sorted(ready)}"

    async def guild(self):
        """make a guild, invite by link with a preview for who is not signed in, join"""
        ada, ben = self.ada, self.ben
        self.home = await ada.call("POST", "/guilds", {"name": "home", "icon": data_uri(picture())})
        guild = await ada.hear("GUILD_CREATE", lambda d: d["id"] == self.home["id"])
        self.general = guild["channels"][0]["id"]
        invite = await ada.call("POST", f"/channels/{self.general}/invites", {"max_age": 3600})
        stranger = Browser(self.url)
        shown = await stranger.call("GET", f"/invites/{invite['code']}?with_counts=true")
        await stranger.close()
        assert shown["approximate_member_count"] == 1 and shown["guild"]["name"] == "home", shown
        await ben.call("POST", f"/invites/{invite['code']}", {})
        await ben.hear("GUILD_CREATE", lambda d: d["id"] == self.home["id"])
        await ada.hear("GUILD_MEMBER_ADD", lambda d: d["user"]["id"] == ben.id)
        for path in (f"/guilds/{self.home['id']}/invites", f"/channels/{self.general}/invites"):
            listed = await ada.call("GET", path)
            assert [i["uses"] for i in listed] == [1], listed
        members = await ada.call("GET", f"/guilds/{self.home['id']}/members?limit=100")
        assert {m["user"]["id"] for m in members} == {ada.id, ben.id}
        await ada.socket.send_json({"op": 8, "d": {
            "guild_id": self.home["id"], "query": "", "limit": 0, "presences": True, "nonce": "n"}})
        chunk = await ada.hear("GUILD_MEMBERS_CHUNK", lambda d: d["nonce"] == "n")
        assert {p["user"]["id"] for p in chunk["presences"]} == {ada.id, ben.id}, chunk["presences"]

    async def talk(self):
        """send over the socket, typing, ack, mentions, pins, the events since"""
        ada, ben = self.ada, self.ben
        await ben.call("POST", f"/channels/{self.general}/typing", {})
        await ada.hear("TYPING_START", lambda d: d["user_id"] == ben.id)
        await ben.socket.send_json({"op": 100, "d": {
            "channel_id": self.general, "nonce": "one", "content": f"hello <@{ada.id}>"}})
        said = await ada.hear("MESSAGE_CREATE", lambda d: d.get("nonce") == "one")
        await ben.hear(101, lambda d: d["id"] == said["id"])  # It is shown before it is durable, and found from then on.
        seen = await ada.call("GET", "/users/@me/mentions")
        assert [m["id"] for m in seen] == [said["id"]], seen
        assert not await ada.call("GET", f"/users/@me/mentions?before={said['id']}")
        assert await ada.call("GET", f"/users/@me/mentions?guild_id={self.home['id']}&limit=1")
        await ada.call("POST", f"/channels/{self.general}/messages/{said['id']}/ack", {"token": None})
        await ada.hear("MESSAGE_ACK", lambda d: d["message_id"] == said["id"])
        await ada.call("PUT", f"/channels/{self.general}/messages/pins/{said['id']}")
        pins = await ben.call("GET", f"/channels/{self.general}/messages/pins")
        assert [p["message"]["id"] for p in pins["items"]] == [said["id"]]
        since = await ada.call("POST", "/channels/events", {
            "channels": [{"id": self.general, "after_seq": said["seq"] - 1, "epoch": said["epoch"]}]})
        assert since["channels"][0]["events"][0]["d"]["id"] == said["id"], since

    async def files(self):
        """a picture loses what its camera wrote, has a size and a placeholder, and is served"""
        form = aiohttp.FormData()
        form.add_field("payload_json", json.dumps({"attachments": [{"id": 0, "filename": "a b.png"}]}), content_type="application/json")
        form.add_field("files[0]", picture(64, 32, b"GPS\0secret place"), filename="x.png", content_type="image/png")
        message = await self.ada.call("POST", f"/channels/{self.general}/messages", form=form)
        file = message["attachments"][0]
        assert (file["width"], file["height"], file["placeholder_version"]) == (64, 32, 1), file
        assert 5 <= len(base64.b64decode(file["placeholder"])) <= 40
        status, fields, content = await self.ben.request("GET", urlsplit(file["url"]).path)
        assert status == 200 and content == picture(64, 32) and len(content) == file["size"]
        assert fields["X-Content-Type-Options"] == "nosniff"

    async def emoji(self):
        """make a custom emoji, see it everywhere, use it, take it away"""
        ada, ben, path = self.ada, self.ben, f"/guilds/{self.home['id']}/emojis"
        await refused(403, ben.call("POST", path, {"name": "cat", "image": data_uri(picture())}))
        await refused(400, ada.call("POST", path, {"name": "cat", "image": "data:text/plain;base64,eHh4"}))
        emoji = await ada.call("POST", path, {"name": "cat", "image": data_uri(picture())})
        await ben.hear("GUILD_EMOJIS_UPDATE", lambda d: d["emojis"][0]["id"] == emoji["id"])
        assert [e["name"] for e in await ben.call("GET", path)] == ["cat"]
        status, fields, _ = await ben.request("GET", f"/emojis/{emoji['id']}.webp?size=48")
        assert (status, fields["Content-Type"]) == (200, "image/png")
        message = await ada.call("POST", f"/channels/{self.general}/messages", {"content": f"<:cat:{emoji['id']}>"})
        await ben.call("PUT", f"/channels/{self.general}/messages/{message['id']}/reactions/cat%3A{emoji['id']}/@me")
        assert (await ada.call("PATCH", f"{path}/{emoji['id']}", {"name": "lion"}))["name"] == "lion"
        await ada.call("DELETE", f"{path}/{emoji['id']}")
        assert await ben.call("GET", path) == []
        assert (await ben.request("GET", f"/emojis/{emoji['id']}.png"))[0] == 404

    async def people(self):
        """friends, a conversation with receipts, profiles with pictures"""
        ada, ben = self.ada, self.ben
        await ada.call("POST", "/users/@me/relationships", {"username": ben.name})
        asked = await ben.hear("RELATIONSHIP_ADD", lambda d: d["type"] == 3)
        await ben.call("PUT", f"/users/@me/relationships/{asked['id']}", {})
        await ada.hear("RELATIONSHIP_ADD", lambda d: d["type"] == 1)
        channel = await ada.call("POST", "/users/@me/channels", {"recipient_id": ben.id})
        message = await ada.call("POST", f"/channels/{channel['id']}/messages", {"content": "psst"})
        await ben.hear("MESSAGE_CREATE", lambda d: d["id"] == message["id"])
        await ben.call("POST", f"/channels/{channel['id']}/messages/{message['id']}/ack", {"token": None})
        await ada.hear("READ_RECEIPT", lambda d: d["message_id"] == message["id"])
        receipts = await ada.call("GET", f"/channels/{channel['id']}/receipts")
        assert [r["user_id"] for r in receipts] == [ben.id], receipts
        me = await ada.call("PATCH", "/users/@me", {
            "global_name": "Ada", "bio": "counts", "avatar": data_uri(picture()), "banner": data_uri(picture(4, 1))})
        for kind in ("avatar", "banner"):
            status, fields, _ = await ben.request("GET", f"/{kind}s/{ada.id}/{me[kind]}.webp")
            assert (status, fields["Content-Type"]) == (200, "image/png")
        profile = await ben.call("GET", f"/users/{ada.id}/profile?with_mutual_guilds=true&with_mutual_friends=true")
        assert profile["user_profile"]["bio"] == "counts" and profile["mutual_guilds"], profile

    async def settings(self):
        """settings of the account and of a guild, on every screen; sessions listed and ended"""
        ada = self.ada
        await ada.call("PATCH", "/users/@me/settings", {"theme": "dark", "locale": "de"})
        await ada.hear("USER_SETTINGS_UPDATE", lambda d: d["theme"] == "dark")
        assert (await ada.call("GET", "/users/@me/settings"))["locale"] == "de"
        await ada.call("PATCH", f"/users/@me/guilds/{self.home['id']}/settings", {"muted": True})
        await ada.hear("USER_GUILD_SETTINGS_UPDATE", lambda d: d["muted"] is True)
        phone = Browser(self.url)
        await phone.call("POST", "/auth/login", {"login": ada.name, "password": ada.password})
        sessions = (await ada.call("GET", "/auth/sessions"))["user_sessions"]
        assert len(sessions) >= 2, sessions
        await ada.call("POST", "/auth/sessions/logout", {"session_ids": [sessions[0]["id"]]})
        await refused(401, phone.call("GET", "/users/@me"))
        await phone.close()

    async def bots(self):
        """make a bot, see what one lets in, let it in"""
        ada = self.ada
        application = await ada.call("POST", "/applications", {"name": "helper"})
        shown = await ada.call("GET", f"/oauth2/authorize?client_id={application['id']}&scope=bot")
        assert shown["application"]["name"] == "helper" and shown["bot"]["bot"], shown
        assert self.home["id"] in [g["id"] for g in shown["guilds"]]
        await ada.call("POST", f"/oauth2/authorize?client_id={application['id']}&scope=bot", {
            "guild_id": self.home["id"], "permissions": "0", "authorize": True})
        await ada.hear("GUILD_MEMBER_ADD", lambda d: d["user"]["id"] == application["id"])
        token = (await ada.call("POST", f"/applications/{application['id']}/bot", {}))["token"]
        async with aiohttp.ClientSession() as http, http.ws_connect(self.url + "/?v=10&encoding=json") as socket:
            await socket.receive_json(timeout=TIMEOUT)
            await socket.send_json({"op": 2, "d": {"token": token, "intents": 0, "properties": {}}})
            ready = await socket.receive_json(timeout=TIMEOUT)
        assert ready["d"]["private_channels"] == [], "JDA reads the list without asking whether it is there"

    async def names(self):
        """no name consists of characters that cannot be seen"""
        home = f"/guilds/{self.home['id']}"
        for method, path, key in [
                ("POST", "/guilds", "name"), ("PATCH", home, "name"), ("POST", home + "/channels", "name"),
                ("PATCH", f"/channels/{self.general}", "name"), ("POST", home + "/roles", "name"),
                ("PATCH", home + "/members/@me", "nick"), ("PATCH", "/users/@me", "global_name"), ("POST", "/applications", "name")]:
            refusal = await refused(400, self.ada.call(method, path, {key: "\u2060\u3164 \u2800"}))
            assert key in refusal["errors"], (path, refusal)

    async def ways_in(self):
        """nested JSON is checked alike in a send, an edit, a form, over the socket and in settings"""
        ben, path = self.ben, f"/channels/{self.general}/messages"
        wrong = {"embeds": [{"title": "t", "thumbnail": 7}]}

        def form(files):
            """URL-encoded where it has no file."""
            fields = aiohttp.FormData({"payload_json": json.dumps(wrong)})
            for number in range(files): fields.add_field(f"files[{number}]", b"-", filename="dash.txt")
            return fields
        own = await ben.call("POST", path, {"content": "so far"})
        await ben.socket.send_json({"op": 100, "d": {"channel_id": self.general, "nonce": "wrong", **wrong}})
        refusals = [(await ben.hear(101, lambda d: d["nonce"] == "wrong"))["error"]]
        for method, target in (("POST", path), ("PATCH", f"{path}/{own['id']}")):
            for way in ({"body": wrong}, {"form": form(1)}, {"form": form(0)}):
                refusals.append(await refused(400, ben.call(method, target, **way)))
        for refusal in refusals:
            assert refusal["code"] == 50035 and "thumbnail" in refusal["errors"]["embeds"]["0"], refusal
        assert "attachments" in (await refused(400, ben.call("POST", path, form=form(11))))["errors"]
        await refused(400, ben.call("PATCH", f"/users/@me/guilds/{self.home['id']}/settings", {"channel_overrides": [None]}))

    async def founding(self):
        """a guild begins with the roles, categories and private channels that were asked for"""
        view = str(1 << 10)
        guild = await self.ada.call("POST", "/guilds", {
            "name": "club", "verification_level": 1, "system_channel_id": 2, "roles": [{"id": 0}, {"id": 1, "name": "board"}],
            "channels": [
                {"id": 1, "name": "inner", "type": 4,
                 "permission_overwrites": [{"id": 0, "type": 0, "deny": view}, {"id": 1, "type": 0, "allow": view}]},
                {"name": "minutes", "parent_id": 1}, {"id": 2, "name": "hall", "rate_limit_per_user": 5}]})
        assert guild["verification_level"] == 1 and [r["name"] for r in guild["roles"]] == ["@everyone", "board"], guild
        invite = await self.ada.call("POST", f"/channels/{guild['system_channel_id']}/invites", {})
        await self.ben.call("POST", f"/invites/{invite['code']}", {})
        path = f"/guilds/{guild['id']}"
        seen = await self.ben.call("GET", path + "/channels")
        assert [(c["name"], c["rate_limit_per_user"]) for c in seen] == [("hall", 5)], seen
        await self.ada.call("PUT", f"{path}/members/{self.ben.id}/roles/{guild['roles'][1]['id']}")
        assert len(await self.ben.call("GET", path + "/channels")) == 3

    async def moderation(self):
        """a time-out stops edits and reactions, a block hides mentions, a ban deletes as far back as its query says"""
        ada, ben, home = self.ada, self.ben, f"/guilds/{self.home['id']}"
        said = await ben.call("POST", f"/channels/{self.general}/messages", {"content": f"boo <@{ada.id}>"})
        message = f"/channels/{self.general}/messages/{said['id']}"
        await ada.call("PUT", message + "/reactions/👎/@me")
        end = datetime.now(timezone.utc) + timedelta(minutes=10)
        await ada.call("PATCH", f"{home}/members/{ben.id}", {"communication_disabled_until": end.isoformat()})
        await refused(403, ben.call("PATCH", message, {"content": "still here"}))
        await refused(403, ben.call("PUT", message + "/reactions/👎/@me"))
        await ada.call("PUT", f"/users/@me/relationships/{ben.id}", {"type": 2})
        assert await ada.call("GET", "/users/@me/mentions") == []
        await ada.call("PUT", f"{home}/bans/{ben.id}?delete_message_seconds=600")
        await ada.hear("MESSAGE_DELETE_BULK", lambda d: said["id"] in d["ids"])

    async def page(self):
        """the address of the server answers, and so does a missing file of the client"""
        status, fields, _ = await self.ada.request("GET", "/", headers={"Accept": "text/html"})
        assert status == 200 and fields["Content-Type"].startswith("text/"), fields
        status, fields, _ = await self.ada.request("GET", "/assets/missing-0.js", headers={"Accept": "text/html"})
        assert (status, fields["Content-Type"]) == (404, "application/json")

    async def run(self):
        failed = 0
        steps = [self.sign_in, self.strangers, self.ready, self.guild, self.talk, self.files, self.emoji, self.people, self.settings,
                 self.bots, self.names, self.ways_in, self.founding, self.moderation, self.page]
        for step in steps:
            try:
                await step()
                print("PASS", step.__doc__)
            except Exception:
                failed += 1
                print("FAIL", step.__doc__)
                traceback.print_exc()
        for browser in (self.ada, self.ben): await browser.close()
        return failed == 0


async def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n")[0])
    parser.add_argument("--url", required=True)
    return await Scenarios(parser.parse_args().url.rstrip("/")).run()


if __name__ == "__main__":
    sys.exit(0 if asyncio.run(main()) else 1)
