// Buffers of a fixed capacity. Only the pages that are written take memory.
#define _GNU_SOURCE
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "internal.h"

buffer flux_plugin_json, flux_plugin_text;

buffer flux_buffer_make(size_t capacity) {
    char *bytes = mmap(NULL, capacity, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (bytes == MAP_FAILED) _exit(1);
    return (buffer){.bytes = bytes, .capacity = capacity};
}

void flux_buffer_add(buffer *target, const void *bytes, size_t size) {
    if (size > target->capacity - target->size) {
        target->has_overflowed = true;
    } else if (size) {
        memcpy(target->bytes + target->size, bytes, size);
        target->size += size;
    }
}

void flux_buffer_add_text(buffer *target, const char *text) { flux_buffer_add(target, text, strlen(text)); }

void flux_buffer_clear(buffer *target) {
    if (target->size > 64 << 10) madvise(target->bytes, target->capacity, MADV_DONTNEED);
    target->size = 0;
    target->has_overflowed = false;
}
