"""The options of the nodes that fixtures start."""

OPTIONS = ["--rate-limits", "off", "--set", "outgoing.allowed_networks=127.0.0.1"]
