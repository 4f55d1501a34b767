"""The routes of the server itself."""
from entries import NO_BODY, Read, route
from entries.reasons import SAME_FOR_ALL

route("GET /gateway", access=SAME_FOR_ALL, cost=NO_BODY, driver=Read("person"))
route("GET /gateway/bot", access=SAME_FOR_ALL, cost=NO_BODY, driver=Read("person"))
route("GET /openapi.json", access=SAME_FOR_ALL, cost=NO_BODY, driver=Read("person"))
