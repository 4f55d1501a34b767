// What runs inside a state: its libraries, the plugin's files, and the C functions from which `prelude.lua` makes `flux`.
//
// All of it runs in the handler's coroutine, so every error is caught and all time is counted.
#define _GNU_SOURCE
#include <lualib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "internal.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

typedef struct file {
    struct file *next;
    /// As Lua wants it: `@main.lua`.
    char *name;
    span source;
    /// Compiled here once, which makes a new state several times cheaper. No other bytecode is ever loaded.
    span bytecode;
} file;

static const unsigned char prelude_source[] = {
#embed "prelude.lua"
};
static file prelude = {.name = "=flux", .source = {(const char *)prelude_source, sizeof prelude_source}};
static file *files, **files_end = &files;

const frame *flux_plugin_request;

static span copy(span original) {
    char *bytes = malloc(original.size + 1);
    if (!bytes) _exit(1);
    return (span){memcpy(bytes, original.bytes, original.size), original.size};
}

void flux_plugin_add_file(span name, span source) {
    file *added = calloc(1, sizeof *added);
    if (!added || asprintf(&added->name, "@%.*s", (int)name.size, name.bytes) < 0) _exit(1);
    added->source = copy(source);
    *files_end = added;
    files_end = &added->next;
}

static int add_bytecode(lua_State *lua, const void *bytes, size_t size, void *target) {
    flux_buffer_add(target, bytes, size);
    return 0;
}

static void compile(lua_State *lua, file *code) {
    if (code->bytecode.size) return;
    if (luaL_loadbufferx(lua, code->source.bytes, code->source.size, code->name, "t") != LUA_OK) lua_error(lua);
    flux_buffer_clear(&flux_plugin_text);
    // Errors name the plugin's lines, so the prelude needs none.
    lua_dump(lua, add_bytecode, &flux_plugin_text, code == &prelude);
    lua_pop(lua, 1);
    if (flux_plugin_text.has_overflowed) flux_plugin_raise(lua, "%s is too large", code->name + 1);
    flux_limits_defer_stop();
    code->bytecode = copy((span){flux_plugin_text.bytes, flux_plugin_text.size});
    flux_limits_allow_stop();
}

static int push_function(lua_State *lua, const file *code) {
    return luaL_loadbufferx(lua, code->bytecode.bytes, code->bytecode.size, code->name, "b") == LUA_OK ? 1 : lua_error(lua);
}

const char *flux_plugin_location(lua_State *lua) {
    static char location[LUA_IDSIZE + 16];
    lua_Debug call;
    for (int level = 0; level < 32 && lua_getstack(lua, level, &call); level++) {
        if (!lua_getinfo(lua, "Sl", &call) || call.currentline <= 0) continue;
        snprintf(location, sizeof location, "%s:%d: ", call.short_src, call.currentline);
        return location;
    }
    return "";
}

void flux_plugin_raise(lua_State *lua, const char *format, ...) {
    lua_pushstring(lua, flux_plugin_location(lua));
    va_list arguments;
    va_start(arguments, format);
    lua_pushvfstring(lua, format, arguments);
    va_end(arguments);
    lua_concat(lua, 2);
    lua_error(lua);
    __builtin_unreachable();
}

static const char *push_span(lua_State *lua, span text) { return lua_pushlstring(lua, text.bytes, text.size); }

static span text_argument(lua_State *lua) {
    span text;
    text.bytes = luaL_checklstring(lua, 1, &text.size);
    return text;
}

static int native_fail(lua_State *lua) { flux_plugin_raise(lua, "%s", text_argument(lua).bytes); }

static int native_file(lua_State *lua) {
    for (const file *each = files; each; each = each->next) {
        if (strcmp(each->name + 1, text_argument(lua).bytes) == 0) return push_function(lua, each);
    }
    return 0;
}

static int finish_call(lua_State *lua, int status, lua_KContext context) {
    const frame *request = flux_plugin_request;
    if (request->header.kind == FLUX_PLUGIN_CALL_FAILED) flux_plugin_raise(lua, "%s", push_span(lua, request->body));
    flux_json_decode(lua, request->body);
    return 1;
}

static int native_call(lua_State *lua) {
    luaL_argcheck(lua, text_argument(lua).size <= FLUX_PLUGIN_NAME_LIMIT, 1, "too long");
    if (!lua_isyieldable(lua)) flux_plugin_raise(lua, "Flux cannot be called from a callback of gsub or sort, or from a finalizer");
    lua_settop(lua, 2);
    push_span(lua, flux_json_encode(lua));
    return lua_yieldk(lua, 2, 0, finish_call);
}

