#define _GNU_SOURCE
#include "child.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdatomic.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <sys/xattr.h>
#include <unistd.h>

static const int forwarded[] = {SIGHUP, SIGINT, SIGQUIT, SIGTERM, SIGUSR1, SIGUSR2, SIGALRM};
enum { FORWARDED_COUNT = sizeof forwarded / sizeof *forwarded };

static _Atomic pid_t child;
/// The last signal that has not been passed on.
static _Atomic int pending;

static void forward(int number, siginfo_t *information, void *context) {
    (void)context;
    // A terminal sends Ctrl-C to the whole process group, so the program has it already. A hangup goes to the session's leader alone.
    if (child && information->si_code == SI_KERNEL && (number == SIGINT || number == SIGQUIT)) return;
    int saved = errno;
    pid_t process = child;
    if (process) {
        kill(process, number);
    } else {
        pending = number;
        // The program may have started just now, without having seen `pending`.
        if ((process = child) && (number = atomic_exchange(&pending, 0))) kill(process, number);
    }
    errno = saved;
}

static bool is_ignored(int number) {
    struct sigaction action;
    return sigaction(number, NULL, &action) == 0 && action.sa_handler == SIG_IGN;
}

static void unblock_signals(void) {
    sigset_t none;
    sigemptyset(&none);
    pthread_sigmask(SIG_SETMASK, &none, NULL);
}

void flux_child_catch_signals(void) {
    struct sigaction action = {.sa_sigaction = forward, .sa_flags = SA_SIGINFO | SA_RESTART};
    // What `nohup` ignores stays ignored, also in the program.
    for (int index = 0; index < FORWARDED_COUNT; index++) {
        if (!is_ignored(forwarded[index])) sigaction(forwarded[index], &action, NULL);
    }
    signal(SIGCHLD, SIG_DFL);
    prctl(PR_SET_CHILD_SUBREAPER, 1);
}

/// In the fork of a process with threads, so it neither allocates nor locks. Writes `errno` to `report` if it fails.
static _Noreturn void become(char *const *arguments, char *const *environment, pid_t parent, int report) {
    for (int index = 0; index < FORWARDED_COUNT; index++) {
        if (!is_ignored(forwarded[index])) signal(forwarded[index], SIG_DFL);
    }
    // NIO ignores this one.
    signal(SIGPIPE, SIG_DFL);
    // SIGKILL cannot be caught and passed on. The kernel sends this one when the forking thread ends.
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (getppid() != parent) _exit(125);
    unblock_signals();
    execvpe(arguments[0], arguments, environment);
    int failure = errno;
    _exit(write(report, &failure, sizeof failure) < 0 ? 125 : 127);
}

int flux_child_run(char *const *arguments, char *const *environment) {
    int report[2];
    if (pipe2(report, O_CLOEXEC) != 0) return -errno;
    // Blocked until the fork has dropped the handlers.
    sigset_t all;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, NULL);
    pid_t parent = getpid(), process = fork();
    if (process == 0) become(arguments, environment, parent, report[1]);
    int failure = process < 0 ? errno : 0;
    close(report[1]);
    if (process > 0 && read(report[0], &failure, sizeof failure) == 0) {
        child = process;
        int number = atomic_exchange(&pending, 0);
        if (number) kill(process, number);
    }
    close(report[0]);
    unblock_signals();

    int status = 0;
    // Orphans that end are reaped here too.
    while (process > 0) {
        pid_t ended = waitpid(-1, &status, 0);
        if (ended == process || (ended < 0 && errno != EINTR)) break;
    }
    child = 0;
    return failure ? -failure : status;
}

bool flux_child_is_privileged(const char *path) {
    struct stat file;
    if (stat(path, &file) != 0 || !S_ISREG(file.st_mode)) return false;
    return file.st_mode & (S_ISUID | S_ISGID) || getxattr(path, "security.capability", NULL, 0) > 0;
}

bool flux_child_has_orphans(void) {
    pid_t ended;
    while ((ended = waitpid(-1, NULL, WNOHANG)) > 0) {}
    return ended == 0;
}

void flux_child_exit(int status) {
    if (WIFEXITED(status)) _exit(WEXITSTATUS(status));
    // A core file would hold the key of the certificate.
    prctl(PR_SET_DUMPABLE, 0);
    signal(WTERMSIG(status), SIG_DFL);
    unblock_signals();
    raise(WTERMSIG(status));
    // A container's process 1 survives its own signals.
    _exit(128 + WTERMSIG(status));
}
