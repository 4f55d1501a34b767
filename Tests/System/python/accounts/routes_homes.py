"""The routes of home servers."""
from urllib.parse import urlencode

from entries import NO_BODY, Op, Read, Skip, Valid, route
from entries.reasons import ADMINISTRATORS, CHANGES_NOTHING, CREDENTIAL, OWN_ACCOUNT
from entries.samples import WRONG_PASSWORD
from harness.homes import link_of, query_of

SET_BY_SCENE = Skip("The scene gives four people a home, whose counts are compared with their rails. test_homes.py tries the event of a change.")
OF_OTHER_SERVER = Skip("It follows another server.")


def remote(d):
    return d.one(*d.call(d.by, "GET", "/users/@me/remotes")["remotes"])["id"]


def remote_link(d):
    return urlencode(link_of(d.world.cluster.other.url, "verifier"))


def redemption(d):
    """A sign-in to the other server, which then has another count for everybody."""
    location = d.call(d.by, "POST", f"/oauth2/remote/authorize?{remote_link(d)}", {"authorize": True, "counts": True})["location"]
    d.world.cluster.other.mentions += 1
    return {"client_id": d.world.cluster.other.url, "code": query_of(location)["code"], "code_verifier": "verifier", "counts_token": "t" * 43}


route("GET /admin/homes", access=ADMINISTRATORS, cost=NO_BODY, driver=Read("person"))
route("POST /admin/homes/rename", access=ADMINISTRATORS, cost=lambda w: {"from": "old.invalid", "to": "new.invalid"}, driver=SET_BY_SCENE)
route("POST /auth/home/counts", access=OWN_ACCOUNT, cost=lambda w: Valid({"tokens": ["x"]}, by="anyone", is_small=True), driver=CHANGES_NOTHING)
route("POST /auth/home/finish",
      access=OWN_ACCOUNT, cost=lambda w: Valid({"code": "x", "state": "x", "iss": "x"}, by="anyone", refusal=400, is_small=True), driver=SET_BY_SCENE)
route("POST /auth/home/logout",
      access=OWN_ACCOUNT, cost=lambda w: Valid({"tokens": ["x"], "revoke": True}, by="anyone", is_small=True), driver=CREDENTIAL)
route("POST /auth/home/revoke", access=OWN_ACCOUNT, cost=lambda w: Valid({"token": "x"}, by="anyone", is_small=True), driver=CREDENTIAL)
route("POST /auth/home/start",
      access=OWN_ACCOUNT, cost=lambda w: Valid({"home": "no address"}, by="anyone", refusal=403, is_small=True), driver=CREDENTIAL)
route("GET /oauth2/remote/authorize", access=OWN_ACCOUNT, cost=NO_BODY, driver=Read("person"))
route("POST /oauth2/remote/authorize",
      access=OWN_ACCOUNT,
      cost=lambda w: Valid({"authorize": True, "counts": False}, query=urlencode(link_of("https://r.invalid", "v"))),
      driver=Op(1, "", "member", lambda d: {"authorize": True, "counts": d.chance(0.8)}, query="?{link}", link=remote_link))
route("POST /oauth2/remote/token",
      access=OWN_ACCOUNT,
      cost=lambda w: Valid(dict.fromkeys(["client_id", "code", "code_verifier", "counts_token", "login_token"], "x" * 43), by="anyone", refusal=400,
          is_small=True),
      driver=Op(2, "", "member", redemption))
route("POST /oauth2/remote/unread",
      access=OWN_ACCOUNT, cost=lambda w: Valid({"tokens": ["x"], "mentions": True}, by="anyone", is_small=True), driver=CHANGES_NOTHING)
route("GET /users/@me/home", access=OWN_ACCOUNT, cost=NO_BODY, driver=Read("person"))
route("PATCH /users/@me/home",
      access=OWN_ACCOUNT,
      cost=lambda w: Valid({"shares_counts": True}, refusal=404),
      driver=Op(1, "", "member", lambda d: {"shares_counts": d.chance(0.9)}))
route("POST /users/@me/home/confirm", access=OWN_ACCOUNT, cost=NO_BODY, driver=CREDENTIAL)
route("POST /users/@me/home/link", access=OWN_ACCOUNT, cost=lambda w: Valid({"home": "no address", **WRONG_PASSWORD}, refusal=400), driver=CREDENTIAL)
route("PUT /users/@me/home/recovery", access=OWN_ACCOUNT, cost=NO_BODY, driver=SET_BY_SCENE)
route("DELETE /users/@me/home/recovery", access=OWN_ACCOUNT, cost=NO_BODY, driver=SET_BY_SCENE)
route("POST /users/@me/home/unlink", access=OWN_ACCOUNT, cost=lambda w: {"password": w.owner.password}, driver=SET_BY_SCENE)
route("POST /users/@me/home/watch", access=OWN_ACCOUNT, cost=NO_BODY, driver=CHANGES_NOTHING)
route("GET /users/@me/remotes", access=OWN_ACCOUNT, cost=NO_BODY, driver=OF_OTHER_SERVER)
route("PATCH /users/@me/remotes/{remote}",
      access=OWN_ACCOUNT,
      cost=lambda w: Valid({"shares_unread": True}, path={"remote": "1"}, refusal=404),
      driver=Op(1, "", "member", lambda d: {"shares_unread": d.chance(0.5)}, remote=remote))
route("DELETE /users/@me/remotes/{remote}", access=OWN_ACCOUNT, cost=NO_BODY, driver=Op(1, "", "member", remote=remote))
