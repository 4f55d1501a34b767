"""The routes of search and GIFs."""
from driver.world import ANY_CHANNEL
from entries import NO_BODY, Read, Try, route
from entries.places import ANYWHERE, CHATS, GUILD, GUILD_CHATS, HISTORY, VIEW
from entries.reasons import SAME_FOR_ALL

route("GET /guilds/{guild}/gifs", access=Try(GUILD_CHATS, HISTORY, query="q={gif}", filters=True), cost=NO_BODY, driver=Read("guild"))
route("GET /channels/{channel}/messages/search",
      access=Try(CHATS, HISTORY, query="content=old"), cost=NO_BODY, driver=Read(ANY_CHANNEL, "?query=p&content=hello"))
route("GET /users/@me/messages/search",
      access=Try(ANYWHERE, VIEW, query="content=old"), cost=NO_BODY, driver=Read("person", "?query=p&content=hello"))
route("GET /users/@me/messages/authors", access=Try(ANYWHERE, VIEW, query="query=p"), cost=NO_BODY, driver=Read("person", "?query=p"))
route("GET /guilds/{guild}/messages/search",
      access=Try(GUILD, VIEW, query="content=old"), cost=NO_BODY, driver=Read("guild", "?query=p&content=hello"))
route("GET /gifs/provider", access=SAME_FOR_ALL, cost=NO_BODY, driver=Read("person"))
route("GET /gifs/search", access=SAME_FOR_ALL, cost=NO_BODY, driver=Read("person", "?query=p&content=hello"))
