"""uWebSockets with one topic. Python runs once for each message; the fan-out is the library's C++."""
import sys

from socketify import App, AppListenOptions

app = App()
app.ws("/", {
    "idle_timeout": 900,
    "max_backpressure": 1 << 26,
    "open": lambda client: client.subscribe("all"),
    "message": lambda _, message, kind: app.publish("all", message, kind),
})
app.listen(AppListenOptions(port=int(sys.argv[1]), host="127.0.0.1"), lambda _: None)
# `app.run` would poll from asyncio, at the library's cost.
app.loop.uv_loop.run()
