#include "setup.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "system.h"

/// Reads a line without the blanks around it. Of a longer one it keeps the start, which holds an address's origin.
static const char *read_line(void) {
    static char line[512];
    size_t length = 0;
    for (int letter; (letter = getchar()) != '\n';) {
        if (letter == EOF) exit(1);
        if (length < sizeof line - 1 && (length || !isspace(letter))) line[length++] = (char)letter;
    }
    while (length && isspace((unsigned char)line[length - 1])) length--;
    line[length] = 0;
    return line;
}

static void show_servers(const struct settings *settings) {
    puts("\nServers:");
    for (int index = 0; index < settings->origin_count; index++) printf("  %d. %s\n", index + 1, settings->origins[index]);
}

static void ask_servers(struct settings *settings) {
    for (;;) {
        if (settings->origin_count) {
            show_servers(settings);
            printf("Press Enter to go on, or type an address to add, or a number to remove:\n> ");
        } else {
            printf("\nType or paste your server's address, as Flux's voice settings show it:\n> ");
        }
        const char *line = read_line();
        char *end, origin[ORIGIN_SIZE];
        long number = strtol(line, &end, 10);
        if (!*line) {
            if (settings->origin_count) return;
        } else if (!*end) {
            if (number >= 1 && number <= settings->origin_count) settings_remove(settings, (int)number - 1);
            else puts("No server has that number.");
        } else if (!origin_parse(line, origin)) {
            puts("That is no address. One looks like https://chat.example.org");
        } else if (!settings_add(settings, origin)) {
            printf("The limit is %d servers. Remove one first.\n", MAX_ORIGINS);
        }
    }
}

/// Waits until a key has gone down and up again. Only here does the program look at all keys.
static int wait_for_key(const char *prompt) {
    int keys[KEY_COUNT], pressed = 0;
    bool was_down[KEY_COUNT], is_down[KEY_COUNT];
    for (int key = 0; key < KEY_COUNT; key++) keys[key] = key;
    keys_read(KEY_COUNT, keys, is_down);
    puts(prompt);
    while (!pressed || is_down[pressed]) {
        memcpy(was_down, is_down, sizeof was_down);
        pause_for(10);
        keys_read(KEY_COUNT, keys, is_down);
        // From the top, because Windows reports AltGr as left Ctrl and, with a higher number, right Alt.
        for (int key = KEY_COUNT - 1; key > 0 && !pressed; key--)
            if (is_down[key] && !was_down[key] && key_kind(key) != KEY_IGNORED) pressed = key;
    }
    // The key was also typed into the window, where it arrives a moment later.
    pause_for(100);
    console_discard_input();
    return pressed;
}

static const char *name_or_none(int key) { return key ? key_name(key) : "none"; }

/// `talk` and `mute` are the keys that are taken already, or 0.
static int ask_key(const char *purpose, int current, int talk, int mute) {
    if (current == talk || current == mute) current = 0;
    for (;;) {
        char prompt[256];
        if (current)
            snprintf(prompt, sizeof prompt, "\nPress the key or mouse button for %s.\nEnter keeps %s, Escape removes it.", purpose,
                     key_name(current));
        else snprintf(prompt, sizeof prompt, "\nPress the key or mouse button for %s, or Escape for none.", purpose);
        int key = wait_for_key(prompt);
        if (key_kind(key) == KEY_ENTER) key = current;
        else if (key_kind(key) == KEY_ESCAPE) key = 0;
        printf("  %s\n", name_or_none(key));
        if (!key || (key != talk && key != mute)) return key;
        printf("That is your %s key. Choose another.\n", key == talk ? "talk" : "mute");
    }
}

void setup_ask(struct settings *settings, bool has_keys) {
    ask_servers(settings);
    if (!has_keys) return;
    settings->talk = ask_key("push to talk", settings->talk, 0, 0);
    settings->mute = ask_key("mute", settings->mute, settings->talk, 0);
    settings->deafen = ask_key("deafen", settings->deafen, settings->talk, settings->mute);
}

void setup_show(const struct settings *settings, bool has_keys) {
    show_servers(settings);
    if (has_keys) {
        printf("Push to talk: %s\n", name_or_none(settings->talk));
        printf("Mute: %s\n", name_or_none(settings->mute));
        printf("Deafen: %s\n", name_or_none(settings->deafen));
    } else {
        puts("\nThis desktop hides keys from programs. Bind these commands in its keyboard\n"
             "settings, with the program's full path:\n"
             "  flux-talk-key down    when the talk key is pressed\n"
             "  flux-talk-key up      when it is released\n"
             "  flux-talk-key mute    to mute or unmute\n"
             "  flux-talk-key deafen  to deafen or undeafen");
    }
}
