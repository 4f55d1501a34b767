"""The form that sends a voice message."""
import json

VOICE, SEND_VOICE_MESSAGES = 1 << 13, 1 << 46
RECORDING = {"duration_secs": 2.5, "waveform": "AID/AA=="}


def form(name="voice-message.ogg", count=1, recording=RECORDING, **more):
    body = {"flags": VOICE, "attachments": [{"id": 0, **recording}], **more}
    return {"data": {"payload_json": json.dumps(body)}, "files": {f"files[{n}]": (name, b"OggS") for n in range(count)}}
