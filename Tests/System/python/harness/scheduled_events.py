"""The body of a scheduled event."""
from datetime import timezone

from harness.times import DAY, HOUR, now


def picnic(start=None, length=HOUR, **more):
    start = start or now() + DAY
    return {"name": "Picnic", "privacy_level": 2, "entity_type": 3, "entity_metadata": {"location": "The park"},
            "scheduled_start_time": start.isoformat(), "scheduled_end_time": (start.astimezone(timezone.utc) + length).isoformat(), **more}
