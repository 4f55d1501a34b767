"""The modules of scripts/bench* and scripts/measure*."""
