"""The routes of scheduled events and calendars."""
from entries import NO_BODY, Op, Read, Try, route
from entries.draws import LATER, TOMORROW, key, named
from entries.places import GUILD, STAFF, VIEW, VOICE, WRITE
from entries.reasons import CREDENTIAL, NOT_MADE, OWN_ACCOUNT
from entries.samples import END, EVENT, EVENTS, START


def new_event(w):
    """A guild has room for 100."""
    for id in {one["id"] for one in w.owner.get(w.fill(EVENTS))} - {w.event}:
        w.owner.delete(w.fill(f"{EVENTS}/{id}"))
    return {**EVENT, "image": w.image}


def random_event(d):
    where = d.one({"entity_type": 3, "entity_metadata": {"location": "The park"}},
                  *({"entity_type": 2, "channel_id": id} for id in d.ids("voice")), *({"entity_type": 1, "channel_id": id} for id in d.ids("stage")))
    rule = {"recurrence_rule": {"frequency": 3, "by_weekday": list(range(7))}} if d.chance(0.7) else {}
    return {"name": d.name, "scheduled_start_time": TOMORROW, "scheduled_end_time": LATER, **where, **rule}


route("GET /guilds/{guild}/scheduled-events", access=Try([GUILD, VOICE], VIEW, filters=True), cost=NO_BODY, driver=Read("guild"))
route("GET /calendars/{feed}/events.ics", access=Try([GUILD, VOICE], VIEW, filters=True), cost=NO_BODY, driver=NOT_MADE)
route("GET /guilds/{guild}/scheduled-events/{event}", access=Try([GUILD, VOICE], VIEW), cost=NO_BODY, driver=Read("event"))
route("GET /guilds/{guild}/scheduled-events/{event}/users", access=Try([GUILD, VOICE], VIEW), cost=NO_BODY, driver=Read("event"))
route("GET /guilds/{guild}/scheduled-events/{event}/users/counts", access=Try([GUILD, VOICE], VIEW), cost=NO_BODY, driver=Read("event"))
route("GET /guilds/{guild}/scheduled-events/{event}/{exception}/users", access=Try([GUILD, VOICE], VIEW), cost=NO_BODY, driver=Read("exception"))
route("GET /guilds/{guild}/scheduled-events/{event}/calendar.ics", access=Try([GUILD, VOICE], VIEW), cost=NO_BODY, driver=Read("event"))
route("POST /guilds/{guild}/scheduled-events",
      access=Try([GUILD, VOICE], STAFF, "{new_event}"), cost=new_event, driver=Op(3, "guild", body=random_event, makes="event"))
route("PATCH /guilds/{guild}/scheduled-events/{event}",
      access=Try([GUILD, VOICE], STAFF, {"description": "{secret}"}),
      cost=lambda w: {**EVENT, "image": w.image},
      driver=[Op(1, "event", body=named), Op(1, "event", body=lambda d: {"status": d.one(2, 2, 3, 4)})])
route("PUT /guilds/{guild}/scheduled-events/{event}/users/@me", access=Try([GUILD, VOICE], WRITE), cost=NO_BODY, driver=Op(2, "event", "member"))
route("DELETE /guilds/{guild}/scheduled-events/{event}/users/@me", access=Try([GUILD, VOICE], VIEW), cost=NO_BODY, driver=Op(1, "event", "member"))
route("POST /guilds/{guild}/scheduled-events/{event}/exceptions",
      access=Try([GUILD, VOICE], STAFF, {"original_scheduled_start_time": "{tomorrow}"}),
      cost=lambda w: {"original_scheduled_start_time": START, "scheduled_end_time": END},
      driver=Op(2, "event", body={"original_scheduled_start_time": TOMORROW, "scheduled_end_time": LATER}, makes="exception",
          keeps=key("exception", "event_exception_id")))
route("PATCH /guilds/{guild}/scheduled-events/{event}/exceptions/{exception}",
      access=Try([GUILD, VOICE], STAFF, {"is_canceled": True}),
      cost=lambda w: {"scheduled_end_time": END, "is_canceled": False},
      driver=Op(1, "exception", body=lambda d: {"is_canceled": d.chance()}))
route("DELETE /guilds/{guild}/scheduled-events/{event}/exceptions/{exception}",
      access=Try([GUILD, VOICE], STAFF), cost=NO_BODY, driver=Op(1, "exception", ends=True))
route("DELETE /guilds/{guild}/scheduled-events/{event}", access=Try([GUILD, VOICE], STAFF), cost=NO_BODY, driver=Op(1, "event", ends=True))
route("GET /users/@me/calendar", access=OWN_ACCOUNT, cost=NO_BODY, driver=Read("person"))
route("POST /users/@me/calendar", access=OWN_ACCOUNT, cost=NO_BODY, driver=CREDENTIAL)
route("DELETE /users/@me/calendar", access=OWN_ACCOUNT, cost=NO_BODY, driver=CREDENTIAL)
