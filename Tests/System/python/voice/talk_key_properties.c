// Seeded property tests of Flux Talk Key's parsers: talk_key_properties SEED ROUNDS
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "request.h"

#define COUNT(array) (sizeof array / sizeof *array)
#define PICK(array) array[below(COUNT(array))]
#define CHECK(condition) ((condition) ? (void)0 : failed(#condition, __LINE__))

static uint64_t state;
static char input[4 * MAX_REQUEST_BYTES];
static size_t length;
static const struct settings chosen = {.origin_count = 2, .origins = {"https://chat.example", "http://localhost:8080"}};

static void failed(const char *condition, int line) {
    fprintf(stderr, "line %d: %s fails for:\n", line, condition);
    fwrite(input, 1, length, stderr);
    exit(1);
}

static size_t below(size_t limit) {
    state = state * 6364136223846793005u + 1442695040888963407u;
    return (state >> 33) % limit;
}

static void add(const char *text) { length += (size_t)sprintf(input + length, "%s", text); }

static void add_run(char letter, size_t count) {
    memset(input + length, letter, count);
    input[length += count] = 0;
}

static void mutate(void) {
    for (size_t count = 1 + below(3); count > 0 && length > 0; count--) {
        size_t at = below(length), kind = below(3);
        char letter = below(2) ? (char)below(256) : "\r\n\t :/[]@0\0"[below(11)];
        if (kind == 0) memmove(input + at, input + at + 1, length-- - at);
        if (kind == 1) memmove(input + at + 1, input + at, ++length - at);
        if (kind != 0) input[at] = letter;
    }
}

/// A copy without spare room, so that the sanitizer sees a read past its end.
static char *exact(size_t size) { return memcpy(malloc(size ? size : 1), input, size); }

static enum verdict judge(size_t size, const char **origin) {
    char *bytes = exact(size);
    enum verdict verdict = request_judge(bytes, size, &chosen, origin);
    free(bytes);
    return verdict;
}

static void add_header(const char *name, const char *value) {
    static const char *const blanks[] = {" ", "", " \t"};
    add(name), add(":"), add(PICK(blanks)), add(value), add(PICK(blanks)), add("\r\n");
}

/// Makes a request of parts, so its verdict is known.
static enum verdict make_request(const char **origin) {
    static const char *const wrong_lines[] = {"POST /keys HTTP/1.1", "GET /down HTTP/1.1", "GET /keys?talk=65 HTTP/1.1", "GET /keys", ""};
    static const char *const wrong_hosts[] = {"evil.example:17402", "127.0.0.1", HOST "0", HOST ".evil.example", "localhost:17402", ""};
    static const char *const wrong_origins[] = {"null", "", "http://chat.example", "https://chat.example.evil.example", "https://chat.exampl",
                                                "https://chat.example:8443", "https://chat.example/", "https://evil.example https://chat.example"};
    static const char *const others[] = {"Accept: text/event-stream", "X-Origin: https://chat.example", ("X-Host: " HOST),
                                         "Referer: Origin: https://chat.example", "Empty:", "Name: \xc3\xa9"};
    static const char *const malformed[] = {"No colon", ": no name", " Origin: https://chat.example", ("Host : " HOST),
                                            "A: b\nOrigin: https://chat.example", "A: b\rc"};
    bool is_line_right = below(8), is_host_right = below(8), is_origin_right = below(8), is_malformed = false;
    int hosts = 0, origins = 0;
    *origin = chosen.origins[below(2)];
    length = 0;
    add(is_line_right ? "GET /keys HTTP/1.1" : PICK(wrong_lines)), add("\r\n");
    for (size_t count = below(12); count > 0; count--) {
        size_t kind = below(3);
        if (kind == 0 && (!hosts || !below(30))) {
            hosts++;
            add_header(below(2) ? "Host" : "hOST", is_host_right ? HOST : PICK(wrong_hosts));
        } else if (kind == 1 && (!origins || !below(30))) {
            origins++;
            add_header(below(2) ? "Origin" : "origin", is_origin_right ? *origin : PICK(wrong_origins));
        } else {
            bool is_bad = !below(50);
            is_malformed |= is_bad;
            add(is_bad ? PICK(malformed) : PICK(others)), add("\r\n");
        }
    }
    // Ends within two bytes of the limit.
    if (!below(20)) add("Pad: "), add_run('x', MAX_REQUEST_BYTES - length - 6 + below(5)), add("\r\n");
    add("\r\n");
    if (is_malformed || hosts > 1 || origins > 1) return REQUEST_MALFORMED;
    if (length > MAX_REQUEST_BYTES) return REQUEST_TOO_LARGE;
    if (!hosts || !origins || !is_host_right || !is_origin_right) return REQUEST_FORBIDDEN;
    return is_line_right ? REQUEST_ALLOWED : REQUEST_NOT_FOUND;
}

