#include "server.h"

#include <string.h>

#include "request.h"
#include "system.h"

enum {
    /// One more page gets 503.
    MAX_PAGES = 8,
    /// Pages, and requests that have not ended yet. More wait in the system's backlog.
    MAX_CONNECTIONS = 32,
    REQUEST_TIMEOUT_MS = 2000,
    /// The state is repeated, so that a page notices when this program hangs.
    REPEAT_MS = 250,
    POLL_MS = 10,
    IDLE_POLL_MS = 100,
};

static struct connection {
    enum { UNUSED, REQUESTING, PAGE } state;
    SOCKET socket;
    uint64_t deadline;
    size_t length;
    char request[MAX_REQUEST_BYTES];
} connections[MAX_CONNECTIONS];

static SOCKET listener;

#define EACH_CONNECTION(name) for (struct connection *name = connections; name < connections + MAX_CONNECTIONS; name++)

bool server_open(void) {
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(PORT), .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    listener = socket_create();
    return listener != INVALID_SOCKET && bind(listener, (struct sockaddr *)&address, sizeof address) == 0 &&
           listen(listener, MAX_CONNECTIONS) == 0 && socket_set_nonblocking(listener);
}

static int page_count(void) {
    int count = 0;
    EACH_CONNECTION(connection) count += connection->state == PAGE;
    return count;
}

static void drop(struct connection *connection) {
    if (connection->state != UNUSED) closesocket(connection->socket);
    connection->state = UNUSED;
}

/// Drops a page whose buffer is full, so that it delays no other.
static void send_text(struct connection *connection, const char *text) {
    int length = (int)strlen(text);
    if (send(connection->socket, text, length, MSG_NOSIGNAL) != length) drop(connection);
}

static void broadcast(const char *text) {
    EACH_CONNECTION(connection) if (connection->state == PAGE) send_text(connection, text);
}

static void accept_connections(void) {
    EACH_CONNECTION(connection) {
        if (connection->state != UNUSED) continue;
        SOCKET socket = accept(listener, NULL, NULL);
        if (socket == INVALID_SOCKET) return;
        *connection = (struct connection){.state = REQUESTING, .socket = socket, .deadline = now() + REQUEST_TIMEOUT_MS};
        int on = 1;
        setsockopt(socket, IPPROTO_TCP, TCP_NODELAY, (const char *)&on, sizeof on);
        if (!socket_set_nonblocking(socket)) drop(connection);
    }
}

/// The response has no CORS header, so a page cannot read it.
static void refuse(struct connection *connection, int status) {
    char response[96];
    snprintf(response, sizeof response, "HTTP/1.1 %d Refused\r\nContent-Length: 0\r\nConnection: close\r\n\r\n", status);
    send_text(connection, response);
    drop(connection);
}

static void admit(struct connection *connection, const char *origin) {
    char response[160 + ORIGIN_SIZE];
    snprintf(response, sizeof response,
             "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nCache-Control: no-store\r\nConnection: close\r\n"
             "Access-Control-Allow-Origin: %s\r\n\r\n",
             origin);
    connection->state = PAGE;
    send_text(connection, response);
}

static void read_request(struct connection *connection, const struct settings *settings) {
    // There is room, because a request that fills the buffer is refused below.
    int count = recv(connection->socket, connection->request + connection->length, (int)(MAX_REQUEST_BYTES - connection->length), 0);
    if (count == 0 || (count < 0 && !socket_would_block())) {
        drop(connection);
        return;
    }
    if (count > 0) connection->length += (size_t)count;
    const char *origin = NULL;
    enum verdict verdict = request_judge(connection->request, connection->length, settings, &origin);
    if (verdict == REQUEST_INCOMPLETE) {
        if (now() >= connection->deadline) refuse(connection, 408);
    } else if (verdict != REQUEST_ALLOWED) {
        refuse(connection, verdict);
    } else if (page_count() == MAX_PAGES) {
        refuse(connection, 503);
    } else {
        admit(connection, origin);
    }
}

void server_run(const struct settings *settings, bool has_window) {
    enum { TALK, MUTE, DEAFEN, COUNT };
    const int keys[] = {[TALK] = settings->talk, [MUTE] = settings->mute, [DEAFEN] = settings->deafen};
    bool is_held_by_command = false, was_talking = false, was_mute_down = true, was_deafen_down = true;
    uint64_t next_repeat = 0;
    // Commands from the time of the setup are outdated.
    while (commands_receive() != COMMAND_NONE) continue;

    while (!(has_window && console_has_enter())) {
        for (enum command command; (command = commands_receive()) != COMMAND_NONE;) {
            if (command == COMMAND_MUTE) broadcast("data: mute\n\n");
            else if (command == COMMAND_DEAFEN) broadcast("data: deafen\n\n");
            else is_held_by_command = command == COMMAND_DOWN;
        }
        // A `down` whose `up` was lost must not open the microphone in a later call.
        if (page_count() == 0) is_held_by_command = false;
        accept_connections();
        EACH_CONNECTION(connection) if (connection->state == REQUESTING) read_request(connection, settings);
        if (page_count() == 0) {
            // A key that is already down when a page comes is no press.
            was_mute_down = was_deafen_down = true;
            pause_for(IDLE_POLL_MS);
            continue;
        }

        bool is_down[COUNT];
        keys_read(COUNT, keys, is_down);
        if (is_down[MUTE] && !was_mute_down) broadcast("data: mute\n\n");
        was_mute_down = is_down[MUTE];
        if (is_down[DEAFEN] && !was_deafen_down) broadcast("data: deafen\n\n");
        was_deafen_down = is_down[DEAFEN];
        bool is_talking = is_down[TALK] || is_held_by_command;
        if (is_talking != was_talking || now() >= next_repeat) {
            broadcast(is_talking ? "data: down\n\n" : "data: up\n\n");
            next_repeat = now() + REPEAT_MS;
        }
        was_talking = is_talking;
        pause_for(POLL_MS);
    }
    EACH_CONNECTION(connection) drop(connection);
}
