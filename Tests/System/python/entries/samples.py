"""Valid bodies that several files share."""
import secrets
from datetime import datetime, timedelta, timezone

SAY = {"content": "{secret}"}
EMBED = {"title": "Title", "description": "Text", "url": "http://127.0.0.1/", "image": {"url": "http://127.0.0.1/a.png"},
         "fields": [{"name": "Name", "value": "Value"}]}
MENU = {"type": 1, "components": [{"type": 3, "custom_id": "menu", "options": [{"label": "One", "value": "1", "emoji": {"name": "👍"}}]}]}
MESSAGE = {"content": "Hello", "embeds": [EMBED], "components": [MENU], "allowed_mentions": {"parse": ["roles"], "users": ["1"]}}
COMMAND = {"name": "ping", "description": "Ping", "name_localizations": {"de": "ping"},
           "options": [{"type": 3, "name": "text", "description": "Text", "choices": [{"name": "One", "value": "1"}]}]}
RULE = {"name": "Rule", "event_type": 1, "trigger_type": 1, "actions": [{"type": 1}], "trigger_metadata": {"keyword_filter": ["word"]}}
SCREENING = {"enabled": True, "form_fields": [{"field_type": "TERMS", "values": ["Be kind."]}, {"field_type": "PARAGRAPH", "label": "Why?"},
                                              {"field_type": "MULTIPLE_CHOICE", "label": "Which?", "choices": ["One"]}]}
APPLICATION = {"form_fields": [{"field_type": "TERMS", "response": True}, {"response": "Because"}, {"response": 0}]}
WRONG_PASSWORD = {"password": "not the password"}
EVENTS = "/guilds/{guild}/scheduled-events"
START, END = ((datetime.now(timezone.utc) + timedelta(days=days)).isoformat() for days in (1, 1.5))
EVENT = {"name": "Picnic", "description": "Text", "entity_type": 3, "entity_metadata": {"location": "The park"},
         "scheduled_start_time": START, "scheduled_end_time": END,
         "recurrence_rule": {"frequency": 3, "by_weekday": [0, 1, 2, 3, 4, 5, 6], "count": 1000, "time_zone": "Europe/Berlin"}}


def fresh():
    return f"n{secrets.token_hex(6)}"
