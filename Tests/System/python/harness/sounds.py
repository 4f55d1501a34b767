"""Sound for tests, encoded by FFmpeg's libraries."""
import base64
import io
import math
from array import array

import av

RATE = 48_000


def tone(hertz, start, count, rate=RATE):
    """A stereo frame with a tone on the left, and silence on the right."""
    left = (int(9000 * math.sin(2 * math.pi * hertz * index / rate)) for index in range(start, start + count))
    frame = av.AudioFrame(format="s16", layout="stereo", samples=count)
    frame.planes[0].update(array("h", (sample for one in left for sample in (one, 0))).tobytes())
    frame.sample_rate, frame.pts = rate, start
    return frame


def sound_file(seconds, container="mp3", codec="libmp3lame", rate=RATE):
    file = io.BytesIO()
    with av.open(file, "w", format=container) as output:
        stream = output.add_stream(codec, rate=rate, options={"strict": "experimental"})
        output.mux(stream.encode(tone(440, 0, int(seconds * rate), rate)) + stream.encode(None))
    return file.getvalue()


def data_uri(content):
    return f"data:audio/mpeg;base64,{base64.b64encode(content).decode()}"


# One empty frame of MP3.
SILENCE = data_uri(b"\xff\xfb\x90\x00" + bytes(413))
