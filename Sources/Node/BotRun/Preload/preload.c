// The library that `flux bot run` preloads, for programs that ignore HTTPS_PROXY. Discord's host names resolve to a reserved address,
// and a connection to that address goes to the command's proxy instead. Everything else goes to the C library unchanged.
#define _GNU_SOURCE
// Otherwise the headers would rename fopen to fopen64, and both are defined here.
#undef _FILE_OFFSET_BITS
#include <arpa/inet.h>
#include <dlfcn.h>
#include <errno.h>
#include <netdb.h>
#include <poll.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

/// Also in DiscordHosts.swift. It is a loopback address, so that a connection which misses this library stays on the machine.
#define ADDRESS "127.77.0.1"
#define REAL(name) ((__typeof__(&name))dlsym(RTLD_NEXT, #name))

/// Copies, because a program may clear its environment.
static char domains[256], greeting[128], hosts_file[4096];
static int port;

static void copy_variable(const char *name, char *to, size_t size) {
    const char *value = getenv(name);
    snprintf(to, size, "%s", value ? value : "");
}

__attribute__((constructor)) static void read_environment(void) {
    char text[64];
    copy_variable("FLUX_BOT_RUN_DOMAINS", domains, sizeof domains);
    copy_variable("FLUX_BOT_RUN_HOSTS", hosts_file, sizeof hosts_file);
    copy_variable("FLUX_BOT_RUN_PORT", text, sizeof text);
    port = atoi(text);
    copy_variable("FLUX_BOT_RUN_SECRET", text, sizeof text);
    snprintf(greeting, sizeof greeting, "PRELOAD %s\r\n\r\n", text);
}

/// Whether a name is one of the domains, which commas separate, or below one.
static bool is_discord(const char *name) {
    size_t length = name ? strlen(name) : 0;
    if (length && name[length - 1] == '.') length--;
    for (const char *domain = domains; *domain; domain += *domain == ',') {
        size_t size = strcspn(domain, ",");
        if (length >= size && strncasecmp(name + length - size, domain, size) == 0 &&
            (length == size || name[length - size - 1] == '.')) {
            return true;
        }
        domain += size;
    }
    return false;
}

int getaddrinfo(const char *name, const char *service, const struct addrinfo *hints, struct addrinfo **result) {
    if (!is_discord(name)) return REAL(getaddrinfo)(name, service, hints, result);
    struct addrinfo own = {0};
    if (hints) own = *hints;
    // AI_ADDRCONFIG would drop the address on a machine without IPv4.
    own.ai_flags = (own.ai_flags & ~AI_ADDRCONFIG) | AI_V4MAPPED;
    return REAL(getaddrinfo)(ADDRESS, service, &own, result);
}

struct hostent *gethostbyname(const char *name) { return REAL(gethostbyname)(is_discord(name) ? ADDRESS : name); }

int gethostbyname_r(const char *name, struct hostent *entry, char *buffer, size_t size, struct hostent **result, int *error) {
    return REAL(gethostbyname_r)(is_discord(name) ? ADDRESS : name, entry, buffer, size, result, error);
}

/// c-ares, which aiohttp uses if aiodns is installed, asks the DNS server itself. But it reads the hosts file first.
static const char *replacing_hosts(const char *path, const char *mode) {
    bool is_read = mode[0] == 'r' && !strchr(mode, '+');
    return *hosts_file && is_read && path && strcmp(path, "/etc/hosts") == 0 ? hosts_file : path;
}

FILE *fopen(const char *path, const char *mode) { return REAL(fopen)(replacing_hosts(path, mode), mode); }

FILE *fopen64(const char *path, const char *mode) { return REAL(fopen64)(replacing_hosts(path, mode), mode); }

int connect(int descriptor, __CONST_SOCKADDR_ARG destination, socklen_t size) {
    union {
        struct sockaddr any;
        struct sockaddr_in four;
        struct sockaddr_in6 six;
    } to = {0};
    if (destination.__sockaddr__) memcpy(&to, destination.__sockaddr__, size < sizeof to ? size : sizeof to);
    bool is_mapped = to.any.sa_family == AF_INET6 && IN6_IS_ADDR_V4MAPPED(&to.six.sin6_addr);
    in_addr_t *address = is_mapped ? &to.six.sin6_addr.s6_addr32[3] : &to.four.sin_addr.s_addr;
    int type = 0;
    if ((!is_mapped && to.any.sa_family != AF_INET) || *address != inet_addr(ADDRESS) || size > sizeof to ||
        getsockopt(descriptor, SOL_SOCKET, SO_TYPE, &type, &(socklen_t){sizeof type}) != 0 || type != SOCK_STREAM) {
        return REAL(connect)(descriptor, destination, size);
    }

    // Both families keep the port at the same place. The proxy speaks only TLS for Discord.
    if (to.four.sin_port == htons(80)) {
        errno = ECONNREFUSED;
        return -1;
    }
    *address = htonl(INADDR_LOOPBACK);
    to.four.sin_port = htons(port);
    if (REAL(connect)(descriptor, &to.any, size) != 0) {
        if (errno != EINPROGRESS && errno != EINTR) return -1;
        // The greeting must precede the program's bytes. On loopback the kernel answers at once.
        struct pollfd writable = {.fd = descriptor, .events = POLLOUT};
        while (poll(&writable, 1, 10000) < 0 && errno == EINTR) {}
    }
    if (send(descriptor, greeting, strlen(greeting), MSG_NOSIGNAL) == (ssize_t)strlen(greeting)) return 0;
    errno = ECONNREFUSED;
    return -1;
}
