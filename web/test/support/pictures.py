"""Pictures to send."""

import base64
import runpy
import struct

from .nodes import ROOT

SHARED = runpy.run_path(str(ROOT / "Tests/System/python/harness/pictures.py"))
HEIC, png = SHARED["HEIC"], SHARED["png"]


def as_from_a_camera(jpeg: bytes, secret: bytes) -> bytes:
    """The same picture lying on its side, with a note of how to turn it, and a description (Exif: tags 0x112 and 0x10E)."""
    turned = struct.pack(">HHIHH", 0x112, 3, 1, 6, 0)
    described = struct.pack(">HHII", 0x10E, 2, len(secret), 8 + 2 + 24 + 4)
    notes = b"Exif\0\0MM\0*" + struct.pack(">IH", 8, 2) + described + turned + bytes(4) + secret
    return jpeg[:2] + b"\xff\xe1" + struct.pack(">H", len(notes) + 2) + notes + jpeg[2:]


PICTURE = "data:image/png;base64," + base64.b64encode(png(64, 64)).decode()
# A script that returns a JPEG of 12 megapixels with a camera's grain, in base64.
PHOTO = """() => {
    const canvas = Object.assign(document.createElement("canvas"), { width: 4032, height: 3024 });
    const pixels = new ImageData(4032, 3024);
    const { data } = pixels;
    for (let at = 0; at < data.length; at += 4) {
        const grain = Math.random() * 24;
        data[at] = (at % 16128) / 80 + grain;
        data[at + 1] = at / 250000 + grain;
        data[at + 2] = 90 + grain;
        data[at + 3] = 255;
    }
    canvas.getContext("2d").putImageData(pixels, 0, 0);
    return canvas.toDataURL("image/jpeg", 0.9).split(",")[1];
}"""
