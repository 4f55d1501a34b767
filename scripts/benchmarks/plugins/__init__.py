"""The parts of `scripts/bench plugins`."""
