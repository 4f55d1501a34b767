"""Times for requests."""
from datetime import datetime, timedelta, timezone

HOUR, DAY, WEEK = timedelta(hours=1), timedelta(days=1), timedelta(days=7)


def now():
    return datetime.now(timezone.utc).replace(microsecond=0)


def later(**span):
    return (datetime.now(timezone.utc) + timedelta(**span or {"hours": 1})).isoformat()
