"""The routes of members and invites."""
from driver.world import ANY_CHANNEL
from entries import LATE, NO_BODY, Op, Read, Try, Valid, route
from entries.draws import TOMORROW, in_voice, invite, key, picture
from entries.places import ANYWHERE, GUILD, STAFF, STAGE, TEXT, VIEW, WRITE
from entries.reasons import BY_TOKEN
from harness.dashboard import REDIRECT, parameters


def join_token(d):
    """Somebody lets the bot add them to guilds."""
    person = d.outsider
    d.user = person.id
    d.call(d.administrator, "PATCH", f"/applications/{d.bot.id}", {"redirect_uris": [REDIRECT]})
    secret = d.call(d.administrator, "POST", f"/applications/{d.bot.id}/secret")["secret"]
    link = f"/oauth2/authorize?client_id={d.bot.id}&response_type=code&scope=guilds.join&redirect_uri={REDIRECT}"
    form = {"client_id": d.bot.id, "client_secret": secret, "grant_type": "authorization_code", "redirect_uri": REDIRECT,
            "code": parameters(d.call(person, "POST", link, {})["location"])["code"]}
    return {"access_token": d.call(d.anonymous, "POST", "/oauth2/token", data=form)["access_token"]}


route("GET /channels/{channel}/invites", access=Try(TEXT, STAFF), cost=NO_BODY, driver=Read(ANY_CHANNEL))
route("POST /channels/{channel}/invites",
      access=Try(TEXT, WRITE, {"unique": True}),
      cost=lambda w: {"max_age": 60},
      driver=Op(1, "text", body={"unique": True}, makes="invite", keeps=key("code", "code")))
route("PATCH /guilds/{guild}/members/{user}",
      access=[Try(STAGE, STAFF, {"mute": True}),
              Try(STAGE, STAFF, {"channel_id": None}, turn=LATE),
              Try(GUILD, STAFF, {"nick": "New"}),
              Try(GUILD, WRITE, {"nick": "New"}, user="me"),
              Try(GUILD, WRITE, {"bio": "New"}, user="me")],
      cost=lambda w: {"nick": "Nick", "roles": [w.role]},
      driver=[Op(5, "guild", body=lambda d: d.part(nick=d.one(None, d.name), roles=d.some(d.ids("role")),
                  communication_disabled_until=d.one(None, None, None, TOMORROW))),
              Op(1, "guild", "member", lambda d: d.part(avatar=d.one(None, picture(d)), bio=d.name), user="@me"),
              Op(2, "voice", body=lambda d: d.part(mute=d.chance(), channel_id=d.one(None, *d.ids("voice stage"))), user=in_voice)])
route("POST /invites/{code}", access=Try(ANYWHERE, {"ban"}, {}), cost=NO_BODY, driver=Op(24, "guild", "outsider", moves=True, code=invite))
route("GET /guilds/{guild}/members/{user}", access=Try(GUILD, VIEW), cost=NO_BODY, driver=Read("guild"))
route("GET /guilds/{guild}/vanity-url", access=Try(GUILD, STAFF), cost=NO_BODY, driver=Read("guild"))
route("GET /guilds/{guild}/members-search", access=Try(GUILD, STAFF), cost=NO_BODY, driver=Read("guild"))
route("GET /guilds/{guild}/invites", access=Try(GUILD, STAFF), cost=NO_BODY, driver=Read("guild"))
route("GET /guilds/{guild}/members", access=Try(GUILD, VIEW, query="limit=100"), cost=NO_BODY, driver=Read("guild", "?limit=100"))
route("GET /guilds/{guild}/members/search",
      access=Try(GUILD, VIEW, query="query=p&limit=100"), cost=NO_BODY, driver=Read("guild", "?query=p&content=hello"))
route("GET /users/@me/guilds/{guild}/member", access=Try(GUILD, VIEW), cost=NO_BODY, driver=Read("guild"))
route("PATCH /guilds/{guild}/members/{user}/nick",
      access=Try(GUILD, WRITE, {"nick": "Newer"}, user="me"),
      cost=lambda w: Valid({"nick": "Nick"}, path={"user": "@me"}),
      driver=Op(1, "guild", "member", lambda d: {"nick": d.name}, user="@me"))
route("DELETE /invites/{code}", access=Try(GUILD, STAFF), cost=NO_BODY, driver=Op(1, "invite", ends=True))
route("GET /invites/{code}", access=BY_TOKEN, cost=NO_BODY, driver=Read("invite"))
route("PUT /guilds/{guild}/members/{user}",
      access=Try(GUILD, WRITE, {"access_token": "{join_token}"}, user="newcomer", by="bot"),
      cost=lambda w: Valid({"access_token": w.bearer.tokens["access_token"], "nick": "Ada"}, by="bot"),
      driver=Op(2, "guild", "bot", join_token, moves=True))
route("DELETE /guilds/{guild}/members/{user}", access=Try(GUILD, STAFF, turn=LATE), cost=NO_BODY, driver=Op(2, "guild", moves=True))
