// Runs a program in the foreground of this process, as `timeout` does: signals go on to it, and this process can end as it did.
#pragma once
#include <stdbool.h>

/// From now on, signals do not end this process. They go to the running program, or wait for the next one.
void flux_child_catch_signals(void);

/// Runs a program from the PATH and blocks until it ends. One at a time. Both lists end with NULL.
/// - Returns: its status as of `waitpid`, or a negative `errno` if it did not start.
int flux_child_run(char *const *arguments, char *const *environment);

/// Whether a program is setuid or setgid or has file capabilities, for which the loader ignores LD_PRELOAD.
bool flux_child_is_privileged(const char *path);

/// Whether processes that the program started are still running.
bool flux_child_has_orphans(void);

/// Ends this process with a status of `waitpid`: by the same exit code or the same signal.
_Noreturn void flux_child_exit(int status);
