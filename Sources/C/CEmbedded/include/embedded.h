// Text files that are a part of the program. Each is UTF-8, ends with a NUL, and lasts as long as the process.
#pragma once

extern const char *_Nonnull const flux_html_entities;
extern const char *_Nonnull const flux_slack_emoji;
extern const char *_Nonnull const flux_preload_source;
