// The node's side of the worker.
#define _GNU_SOURCE
#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include "internal.h"

#ifdef __linux__
pid_t flux_image_worker_start(const char *library, int *socket) {
    char *environment[] = {
        "VIPS_CONCURRENCY=1",
        // No generated code, which systemd's MemoryDenyWriteExecute forbids, and no temporary files.
        "VIPS_NOVECTOR=1",
        "VIPS_DISC_THRESHOLD=100g",
        // Address space that the allocator merely reserves would count against the limit.
        "MALLOC_CONF=retain:false,narenas:1,background_thread:false",
        // Thread Sanitizer does not see the locks of libvips.
        "TSAN_OPTIONS=report_bugs=0",
        NULL,
    };
    char *arguments[] = {WORKER_NAME, (char *)library, NULL};
    pid_t process = flux_worker_start(arguments, environment, socket);
    if (process < 0) return -1;
    // The worker keeps each request's time limit. This one is for a worker that hangs itself.
    struct timeval timeout = {.tv_sec = 60};
    setsockopt(*socket, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
    setsockopt(*socket, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout);
    return process;
}
#else
pid_t flux_image_worker_start(const char *library, int *socket) { return -1; }
#endif

void flux_image_worker_stop(pid_t process, int socket) {
    close(socket);
    kill(process, SIGKILL);
    while (waitpid(process, NULL, 0) < 0 && errno == EINTR) {}
}

bool flux_image_worker_has_ended(int socket) { return poll(&(struct pollfd){socket, POLLIN, 0}, 1, 0) > 0; }

bool flux_image_send(int socket, const void *bytes, size_t count) {
    for (size_t done = 0; done < count;) {
        ssize_t sent = send(socket, (const char *)bytes + done, count - done, MSG_NOSIGNAL);
        if (sent < 0 && errno != EINTR) return false;
        if (sent > 0) done += (size_t)sent;
    }
    return true;
}

bool flux_image_receive(int socket, void *bytes, size_t count) {
    for (size_t done = 0; done < count;) {
        ssize_t received = recv(socket, (char *)bytes + done, count - done, 0);
        if (received == 0 || (received < 0 && errno != EINTR)) return false;
        if (received > 0) done += (size_t)received;
    }
    return true;
}
