// First, or Swift takes the C library's sockets for a part of this module, and hides them from files that do not import it.
#include <SwiftGlibc.h>

#include <curl/curl.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>

// These are enumerators in some versions of libcurl and macros in others, which Swift imports as different types.
static const long FLUX_CURL_HTTP_1_1 = CURL_HTTP_VERSION_1_1;
static const long FLUX_CURL_TLS_REQUIRED = CURLUSESSL_ALL;
static const long FLUX_CURL_AUTH_BASIC = CURLAUTH_BASIC;
// CURLE_TOO_LARGE, which the headers have from version 8.6 on.
static const unsigned FLUX_CURLE_TOO_LARGE = 100;

// Swift cannot call variadic functions, so each type of argument has a wrapper.
#define FLUX_CURL_SETTER(name, type) \
    static inline CURLcode name(CURL *easy, CURLoption option, type value) { return curl_easy_setopt(easy, option, value); }
FLUX_CURL_SETTER(flux_curl_set_number, long)
FLUX_CURL_SETTER(flux_curl_set_size, curl_off_t)
FLUX_CURL_SETTER(flux_curl_set_pointer, const void *)
FLUX_CURL_SETTER(flux_curl_set_data_callback, curl_write_callback)
FLUX_CURL_SETTER(flux_curl_set_lookup_callback, curl_resolver_start_callback)
FLUX_CURL_SETTER(flux_curl_set_socket_callback, curl_opensocket_callback)
FLUX_CURL_SETTER(flux_curl_set_tls_callback, curl_ssl_ctx_callback)
FLUX_CURL_SETTER(flux_curl_set_request_callback, curl_prereq_callback)
FLUX_CURL_SETTER(flux_curl_set_progress_callback, curl_xferinfo_callback)

static inline long flux_curl_number(CURL *easy, CURLINFO info) {
    long value = 0;
    curl_easy_getinfo(easy, info, &value);
    return value;
}

// The socket that a finished transfer has left open, or -1.
static inline curl_socket_t flux_curl_kept_socket(CURL *easy) {
    curl_socket_t socket = CURL_SOCKET_BAD;
    curl_easy_getinfo(easy, CURLINFO_ACTIVESOCKET, &socket);
    return socket;
}

static inline void flux_curl_configure_multi(CURLM *multi, long connections, curl_socket_callback on_socket,
                                             curl_multi_timer_callback on_timer, void *context) {
    curl_multi_setopt(multi, CURLMOPT_MAXCONNECTS, connections);
    curl_multi_setopt(multi, CURLMOPT_SOCKETFUNCTION, on_socket);
    curl_multi_setopt(multi, CURLMOPT_SOCKETDATA, context);
    curl_multi_setopt(multi, CURLMOPT_TIMERFUNCTION, on_timer);
    curl_multi_setopt(multi, CURLMOPT_TIMERDATA, context);
}

// A cache of connections, or NULL.
static inline CURLSH *flux_curl_connection_cache(void) {
    CURLSH *share = curl_share_init();
    if (!share || curl_share_setopt(share, CURLSHOPT_SHARE, CURL_LOCK_DATA_CONNECT) == CURLSHE_OK) return share;
    curl_share_cleanup(share);
    return NULL;
}
