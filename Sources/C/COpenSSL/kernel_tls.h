#pragma once
#include <stdbool.h>
#include <stdint.h>

// The system calls of Linux's kernel TLS (Documentation/networking/tls.rst). Swift sees neither their header nor the macros for
// control messages. Other systems refuse the key.

#ifdef __linux__
#include <linux/tls.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <openssl/crypto.h>
#include <poll.h>
#include <string.h>
#include <sys/socket.h>

/// Has the kernel encrypt all further output, as TLS 1.3 with AES-256-GCM. After a refusal the socket works as before.
static inline bool flux_kernel_tls_begin(int socket, const uint8_t key[32], const uint8_t iv[12], uint64_t record) {
    if (setsockopt(socket, IPPROTO_TCP, TCP_ULP, "tls", 3) != 0) return false;
    struct tls12_crypto_info_aes_gcm_256 state = {.info = {TLS_1_3_VERSION, TLS_CIPHER_AES_GCM_256}};
    memcpy(state.key, key, sizeof state.key);
    memcpy(state.salt, iv, sizeof state.salt);
    memcpy(state.iv, iv + sizeof state.salt, sizeof state.iv);
    for (int place = 7; place >= 0; place--, record >>= 8) state.rec_seq[place] = (uint8_t)record;
    bool taken = setsockopt(socket, SOL_TLS, TLS_TX, &state, sizeof state) == 0;
    OPENSSL_cleanse(&state, sizeof state);
    return taken;
}

/// Sends an alert. False if the socket has little room, and nothing was tried.
static inline bool flux_kernel_tls_alert(int socket, uint8_t level, uint8_t description) {
    if (poll(&(struct pollfd){.fd = socket, .events = POLLOUT}, 1, 0) != 1) return false;
    union {
        struct cmsghdr head;
        char room[CMSG_SPACE(1)];
    } type = {.head = {.cmsg_len = CMSG_LEN(1), .cmsg_level = SOL_TLS, .cmsg_type = TLS_SET_RECORD_TYPE}};
    *CMSG_DATA(&type.head) = 21;
    struct iovec body = {(uint8_t[]){level, description}, 2};
    struct msghdr alert = {.msg_iov = &body, .msg_iovlen = 1, .msg_control = &type, .msg_controllen = CMSG_LEN(1)};
    (void)sendmsg(socket, &alert, MSG_DONTWAIT | MSG_NOSIGNAL);
    return true;
}
#else
static inline bool flux_kernel_tls_begin(int socket, const uint8_t key[32], const uint8_t iv[12], uint64_t record) { return false; }
static inline bool flux_kernel_tls_alert(int socket, uint8_t level, uint8_t description) { return true; }
#endif
