"""A small client of REST and the gateway, for people and bots."""
import json
import re
import secrets
import time
from functools import partialmethod, wraps

import httpx
from websockets.sync.client import connect

TIMEOUT = 30
TRANSPORT = httpx.HTTPTransport()


def until(condition, seconds=TIMEOUT):
    """Waits until `condition()` gives something true, and returns that."""
    began = time.monotonic()
    while not (result := condition()):
        waited = time.monotonic() - began
        assert waited < seconds, "the condition did not come true"
        # Each try takes processor time from the nodes that it waits for.
        time.sleep(min(0.03 + waited / 5, 0.25))
    return result


def confirming(request):
    """Makes a client's `request` do what the web client does: confirm who they are when a guild asks, and try again."""
    @wraps(request)
    def wrapped(client, *arguments, **options):
        answer = request(client, *arguments, **options)
        asked = answer.status_code == 403 and re.search(r"POST (/guilds/\d+/confirmation)", answer.text)
        if asked and client.confirms and client.password and client.request("POST", asked[1], {"password": client.password}).is_success:
            return request(client, *arguments, **options)
        return answer
    return wrapped


class Client:
    transport, password, confirms = None, None, True

    def __init__(self, url, token=None):
        self.url, self.token = url, token

    @confirming
    def request(self, method, path, body=None, headers=None, **options):
        """The whole answer, whatever its status. The options are those of httpx."""
        headers = {**({"Authorization": self.token} if self.token else {}), **(headers or {})}
        # A client of its own each time, so that no cookie is kept.
        http = httpx.Client(transport=self.transport or TRANSPORT, timeout=TIMEOUT)
        return http.request(method, f"{self.url}/api/v10{path}", json=body, headers=headers, **options)

    def call(self, method, path, body=None, **options):
        """The JSON of an answer that must be a success."""
        answer = self.request(method, path, body, **options)
        assert answer.is_success, f"{method} {path}: {answer.status_code} {answer.text}"
        return answer.json() if answer.content else None

    get = partialmethod(call, "GET")
    post = partialmethod(call, "POST")
    put = partialmethod(call, "PUT")
    patch = partialmethod(call, "PATCH")
    delete = partialmethod(call, "DELETE")

    def refusal(self, method, path, body=None, **options):
        """The status and the code of an answer that must be a refusal."""
        answer = self.request(method, path, body, **options)
        assert answer.is_error, f"{method} {path}: {answer.status_code} {answer.text}"
        return answer.status_code, answer.json().get("code")

    def register(self, **more):
        self.name, self.password = f"p{secrets.token_hex(5)}", secrets.token_urlsafe(12)
        session = self.post("/auth/register", {"username": self.name, "password": self.password, "return_token": True, **more})
        self.token, self.id = session["token"], session["user"]["id"]
        return self

    def invite(self, other, channel):
        other.post(f"/invites/{self.post(f'/channels/{channel}/invites', {})['code']}", {})

    def direct(self, other):
        """The DM with another person, who has accepted it."""
        channel = self.post("/users/@me/channels", {"recipient_id": other.id})["id"]
        other.put(f"/channels/{channel}/recipients/@me")
        return channel

    def send(self, channel, text, **more):
        return self.post(f"/channels/{channel}/messages", {"content": text, **more})

    def make_bot(self, guild, permissions=1 << 3):
        """A bot in a guild of this person, with its `application` and its `id`."""
        application = self.post("/applications", {"name": f"b{secrets.token_hex(5)}"})["id"]
        bot = Client(self.url, "Bot " + self.post(f"/applications/{application}/bot", {})["token"])
        self.post(f"/oauth2/authorize?client_id={application}&scope=bot",
                  {"guild_id": guild, "permissions": str(permissions), "authorize": True})
        bot.application, bot.id = application, bot.get("/users/@me")["id"]
        return bot

    def connect(self, **identify):
        return Gateway(self, **identify)


class WaitingClient(Client):
    """Waits and repeats when it meets a rate limit."""

    def request(self, *arguments, **options):
        while (answer := super().request(*arguments, **options)).status_code == 429:
            time.sleep(answer.json()["retry_after"])
        return answer


class Gateway:
    """A session. `ready` is its READY; `passed` holds the dispatches that `expect` has read and not returned.

    With `resume`, an earlier Gateway, it takes up that session from its READY on. `headers` and the URL's `options` go with the upgrade.
    """

    opened = []

    def __init__(self, client, resume=None, headers=None, options="", **identify):
        self.socket = connect(client.url.replace("http", "ws", 1) + "/?v=10&encoding=json" + options, proxy=None, max_size=None,
                              max_queue=None, additional_headers=headers, open_timeout=TIMEOUT, close_timeout=1, ping_interval=None).__enter__()
        self.opened.append(self)
        self.passed, self.beaten = [], time.monotonic()
        self.hello = self.receive()
        assert self.hello["op"] == 10
        if resume:
            self.ready = resume.ready
            self.send(6, {"token": client.token, "session_id": self.ready["session_id"], "seq": 1})
            self.expect("RESUMED")
            return
        if client.token and client.token.startswith("Bot "):
            identify.setdefault("intents", 0x0331FFFF)
        self.send(2, {"token": client.token and client.token.removeprefix("Bot "), "properties": {}, **identify})
        self.ready = self.expect("READY")

    def send(self, op, data):
        self.socket.send(json.dumps({"op": op, "d": data}))

    def keep_alive(self):
        if time.monotonic() - self.beaten > 10:
            self.beaten = time.monotonic()
            self.send(1, None)

    def receive(self):
        """The next payload."""
        self.keep_alive()
        return json.loads(self.socket.recv(TIMEOUT))

    def expect(self, name, **fields):
        """The data of the first dispatch of this name that has these fields."""
        while True:
            for event in self.passed:
                if event["t"] == name and all(event["d"].get(key) == value for key, value in fields.items()):
                    self.passed.remove(event)
                    return event["d"]
            if (payload := self.receive())["op"] == 0:
                self.passed.append(payload)
