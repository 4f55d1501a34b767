#include "plugin_files.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

#define TEXT (const char *)(const unsigned char[])

static const struct flux_plugin_file files[] = {
};

const struct flux_plugin_file *const flux_plugin_files = files;
const long flux_plugin_file_count = sizeof files / sizeof *files;
