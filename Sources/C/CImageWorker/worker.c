// The worker's loop. It never looks into a picture, and unmaps each, so no fork can see another's.
#ifdef __linux__
#define _GNU_SOURCE
#include <signal.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "internal.h"

void flux_image_fail(flux_image_result *result, flux_image_status status, const char *reason) {
    size_t size = strnlen(reason, 500);
    memcpy(result->bytes, reason, size);
    result->reply = (flux_image_reply){.status = status, .size = size};
}

static void convert_in_fork(const flux_image_request *request, void *input, flux_image_result *result) {
    sigset_t ended;
    sigemptyset(&ended);
    sigaddset(&ended, SIGCHLD);
    sigprocmask(SIG_BLOCK, &ended, NULL);
    // One that was killed has left its signal.
    sigtimedwait(&ended, NULL, &(struct timespec){0});
    pid_t child = fork();
    if (child < 0) return flux_image_fail(result, FLUX_IMAGE_FAILED, "no process can be started");
    if (child == 0) {
        close(STDIN_FILENO);
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        if (flux_worker_confine(request->memory)) {
            flux_vips_convert(request, input, result);
        } else {
            flux_image_fail(result, FLUX_IMAGE_UNAVAILABLE, "the system refuses the seccomp filter or the memory limit");
        }
        _exit(0);
    }
    bool is_late = sigtimedwait(&ended, NULL, &(struct timespec){.tv_sec = request->seconds}) < 0;
    kill(child, SIGKILL);
    int status = -1;
    waitpid(child, &status, 0);
    if (status != 0 || result->reply.size > sizeof result->bytes) {
        flux_image_fail(result, FLUX_IMAGE_FAILED, is_late ? "it takes too long" : "the decoder crashed or ran out of memory");
    }
}

/// Answers one request; false if the socket has ended.
static bool answer(const char *unavailable) {
    flux_image_request request;
    if (!flux_image_receive(STDIN_FILENO, &request, sizeof request) || request.size > FLUX_IMAGE_INPUT_LIMIT) return false;
    request.saver[sizeof request.saver - 1] = 0;
    void *input = mmap(NULL, request.size + 1, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    flux_image_result *result = mmap(NULL, sizeof *result, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (input == MAP_FAILED || result == MAP_FAILED || !flux_image_receive(STDIN_FILENO, input, request.size)) return false;
    if (unavailable) {
        flux_image_fail(result, FLUX_IMAGE_UNAVAILABLE, unavailable);
    } else {
        flux_image_fail(result, FLUX_IMAGE_FAILED, "the decoder ended early");
        convert_in_fork(&request, input, result);
    }
    bool is_sent = flux_image_send(STDIN_FILENO, &result->reply, sizeof result->reply) &&
                   flux_image_send(STDIN_FILENO, result->bytes, result->reply.size);
    munmap(input, request.size + 1);
    munmap(result, sizeof *result);
    return is_sent;
}

/// Runs before `main`, while the process has one thread, which forking needs. glibc passes a constructor the arguments.
__attribute__((constructor)) static void become_worker(int count, char **arguments) {
    if (count != 2 || strcmp(arguments[0], WORKER_NAME) != 0) return;
    flux_worker_detach(WORKER_NAME);
    const char *unavailable = flux_vips_load(arguments[1]);
    while (answer(unavailable)) {}
    _exit(0);
}
#endif
