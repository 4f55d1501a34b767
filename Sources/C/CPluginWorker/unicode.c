// Case folding and word boundaries, from the character tables of the C library.
#define _GNU_SOURCE
#include <ctype.h>
#include <locale.h>
#include <wctype.h>

#include "internal.h"

#define TEXT_MEBIBYTES 1
#define JOINER 0x200D

typedef enum { SPACE, LETTER, MARK, FLAG_HALF, SINGLE } character_kind;

static locale_t tables;
static wctype_t combining;

void flux_unicode_load(void) {
    tables = newlocale(LC_CTYPE_MASK, "C.UTF-8", NULL);
    if (tables) combining = wctype_l("combining", tables);
}

static bool is_within(unsigned point, unsigned first, unsigned last) { return point >= first && point <= last; }

static span text_argument(lua_State *lua) {
    span text;
    text.bytes = luaL_checklstring(lua, 1, &text.size);
    if (text.size > TEXT_MEBIBYTES << 20) flux_plugin_raise(lua, "the text has more than %d MiB", TEXT_MEBIBYTES);
    return text;
}

/// Takes the first character of a text that is not empty. A byte that is not UTF-8 gives U+FFFD.
static inline unsigned take_character(lua_State *lua, span *text) {
    const unsigned char *bytes = (const unsigned char *)text->bytes;
    size_t size = 1;
    unsigned point = *bytes;
    if (point >= 0x80) {
        if (!tables) flux_plugin_raise(lua, "the server's system lacks the locale C.UTF-8");
        size = flux_json_plain_size(bytes, text->size);
        point = size ? point & (0x7F >> size) : 0xFFFD;
        for (size_t index = 1; index < size; index++) point = point << 6 | (bytes[index] & 0x3F);
        if (!size) size = 1;
    }
    *text = (span){text->bytes + size, text->size - size};
    return point;
}

static inline void add_character(luaL_Buffer *target, unsigned point) {
    if (point < 0x80) return (void)luaL_addchar(target, (char)point);
    int following = point < 0x800 ? 1 : point < 0x10000 ? 2 : 3;
    luaL_addchar(target, (char)(0xFF80 >> following | point >> 6 * following));
    while (following--) luaL_addchar(target, (char)(0x80 | (point >> 6 * following & 0x3F)));
}

/// What a character folds to, where that is not its lower case. NULL for the others.
static const char *replacement(unsigned point) {
    static const char *const ligatures[] = {"ff", "fi", "fl", "ffi", "ffl", "st", "st"};
    switch (point) {
    case 0xDF: case 0x1E9E: return "ss";
    case 0xFB00 ... 0xFB06: return ligatures[point - 0xFB00];
    // Phones type these for apostrophes and quotation marks.
    case 0x2BC: case 0x2018 ... 0x201B: return "'";
    case 0x201C ... 0x201F: return "\"";
    // The soft hyphen, marks of direction and variation selectors are invisible.
    case 0xAD: case 0x200E: case 0x200F: case 0x202A ... 0x202E: case 0x2066 ... 0x2069: case 0xFE00 ... 0xFE0F: return "";
    default: return NULL;
    }
}

int flux_unicode_fold(lua_State *lua) {
    span text = text_argument(lua);
    luaL_Buffer folded;
    luaL_buffinit(lua, &folded);
    while (text.size) {
        unsigned point = take_character(lua, &text);
        if (is_within(point, 0xFF01, 0xFF5E)) point -= 0xFF01 - '!';  // full-width forms
        const char *special;
        if (point < 0x80) add_character(&folded, is_within(point, 'A', 'Z') ? point + 'a' - 'A' : point);
        else if ((special = replacement(point))) luaL_addstring(&folded, special);
        // The upper case unites the letters that have two lower cases, such as σ and ς.
        else add_character(&folded, towlower_l(towupper_l(point, tables), tables));
    }
    luaL_pushresult(&folded);
    return 1;
}

/// Thai, Lao, Myanmar, Khmer, Japanese and Chinese. Finding their words would need a dictionary.
static bool is_written_without_spaces(unsigned point) {
    return is_within(point, 0xE00, 0xEFF) || is_within(point, 0x1000, 0x109F) || is_within(point, 0x1780, 0x17FF) ||
           is_within(point, 0x3000, 0x30FF) || is_within(point, 0x3400, 0x9FFF) || is_within(point, 0xF900, 0xFAFF) ||
           is_within(point, 0xFF66, 0xFF9F) || is_within(point, 0x20000, 0x3FFFF);
}

static inline character_kind kind_of(unsigned point) {
    if (point < 0x80) return isalnum((int)point) ? LETTER : isspace((int)point) ? SPACE : SINGLE;
    switch (point) {
    // The C library leaves out the no-break and zero-width spaces.
    case 0xA0: case 0x2007: case 0x200B: case 0x202F: case 0xFEFF: return SPACE;
    // The soft hyphen, joiners, skin tones, and the tags of flags.
    case 0xAD: case 0x200C: case JOINER: case 0x1F3FB ... 0x1F3FF: case 0xE0020 ... 0xE007F: return MARK;
    case 0x1F1E6 ... 0x1F1FF: return FLAG_HALF;
    }
    if (iswctype_l(point, combining, tables)) return MARK;
    if (iswalnum_l(point, tables)) return is_written_without_spaces(point) ? SINGLE : LETTER;
    return iswspace_l(point, tables) ? SPACE : SINGLE;
}

int flux_unicode_words(lua_State *lua) {
    span text = text_argument(lua);
    lua_createtable(lua, text.size < 400 ? (int)text.size / 4 : 100, 0);
    lua_Integer count = 0;
    const char *start = text.bytes;
    character_kind word = SPACE;
    // A space after the text ends its last word.
    for (unsigned previous = 0, point, is_over = false; !is_over; previous = point) {
        const char *end = text.bytes;
        is_over = !text.size;
        point = is_over ? ' ' : take_character(lua, &text);
        character_kind kind = kind_of(point);
        if (kind == MARK && word != SPACE) continue;
        if (kind == word && (kind == LETTER || (kind == SINGLE && previous == JOINER))) continue;
        if (kind == word && kind == FLAG_HALF) {
            word = SINGLE;
            continue;
        }
        if (word != SPACE) {
            lua_pushlstring(lua, start, (size_t)(end - start));
            lua_rawseti(lua, -2, ++count);
        }
        start = end;
        word = kind;
    }
    return 1;
}
