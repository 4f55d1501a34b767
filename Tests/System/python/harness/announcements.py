"""Two guilds, one of which can follow the other's announcements."""
from types import SimpleNamespace


class Press:
    """An `editor` with the announcement channel `news`, and a `fan` who reads it and has a guild with the channel `feed`."""

    def __init__(self, editor, fan):
        self.editor, self.fan = editor, fan
        self.guild = editor.post("/guilds", {"name": "Press"})["id"]
        self.news = editor.post(f"/guilds/{self.guild}/channels", {"name": "news", "type": 5})["id"]
        editor.invite(fan, self.news)
        self.fan_guild = fan.post("/guilds", {"name": "Fans"})["id"]
        self.feed = self.channel()

    def channel(self, **more):
        return self.fan.post(f"/guilds/{self.fan_guild}/channels", {"name": "feed", **more})["id"]

    def follow(self, channel):
        return self.fan.post(f"/channels/{self.news}/followers", {"webhook_channel_id": channel})["webhook_id"]

    def publish(self, text=None, **request):
        message = self.editor.post(f"/channels/{self.news}/messages", text and {"content": text}, **request)
        path = f"/channels/{self.news}/messages/{message['id']}"
        return SimpleNamespace(path=path, **self.editor.post(f"{path}/crosspost"))

    def copies(self, channel):
        return [one for one in self.fan.get(f"/channels/{channel}/messages")[::-1] if one["type"] == 0]

    def texts(self, channel):
        return [one["content"] for one in self.copies(channel)]
