"""Watching channels (protocol 10.7)."""
import secrets

VIEW, FUTURE = str(1 << 10), str(2**63 - 1)


def watch(session, *channels):
    """Replaces the list, and returns the WATCH_ACK."""
    nonce = secrets.token_hex(4)
    session.send(102, {"channels": channels, "nonce": nonce})
    return session.expect("WATCH_ACK", nonce=nonce)
