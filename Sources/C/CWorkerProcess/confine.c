// The limits of a process that decodes a picture or runs a plugin.
#ifdef __linux__
#define _GNU_SOURCE
#include <errno.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "include/worker_process.h"

#if defined(__x86_64__)
#define ARCHITECTURE AUDIT_ARCH_X86_64
#elif defined(__aarch64__)
#define ARCHITECTURE AUDIT_ARCH_AARCH64
#else
#error "The seccomp filter needs this architecture's AUDIT_ARCH."
#endif

#define LOAD(field) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, field))
#define RETURN(action) BPF_STMT(BPF_RET | BPF_K, action)
#define ALLOW(call) BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_##call, 0, 1), RETURN(SECCOMP_RET_ALLOW)
#define REFUSE RETURN(SECCOMP_RET_ERRNO | ENOSYS)
/// Allows a call if its first argument passes a test.
#define ALLOW_IF(call, test, value)                                       \
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_##call, 0, 4), LOAD(args[0]), \
        BPF_JUMP(BPF_JMP | test | BPF_K, value, 0, 1), RETURN(SECCOMP_RET_ALLOW), REFUSE

/// Memory, threads, clocks and standard input. All else fails as if the kernel lacked it, so that glibc falls back from clone3 to
/// clone, whose flags a filter can read.
static struct sock_filter filter[] = {
    LOAD(arch),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ARCHITECTURE, 1, 0),
    RETURN(SECCOMP_RET_KILL_PROCESS),
    LOAD(nr),
    ALLOW_IF(read, BPF_JEQ, STDIN_FILENO), ALLOW_IF(write, BPF_JEQ, STDIN_FILENO),
    ALLOW(futex), ALLOW(mmap), ALLOW(munmap), ALLOW(mremap), ALLOW(mprotect), ALLOW(madvise), ALLOW(brk),
    ALLOW(rt_sigprocmask), ALLOW(rt_sigaction), ALLOW(rt_sigreturn), ALLOW(set_robust_list), ALLOW(rseq),
    ALLOW(sched_yield), ALLOW(sched_getaffinity), ALLOW(getpid), ALLOW(gettid), ALLOW(getrandom),
    ALLOW(clock_gettime), ALLOW(clock_nanosleep), ALLOW(gettimeofday), ALLOW(exit), ALLOW(exit_group),
    ALLOW_IF(clone, BPF_JSET, CLONE_THREAD),
    REFUSE,
};

static bool limit(int resource, size_t value) { return setrlimit(resource, &(struct rlimit){value, value}) == 0; }

bool flux_worker_confine(size_t memory) {
    size_t pages = 0;
    FILE *sizes = fopen("/proc/self/statm", "r");
    if (!sizes) return false;
    bool is_read = fscanf(sizes, "%*u %*u %*u %*u %*u %zu", &pages) == 1;
    fclose(sizes);
    struct sock_fprog program = {sizeof filter / sizeof *filter, filter};
    return is_read && limit(RLIMIT_DATA, pages * (size_t)getpagesize() + memory) && limit(RLIMIT_CORE, 0) &&
           prctl(PR_SET_DUMPABLE, 0) == 0 && prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
           prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) == 0;
}
#endif
