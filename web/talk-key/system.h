// What differs between the systems. linux.c and windows.c implement it.
#pragma once
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#ifdef _WIN32
#include <winsock2.h>
#define MSG_NOSIGNAL 0
#else
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>
typedef int SOCKET;
#define INVALID_SOCKET (-1)
#define closesocket close
#endif

/// Milliseconds on a clock that never goes back.
uint64_t now(void);
void pause_for(int milliseconds);

/// A TCP socket that can take the port again right after a restart, or INVALID_SOCKET.
SOCKET socket_create(void);
bool socket_set_nonblocking(SOCKET socket);
/// Whether the last call failed only because it would have had to wait.
bool socket_would_block(void);

/// The settings file's path, for people to read.
const char *settings_file_name(void);
/// Like fopen.
FILE *settings_file_open(bool for_writing);

enum key_kind { KEY_USABLE, KEY_IGNORED, KEY_ENTER, KEY_ESCAPE };

/// Returns false where programs cannot see the keys: under Wayland, or without X. No key is ever down then.
bool keys_open(void);
/// Polls these keys. A hook would see all keys, and slow the whole system's input.
void keys_read(int count, const int keys[], bool is_down[]);
/// The left and right buttons and the wheel are ignored, because people need them to work the window.
enum key_kind key_kind(int key);
/// The text lasts until the next call.
const char *key_name(int key);

/// Makes sure that the program has a window to talk in. It may start the program anew for that. Returns false if there is none.
bool console_open(void);
/// Whether Enter was pressed in the window. It never waits.
bool console_has_enter(void);
/// Forgets what was typed and not read.
void console_discard_input(void);

enum command { COMMAND_NONE, COMMAND_DOWN, COMMAND_UP, COMMAND_MUTE, COMMAND_DEAFEN };

/// Begins to take commands from this user's other processes. Windows has none, because its keys are always visible.
bool commands_open(void);
/// The next command that has arrived. It never waits.
enum command commands_receive(void);
/// Returns false if no running program has taken it.
bool commands_send(enum command command);
