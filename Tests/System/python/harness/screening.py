"""The rules and questions that new members get."""

RULES = {"field_type": "TERMS", "values": ["Be kind."]}
QUESTIONS = [{"field_type": "PARAGRAPH", "label": "Why?"},
             {"field_type": "MULTIPLE_CHOICE", "label": "Which?", "choices": ["Tea", "Coffee"], "required": False}]


def screen(club, *fields):
    return club.owner.patch(f"/guilds/{club.guild}/member-verification", {"enabled": True, "form_fields": fields})


def answers(why="To learn.", which=1):
    return {"form_fields": [{"response": True}, {"response": why}, {"response": which}]}
