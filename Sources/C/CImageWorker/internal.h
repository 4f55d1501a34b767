#pragma once
#include "include/image_worker.h"
#include "worker_process.h"

/// The worker's `argv[0]`. `argv[1]` is the library.
#define WORKER_NAME "flux-images"

/// A reply and what follows it, in memory that a fork shares with the worker.
typedef struct {
    flux_image_reply reply;
    char bytes[FLUX_IMAGE_OUTPUT_LIMIT];
} flux_image_result;

void flux_image_fail(flux_image_result *result, flux_image_status status, const char *reason);

/// Returns NULL, or the reason why the library cannot be used.
const char *flux_vips_load(const char *library);

/// Frees nothing, because its process ends with it.
void flux_vips_convert(const flux_image_request *request, void *input, flux_image_result *result);
