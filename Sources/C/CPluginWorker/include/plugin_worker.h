// The plugin worker: a confined child process that runs one plugin, with a Lua state for each guild.
//
// It exchanges frames with its node over a socket. A frame is a header, a name and a body. The worker answers each EVENT, RESULT and
// CALL_FAILED with one frame, in order, and sends nothing else.
#pragma once
#include <stdint.h>
#include <sys/types.h>

/// The most bytes of a name and a body that go in.
#define FLUX_PLUGIN_INPUT_LIMIT (8 << 20)
/// The most bytes of a body and of a name that come out.
#define FLUX_PLUGIN_OUTPUT_LIMIT (1 << 20)
#define FLUX_PLUGIN_NAME_LIMIT 64

typedef enum {
    // From the node.
    FLUX_PLUGIN_FILE,         // a file's name and source, before the first event
    FLUX_PLUGIN_EVENT,        // starts a handler with an event's name and JSON
    FLUX_PLUGIN_RESULT,       // resumes it with JSON
    FLUX_PLUGIN_CALL_FAILED,  // resumes it with an error's text
    FLUX_PLUGIN_CANCEL,       // ends it
    FLUX_PLUGIN_FORGET,       // drops a guild's state once no handler runs in it

    // From the worker. The body of the last three is a message.
    FLUX_PLUGIN_CALL,  // a call's name and JSON
    FLUX_PLUGIN_DONE,
    FLUX_PLUGIN_ERROR,
    FLUX_PLUGIN_OVER_LIMIT,
    FLUX_PLUGIN_INTERRUPTED,
} flux_plugin_kind;

typedef struct {
    flux_plugin_kind kind;
    uint32_t name_size;
    uint64_t body_size;
    /// The node numbers handlers from 1.
    uint64_t handler;
    /// An event reuses a state only if all three are the same.
    uint64_t guild, bot;
    int64_t revision;
} flux_plugin_header;

/// Starts a worker, which ends when its socket is closed or the calling thread ends.
/// - Returns: the process, or -1.
pid_t flux_plugin_worker_start(int *socket);
