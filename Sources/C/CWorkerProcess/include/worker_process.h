// Starts and confines the node's workers. A worker is this very program, started under another name, with a socket as its standard input.
#pragma once
#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

/// Starts a worker with up to 8 `variables` as its environment. Both lists end with NULL.
/// - Returns: the process, or -1.
pid_t flux_worker_start(char *const arguments[], char *const variables[], int *socket);

/// Lets go of the node's descriptors and its log, and gives way to the node when processor or memory run short.
void flux_worker_detach(const char *name);

/// Lets the process take `memory` more bytes, and leaves it its standard input and the system calls that computing needs.
bool flux_worker_confine(size_t memory);