static int native_encode_json(lua_State *lua) {
    lua_settop(lua, 1);
    push_span(lua, flux_json_encode(lua));
    return 1;
}

static int native_decode_json(lua_State *lua) {
    flux_json_decode(lua, text_argument(lua));
    return 1;
}

static int native_decode_xml(lua_State *lua) {
    flux_xml_decode(lua, text_argument(lua));
    return 1;
}

static int native_now(lua_State *lua) {
    lua_pushinteger(lua, time(NULL));
    return 1;
}

static int native_time(lua_State *lua) {
    const char *text = text_argument(lua).bytes;
    struct tm parts = {0}, zone = {0};
    flux_limits_defer_stop();
    const char *rest = strptime(text, "%Y-%m-%dT%H:%M:%S", &parts);
    if (rest && *rest == '.') rest += 1 + strspn(rest + 1, "0123456789");
    if (rest) rest = strptime(rest, "%z", &zone);
    time_t seconds = timegm(&parts) - zone.tm_gmtoff;
    flux_limits_allow_stop();
    if (rest && !*rest) lua_pushinteger(lua, seconds);
    else lua_pushnil(lua);
    return 1;
}

static int native_timestamp(lua_State *lua) {
    double seconds = luaL_checknumber(lua, 1);
    luaL_argcheck(lua, seconds >= 0 && seconds < 253402300800, 1, "not within the years 1970 to 9999");
    char text[32];
    flux_limits_defer_stop();
    strftime(text, sizeof text, "%Y-%m-%dT%H:%M:%SZ", gmtime(&(time_t){(time_t)seconds}));
    flux_limits_allow_stop();
    lua_pushstring(lua, text);
    return 1;
}

/// Pushes the prelude's function that dispatches events.
static void set_up(lua_State *lua) {
    static const luaL_Reg libraries[] = {
        {LUA_GNAME, luaopen_base}, {"string", luaopen_string}, {"table", luaopen_table},
        {"math", luaopen_math},    {"utf8", luaopen_utf8},     {NULL, NULL},
    };
    static const luaL_Reg natives[] = {
        {"fail", native_fail},               {"file", native_file},               {"call", native_call},
        {"encode_json", native_encode_json}, {"decode_json", native_decode_json}, {"decode_xml", native_decode_xml},
        {"now", native_now},                 {"time", native_time},               {"timestamp", native_timestamp},
        {"hmac", flux_native_hmac},          {"secure_equal", flux_native_secure_equal},
        {"fold", flux_unicode_fold},         {"words", flux_unicode_words},
        {NULL, NULL},
    };
    // Nearly all that is made here stays, so a collection would find nothing.
    lua_gc(lua, LUA_GCSTOP);
    for (const luaL_Reg *each = libraries; each->name; each++, lua_pop(lua, 1)) luaL_requiref(lua, each->name, each->func, true);
    compile(lua, &prelude);
    for (file *each = files; each; each = each->next) compile(lua, each);
    push_function(lua, &prelude);
    luaL_newlib(lua, natives);
    lua_pushlightuserdata(lua, NULL);
    luaL_newmetatable(lua, ARRAY_TYPE);
    luaL_newmetatable(lua, OBJECT_TYPE);
    luaL_newmetatable(lua, RAW_TYPE);
    // Lua would seed with the second and the state's address, which a later state may share.
    lua_Integer seed = 0;
    if (getentropy(&seed, sizeof seed) != 0) seed = clock();
    lua_pushinteger(lua, seed);
    lua_call(lua, 6, 1);
    lua_gc(lua, LUA_GCRESTART);
}

static int finish_handler(lua_State *lua, int status, lua_KContext context) { return 0; }

int flux_plugin_handle(lua_State *lua) {
    if (lua_rawgetp(lua, LUA_REGISTRYINDEX, &prelude) == LUA_TNIL) {
        set_up(lua);
        lua_pushvalue(lua, -1);
        lua_rawsetp(lua, LUA_REGISTRYINDEX, &prelude);
    }
    push_span(lua, flux_plugin_request->name);
    flux_json_decode(lua, flux_plugin_request->body);
    lua_callk(lua, 2, 0, 0, finish_handler);
    return 0;
}
