// The floor of bench-peers: the least that a broadcaster can do. Whatever its first client has sent goes to every client, with one
// send each. It parses nothing, not even WebSocket frames.
//
//   floor PORT CLIENTS TICK        a round of sends begins at most once in TICK milliseconds
#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <stdlib.h>
#include <time.h>

int main(int count, char **arguments) {
    if (count != 4) return 2;
    int wanted = atoi(arguments[2]), listener = socket(AF_INET, SOCK_STREAM, 0), *clients = calloc(wanted, sizeof *clients);
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(atoi(arguments[1])), .sin_addr = {htonl(INADDR_LOOPBACK)}};
    if (!clients || bind(listener, (struct sockaddr *)&address, sizeof address) || listen(listener, wanted)) return 1;
    for (int index = 0; index < wanted; index++) {
        clients[index] = accept(listener, NULL, NULL);
        setsockopt(clients[index], IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
    }
    static char bytes[1 << 18];
    for (ssize_t length; (length = recv(clients[0], bytes, sizeof bytes, 0)) > 0;) {
        struct timespec next;
        clock_gettime(CLOCK_MONOTONIC, &next);
        for (int index = 0; index < wanted; index++) send(clients[index], bytes, length, MSG_NOSIGNAL);
        long nanoseconds = next.tv_nsec + atol(arguments[3]) * 1000000;
        next = (struct timespec){next.tv_sec + nanoseconds / 1000000000, nanoseconds % 1000000000};
        clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &next, NULL);
    }
}
