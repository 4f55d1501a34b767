// What the person has chosen, and its text. No I/O.
#pragma once
#include <stdbool.h>
#include <stddef.h>

enum {
    MAX_ORIGINS = 32,
    /// A scheme, the longest name that DNS allows, a port and the terminator.
    ORIGIN_SIZE = 8 + 253 + 6 + 1,
    MAX_SETTINGS_BYTES = 16384,
    /// Keys and mouse buttons have the system's numbers, below this one. 0 is no key.
    KEY_COUNT = 288,
};

struct settings {
    int talk, mute, deafen;
    int origin_count;
    char origins[MAX_ORIGINS][ORIGIN_SIZE];
};

/// Turns an address as people type or paste it into the origin that browsers send. The scheme is https unless it says http.
/// Returns false if it is no address.
bool origin_parse(const char *address, char origin[ORIGIN_SIZE]);

/// Adds an origin unless it is there already. Returns false if the list is full.
bool settings_add(struct settings *settings, const char *origin);
void settings_remove(struct settings *settings, int index);

/// Reads the text of a settings file. Returns 0, or the number of the first line that is wrong.
int settings_parse(const char *text, size_t length, struct settings *settings);
void settings_format(const struct settings *settings, char text[MAX_SETTINGS_BYTES]);
