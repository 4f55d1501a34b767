"""Scores noise suppression with STOI, which estimates from 0 to 1 how intelligible speech is.

The voices are the first 12 seconds of one of Asterisk's prompts in four languages, at 16 kHz. Nothing in the client was tuned on them.
"""

import subprocess
import tempfile
from pathlib import Path

import numpy as np
from client import client
from recordings import RATE, SPEECH_LEVEL, at_level, resample, room, typing, write

SECONDS = 12
VOICES = ["en_US_f_Allison", "fr_CA_f_June", "it_IT_m_Carlo", "ru_RU_f_IvrvoiceRU"]


def voices():
    import av

    for name in VOICES:
        with av.open(f"/usr/share/asterisk/sounds/{name}/demo-congrats.g722", format="g722") as file:
            samples = np.concatenate([frame.to_ndarray()[0] for frame in file.decode(audio=0)])[: SECONDS * 16_000]
        yield at_level(resample(samples / 32768, 16_000, RATE), SPEECH_LEVEL)


def clips():
    """Each voice in a quiet room, and with typing 10 dB below it: the condition, the voice alone, and what the microphone hears."""
    random = np.random.default_rng(0)
    for voice in voices():
        quiet = voice + room(len(voice), random)
        yield "clean", voice, quiet
        yield "typing", voice, quiet + typing(SECONDS, SPEECH_LEVEL - 10, random)[: len(voice)]


def lag(part, whole):
    """Where `part` fits best into `whole`."""
    from scipy.signal import correlate

    power = correlate(whole**2, np.ones(len(part)), "valid", "fft")
    return int(np.argmax(correlate(whole, part, "valid", "fft") / np.sqrt(1e-6 + power)))


def scores(results):
    """The mean STOI of each condition, and that of each voice."""
    from pystoi import stoi

    found = {}
    for condition, voice, heard in results:
        found.setdefault(condition, []).append(float(stoi(voice, heard, RATE)))
    return {condition: {"stoi": round(np.mean(each), 3), "voices": [round(one, 3) for one in each]} for condition, each in found.items()}


def offline():
    """Without a browser, and so without its processing. The gate is the default one, and push to talk has none."""
    found = {"untreated": scores(clips())}
    for name, mode in {"gate": "model", "denoiser_and_gate": "both", "denoiser": "denoiser"}.items():
        # One run for all clips, because a call too compiles the code only once.
        padded = [np.pad(microphone, (0, RATE // 10)) for _, _, microphone in clips()]
        output, cpu = client(mode, np.concatenate(padded))
        parts = np.split(output, len(padded))
        delay = lag(padded[0][: SECONDS * RATE], parts[0])
        results = [(condition, voice, part[delay:][: len(voice)]) for (condition, voice, _), part in zip(clips(), parts)]
        found[name] = scores(results) | {"delay_ms": round(1000 * delay / RATE), "share_of_a_core": round(cpu, 4)}
    return found


def in_step(voice, heard):
    """A receiver stretches and shortens the sound to fill its buffer, so each half second is aligned by itself."""
    step, margin = RATE // 2, RATE // 4
    heard = np.pad(heard, RATE)[lag(voice, heard) + RATE - margin :]
    parts = []
    for start in range(0, len(voice), step):
        part, near = voice[start : start + step], heard[start : start + step + 2 * margin]
        parts.append(near[lag(part, near) :][: len(part)])
    return np.concatenate(parts)


def in_call(flux):
    """From one Chromium through a node to another, with default settings."""
    lead, gap = 10 * RATE, RATE
    sound = np.concatenate([room(lead, np.random.default_rng(0)), *(np.pad(microphone, (0, gap)) for _, _, microphone in clips())])
    found = {}
    with tempfile.TemporaryDirectory() as folder:
        spoken, recorded = Path(folder, "spoken.wav"), Path(folder, "heard.f32")
        write(spoken, sound)
        for name, flags in {"browser_alone": ["--without-rnnoise"], "with_denoiser": []}.items():
            subprocess.run(["web/.venv/bin/python", "-B", "web/test/record_call.py", flux, spoken, recorded, *flags], check=True)
            heard, results = np.pad(np.fromfile(recorded, "f4").astype("f8"), (lead, lead)), []
            for index, (condition, voice, _) in enumerate(clips()):
                # The recording has begun during the lead. The window must not hold this voice's other clip.
                if index == 0:
                    at = lag(voice, heard[: 2 * lead + len(voice) + gap])
                else:
                    at += len(voice) + lag(voice, heard[at + len(voice) :][: len(voice) + 4 * gap])
                results.append((condition, voice, in_step(voice, heard[max(0, at - gap) : at + len(voice) + gap])))
            found[name] = scores(results)
    return found
