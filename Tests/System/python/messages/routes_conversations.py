"""The routes of DMs and groups."""
from driver.world import Nothing
from entries import NO_BODY, Op, Read, Try, Valid, route
from entries.draws import related
from entries.places import ANYWHERE, DM, GROUP, VIEW


def group(d):
    if len(friends := related(d, 1)) < 2:
        raise Nothing
    return {"recipients": d.random.sample(friends, 2)}


route("GET /channels/{channel}/receipts", access=Try([DM, GROUP], VIEW), cost=NO_BODY, driver=Read("dm group"))
route("PUT /channels/{channel}/recipients/{user}",
      access=[Try(DM, VIEW, user="me"), Try(GROUP, VIEW, user="friend")],
      cost=lambda w: Valid({"consent_status": 2}, path={"channel": w.direct, "user": "@me"}),
      driver=[Op(2, "dm", "member", user="@me"), Op(4, "group", "member", moves=True, user=lambda d: d.one(*related(d, 1)))])
route("DELETE /channels/{channel}/recipients/{user}",
      access=Try(GROUP, VIEW, user="friend", by="owner"), cost=NO_BODY, driver=Op(1, "group", moves=True))
route("GET /users/@me/channels", access=Try(ANYWHERE, VIEW), cost=NO_BODY, driver=Read("person"))
route("POST /users/@me/channels",
      access=Try(ANYWHERE, {"block"}, {"recipients": ["{owner}", "{friend}"]}),
      cost=lambda w: {"recipients": [w.friend]},
      driver=[Op(4, "", "member", lambda d: {"recipient_id": d.user}, makes="dm", moves=True), Op(4, "", "member", group, makes="group", moves=True)])
