"""The routes of announcement channels and public pages."""
from entries import NO_BODY, Op, Read, Try, Valid, route
from entries.places import GUILD, HISTORY, STAFF, TEXT, WRITE
from entries.reasons import SAME_FOR_ALL

route("PUT /channels/{channel}/publication",
      access=Try(GUILD, STAFF, {}, channel="open_news"),
      cost=lambda w: Valid({"include_past": True}, path={"channel": w.publishable}),
      driver=Op(1, "news forum", body=lambda d: {"include_past": d.chance()}))
route("DELETE /channels/{channel}/publication", access=Try(GUILD, STAFF, channel="open_news"), cost=NO_BODY, driver=Op(1, "news forum"))
route("POST /channels/{channel}/followers",
      access=[Try(TEXT, STAFF, {"webhook_channel_id": "{channel}"}, channel="open_news"),
              Try(TEXT, HISTORY, {"webhook_channel_id": "{own_channel}"}, channel="news")],
      cost=lambda w: Valid({"webhook_channel_id": w.follower}, path={"channel": w.news}),
      driver=Op(1, "news", body=lambda d: {"webhook_channel_id": d.text}))
route("POST /channels/{channel}/messages/{message}/crosspost",
      access=[Try(TEXT, STAFF | HISTORY, channel="news", message="announcement"), Try(TEXT, WRITE, channel="news", message="own_announcement")],
      cost=NO_BODY,
      driver=Op(3, "news", message=lambda d: d.one(*d.ids("message", "channel"))))
route("GET /public-pages", access=SAME_FOR_ALL, cost=NO_BODY, driver=Read("person"))
