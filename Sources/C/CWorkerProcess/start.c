// The start of a worker, on both sides.
#ifdef __linux__
#define _GNU_SOURCE
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "include/worker_process.h"

pid_t flux_worker_start(char *const arguments[], char *const variables[], int *socket) {
    int ends[2];
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) return -1;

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
    char *environment[2 + 8 + 1] = {path, preload};
    for (int index = 0; index < 8 && variables[index]; index++) environment[2 + index] = variables[index];
    // This path names the running program even after an upgrade has replaced its file.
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

void flux_worker_detach(const char *name) {
    if (syscall(SYS_close_range, 3, ~0U, 0) != 0) {
        for (long descriptor = sysconf(_SC_OPEN_MAX); descriptor > 2; descriptor--) close((int)descriptor);
    }
    int file = open("/dev/null", O_WRONLY);
    dup2(file, STDOUT_FILENO);
    dup2(file, STDERR_FILENO);
    close(file);
    file = open("/proc/self/oom_score_adj", O_WRONLY);
    dprintf(file, "1000");
    close(file);
    setpriority(PRIO_PROCESS, 0, 5);
    prctl(PR_SET_NAME, name);
}
#endif
