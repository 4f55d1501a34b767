// The meter of `scripts/bench fan-out`. It sends a frame at a fixed rate, and times its arrival on sockets that are connected already.
//
//   meter RATE SECONDS DESCRIPTOR... < FRAME        prints: expected delivered p50 p99 (ms)
//
// The first descriptor sends. FRAME holds MARK twice, followed by digits. Those take the time at which the message was due, so a late
// server cannot slow the load down. The meter only looks for that mark, and therefore works for every protocol.
#define _GNU_SOURCE
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <time.h>

enum { MARK = '^', DIGITS = 12, STAMP = 2 + DIGITS, GRAIN_US = 100, BUCKETS = 100000, TIMEOUT_US = 2000000 };

// A read may end inside a stamp, so its last bytes go in front of the next read.
struct line {
    int descriptor;
    char tail[STAMP - 1];
};

static int64_t start, delivered, histogram[BUCKETS];

static int64_t now(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return time.tv_sec * 1000000 + time.tv_nsec / 1000 - start;
}

static void receive(struct line *line) {
    static char bytes[1 << 18];
    memcpy(bytes, line->tail, sizeof line->tail);
    ssize_t count = recv(line->descriptor, bytes + sizeof line->tail, sizeof bytes - sizeof line->tail, MSG_DONTWAIT);
    if (count <= 0) return;
    int64_t time = now();
    // A stamp that begins in the first `count` bytes lies wholly in the buffer.
    for (char *at = bytes; (at = memchr(at, MARK, bytes + count - at)); at++) {
        int64_t due = 0, place = 2;
        while (place < STAMP && at[place] >= '0' && at[place] <= '9') due = due * 10 + at[place++] - '0';
        if (at[1] != MARK || place < STAMP || due > time) continue;
        int64_t bucket = (time - due) / GRAIN_US;
        histogram[bucket < BUCKETS ? bucket : BUCKETS - 1]++;
        delivered++;
    }
    memcpy(line->tail, bytes + count, sizeof line->tail);
}

static double percentile(double share) {
    int64_t bucket = 0;
    for (int64_t seen = 0; bucket < BUCKETS && seen < share * delivered; bucket++) seen += histogram[bucket];
    return bucket * GRAIN_US / 1000.0;
}

int main(int count, char **arguments) {
    static char frame[1 << 16];
    size_t length = fread(frame, 1, sizeof frame - STAMP, stdin), written = length;
    char *stamp = memmem(frame, length, "^^0", 3);
    struct line *lines = calloc(count, sizeof *lines);
    if (count < 4 || !stamp || !lines) return 2;
    int64_t rate = atol(arguments[1]), seconds = atol(arguments[2]), receivers = count - 3, sent = 0;
    int poll = epoll_create1(0);
    for (int index = 0; index < receivers; index++) {
        lines[index].descriptor = atoi(arguments[index + 3]);
        epoll_ctl(poll, EPOLL_CTL_ADD, lines[index].descriptor, &(struct epoll_event){EPOLLIN, {.ptr = &lines[index]}});
    }
    start = now();
    while (delivered < rate * seconds * receivers && now() < seconds * 1000000 + TIMEOUT_US) {
        while (written < length || (sent < rate * seconds && sent * 1000000 / rate <= now())) {
            if (written == length) {
                int64_t due = sent++ * 1000000 / rate;
                for (int place = STAMP - 1; place >= 2; place--, due /= 10) stamp[place] = '0' + due % 10;
                // Flux wants a nonce that no other message has. The frame says where: at twelve characters after "$$".
                char *nonce = memmem(frame, length, "$$", 2);
                int64_t unique = start + sent;
                for (int place = 2; nonce && place < STAMP; place++, unique /= 10) nonce[place] = '0' + unique % 10;
                written = 0;
            }
            ssize_t taken = send(lines[0].descriptor, frame + written, length - written, MSG_DONTWAIT | MSG_NOSIGNAL);
            if (taken <= 0) break;
            written += taken;
        }
        struct epoll_event events[64];
        int ready = epoll_wait(poll, events, 64, 1);
        for (int index = 0; index < ready; index++) receive(events[index].data.ptr);
    }
    printf("%ld %ld %.1f %.1f\n", rate * seconds * receivers, delivered, percentile(0.5), percentile(0.99));
}
