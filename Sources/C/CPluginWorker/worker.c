// The worker's start and its socket. An event without calls costs it one read and one write.
#define _GNU_SOURCE
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "internal.h"
#include "worker_process.h"

#define WORKER_NAME "flux-plugin"

static buffer input, output;

pid_t flux_plugin_worker_start(int *socket) {
    // Address space that the allocator merely reserves would count against the limit.
    char *variables[] = {"MALLOC_CONF=retain:false,narenas:1,background_thread:false", NULL};
    return flux_worker_start((char *[]){WORKER_NAME, "--worker", NULL}, variables, socket);
}

void flux_plugin_answer(flux_plugin_kind kind, span name, span body) {
    flux_plugin_header header = {.kind = kind, .name_size = (uint32_t)name.size, .body_size = body.size};
    flux_buffer_add(&output, &header, sizeof header);
    flux_buffer_add(&output, name.bytes, name.size);
    flux_buffer_add(&output, body.bytes, body.size);
    for (size_t done = 0; done < output.size;) {
        ssize_t sent = write(STDIN_FILENO, output.bytes + done, output.size - done);
        if (sent <= 0) _exit(0);
        done += (size_t)sent;
    }
    flux_buffer_clear(&output);
}

void flux_plugin_fail(flux_plugin_kind kind, const char *format, ...) {
    char message[1000];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(message, sizeof message, format, arguments);
    va_end(arguments);
    flux_plugin_answer(kind, (span){0}, (span){message, strlen(message)});
}

/// The next bytes of the socket, which are valid until the next call. The process ends when the socket does.
static const char *receive(size_t size) {
    static size_t taken;
    if (input.size - taken < size) {
        if (taken == input.size) flux_buffer_clear(&input);
        else memmove(input.bytes, input.bytes + taken, input.size -= taken);
        taken = 0;
    }
    while (input.size < size) {
        ssize_t received = read(STDIN_FILENO, input.bytes + input.size, input.capacity - input.size);
        if (received <= 0) _exit(0);
        input.size += (size_t)received;
    }
    taken += size;
    return input.bytes + taken - size;
}

static frame receive_frame(void) {
    flux_plugin_header header;
    memcpy(&header, receive(sizeof header), sizeof header);
    const char *bytes = receive(header.name_size + header.body_size);
    return (frame){header, {bytes, header.name_size}, {bytes + header.name_size, header.body_size}};
}

/// Runs before `main`, so the process never holds the node's configuration or a second thread. glibc passes the arguments.
__attribute__((constructor)) static void become_worker(int count, char **arguments) {
    if (count != 2 || strcmp(arguments[0], WORKER_NAME) != 0) return;
    flux_worker_detach(WORKER_NAME);
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    // With huge pages, the first byte of each buffer would take 2 MiB.
    prctl(PR_SET_THP_DISABLE, 1, 0, 0, 0);
    input = flux_buffer_make(FLUX_PLUGIN_INPUT_LIMIT);
    output = flux_buffer_make(sizeof(flux_plugin_header) + FLUX_PLUGIN_NAME_LIMIT + FLUX_PLUGIN_OUTPUT_LIMIT);
    flux_plugin_json = flux_buffer_make(STATE_MEBIBYTES << 20);
    flux_plugin_text = flux_buffer_make(FLUX_PLUGIN_INPUT_LIMIT);
    flux_unicode_load();
    bool is_confined = flux_limits_start_timer() && flux_worker_confine(WORKER_BYTES);
    for (;;) {
        frame request = receive_frame();
        if (!is_confined && request.header.kind == FLUX_PLUGIN_EVENT) {
            flux_plugin_fail(FLUX_PLUGIN_INTERRUPTED, "the system refuses the seccomp filter or a limit, so no plugin can run");
            continue;
        }
        flux_plugin_perform(&request);
        flux_buffer_clear(&flux_plugin_json);
        flux_buffer_clear(&flux_plugin_text);
    }
}
