"""The routes of screening and onboarding."""
from driver.world import Nothing
from entries import NO_BODY, Op, Read, Skip, Try, Valid, route
from entries.draws import invite
from entries.places import GUILD, STAFF, VIEW, WRITE
from entries.samples import APPLICATION, SCREENING

FOR_APPLICANTS = Skip("It is for those who are not full members yet; test_new_members.py tries it as a stranger, and after a kick and a ban.")


def onboarding(w):
    option = {"title": "One", "emoji_name": "👍", "role_ids": [w.role], "channel_ids": [w.channel]}
    return {"enabled": True, "default_channel_ids": [w.channel], "prompts": [{"title": "Which?", "options": [option]}]}


def onboarding_responses(w):
    asked = w.owner.put(f"/guilds/{w.guild}/onboarding", onboarding(w))
    return {"onboarding_responses": [asked["prompts"][0]["options"][0]["id"]]}


def screening(d):
    question = [{"field_type": "PARAGRAPH", "label": "Why?"}] if d.chance() else []
    return {"enabled": d.chance(), "form_fields": [{"field_type": "TERMS", "values": ["Be kind."]}, *question]}


def application(d):
    """Somebody follows an invite into a guild with screening, and fills in its form."""
    if "MEMBER_VERIFICATION_GATE_ENABLED" not in d.call(d.owner, "GET", "/guilds/{guild}")["features"]:
        raise Nothing
    pending = {one["user"]["id"] for one in d.call(d.owner, "GET", "/guilds/{guild}/members?limit=100") if one.get("pending")}
    d.by = d.one(*(one for one in d.world.people() if one.id in pending or one not in d.members))
    d.call(d.by, "POST", f"/invites/{invite(d)}")
    fields = d.call(d.owner, "GET", "/guilds/{guild}/member-verification")["form_fields"]
    return {"form_fields": [{**one, "response": one["field_type"] == "TERMS" or "Because"} for one in fields]}


def random_onboarding(d):
    options = [{"title": d.name, "role_ids": d.some(d.ids("role"), 1), "channel_ids": [d.text]} for _ in range(2)]
    return {"enabled": d.chance(0.8), "default_channel_ids": [d.text], "prompts": [{"title": "Which?", "options": options}]}


def random_responses(d):
    prompt = d.one(*d.call(d.by, "GET", "/guilds/{guild}/onboarding")["prompts"])
    return {"onboarding_responses": [d.one(*prompt["options"])["id"]]}


route("GET /guilds/{guild}/member-verification", access=Try(GUILD, VIEW), cost=NO_BODY, driver=Read("guild"))
route("GET /guilds/{guild}/onboarding", access=Try(GUILD, VIEW), cost=NO_BODY, driver=Read("guild"))
route("GET /guilds/{guild}/welcome-screen", access=Try(GUILD, VIEW), cost=NO_BODY, driver=Read("guild"))
route("GET /guilds/{guild}/new-member-welcome", access=Try(GUILD, VIEW), cost=NO_BODY, driver=Read("guild"))
route("PATCH /guilds/{guild}/member-verification",
      access=Try(GUILD, STAFF, {"description": "{secret}"}), cost=lambda w: {**SCREENING, "enabled": False}, driver=Op(2, "guild", body=screening))
route("PUT /guilds/{guild}/onboarding", access=Try(GUILD, STAFF, {"mode": 1}), cost=onboarding, driver=Op(1, "guild", body=random_onboarding))
route("PUT /guilds/{guild}/onboarding-responses",
      access=Try(GUILD, WRITE, {"onboarding_responses": ["{option}"]}), cost=onboarding_responses, driver=Op(2, "guild", "member", random_responses))
route("PATCH /guilds/{guild}/welcome-screen",
      access=Try(GUILD, STAFF, {"description": "New"}),
      cost=lambda w: {"description": "Hello", "welcome_channels": [{"channel_id": w.channel, "description": "Begin", "emoji_name": "👍"}]},
      driver=Op(1, "guild", body=lambda d: {"enabled": d.chance(), "welcome_channels": [{"channel_id": d.text, "description": d.name}]}))
route("GET /guilds/{guild}/requests", access=Try(GUILD, STAFF), cost=NO_BODY, driver=Read("guild"))
route("PATCH /guilds/{guild}/requests/{request}",
      access=Try(GUILD, STAFF, {"action": "REJECTED"}),
      cost=lambda w: Valid({"action": "APPROVED", "rejection_reason": "No"}, path={"guild": w.screened["id"], "request": w.request}),
      driver=Op(8, "request", body=lambda d: {"action": d.one("APPROVED", "APPROVED", "REJECTED")}, ends=True, moves=True))
route("PUT /guilds/{guild}/requests/@me",
      access=FOR_APPLICANTS,
      cost=lambda w: Valid(APPLICATION, by="applicant", path={"guild": w.invited()}),
      driver=Op(10, "guild", body=application, makes="request", keeps=lambda answer: {"request": answer.get("id")}, moves=True))
route("DELETE /guilds/{guild}/requests/@me", access=FOR_APPLICANTS, cost=NO_BODY, driver=Op(3, "request", "author", ends=True))
route("GET /users/@me/join-request-guilds", access=FOR_APPLICANTS, cost=NO_BODY, driver=Read("person"))
