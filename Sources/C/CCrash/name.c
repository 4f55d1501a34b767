#include "crash.h"

// Swift's mangling (docs/ABI/Mangling.rst of the Swift project), as far as the front of a name goes: identifiers stand behind
// their length; one that begins with 0 repeats words of earlier ones, named a to z, the last of them in upper case.

enum { most_words = 26 };

struct reader {
    const char *next;
    char *path;
    size_t length, capacity;
    struct { size_t start, length; } words[most_words];
    int word_count;
};

static int is_digit(char c) { return c >= '0' && c <= '9'; }
static int is_lower(char c) { return c >= 'a' && c <= 'z'; }
static int is_upper(char c) { return c >= 'A' && c <= 'Z'; }

static void put(struct reader *reader, char c) {
    if (reader->length + 1 < reader->capacity) reader->path[reader->length++] = c;
}

/// Notes the words of the text that was put last, for identifiers that repeat them.
static void note_words(struct reader *reader, size_t start) {
    size_t word = start;
    for (size_t end = start + 1; end <= reader->length; end++) {
        char c = end < reader->length ? reader->path[end] : '_';
        if (c != '_' && !(is_upper(c) && !is_upper(reader->path[end - 1]))) continue;
        if (end - word >= 2 && reader->word_count < most_words) {
            reader->words[reader->word_count].start = word;
            reader->words[reader->word_count++].length = end - word;
        }
        word = end;
        while (word < reader->length && (reader->path[word] == '_' || is_digit(reader->path[word]))) word++;
        end = word;
    }
}

static int put_counted(struct reader *reader) {
    size_t count = 0;
    while (is_digit(*reader->next) && count < 1000) count = count * 10 + (size_t)(*reader->next++ - '0');
    size_t start = reader->length;
    for (; count > 0; count--) {
        if (*reader->next == 0) return 0;
        put(reader, *reader->next++);
    }
    note_words(reader, start);
    return 1;
}

static int put_identifier(struct reader *reader) {
    if (*reader->next != '0') return is_digit(*reader->next) && put_counted(reader);
    reader->next++;
    for (int is_last = 0; !is_last;) {
        while (!is_last && (is_lower(*reader->next) || is_upper(*reader->next))) {
            char c = *reader->next++;
            is_last = is_upper(c);
            int word = c - (is_last ? 'A' : 'a');
            if (word >= reader->word_count) return 0;
            for (size_t index = 0; index < reader->words[word].length; index++)
                put(reader, reader->path[reader->words[word].start + index]);
        }
        if (*reader->next == '0') {
            reader->next++;
            return 1;
        }
        if (!is_digit(*reader->next)) return 0;
        if (!put_counted(reader)) return 0;
    }
    return 1;
}

/// Skips what tells private names of several files apart: `33_` and 32 digits, then `LL`.
static void skip_discriminator(struct reader *reader) {
    const char *next = reader->next;
    if (next[0] != '3' || next[1] != '3' || next[2] != '_') return;
    for (int count = 0; count < 35; count++)
        if (*next++ == 0) return;
    if (next[0] == 'L' && next[1] == 'L') reader->next = next + 2;
}

size_t flux_readable_name(const char *symbol, char *path, size_t capacity) {
    struct reader reader = {.next = symbol, .path = path, .capacity = capacity};
    if (capacity == 0) return 0;
    path[0] = 0;
    if (symbol[0] != '$' || symbol[1] != 's') return 0;
    reader.next += 2;
    // The module, which has no mark behind it; then types, each with the mark of its sort; last, without one, the function.
    int is_type = 1;
    for (int depth = 0; is_type && put_identifier(&reader); depth++) {
        skip_discriminator(&reader);
        if (depth == 0) {
            put(&reader, '.');
            continue;
        }
        char mark = *reader.next;
        is_type = mark == 'C' || mark == 'V' || mark == 'O' || mark == 'P';
        if (!is_type) break;
        reader.next++;
        // An extension in the same module.
        if (reader.next[0] == 'A' && reader.next[1] == 'A' && reader.next[2] == 'E') reader.next += 3;
        put(&reader, '.');
    }
    while (reader.length > 0 && path[reader.length - 1] == '.') reader.length--;
    path[reader.length] = 0;
    return reader.length;
}
