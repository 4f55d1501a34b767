// The image worker: a child process that converts pictures with libvips, so that no decoder runs inside a node.
//
// It is this very program, started under another name. It loads libvips once and forks for each picture. That fork has limits on
// memory and time, holds no descriptor, and can open neither a file nor a socket.
#pragma once
#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

/// The most bytes of a picture that goes in.
#define FLUX_IMAGE_INPUT_LIMIT (64 << 20)
/// The most bytes that come out.
#define FLUX_IMAGE_OUTPUT_LIMIT (32 << 20)

/// Followed on the socket by `size` bytes of the picture.
typedef struct {
    /// The box that the result fits. A smaller picture keeps its size.
    int width, height;
    /// Only for GIF and WebP.
    bool all_frames;
    int seconds;
    size_t memory;
    /// A suffix with options, as libvips reads them: `.webp[Q=75]`. Empty for four raw bytes a pixel.
    char saver[64];
    size_t size;
} flux_image_request;

typedef enum { FLUX_IMAGE_DONE, FLUX_IMAGE_FAILED, FLUX_IMAGE_UNAVAILABLE } flux_image_status;

/// Followed on the socket by `size` bytes: the result, or the reason why there is none.
typedef struct {
    flux_image_status status;
    int width, height;
    size_t size;
} flux_image_reply;

/// Starts a worker, which ends when its socket is closed.
/// - Returns: the process, or -1.
pid_t flux_image_worker_start(const char *library, int *socket);

/// Ends a worker and waits for it.
void flux_image_worker_stop(pid_t process, int socket);

/// Whether a worker that has no request has closed its end.
bool flux_image_worker_has_ended(int socket);

/// These transfer all bytes or return false. They block.
bool flux_image_send(int socket, const void *bytes, size_t count);
bool flux_image_receive(int socket, void *bytes, size_t count);
