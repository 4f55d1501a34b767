// Reads HTML with libxml2, without building a tree.

#ifndef FLUX_HTML_H
#define FLUX_HTML_H

#include <stddef.h>

/// Receives a page's parts. Names are in lower case, and entities are decoded. No pointer outlives the call that it is passed to.
typedef struct {
    void *_Nonnull context;
    /// `attributes` holds `count` pairs of a name and a value. A value may be null.
    void (*_Nonnull start)(
        void *_Nonnull context, const char *_Nonnull name, const char *_Nullable const *_Nullable attributes, size_t count);
    void (*_Nonnull end)(void *_Nonnull context, const char *_Nonnull name);
    /// Text outside of scripts and styles, in pieces.
    void (*_Nonnull text)(void *_Nonnull context, const unsigned char *_Nonnull bytes, size_t count);
} flux_html_handler;

/// Parses UTF-8, however malformed, and loads nothing. Call it from one thread at a time.
///
/// libxml2 takes quadratic time for some pages, such as a tag with thousands of attributes. So the page ends for it when the thread has
/// spent `milliseconds` of processor time.
void flux_html_parse(const unsigned char *_Nullable bytes, size_t count, long milliseconds, flux_html_handler handler);

#endif
