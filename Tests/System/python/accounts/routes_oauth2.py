"""The routes of OAuth2."""
from entries import NO_BODY, Form, Op, Read, Try, Valid, route
from entries.places import ANYWHERE, GUILD, STAFF, TEXT, VIEW
from entries.reasons import CREDENTIAL, OWN_ACCOUNT, OWN_APPLICATION

route("POST /oauth2/authorize",
      access=[Try(TEXT, STAFF, {"webhook_channel_id": "{channel}"}, query="client_id={dashboard}&response_type=code&scope=webhook.incoming"),
              Try(GUILD, STAFF, {"guild_id": "{guild}", "permissions": "0", "authorize": True}, query="client_id={spare_app}&scope=bot")],
      cost=lambda w: Valid({"guild_id": w.guild, "authorize": True}, query=f"client_id={w.application}&scope=bot"),
      driver=Op(5, "guild", body=lambda d: {"guild_id": d.guild, "permissions": d.one("0", "8", "8192"), "authorize": True},
          query="?scope=bot&client_id={client}", client=lambda d: d.one(d.bot.id, d.bot.id, *(one["application"] for one in d.world.all("guest")))))
route("GET /oauth2/authorize", access=Try(ANYWHERE, VIEW, query="client_id={app}"), cost=NO_BODY, driver=Read("person"))
route("GET /oauth2/@me", access=OWN_APPLICATION, cost=NO_BODY, driver=Read("person"))
route("POST /oauth2/token", access=OWN_APPLICATION, cost=Form({"grant_type": "client_credentials", "scope": "identify"}), driver=CREDENTIAL)
route("POST /oauth2/token/revoke", access=OWN_APPLICATION, cost=Form({"token": "x"}), driver=CREDENTIAL)
route("GET /oauth2/tokens", access=OWN_ACCOUNT, cost=NO_BODY, driver=Read("person"))
route("DELETE /oauth2/tokens/{application}", access=OWN_ACCOUNT, cost=NO_BODY, driver=CREDENTIAL)