static enum verdict check_request(void) {
    const char *sent, *origin = NULL;
    enum verdict expected = make_request(&sent);
    CHECK(judge(length, &origin) == expected);
    CHECK(expected != REQUEST_ALLOWED || origin == sent);
    // It may arrive in pieces: a part is never allowed, and never gets another verdict than the whole.
    enum verdict early = judge(below(length), &origin);
    CHECK(early == REQUEST_INCOMPLETE || (early == expected && early != REQUEST_ALLOWED));

    mutate();
    enum verdict verdict = judge(length, &origin);
    CHECK(verdict != REQUEST_INCOMPLETE || length < MAX_REQUEST_BYTES);
    if (verdict == REQUEST_ALLOWED) {
        CHECK(origin == chosen.origins[0] || origin == chosen.origins[1]);
        CHECK(!strncmp(input, "GET /keys HTTP/1.1\r\n", 20) && strstr(input, origin) && strstr(input, HOST));
    }
    return expected;
}

static void check_address(struct settings *settings) {
    static const char *const cases[][2] = {
        {"chat.example", "https://chat.example"}, {"HTTPS://Chat.Example:443", "https://chat.example"},
        {"http://localhost:80", "http://localhost"}, {"http://127.0.0.1:8080", "http://127.0.0.1:8080"},
        {"chat.example:80", "https://chat.example:80"}, {"https://[FD00::1]:8443", "https://[fd00::1]:8443"},
        {"https://chat.example@evil.example", NULL}, {"ftp://chat.example", NULL}, {"https://", NULL}, {"*", NULL},
        {"chat.example:65536", NULL}, {"chat.example:", NULL}, {"chat example", NULL}, {"[::1", NULL},
    };
    static const char *const tails[] = {"", "/", "/channels/@me", "?a=b", "#c"};
    const char *const *one = PICK(cases);
    char origin[ORIGIN_SIZE], again[ORIGIN_SIZE];
    length = 0;
    add(one[0]), add(PICK(tails));
    CHECK(origin_parse(input, origin) ? one[1] && !strcmp(origin, one[1]) : !one[1]);

    if (!below(4)) length = 0, add_run('a', 250 + below(8)), add(":65535");
    mutate();
    char *address = exact(length + 1);
    if (origin_parse(address, origin)) {
        // An origin goes into a header and into a line of the settings.
        CHECK(strspn(origin, "abcdefghijklmnopqrstuvwxyz0123456789.-_:/[]") == strlen(origin));
        CHECK(origin_parse(origin, again) && !strcmp(origin, again));
        if (!settings_add(settings, origin)) settings_remove(settings, (int)below(MAX_ORIGINS));
    }
    free(address);
}

static void check_settings(struct settings *settings) {
    static struct settings read;
    static char text[MAX_SETTINGS_BYTES];
    settings->talk = (int)below(KEY_COUNT), settings->mute = (int)below(KEY_COUNT), settings->deafen = below(2) ? (int)below(KEY_COUNT) : 0;
    settings_format(settings, input);
    length = strlen(input);
    CHECK(settings_parse(input, length, &read) == 0);
    settings_format(&read, text);
    CHECK(!strcmp(text, input) && read.deafen == settings->deafen && read.origin_count == settings->origin_count);

    if (!below(4)) add("server more.example\nserver most.example/"), add_run('x', 485 + below(12));
    mutate();
    char *bytes = exact(length);
    if (settings_parse(bytes, length, &read) == 0)
        CHECK(read.talk >= 0 && read.talk < KEY_COUNT && read.mute >= 0 && read.mute < KEY_COUNT && read.deafen >= 0 &&
              read.deafen < KEY_COUNT && read.origin_count <= MAX_ORIGINS);
    free(bytes);
}

int main(int count, char **arguments) {
    static struct settings settings;
    static int seen[REQUEST_TOO_LARGE + 1];
    if (count != 3) return 2;
    state = strtoull(arguments[1], NULL, 10);
    for (int round = atoi(arguments[2]); round > 0; round--) {
        seen[check_request()]++;
        check_address(&settings);
        check_settings(&settings);
    }
    CHECK(seen[REQUEST_ALLOWED] && seen[REQUEST_MALFORMED] && seen[REQUEST_FORBIDDEN] && seen[REQUEST_NOT_FOUND] && seen[REQUEST_TOO_LARGE]);
    return 0;
}
