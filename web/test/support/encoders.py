"""Real encoders that stream a clip by WHIP: ffmpeg, and a sender on libdatachannel, which stands in for OBS."""

import os
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from .nodes import ROOT, Node

PROGRAMS = ROOT / ".build/encoders/bin"
FFMPEG = os.environ.get("FLUX_TEST_FFMPEG", PROGRAMS / "ffmpeg")
ARE_INSTALLED = (PROGRAMS.parent / "installed").exists()


def clip(kilobits: int = 2500, *options: str, rate: int = 30) -> Path:
    """720p in the High profile, with a tone on the left. As with OBS's defaults, it has one key frame in 250. It is encoded only once."""
    path = ROOT / f"web/.cache/clip-{kilobits}-{rate}{''.join(options)}.ts"
    if not path.exists():
        sources = f"-f lavfi -i testsrc2=s=1280x720:r={rate} -f lavfi -i sine=500:r=48000 -af pan=stereo|c0=c0 -t {250 / rate}"
        video = f"-c:v libx264 -preset superfast -bf 0 -sc_threshold 0 -b:v {kilobits}k -maxrate {kilobits}k -bufsize {kilobits}k"
        part = path.with_suffix(f".{os.getpid()}.ts")
        subprocess.run([FFMPEG, "-v", "error", *sources.split(), *video.split(), "-c:a", "libopus", *options, part], check=True)
        part.rename(path)
    return path


@contextmanager
def streaming(encoder: str, video: Path, node: Node, token: str) -> Iterator[subprocess.Popen]:
    """Runs "ffmpeg", with the defaults of its WHIP muxer, or "libdatachannel"."""
    url = f"http://127.0.0.1:{node.client}/api/v10/whip"
    if encoder == "ffmpeg":
        command = [FFMPEG, "-v", "warning", "-re", "-stream_loop", "-1", "-i", video, "-c", "copy", "-f", "whip", "-authorization", token, url]
    else:
        command = [PROGRAMS / "python", "-I", Path(__file__).with_name("obs_like.py"), video, url, token]
    with subprocess.Popen(command, stdin=subprocess.DEVNULL) as process:
        try:
            yield process
        finally:
            process.kill()
