"""The parts of `scripts/bench fan-out`."""
