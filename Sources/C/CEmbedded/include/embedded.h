// Files that are a part of the program, and last as long as the process.
#pragma once

// Each text is UTF-8, and ends with a NUL.
extern const char *_Nonnull const flux_html_entities;
extern const char *_Nonnull const flux_slack_emoji;
extern const char *_Nonnull const flux_preload_source;

struct flux_bytes {
    const unsigned char *_Nullable start;
    long count;
};

// The file pictures/NAME.png. It is empty if there is none.
struct flux_bytes flux_picture(const char *_Nonnull name);
