"""The nodes of scripts/nodes.py, set up for browsers."""

import sys
from collections.abc import Sequence
from pathlib import Path

sys.path.append(str(Path(__file__).parents[3] / "scripts"))

from nodes import ROOT, Cluster, Node, free_port, wait_for  # noqa: E402

__all__ = ["ORIGIN", "ROOT", "Cluster", "Node", "free_port", "serve", "wait_for"]
# All nodes are one server to a browser, however many there are: as behind a load balancer.
ORIGIN = "http://flux.localhost"


def serve(flux: Path | str, count: int, options: Sequence[str] = (), data: Path | None = None) -> Cluster:
    """Starts nodes that serve the built client."""
    web = ["--set", f"public_url={ORIGIN}", "--set", f"web.directory={ROOT}/web/dist"]
    return Cluster(count, [*web, *options], program=str(flux), standalone=count == 1, data=data, balanced=False)
