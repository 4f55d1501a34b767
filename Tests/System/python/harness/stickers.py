"""Uploading a sticker."""
from harness.pictures import PNG


def upload(who, guild, picture=PNG, send="post", **fields):
    arguments = ["POST"] if send == "request" else []
    return getattr(who, send)(*arguments, f"/guilds/{guild}/stickers", data={"name": "Wave", "tags": "wave", **fields},
                              files={"file": ("a.png", picture)})
