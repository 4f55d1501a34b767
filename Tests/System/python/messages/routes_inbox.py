"""The routes of read states, the inbox, scheduled messages and push."""
from driver.world import ANY_CHAT
from entries import NO_BODY, Op, Read, Try, route
from entries.draws import TOMORROW, key, message
from entries.places import ANYWHERE, CHATS, HISTORY, VIEW, WRITE
from entries.reasons import CHANGES_NOTHING, CREDENTIAL, OWN_ACCOUNT
from entries.samples import MESSAGE
from harness.scheduling import SCHEDULED
from harness.times import later


def new_scheduled(w):
    """A person has room for 100."""
    for id in {one["scheduled_message_id"] for one in w.owner.get(SCHEDULED)} - {w.scheduled}:
        w.owner.delete(f"{SCHEDULED}/{id}")
    return {**MESSAGE, "channel_id": w.channel, "scheduled_timestamp": later()}


route("POST /channels/{channel}/messages/{message}/ack",
      access=Try(CHATS, VIEW, {}, filters=True),
      cost=lambda w: {"manual": True},
      driver=[Op(25, "message", "member", lambda d: {"manual": d.chance(0.3)}),
              Op(2, f"{ANY_CHAT} forum", "member", {}, message=lambda d: d.one(1, d.channel, 2**62))])
route("POST /read-states/ack-bulk",
      access=Try(CHATS, VIEW, {"read_states": [{"channel_id": "{channel}", "message_id": "{message}"}]}, filters=True),
      cost=lambda w: {"read_states": [{"channel_id": w.channel, "message_id": w.message}]},
      driver=Op(4, "message", "member", lambda d: {"read_states": [
          {"channel_id": one["channel"], "message_id": one["id"]} for one in (d.thing, *d.some(d.world.all("message")))]}))
route("PUT /users/@me/saved-messages/{channel}/{message}",
      access=[Try(CHATS, HISTORY), Try(CHATS, HISTORY, {"due_at": "{tomorrow}"})],
      cost=lambda w: {"due_at": later()},
      driver=Op(2, "message", "member", lambda d: d.one({}, {"due_at": TOMORROW}), makes="saved"))
route("DELETE /users/@me/saved-messages/{channel}/{message}", access=OWN_ACCOUNT, cost=NO_BODY, driver=Op(1, "saved", "author", ends=True))
route("GET /users/@me/saved-messages", access=Try(CHATS, HISTORY, filters=True), cost=NO_BODY, driver=Read("person"))
route("GET /users/@me/saved-messages/ids", access=OWN_ACCOUNT, cost=NO_BODY, driver=Read("person"))
route("GET /users/@me/reminders", access=Try(CHATS, HISTORY, query="upcoming=true", filters=True), cost=NO_BODY, driver=Read("person"))
route("DELETE /users/@me/reminders/{reminder}", access=OWN_ACCOUNT, cost=NO_BODY, driver=Op(1, "saved", "author", reminder=lambda d: d.message))
route("POST /users/@me/scheduled-messages",
      access=Try(CHATS, {"time-out"}, {"channel_id": "{channel}", "content": "later", "scheduled_timestamp": "{tomorrow}"}),
      cost=new_scheduled,
      driver=Op(3, ANY_CHAT, "member", lambda d: {**message(d), "channel_id": d.channel, "scheduled_timestamp": TOMORROW}, makes="scheduled",
          keeps=key("scheduled", "scheduled_message_id")))
route("POST /users/@me/scheduled-messages/{scheduled}/send", access=Try(CHATS, WRITE), cost=NO_BODY, driver=Op(2, "scheduled", "author", ends=True))
route("PATCH /users/@me/scheduled-messages/{scheduled}",
      access=OWN_ACCOUNT, cost=lambda w: {**MESSAGE, "scheduled_timestamp": later()}, driver=Op(1, "scheduled", "author", message))
route("DELETE /users/@me/scheduled-messages/{scheduled}", access=OWN_ACCOUNT, cost=NO_BODY, driver=Op(1, "scheduled", "author", ends=True))
route("GET /users/@me/scheduled-messages", access=OWN_ACCOUNT, cost=NO_BODY, driver=Read("person"))
route("GET /users/@me/mentions", access=Try(ANYWHERE, VIEW), cost=NO_BODY, driver=Read("person"))
route("GET /users/@me/keyword-hits", access=Try(ANYWHERE, VIEW), cost=NO_BODY, driver=Read("person"))
route("DELETE /users/@me/mentions/{message}", access=OWN_ACCOUNT, cost=NO_BODY, driver=Op(1, "message", "member"))
route("GET /users/@me/push", access=OWN_ACCOUNT, cost=NO_BODY, driver=Read("person"))
route("PUT /users/@me/push", access=OWN_ACCOUNT, cost=lambda w: w.subscription(), driver=CREDENTIAL)
route("DELETE /users/@me/push", access=OWN_ACCOUNT, cost=NO_BODY, driver=CREDENTIAL)
route("POST /users/@me/push/test", access=OWN_ACCOUNT, cost=NO_BODY, driver=CHANGES_NOTHING)
