// JSON to Lua values and back. `flux.null` is the light userdata NULL.
#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "internal.h"

/// Leaves room within the node's 64 levels for what it wraps a value in.
#define ENCODING_DEPTH 48
#define REPLACEMENT 0xFFFD

static const char escape_letters[] = "\"\\/bfnrt", escaped_bytes[] = "\"\\/\b\f\n\r\t";

// Decoding

typedef struct {
    lua_State *lua;
    const char *start, *next, *end;
} reader;

static void expect(reader *input, bool condition) {
    if (!condition) flux_plugin_raise(input->lua, "invalid JSON at byte %d", (int)(input->next - input->start) + 1);
}

/// 0 at the end.
static inline unsigned char peek(reader *input) { return input->next < input->end ? (unsigned char)*input->next : 0; }

static inline bool take(reader *input, char byte) { return peek(input) == byte && ++input->next; }

static bool take_word(reader *input, const char *word) {
    size_t size = strlen(word);
    if ((size_t)(input->end - input->next) < size || memcmp(input->next, word, size) != 0) return false;
    input->next += size;
    return true;
}

static void skip_space(reader *input) {
    for (int byte; (byte = peek(input)) == ' ' || byte == '\n' || byte == '\r' || byte == '\t';) input->next++;
}

static void skip_digits(reader *input) {
    expect(input, isdigit(peek(input)));
    while (isdigit(peek(input))) input->next++;
}

static void read_number(reader *input) {
    const char *start = input->next;
    take(input, '-');
    if (!take(input, '0')) skip_digits(input);
    if (take(input, '.')) skip_digits(input);
    if (take(input, 'e') || take(input, 'E')) {
        if (!take(input, '+')) take(input, '-');
        skip_digits(input);
    }
    expect(input, lua_stringtonumber(input->lua, lua_pushlstring(input->lua, start, (size_t)(input->next - start))));
    lua_remove(input->lua, -2);
    expect(input, isfinite(lua_tonumber(input->lua, -1)));
}

static long read_code_unit(reader *input) {
    char digits[5] = "";
    for (int index = 0; index < 4; index++) {
        expect(input, isxdigit(peek(input)));
        digits[index] = *input->next++;
    }
    return strtol(digits, NULL, 16);
}

/// What follows `\u`.
static long read_code_point(reader *input) {
    long high = read_code_unit(input);
    if (high < 0xD800 || high > 0xDFFF) return high;
    reader ahead = *input;
    long low = high < 0xDC00 && take_word(&ahead, "\\u") ? read_code_unit(&ahead) : 0;
    if (low < 0xDC00 || low > 0xDFFF) return REPLACEMENT;
    *input = ahead;
    return 0x10000 + ((high - 0xD800) << 10) + (low - 0xDC00);
}

static span read_unescaped(reader *input) {
    const char *start = input->next, *next = start;
    while (next < input->end && (unsigned char)*next >= ' ' && *next != '"' && *next != '\\') next++;
    input->next = next;
    return (span){start, (size_t)(next - start)};
}

static void read_string(reader *input) {
    expect(input, take(input, '"'));
    span part = read_unescaped(input);
    if (take(input, '"')) return (void)lua_pushlstring(input->lua, part.bytes, part.size);
    luaL_Buffer text;
    luaL_buffinit(input->lua, &text);
    for (;; part = read_unescaped(input)) {
        luaL_addlstring(&text, part.bytes, part.size);
        if (take(input, '"')) return luaL_pushresult(&text);
        expect(input, take(input, '\\'));
        if (take(input, 'u')) {
            lua_pushfstring(input->lua, "%U", read_code_point(input));
            luaL_addvalue(&text);
        } else {
            const char *letter = memchr(escape_letters, peek(input), sizeof escape_letters - 1);
            expect(input, letter);
            luaL_addchar(&text, escaped_bytes[letter - escape_letters]);
            input->next++;
        }
    }
}

