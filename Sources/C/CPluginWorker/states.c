// The Lua states. A handler has one to itself until it ends. If it succeeds, the state is kept for its guild's next event.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "internal.h"

typedef struct state {
    TAILQ_ENTRY(state) neighbours;
    /// Of the last event.
    flux_plugin_header event;
    bool is_forgotten;
    /// The coroutine of every handler.
    lua_State *thread;
    usage used;
} state;

/// The least recently used state comes first. `idle` has about a hundred at most, and `waiting` is mostly answered in order.
static TAILQ_HEAD(state_list, state) idle = TAILQ_HEAD_INITIALIZER(idle), waiting = TAILQ_HEAD_INITIALIZER(waiting);
static size_t idle_bytes;

static void drop(state *dropped) {
    if (dropped) flux_limits_free(&dropped->used);
    free(dropped);
}

static int make_thread(lua_State *lua) {
    lua_newthread(lua);
    return 1;
}

static state *make_state(void) {
    state *made = calloc(1, sizeof *made);
    lua_State *lua = made ? lua_newstate(flux_limits_allocate, &made->used) : NULL;
    if (lua) {
        lua_pushcfunction(lua, make_thread);
        if (lua_pcall(lua, 0, 1, 0) == LUA_OK && (made->thread = lua_tothread(lua, -1))) return made;
    }
    drop(made);
    return NULL;
}

static state *remove_idle(state *removed) {
    TAILQ_REMOVE(&idle, removed, neighbours);
    idle_bytes -= removed->used.bytes;
    return removed;
}

static state *take_idle(uint64_t guild) {
    state *each;
    TAILQ_FOREACH_REVERSE(each, &idle, state_list, neighbours) {
        if (each->event.guild == guild) return remove_idle(each);
    }
    return NULL;
}

static state *take_waiting(uint64_t handler) {
    state *each;
    TAILQ_FOREACH(each, &waiting, neighbours) {
        if (each->event.handler == handler) break;
    }
    if (each) TAILQ_REMOVE(&waiting, each, neighbours);
    return each;
}

static void keep(state *kept) {
    // A large state would push out many others, and one whose time ran out at the very end still has the hook that stops it.
    if (kept->is_forgotten || kept->used.bytes > IDLE_BYTES / 2 || lua_gethook(kept->thread)) return drop(kept);
    TAILQ_INSERT_TAIL(&idle, kept, neighbours);
    idle_bytes += kept->used.bytes;
    while (idle_bytes > IDLE_BYTES) drop(remove_idle(TAILQ_FIRST(&idle)));
}

static void forget(uint64_t guild) {
    state *each;
    while ((each = take_idle(guild))) drop(each);
    TAILQ_FOREACH(each, &waiting, neighbours) each->is_forgotten |= each->event.guild == guild;
}

static void report_full_worker(void) { flux_plugin_fail(FLUX_PLUGIN_INTERRUPTED, "the plugin's process has no memory left"); }

/// An error leaves the coroutine's stack as it was. Nothing here allocates in the state or runs its code.
static void report_error(state *failed, int status) {
    lua_State *lua = failed->thread;
    const char *location = flux_plugin_location(lua);
    if (status == LUA_ERRMEM) {
        if (failed->used.is_worker_full) return report_full_worker();
        return flux_plugin_fail(FLUX_PLUGIN_OVER_LIMIT, "%sthe handler used more than %d MiB of memory", location, STATE_MEBIBYTES);
    }
    if (lua_type(lua, -1) != LUA_TSTRING) {
        return flux_plugin_fail(FLUX_PLUGIN_ERROR, "%sthe handler raised a %s value as an error", location, luaL_typename(lua, -1));
    }
    const char *message = lua_tostring(lua, -1);
    // The location that the message begins with. Within the prelude it is `?:-1:`.
    int size = 0;
    sscanf(message, "%*64[^: ]:%*9[-?0-9]: %n", &size);
    if (*message == '?') message += size;
    else if (size) location = "";
    flux_plugin_fail(FLUX_PLUGIN_ERROR, "%s%.1000s", location, message);
}

static void resume(state *resumed) {
    lua_State *lua = resumed->thread;
    int status;
    work_outcome outcome = flux_limits_resume(&resumed->used, lua, &status);
    if (outcome != WORK_FINISHED) {
        bool has_line = outcome == WORK_STOPPED_IN_LUA;
        flux_plugin_fail(FLUX_PLUGIN_OVER_LIMIT, "%sthe handler used more than %d s of processor time%s",
                         has_line ? flux_plugin_location(lua) : "", HANDLER_SECONDS, has_line ? "" : ", perhaps in a pattern");
        drop(resumed);
    } else if (status == LUA_YIELD) {
        span name = {lua_tostring(lua, -2), lua_rawlen(lua, -2)}, arguments = {lua_tostring(lua, -1), lua_rawlen(lua, -1)};
        flux_plugin_answer(FLUX_PLUGIN_CALL, name, arguments);
        lua_pop(lua, 2);
        TAILQ_INSERT_TAIL(&waiting, resumed, neighbours);
    } else if (status == LUA_OK) {
        flux_plugin_answer(FLUX_PLUGIN_DONE, (span){0}, (span){0});
        keep(resumed);
    } else {
        report_error(resumed, status);
        drop(resumed);
    }
}

static void start(flux_plugin_header event) {
    state *chosen = take_idle(event.guild);
    if (!chosen || chosen->event.bot != event.bot || chosen->event.revision != event.revision) {
        drop(chosen);
        chosen = make_state();
    }
    if (!chosen) return report_full_worker();
    chosen->event = event;
    chosen->used.ticks = 0;
    lua_pushcfunction(chosen->thread, flux_plugin_handle);
    resume(chosen);
}

void flux_plugin_perform(const frame *request) {
    flux_plugin_request = request;
    switch (request->header.kind) {
    case FLUX_PLUGIN_FILE: return flux_plugin_add_file(request->name, request->body);
    case FLUX_PLUGIN_EVENT: return start(request->header);
    case FLUX_PLUGIN_CANCEL: return drop(take_waiting(request->header.handler));
    case FLUX_PLUGIN_FORGET: return forget(request->header.guild);
    default: {
        state *caller = take_waiting(request->header.handler);
        // Without a state, the handler began in a former process.
        return caller ? resume(caller) : flux_plugin_fail(FLUX_PLUGIN_INTERRUPTED, "the plugin's process has ended");
    }
    }
}
