"""The routes of threads and forums."""
from entries import NO_BODY, Op, Read, Try, Valid, route
from entries.draws import applied_tags, member_or_bot, message, named
from entries.places import FORUM, GUILD, HISTORY, POST, STAFF, TEXT, THREADS, VIEW, WRITE
from entries.samples import MESSAGE, SAY

route("GET /channels/{channel}/threads/active", access=Try(TEXT, VIEW), cost=NO_BODY, driver=Read("text forum"))
route("PUT /channels/{channel}/answer",
      access=Try(POST, STAFF | HISTORY, {"message_id": "{message}"}),
      cost=lambda w: Valid({"message_id": w.owner.send(w.post, "Hello")["id"]}, path={"channel": w.post}),
      driver=Op(2, "post", body=lambda d: {"message_id": d.one(*d.ids("message", "channel"))}))
route("DELETE /channels/{channel}/answer", access=Try(POST, STAFF), cost=NO_BODY, driver=Op(1, "post"))
route("POST /channels/{channel}/messages/{message}/move",
      access=Try(TEXT, STAFF | HISTORY, {"parent_id": "{forum}", "name": "{secret}"}, message="question"),
      cost=lambda w: Valid({"parent_id": w.forum, "name": "Post", "applied_tags": []}, path={"message": w.member.send(w.channel, "Why?")["id"]}),
      driver=Op(2, "message", body=lambda d: {"parent_id": d.one(*d.ids("forum")), "name": d.name}, ends=True))
route("GET /channels/{channel}/threads/search", access=Try(FORUM, HISTORY), cost=NO_BODY, driver=Read("forum", "?query=p&content=hello"))
route("GET /channels/{channel}/threads/counts", access=Try(FORUM, HISTORY), cost=NO_BODY, driver=Read("forum"))
route("GET /channels/{channel}/threads/similar", access=Try(FORUM, HISTORY, query="name=old"), cost=NO_BODY, driver=Read("forum", "?name=n"))
route("GET /channels/{channel}/threads/archived/public", access=[Try(FORUM, HISTORY), Try(TEXT, HISTORY)], cost=NO_BODY, driver=Read("text forum"))
route("POST /channels/{channel}/threads",
      access=[Try(FORUM, WRITE, {"name": "{secret}", "message": SAY}), Try(TEXT, WRITE, {"name": "{secret}", "type": 11})],
      cost=lambda w: Valid({"name": "Post", "applied_tags": [], "message": MESSAGE}, path={"channel": w.forum}),
      driver=[Op(5, "text", "member", lambda d: {"name": d.name, "type": d.one(11, 12)}, makes="thread"),
              Op(4, "forum", "member", lambda d: {"name": d.name, "message": message(d), **applied_tags(d)}, makes="post")])
route("GET /channels/{channel}/thread-members", access=Try(THREADS, VIEW), cost=NO_BODY, driver=Read("thread post"))
route("GET /channels/{channel}/thread-members/{user}", access=Try(THREADS, VIEW, user="owner"), cost=NO_BODY, driver=Read("thread post"))
route("POST /channels/{channel}/thread-members/{user}",
      access=Try(THREADS, VIEW, user="me"), cost=NO_BODY, driver=Op(2, "thread post", "member", user="@me"))
route("PUT /channels/{channel}/thread-members/{user}", access=Try(THREADS, WRITE), cost=NO_BODY, driver=Op(3, "thread post", user=member_or_bot))
route("DELETE /channels/{channel}/thread-members/{user}", access=Try(THREADS, STAFF), cost=NO_BODY, driver=Op(4, "thread post", user=member_or_bot))
route("GET /channels/{channel}/threads/archived/private", access=Try(TEXT, HISTORY | STAFF), cost=NO_BODY, driver=Read("text forum"))
route("GET /channels/{channel}/users/@me/threads/archived/private", access=Try(TEXT, HISTORY), cost=NO_BODY, driver=Read("text forum"))
route("POST /channels/{channel}/messages/{message}/threads",
      access=Try(TEXT, WRITE | HISTORY, {"name": "{secret}"}),
      cost=lambda w: Valid({"name": "Thread"}, path={"message": w.owner.send(w.channel, "Hello")["id"]}),
      driver=Op(3, "text news", "member", named, makes="thread", message=lambda d: d.one(*d.ids("message", "channel"))))
route("GET /guilds/{guild}/threads/active", access=Try(GUILD, VIEW), cost=NO_BODY, driver=Read("text forum"))