static void read_value(reader *input, int depth);

static void read_array(reader *input, int depth) {
    lua_newtable(input->lua);
    skip_space(input);
    if (take(input, ']')) return;
    lua_Integer count = 0;
    do {
        read_value(input, depth);
        // A nil would end the list.
        if (lua_isnil(input->lua, -1)) {
            lua_pop(input->lua, 1);
            lua_pushlightuserdata(input->lua, NULL);
        }
        lua_rawseti(input->lua, -2, ++count);
    } while (take(input, ','));
    expect(input, take(input, ']'));
}

static void read_object(reader *input, int depth) {
    // Growing a table costs more than the rest of the work, and an event has about 16 fields.
    lua_createtable(input->lua, 0, depth == 1 ? 16 : 0);
    bool is_empty = true;
    skip_space(input);
    if (peek(input) != '}') {
        do {
            skip_space(input);
            read_string(input);
            skip_space(input);
            expect(input, take(input, ':'));
            read_value(input, depth);
            is_empty = is_empty && lua_isnil(input->lua, -1);
            lua_rawset(input->lua, -3);
        } while (take(input, ','));
    }
    expect(input, take(input, '}'));
    if (is_empty) luaL_setmetatable(input->lua, OBJECT_TYPE);
}

static void read_value(reader *input, int depth) {
    if (depth > JSON_DECODING_DEPTH) flux_plugin_raise(input->lua, "the JSON is nested too deeply");
    luaL_checkstack(input->lua, 8, NULL);
    skip_space(input);
    if (peek(input) == '"') read_string(input);
    else if (take(input, '{')) read_object(input, depth + 1);
    else if (take(input, '[')) read_array(input, depth + 1);
    else if (take_word(input, "null")) lua_pushnil(input->lua);
    else if (take_word(input, "true")) lua_pushboolean(input->lua, true);
    else if (take_word(input, "false")) lua_pushboolean(input->lua, false);
    else read_number(input);
    skip_space(input);
}

void flux_json_decode(lua_State *lua, span text) {
    reader input = {lua, text.bytes, text.bytes, text.bytes + text.size};
    read_value(&input, 0);
    expect(&input, input.next == input.end);
}

// Encoding

size_t flux_json_plain_size(const unsigned char *bytes, size_t available) {
    if (*bytes < 0x80) return *bytes >= ' ' && *bytes != '"' && *bytes != '\\';
    size_t size = *bytes < 0xE0 ? 2 : *bytes < 0xF0 ? 3 : 4;
    if (*bytes < 0xC2 || *bytes > 0xF4 || size > available) return 0;
    unsigned point = *bytes & (0x7F >> size);
    for (size_t index = 1; index < size; index++) {
        if ((bytes[index] & 0xC0) != 0x80) return 0;
        point = point << 6 | (bytes[index] & 0x3F);
    }
    bool is_overlong = (size == 3 && point < 0x800) || (size == 4 && point < 0x10000);
    return is_overlong || point > 0x10FFFF || (point >= 0xD800 && point <= 0xDFFF) ? 0 : size;
}

void flux_json_add_string(buffer *target, span text) {
    const unsigned char *next = (const unsigned char *)text.bytes, *end = next + text.size;
    flux_buffer_add_text(target, "\"");
    for (; !target->has_overflowed; next++) {
        const unsigned char *start = next;
        for (size_t size; next < end && (size = flux_json_plain_size(next, (size_t)(end - next)));) next += size;
        flux_buffer_add(target, start, (size_t)(next - start));
        if (next == end) break;
        char escape[8] = "\\";
        const char *known = memchr(escaped_bytes, *next, sizeof escaped_bytes - 1);
        if (known) escape[1] = escape_letters[known - escaped_bytes];
        else snprintf(escape, sizeof escape, "\\u%04x", *next < 0x80 ? *next : REPLACEMENT);
        flux_buffer_add_text(target, escape);
    }
    flux_buffer_add_text(target, "\"");
}

