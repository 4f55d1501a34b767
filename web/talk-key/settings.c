#include "settings.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define DIGITS "0123456789"
#define NAME_CHARACTERS DIGITS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ.-_"

/// Reads up to five digits and moves past them. Returns -1 if there are none or more.
static int read_number(const char **text) {
    size_t length = strspn(*text, DIGITS);
    int number = length >= 1 && length <= 5 ? atoi(*text) : -1;
    *text += length;
    return number;
}

/// The length of the name or the bracketed IPv6 address at the start of a text, or 0.
static size_t host_length(const char *text) {
    if (*text != '[') return strspn(text, NAME_CHARACTERS);
    size_t inner = strspn(text + 1, DIGITS "abcdefABCDEF:");
    return inner && text[1 + inner] == ']' ? inner + 2 : 0;
}

bool origin_parse(const char *address, char origin[ORIGIN_SIZE]) {
    bool is_plain = strncasecmp(address, "http://", 7) == 0;
    const char *host = address + (is_plain ? 7 : strncasecmp(address, "https://", 8) == 0 ? 8 : 0);
    size_t length = host_length(host);
    const char *rest = host + length;
    int default_port = is_plain ? 80 : 443, port = default_port;
    if (*rest == ':') {
        rest++;
        port = read_number(&rest);
    }
    if (length == 0 || length > 253 || port < 1 || port > 65535) return false;
    if (*rest && !strchr("/?#", *rest)) return false;

    int end = snprintf(origin, ORIGIN_SIZE, "%s://%.*s", is_plain ? "http" : "https", (int)length, host);
    if (port != default_port) snprintf(origin + end, ORIGIN_SIZE - end, ":%d", port);
    for (char *letter = origin; *letter; letter++) *letter = (char)tolower(*letter);
    return true;
}

bool settings_add(struct settings *settings, const char *origin) {
    for (int index = 0; index < settings->origin_count; index++)
        if (strcmp(settings->origins[index], origin) == 0) return true;
    if (settings->origin_count == MAX_ORIGINS) return false;
    snprintf(settings->origins[settings->origin_count++], ORIGIN_SIZE, "%s", origin);
    return true;
}

void settings_remove(struct settings *settings, int index) {
    settings->origin_count--;
    memmove(settings->origins + index, settings->origins + index + 1, (size_t)(settings->origin_count - index) * ORIGIN_SIZE);
}

static bool parse_key(const char *text, int *key) {
    *key = read_number(&text);
    return *key >= 0 && *key < KEY_COUNT && !*text;
}

static bool parse_line(const char *line, struct settings *settings) {
    char origin[ORIGIN_SIZE];
    if (strncmp(line, "talk ", 5) == 0) return parse_key(line + 5, &settings->talk);
    if (strncmp(line, "mute ", 5) == 0) return parse_key(line + 5, &settings->mute);
    if (strncmp(line, "deafen ", 7) == 0) return parse_key(line + 7, &settings->deafen);
    if (strncmp(line, "server ", 7) == 0) return origin_parse(line + 7, origin) && settings_add(settings, origin);
    return !*line || *line == '#';
}

int settings_parse(const char *text, size_t length, struct settings *settings) {
    *settings = (struct settings){0};
    size_t start = 0;
    for (int number = 1; start < length; number++) {
        const char *newline = memchr(text + start, '\n', length - start);
        size_t end = newline ? (size_t)(newline - text) : length, size = end - start;
        while (size && isspace((unsigned char)text[start + size - 1])) size--;
        char line[512] = "";
        if (size >= sizeof line || memchr(text + start, 0, size)) return number;
        memcpy(line, text + start, size);
        if (!parse_line(line, settings)) return number;
        start = end + 1;
    }
    return 0;
}

void settings_format(const struct settings *settings, char text[MAX_SETTINGS_BYTES]) {
    _Static_assert(MAX_ORIGINS * (sizeof "server \n" + ORIGIN_SIZE) + 64 < MAX_SETTINGS_BYTES, "all lines fit");
    text += sprintf(text, "talk %d\nmute %d\n", settings->talk, settings->mute);
    // Older copies refuse a file with this line.
    if (settings->deafen) text += sprintf(text, "deafen %d\n", settings->deafen);
    for (int index = 0; index < settings->origin_count; index++) text += sprintf(text, "server %s\n", settings->origins[index]);
}
