// Linux, apart from the keys, which are in x11.c.
#include "system.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <termios.h>
#include <time.h>

uint64_t now(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return (uint64_t)time.tv_sec * 1000 + (uint64_t)time.tv_nsec / 1000000;
}

void pause_for(int milliseconds) { poll(NULL, 0, milliseconds); }

SOCKET socket_create(void) {
    int on = 1, created = socket(AF_INET, SOCK_STREAM, 0);
    if (created >= 0) setsockopt(created, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    return created;
}

bool socket_set_nonblocking(SOCKET socket) { return fcntl(socket, F_SETFL, O_NONBLOCK) == 0; }

bool socket_would_block(void) { return errno == EAGAIN; }

/// The value of an environment variable, or NULL if it is no absolute path.
static const char *directory_in(const char *variable) {
    const char *value = getenv(variable);
    return value && *value == '/' ? value : NULL;
}

/// Writes the path of a file among the person's settings. Returns false if they have no home, or it does not fit.
static bool config_path(const char *name, char *path, size_t size) {
    const char *config = directory_in("XDG_CONFIG_HOME"), *home = directory_in("HOME");
    if (!config && !home) return false;
    return (size_t)snprintf(path, size, "%s%s/%s", config ? config : home, config ? "" : "/.config", name) < size;
}

static void make_config_directory(void) {
    char path[PATH_MAX];
    if (config_path("", path, sizeof path)) mkdir(path, 0700);
}

const char *settings_file_name(void) {
    static char path[PATH_MAX];
    return config_path("flux-talk-key.txt", path, sizeof path) ? path : "";
}

FILE *settings_file_open(bool for_writing) {
    if (for_writing) make_config_directory();
    return fopen(settings_file_name(), for_writing ? "w" : "r");
}

bool console_open(void) {
    // Each terminal, and the option after which it takes a command.
    static const char *const terminals[][2] = {
        {"x-terminal-emulator", "-e"}, {"konsole", "-e"}, {"gnome-terminal", "--"}, {"ptyxis", "--"}, {"kgx", "--"},
        {"xfce4-terminal", "-x"},      {"foot", "--"},    {"alacritty", "-e"},      {"kitty", "--"},  {"xterm", "-e"},
    };
    static const char mark[] = "FLUX_TALK_KEY_IN_TERMINAL";
    if (isatty(STDIN_FILENO)) {
        // The window's title.
        fputs("\033]2;Flux Talk Key\a", stdout);
        return true;
    }
    // A file manager starts programs without a terminal. The mark keeps a broken terminal from starting us for ever.
    char self[PATH_MAX];
    if (getenv(mark) || setenv(mark, "1", 1) != 0 || !realpath("/proc/self/exe", self)) return false;
    for (size_t index = 0; index < sizeof terminals / sizeof *terminals; index++)
        execlp(terminals[index][0], terminals[index][0], terminals[index][1], self, (char *)NULL);
    return false;
}

bool console_has_enter(void) {
    // A terminal hands over only whole lines.
    if (poll(&(struct pollfd){.fd = STDIN_FILENO, .events = POLLIN}, 1, 0) <= 0) return false;
    tcflush(STDIN_FILENO, TCIFLUSH);
    return true;
}

void console_discard_input(void) {
    tcflush(STDIN_FILENO, TCIFLUSH);
    // Erases its echo.
    fputs("\r\033[K", stdout);
}

// A command is one byte, sent to a Unix socket. No page can reach such a socket, and its mode keeps other users out.

static int command_socket = -1;

static bool command_address(struct sockaddr_un *address) {
    *address = (struct sockaddr_un){.sun_family = AF_UNIX};
    const char *runtime = directory_in("XDG_RUNTIME_DIR");
    size_t size = sizeof address->sun_path;
    if (!runtime) return config_path("flux-talk-key.socket", address->sun_path, size);
    return (size_t)snprintf(address->sun_path, size, "%s/flux-talk-key.socket", runtime) < size;
}

bool commands_open(void) {
    struct sockaddr_un address;
    if (!command_address(&address)) return false;
    make_config_directory();
    unlink(address.sun_path);
    umask(0077);
    command_socket = socket(AF_UNIX, SOCK_DGRAM | SOCK_NONBLOCK, 0);
    return bind(command_socket, (struct sockaddr *)&address, sizeof address) == 0;
}

enum command commands_receive(void) {
    unsigned char byte;
    while (recv(command_socket, &byte, 1, 0) == 1)
        if (byte >= COMMAND_DOWN && byte <= COMMAND_DEAFEN) return byte;
    return COMMAND_NONE;
}

bool commands_send(enum command command) {
    struct sockaddr_un address;
    unsigned char byte = (unsigned char)command;
    int sender = socket(AF_UNIX, SOCK_DGRAM, 0);
    // It waits while the queue is full, because a lost `up` would leave the microphone open.
    setsockopt(sender, SOL_SOCKET, SO_SNDTIMEO, &(struct timeval){.tv_sec = 2}, sizeof(struct timeval));
    bool is_sent = command_address(&address) && sendto(sender, &byte, 1, 0, (struct sockaddr *)&address, sizeof address) == 1;
    close(sender);
    return is_sent;
}
