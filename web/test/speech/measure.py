"""The commands of ./run. A first syllable is the first 200 ms of speech, and its share is that of the energy above 200 Hz.
The gate's thresholds were tuned on these recordings, with seed 1."""

import json
import sys
import zipfile
from pathlib import Path

import noise
import numpy as np
from client import client
from recordings import RATE, SPEECH_LEVEL, fan, onset, resample, room, typing, utterances, write

SYLLABLE = RATE // 5


def conversation(pause, random):
    """Every utterance after a pause of three to four seconds. Returns the samples, and where each one's speech begins and ends."""
    parts, spans = [], []
    for samples in utterances().values():
        parts.append(pause(random.uniform(3, 4)))
        start = sum(map(len, parts))
        spans.append((start + onset(samples), start + len(samples)))
        parts.append(samples)
    samples = np.concatenate([*parts, np.zeros(RATE)])
    return (samples + room(len(samples), random)).astype("f4"), spans


def energy(samples):
    """Above 200 Hz. Below that, breath on the microphone can outweigh the voice."""
    return float((abs(np.fft.rfft(samples)[len(samples) * 200 // RATE :]) ** 2).sum())


def on_speech(mode, samples, spans):
    output, cpu = client(mode, samples)
    peak = int(output.argmax())
    delay = int(np.flatnonzero(samples[peak::-1] == output[peak])[0])
    output = output[delay:]
    first = [energy(output[start : start + SYLLABLE]) / energy(samples[start : start + SYLLABLE]) for start, _ in spans]
    late = [1000 * int(np.argmax(output[start:] != 0)) // RATE for start, _ in spans]
    return {
        "utterances": len(spans),
        "least_of_a_first_syllable": round(min(first), 3),
        "least_of_an_utterance": round(min(energy(output[start:end]) / energy(samples[start:end]) for start, end in spans), 3),
        "late_openings_ms": sorted(filter(None, late)),
        "delay_ms": 1000 * delay / RATE,
        "share_of_a_core": round(cpu, 4),
    }


def bench(seed="1"):
    random = np.random.default_rng(int(seed))
    talks = {
        "speech_after_silence": conversation(lambda seconds: np.zeros(int(seconds * RATE)), random),
        "speech_after_typing": conversation(lambda seconds: typing(seconds, SPEECH_LEVEL - 10, random), random),
    }
    # Gain control can make keys as loud as speech.
    noises = {name: typing(60, SPEECH_LEVEL - below, random) + room(60 * RATE, random) for name, below in (("typing", 10), ("loud_typing", 0))}
    noises["a_fan"] = fan(60 * RATE, random)
    return {
        mode: {name: on_speech(mode, *talk) for name, talk in talks.items()}
        | {f"open_for_{name}": round(float(np.mean(client(mode, samples)[0] != 0)), 4) for name, samples in noises.items()}
        for mode in ("model", "level")
    }


def compare():
    import onnxruntime

    onnxruntime.disable_telemetry_events()
    (wheel,) = Path("web/.cache/wheels").glob("silero_vad-*.whl")
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = 1
    session = onnxruntime.InferenceSession(zipfile.ZipFile(wheel).read("silero_vad/data/silero_vad.onnx"), options)
    parts = [np.zeros(RATE), typing(5, SPEECH_LEVEL, np.random.default_rng(1)), *utterances().values()]
    samples = np.concatenate([resample(part, RATE, 16_000) for part in parts]).astype("f4")
    state, theirs = np.zeros((2, 1, 128), "f4"), []
    for at in range(0, len(samples) - 575, 512):
        probability, state = session.run(None, {"input": samples[None, at : at + 576], "state": state, "sr": np.array(16_000)})
        theirs.append(probability.item())
    ours, _ = client("probabilities", samples, 16_000)
    return {"windows": len(theirs), "with_speech": sum(one > 0.5 for one in theirs), "largest_difference": float(abs(ours - theirs).max())}


def files(folder):
    sounds = {"speech": np.concatenate([*utterances().values()][5:10]), "typing": typing(10, SPEECH_LEVEL, np.random.default_rng(1))}
    for name, samples in sounds.items():
        write(f"{folder}/{name}.wav", samples)
    return {name: f"{folder}/{name}.wav" for name in sounds}


if __name__ == "__main__":
    commands = {"bench": bench, "noise": noise.offline, "call": noise.in_call, "compare": compare, "files": files}
    print(json.dumps(commands[sys.argv[1]](*sys.argv[2:]), indent=2))
