// Reports the chosen keys to pages, as server-sent events on the loopback.
#pragma once
#include "settings.h"

/// Takes the port. Returns false if another program has it.
bool server_open(void);

/// Serves until Enter is pressed in the window, or for ever without one. Then it closes all connections, and keeps the port.
void server_run(const struct settings *settings, bool has_window);
