"""Writing and acknowledging messages, and reading them back."""
import secrets

import httpx
from harness.client import TRANSPORT


def say(person, channel, *texts):
    return [person.send(channel, text)["id"] for text in texts]


def ack(person, channel, message, **body):
    person.post(f"/channels/{channel}/messages/{message}/ack", body)


def word():
    return "w" + secrets.token_hex(6)


def address(message):
    return f"/channels/{message['channel_id']}/messages/{message['id']}"


def log(reader, channel, after=0):
    return reader.get(f"/channels/{channel}/events?after_seq={after}&limit=500")["events"]


def file_of(person, message):
    stored = person.get(f"/channels/{message['channel_id']}/messages/{message['id']}")
    return httpx.Client(transport=TRANSPORT).get(stored["attachments"][0]["url"]).content
