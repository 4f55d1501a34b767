// The node's side of the worker.
#define _GNU_SOURCE
#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include "internal.h"

#ifdef __linux__
pid_t flux_image_worker_start(const char *library, int *socket) {
    int ends[2];
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) return -1;
    // The worker keeps each request's time limit. This one is for a worker that hangs itself.
    struct timeval timeout = {.tv_sec = 60};
    setsockopt(ends[0], SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
    setsockopt(ends[0], SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout);

    posix_spawn_file_actions_t actions;
    posix_spawn_file_actions_init(&actions);
    posix_spawn_file_actions_adddup2(&actions, ends[1], STDIN_FILENO);
    posix_spawnattr_t attributes;
    posix_spawnattr_init(&attributes);
    sigset_t all, none;
    sigfillset(&all);
    sigemptyset(&none);
    posix_spawnattr_setsigdefault(&attributes, &all);
    posix_spawnattr_setsigmask(&attributes, &none);
    posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETPGROUP);

    // The node's environment may hold secrets, so only what the dynamic linker needs is passed on.
    char path[4096], preload[4096];
    snprintf(path, sizeof path, "LD_LIBRARY_PATH=%s", getenv("LD_LIBRARY_PATH") ?: "");
    snprintf(preload, sizeof preload, "LD_PRELOAD=%s", getenv("LD_PRELOAD") ?: "");
    char *environment[] = {
        path,
        preload,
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
    pid_t process;
    int failure = posix_spawn(&process, "/proc/self/exe", &actions, &attributes, arguments, environment);
    posix_spawnattr_destroy(&attributes);
    posix_spawn_file_actions_destroy(&actions);
    close(ends[1]);
    if (failure) {
        close(ends[0]);
        return -1;
    }
    *socket = ends[0];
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
