"""The commands and components of a bot."""


def named(name, kind, description, **more):
    return {"name": name, "type": kind, "description": description, **more}


def offers(*labels):
    return [{"label": one, "value": one.lower()} for one in labels]


COMMANDS = [
    named("hike", 1, "Hikes", options=[named("plan", 1, "Plan a hike", options=[
        named("goal", 3, "Where it leads", required=True, autocomplete=True), named("hours", 4, "How long", required=True, max_value=12),
        named("guide", 6, "Who leads"), named("map", 11, "A track")])]),
    named("weather", 1, "The forecast"), named("Wave", 2, ""), named("Translate", 3, ""),
]
CARD = [{"type": 17, "accent_color": 0x1B8A4B, "components": [
    {"type": 10, "content": "**Saturday: to the lake**"}, {"type": 14},
    {"type": 1, "components": [{"type": 3, "custom_id": "food", "placeholder": "I bring", "max_values": 2, "options": offers("Tea", "Cake")}]},
    {"type": 1, "components": [{"type": 2, "style": 1, "custom_id": "join", "label": "Join"},
                               {"type": 2, "style": 4, "custom_id": "off", "label": "Call off", "disabled": True}]}]}]
