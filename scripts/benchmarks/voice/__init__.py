"""The parts of `scripts/bench voice`."""
