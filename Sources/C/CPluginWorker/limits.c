// The limits on a state's memory and a handler's processor time.
//
// An error cannot stop a handler, because `pcall` catches it, and Lua's hooks run neither in C functions nor in finalizers. So a
// timer's signal jumps out of Lua, and the state is never used again. That is safe because Lua keeps nothing outside a state's
// blocks, which are listed here, and because no jump leaves `malloc` or another function with a lock.
#define _GNU_SOURCE
#include <setjmp.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <time.h>

#include "internal.h"

#define TICKS_PER_SECOND 50
#define TICK_LIMIT (HANDLER_SECONDS * TICKS_PER_SECOND)

// Thread Sanitizer would hold the signal back until Lua calls the C library, so the handler is hidden from it.
#define UNINSTRUMENTED __attribute__((disable_sanitizer_instrumentation))
#if __has_feature(thread_sanitizer)
typeof(sigaction) __sigaction;
#define sigaction(...) __sigaction(__VA_ARGS__)
#endif

/// NULL in a program without jemalloc.
__attribute__((weak)) int mallctl(const char *name, void *old, size_t *old_size, void *new, size_t new_size);

/// Stands before each allocation. `link` is the pointer that points to it.
typedef struct block {
    struct block *next, **link;
} block;

static usage *volatile running;
static lua_State *volatile running_thread;
static volatile sig_atomic_t is_stop_deferred;
static sigjmp_buf stop_target;

static _Noreturn void stop(work_outcome outcome) {
    running = NULL;
    siglongjmp(stop_target, outcome);
}

static void stop_in_hook(lua_State *lua, lua_Debug *event) { stop(WORK_STOPPED_IN_LUA); }

/// The hook gets one tick's time first, because it leaves a stack that tells the line.
UNINSTRUMENTED static void stop_if_overdue(void) {
    if (running && running->ticks > TICK_LIMIT && !is_stop_deferred) stop(WORK_STOPPED_IN_C);
}

UNINSTRUMENTED static void tick(int signal) {
    if (!running) return;
    // Lua allows `lua_sethook` in a signal handler.
    if (++running->ticks == TICK_LIMIT) lua_sethook(running_thread, stop_in_hook, LUA_MASKCOUNT, 1);
    stop_if_overdue();
}

bool flux_limits_start_timer(void) {
    // The timer never stops and the signal is never blocked, so an event needs no system call for either.
    struct sigaction action = {.sa_handler = tick, .sa_flags = SA_NODEFER | SA_RESTART};
    struct sigevent event = {.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGPROF};
    struct timespec interval = {.tv_nsec = 1000000000 / TICKS_PER_SECOND};
    timer_t timer;
    return sigaction(SIGPROF, &action, NULL) == 0 && timer_create(CLOCK_THREAD_CPUTIME_ID, &event, &timer) == 0 &&
           timer_settime(timer, 0, &(struct itimerspec){interval, interval}, NULL) == 0;
}

bool flux_limits_is_time_up(void) { return running && running->ticks >= TICK_LIMIT; }

void flux_limits_defer_stop(void) {
    is_stop_deferred = true;
    atomic_signal_fence(memory_order_seq_cst);
}

void flux_limits_allow_stop(void) {
    atomic_signal_fence(memory_order_seq_cst);
    is_stop_deferred = false;
    stop_if_overdue();
}

work_outcome flux_limits_resume(usage *used, lua_State *thread, int *status) {
    switch (sigsetjmp(stop_target, false)) {
    case WORK_STOPPED_IN_LUA: return WORK_STOPPED_IN_LUA;
    case WORK_STOPPED_IN_C: return WORK_STOPPED_IN_C;
    }
    int results;
    running_thread = thread;
    running = used;
    *status = lua_resume(thread, NULL, 0, &results);
    running = NULL;
    return WORK_FINISHED;
}

static void add_block(usage *used, block *added) {
    *added = (block){used->blocks, &used->blocks};
    if (added->next) added->next->link = &added->next;
    used->blocks = added;
}

static void remove_block(block *removed) {
    *removed->link = removed->next;
    if (removed->next) removed->next->link = removed->link;
}

void *flux_limits_allocate(void *context, void *memory, size_t old_size, size_t size) {
    usage *used = context;
    block *old = memory ? (block *)memory - 1 : NULL, *new = NULL;
    size_t limit = STATE_MEBIBYTES << 20, others = used->bytes - (old ? sizeof(block) + old_size : 0);
    if (size && (size > limit || others + sizeof(block) + size > limit)) {
        used->is_worker_full = false;
        return NULL;
    }
    flux_limits_defer_stop();
    if (old) remove_block(old);
    if (!size) {
        free(old);
        used->bytes = others;
    } else if ((new = old ? realloc(old, sizeof(block) + size) : malloc(sizeof(block) + size))) {
        add_block(used, new);
        used->bytes = others + sizeof(block) + size;
    } else {
        if (old) add_block(used, old);
        used->is_worker_full = true;
    }
    flux_limits_allow_stop();
    return new ? new + 1 : NULL;
}

void flux_limits_free(usage *used) {
    for (block *each = used->blocks, *next; each; each = next) {
        next = each->next;
        free(each);
    }
    // jemalloc returns unused pages only while it is being called, and the worker may be idle now. Arena 4096 means all.
    if (used->bytes > 1 << 20 && mallctl) mallctl("arena.4096.purge", NULL, NULL, NULL, 0);
}
