// The questions in the program's window. Servers and keys are chosen only here: a page that could choose keys could log them.
#pragma once
#include "settings.h"

/// Asks for the servers, and with `has_keys` for the chosen keys. Ends the program if the input ends.
void setup_ask(struct settings *settings, bool has_keys);

/// Prints what is chosen.
void setup_show(const struct settings *settings, bool has_keys);
