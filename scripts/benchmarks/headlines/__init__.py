"""The parts of scripts/measure-headlines."""
