// Flux Talk Key tells the web client about three keys while another program has the focus. See docs/using/talk-key.md.
#include <errno.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "request.h"
#include "server.h"
#include "setup.h"
#include "system.h"

static const char usage[] = "Usage: flux-talk-key [COMMAND]\n\n"
                            "Without a command, it runs in a window and asks for what it needs.\n\n"
                            "  run        Runs without a window, with the saved settings.\n"
#ifndef _WIN32
                            "  down, up   Presses or releases the talk key of the running program.\n"
                            "  mute       Mutes or unmutes.\n"
                            "  deafen     Deafens or undeafens.\n"
#endif
    ;

static bool has_window;

__attribute__((noreturn, format(printf, 1, 2))) static void fail(const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    vfprintf(stderr, format, arguments);
    va_end(arguments);
    fputc('\n', stderr);
    // A window that a double click has opened closes with the program, before anybody can read it.
    if (has_window) {
        puts("Press Enter to close.");
        getchar();
    }
    exit(1);
}

static void load(struct settings *settings) {
    static char text[MAX_SETTINGS_BYTES + 1];
    FILE *file = settings_file_open(false);
    if (!file && errno == ENOENT) return;
    size_t length = file ? fread(text, 1, sizeof text, file) : 0;
    if (!file || ferror(file)) fail("Could not read %s: %s.", settings_file_name(), strerror(errno));
    fclose(file);
    if (length > MAX_SETTINGS_BYTES) fail("%s is larger than %d bytes. Shorten or delete it.", settings_file_name(), MAX_SETTINGS_BYTES);
    int line = settings_parse(text, length, settings);
    if (line) fail("Line %d of %s is wrong. Correct it, or delete the file.", line, settings_file_name());
}

static void save(const struct settings *settings) {
    static char text[MAX_SETTINGS_BYTES];
    settings_format(settings, text);
    FILE *file = settings_file_open(true);
    bool is_written = file && fputs(text, file) != EOF;
    if (file && fclose(file) != 0) is_written = false;
    if (!is_written) printf("\nCould not save %s: %s. Your choices last until you quit.\n", settings_file_name(), strerror(errno));
}

static int send_command(const char *word) {
    static const char *const words[] = {[COMMAND_DOWN] = "down", [COMMAND_UP] = "up", [COMMAND_MUTE] = "mute", [COMMAND_DEAFEN] = "deafen"};
    for (enum command command = COMMAND_DOWN; command <= COMMAND_DEAFEN; command++) {
        if (strcmp(word, words[command]) != 0) continue;
        if (!commands_send(command)) fail("No running Flux Talk Key took the command.");
        return 0;
    }
    bool is_help = strcmp(word, "--help") == 0;
    fputs(usage, is_help ? stdout : stderr);
    return is_help ? 0 : 2;
}

int main(int count, char **arguments) {
    static struct settings settings;
    setvbuf(stdout, NULL, _IONBF, 0);
    if (count > 2) return send_command("");
    if (count == 2 && strcmp(arguments[1], "run") != 0) return send_command(arguments[1]);
    if (count < 2 && !(has_window = console_open())) fail("Found no terminal to run in. Start this program in one.");

    puts("Flux Talk Key");
    load(&settings);
    if (!has_window && !settings.origin_count) fail("No server is chosen yet. Start this program once without a command.");
    // The port comes first: whoever has it is the only copy that runs, and may replace the socket for commands.
    if (!server_open()) fail("Could not listen on " HOST ". Is Flux Talk Key running already?");
    if (!commands_open()) puts("The commands down, up, mute and deafen will not work: their socket could not be made.");
    bool has_keys = keys_open();

    for (bool needs_setup = !settings.origin_count;; needs_setup = true) {
        if (needs_setup) {
            setup_ask(&settings, has_keys);
            save(&settings);
        }
        setup_show(&settings, has_keys);
        puts("\nRunning. Turn on \"Use Flux Talk Key\" in Flux's voice settings.");
        if (has_window) puts("Leave this window open while you play.\nPress Enter here to change servers or keys.");
        server_run(&settings, has_window);
    }
}
