"""The client's own code for the microphone, run in Node.js."""

import subprocess
from functools import cache

import numpy as np
from recordings import RATE


@cache
def script():
    command = ["web/node_modules/.bin/esbuild", "web/test/speech/filter.ts", "--bundle", "--platform=node", "--format=iife", "--target=es2022"]
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout


def client(mode, samples, rate=RATE):
    """The output of filter.ts, and the share of a core that it took."""
    command = ["node", "-e", script(), "filter", mode, str(rate)]
    floats = np.frombuffer(subprocess.run(command, input=samples.astype("f4").tobytes(), check=True, stdout=subprocess.PIPE).stdout, "f4")
    return floats[:-1], float(floats[-1]) * rate / len(samples)