static void add(const char *text) { flux_buffer_add_text(&flux_plugin_json, text); }

static void write_string(lua_State *lua, int index) {
    span text;
    text.bytes = lua_tolstring(lua, index, &text.size);
    flux_json_add_string(&flux_plugin_json, text);
}

static void write_number(lua_State *lua) {
    char digits[32];
    int is_whole;
    long long whole = lua_tointegerx(lua, -1, &is_whole);
    double number = lua_tonumber(lua, -1);
    if (!isfinite(number)) flux_plugin_raise(lua, "JSON cannot hold the number %f", number);
    if (is_whole) {
        snprintf(digits, sizeof digits, "%lld", whole);
    } else {
        snprintf(digits, sizeof digits, "%.15g", number);
        if (strtod(digits, NULL) != number) snprintf(digits, sizeof digits, "%.17g", number);
    }
    add(digits);
}

static bool has_type(lua_State *lua, const char *name) {
    if (!lua_getmetatable(lua, -1)) return false;
    luaL_getmetatable(lua, name);
    bool is_same = lua_rawequal(lua, -1, -2);
    lua_pop(lua, 2);
    return is_same;
}

static void write_value(lua_State *lua, int depth);

static void write_table(lua_State *lua, int depth) {
    if (depth > ENCODING_DEPTH) flux_plugin_raise(lua, "a table contains itself, or is nested too deeply");
    luaL_checkstack(lua, 8, NULL);
    if (has_type(lua, RAW_TYPE)) {
        lua_rawgeti(lua, -1, 1);
        return write_value(lua, depth);
    }
    lua_Integer length = (lua_Integer)lua_rawlen(lua, -1), count = 0, fitting = 0;
    for (lua_pushnil(lua); lua_next(lua, -2); lua_pop(lua, 1), count++) {
        lua_Integer index = lua_isinteger(lua, -2) ? lua_tointeger(lua, -2) : 0;
        fitting += length ? index >= 1 && index <= length : lua_type(lua, -2) == LUA_TSTRING;
    }
    if (fitting != count || count < length) {
        flux_plugin_raise(lua, "a table must be a list without gaps, or have only strings as keys");
    }
    if (!count) return add(has_type(lua, OBJECT_TYPE) ? "{}" : "[]");
    if (length) {
        for (lua_Integer index = 1; index <= length; index++) {
            add(index == 1 ? "[" : ",");
            lua_rawgeti(lua, -1, index);
            write_value(lua, depth);
        }
        return add("]");
    }
    lua_pushnil(lua);
    for (const char *separator = "{"; lua_next(lua, -2); separator = ",") {
        add(separator);
        write_string(lua, -2);
        add(":");
        write_value(lua, depth);
    }
    add("}");
}

/// Pops the value.
static void write_value(lua_State *lua, int depth) {
    switch (lua_type(lua, -1)) {
    case LUA_TNIL:
    case LUA_TLIGHTUSERDATA: add("null"); break;
    case LUA_TBOOLEAN: add(lua_toboolean(lua, -1) ? "true" : "false"); break;
    case LUA_TNUMBER: write_number(lua); break;
    case LUA_TSTRING: write_string(lua, -1); break;
    case LUA_TTABLE: write_table(lua, depth + 1); break;
    default: flux_plugin_raise(lua, "JSON cannot hold a %s", luaL_typename(lua, -1));
    }
    if (flux_plugin_json.has_overflowed || flux_plugin_json.size > FLUX_PLUGIN_OUTPUT_LIMIT) {
        flux_plugin_raise(lua, "the value has more than %d MiB as JSON", FLUX_PLUGIN_OUTPUT_LIMIT >> 20);
    }
    lua_pop(lua, 1);
}

span flux_json_encode(lua_State *lua) {
    flux_buffer_clear(&flux_plugin_json);
    write_value(lua, 0);
    return (span){flux_plugin_json.bytes, flux_plugin_json.size};
}
