#pragma once

struct flux_plugin_file {
    const char *folder, *name, *text;
};

extern const struct flux_plugin_file *const flux_plugin_files;
extern const long flux_plugin_file_count;
