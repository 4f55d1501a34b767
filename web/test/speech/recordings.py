"""Recorded voices and keys from Debian's packages, mixed into what a microphone would hear."""

import wave
from functools import cache
from pathlib import Path

import numpy as np

RATE = 48_000
SPHINX, CODEC2, KEYS = (Path("/usr/share", name) for name in ("pocketsphinx/test/data", "codec2/raw", "buckle/wav"))
# Decibels below full scale.
SPEECH_LEVEL, ROOM_LEVEL = -26, -66


def resample(samples, rate, to):
    count = round(len(samples) * to / rate)
    return np.fft.irfft(np.fft.rfft(samples), count) * count / len(samples)


@cache
def read(path, rate=16_000):
    """`rate` is for files without a header."""
    data = path.read_bytes()
    if path.suffix == ".wav":
        with wave.open(str(path)) as file:
            data, rate = file.readframes(file.getnframes()), file.getframerate()
    samples = np.frombuffer(data, "<i2") / 32768
    return resample(samples - samples.mean(), rate, RATE)


def write(path, samples):
    with wave.open(str(path), "wb") as file:
        file.setparams((1, 2, RATE, 0, "NONE", ""))
        file.writeframes((samples.clip(-1, 1) * 32767).astype("<i2").tobytes())


def at_level(samples, decibels):
    return samples * 10 ** (decibels / 20) / np.sqrt(np.mean(samples**2))


def utterances():
    """The first two seconds of each recording, by name."""
    wide = [*sorted(SPHINX.rglob("*.wav")), *sorted(SPHINX.rglob("*.raw")), CODEC2 / "speech_orig_16k.wav"]
    narrow = [CODEC2 / f"{name}.raw" for name in ("big_dog", "cq_ref", "cross", "forig", "hts1a", "hts2a", "kristoff", "morig")]
    found = {path.stem[-15:]: read(path, 16_000 if path in wide else 8000) for path in wide + narrow}
    return {name: at_level(samples[: 2 * RATE], SPEECH_LEVEL) for name, samples in found.items()}


def onset(samples):
    """Where speech begins: the first 30 ms that stay within 20 dB of the loudest 10 ms."""
    step = RATE // 100
    powers = (samples[: len(samples) // step * step].reshape(-1, step) ** 2).mean(axis=1)
    loud = powers > powers.max() / 100
    return step * int(np.argmax(loud[:-2] & loud[1:-1] & loud[2:]))


def room(count, random):
    return at_level(random.standard_normal(count), ROOM_LEVEL)


def fan(count, random):
    """Pink noise with a hum, 15 dB below speech."""
    spectrum = np.fft.rfft(random.standard_normal(count))
    noise = np.fft.irfft(spectrum / np.sqrt(50 + np.fft.rfftfreq(count, 1 / RATE)), count)
    return at_level(at_level(noise, 0) + 0.5 * np.sin(np.arange(count) * 2 * np.pi * 120 / RATE), SPEECH_LEVEL - 15)


def typing(seconds, decibels, random):
    """Bursts of about seven keys a second on a buckling-spring keyboard, each pressed and released."""
    samples, time = np.zeros(int((seconds + 2) * RATE)), 0.1
    letters, space = [*range(0x10, 0x1A), *range(0x1E, 0x27), *range(0x2C, 0x33)], 0x39
    while time < seconds:
        key = space if random.random() < 0.18 else random.choice(letters)
        for state, at in (1, time), (0, time + random.uniform(0.05, 0.11)):
            sound, start = read(KEYS / f"{key:02x}-{state}.wav"), int(at * RATE)
            samples[start : start + len(sound)] += sound * random.uniform(0.6, 1)
        time += random.uniform(0.5, 1.5) if random.random() < 0.04 else random.uniform(0.07, 0.22)
    return at_level(samples[: int(seconds * RATE)], decibels)
