#pragma once
#include <stddef.h>

/// From now on a signal that ends the process because of a fault of its own (SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGSEGV,
/// SIGTRAP) is told in one line on the standard error: which signal, and where. Then the process ends by it, at once.
///
/// The handler of Swift's runtime, which holds the process while it writes a long report, is run after the line only if
/// `SWIFT_BACKTRACE` is set, which is how one asks for that report.
/// - as_json: the line is a JSON object, else text, both as the node's other log lines are.
void flux_report_crashes(int as_json);

/// Gives the calling thread a stack for signals, so that one whose own is used up can still be reported. Once a thread.
void flux_prepare_signal_stack(void);

/// The dotted path in front of a mangled Swift name: `FluxCluster.LoopTurn.end`. Of another name nothing.
/// - Returns: its length, which is less than `capacity`; it ends with a zero.
size_t flux_readable_name(const char *symbol, char *path, size_t capacity);
