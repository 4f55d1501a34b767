#pragma once
#include <lauxlib.h>
#include <lua.h>
#include <stdbool.h>

#include "include/plugin_worker.h"

#define HANDLER_SECONDS 1
#define STATE_MEBIBYTES 32
#define WORKER_BYTES (256 << 20)
/// For all states in which no handler runs. Beyond it, the least recently used ones are dropped.
#define IDLE_BYTES (6 << 20)

typedef struct {
    const char *bytes;
    size_t size;
} span;

typedef struct {
    flux_plugin_header header;
    span name, body;
} frame;

// buffer.c

/// Memory that is mapped once, so that code which a limit may stop at any instruction can write to it.
typedef struct {
    char *bytes;
    size_t size, capacity;
    bool has_overflowed;
} buffer;

/// For JSON that is being written, and for the text of XML.
extern buffer flux_plugin_json, flux_plugin_text;

buffer flux_buffer_make(size_t capacity);
void flux_buffer_add(buffer *target, const void *bytes, size_t size);
void flux_buffer_add_text(buffer *target, const char *text);
/// Empties it, and returns the memory of a large content to the system.
void flux_buffer_clear(buffer *target);

// limits.c

/// What one Lua state has used. It must not move, because its blocks point to it.
typedef struct {
    struct block *blocks;
    size_t bytes;
    /// Of its current handler.
    volatile int ticks;
    /// Its last allocation failed because the whole worker has no memory left.
    bool is_worker_full;
} usage;

typedef enum { WORK_FINISHED, WORK_STOPPED_IN_LUA, WORK_STOPPED_IN_C } work_outcome;

bool flux_limits_start_timer(void);
/// A `lua_Alloc` whose context is a `usage`.
void *flux_limits_allocate(void *context, void *memory, size_t old_size, size_t size);
/// Frees a state without running any of its code, in whatever condition it is.
void flux_limits_free(usage *used);
/// `lua_resume`, until the handler's time is up. After WORK_STOPPED_IN_LUA the stack can still be read, and after WORK_STOPPED_IN_C nothing.
work_outcome flux_limits_resume(usage *used, lua_State *thread, int *status);
/// Brackets code that must not be left halfway, such as `malloc`. That code may not call Lua.
void flux_limits_defer_stop(void);
void flux_limits_allow_stop(void);
bool flux_limits_is_time_up(void);

// json.c

/// The names of metatables: an empty table's kind, and text that `flux.format` does not escape.
#define ARRAY_TYPE "flux.array"
#define OBJECT_TYPE "flux.object"
#define RAW_TYPE "flux.raw"
#define JSON_DECODING_DEPTH 200

/// Pushes a document's value, or raises an error.
void flux_json_decode(lua_State *lua, span text);
/// Pops a value and writes it to `flux_plugin_json`, or raises an error.
span flux_json_encode(lua_State *lua);
/// Writes a string. Bytes that are not UTF-8 become U+FFFD.
void flux_json_add_string(buffer *target, span text);
/// The size of the well-formed character that begins here and needs no escape, or 0.
size_t flux_json_plain_size(const unsigned char *bytes, size_t available);

// unicode.c

/// Reads a file, so it comes before the worker is confined.
void flux_unicode_load(void);
/// `flux.fold` and `flux.words`.
int flux_unicode_fold(lua_State *lua), flux_unicode_words(lua_State *lua);

// xml.c

/// Pushes a document's root element, or raises an error. A NUL must follow the text, as it follows every Lua string.
void flux_xml_decode(lua_State *lua, span text);

// hmac.c

int flux_native_hmac(lua_State *lua);
int flux_native_secure_equal(lua_State *lua);

// library.c

void flux_plugin_add_file(span name, span source);
/// The frame with which the running handler was started or resumed.
extern const frame *flux_plugin_request;
/// The function of a handler's coroutine. It yields the name and the JSON of each call.
int flux_plugin_handle(lua_State *lua);
/// `main.lua:3: ` for the innermost function of the plugin's own, or an empty text. Valid until the next call.
const char *flux_plugin_location(lua_State *lua);
/// Raises an error at that location. The format is that of `lua_pushfstring`.
_Noreturn void flux_plugin_raise(lua_State *lua, const char *format, ...);

// states.c

/// Acts on a frame of the node, and answers it if its kind has an answer.
void flux_plugin_perform(const frame *request);

// worker.c

void flux_plugin_answer(flux_plugin_kind kind, span name, span body);
__attribute__((format(printf, 2, 3))) void flux_plugin_fail(flux_plugin_kind kind, const char *format, ...);
