// libvips, loaded at run time: a build needs none of its headers, and a node runs without it.
//
// The declarations are those of its API reference, for the ABI of libvips.so.42.
#ifdef __linux__
#include <dlfcn.h>
#include <string.h>

#include "internal.h"

typedef struct VipsImage VipsImage;
enum { VIPS_SIZE_DOWN = 2, VIPS_INTERPRETATION_sRGB = 22 };

#define FUNCTIONS(F)                                                                \
    F(int, init, const char *)                                                      \
    F(const char *, error_buffer, void)                                             \
    F(void, operation_block_set, const char *, int)                                 \
    F(int, thumbnail_buffer, void *, size_t, VipsImage **, int, ...)                \
    F(int, icc_transform, VipsImage *, VipsImage **, const char *, ...)             \
    F(int, colourspace, VipsImage *, VipsImage **, int, ...)                        \
    F(int, bandjoin_const1, VipsImage *, VipsImage **, double, ...)                 \
    F(size_t, image_get_typeof, const VipsImage *, const char *)                    \
    F(int, image_get_width, const VipsImage *)                                      \
    F(int, image_get_page_height, VipsImage *)                                      \
    F(int, image_get_bands, const VipsImage *)                                      \
    F(int, image_write_to_buffer, VipsImage *, const char *, void **, size_t *, ...) \
    F(void *, image_write_to_memory, VipsImage *, size_t *)

#define DECLARE(result, name, ...) result (*name)(__VA_ARGS__);
static struct { FUNCTIONS(DECLARE) } vips;

/// libvips would also read PDF, SVG, TIFF and all that ImageMagick knows.
static const char *const allowed[] = {
    "VipsForeignLoadJpeg", "VipsForeignLoadPng", "VipsForeignLoadWebp", "VipsForeignLoadNsgif", "VipsForeignLoadHeif",
    "VipsForeignSaveJpeg", "VipsForeignSavePng", "VipsForeignSaveSpng", "VipsForeignSaveWebp",  "VipsForeignSaveCgif",
};

const char *flux_vips_load(const char *library) {
    void *handle = dlopen(library, RTLD_LAZY);
    if (!handle) return dlerror();
#define FIND(result, name, ...) \
    if (!(vips.name = dlsym(handle, "vips_" #name))) return "libvips is older than 8.13";
    FUNCTIONS(FIND)
    if (vips.init(WORKER_NAME)) return vips.error_buffer();
    vips.operation_block_set("VipsForeign", 1);
    for (size_t index = 0; index < sizeof allowed / sizeof *allowed; index++) vips.operation_block_set(allowed[index], 0);
    return NULL;
}

/// The picture upright, within its box and in sRGB; NULL if that fails.
static VipsImage *thumbnail(const flux_image_request *request, void *input) {
    VipsImage *image, *changed;
    if (vips.thumbnail_buffer(input, request->size, &image, request->width, "height", request->height, "size", VIPS_SIZE_DOWN,
                              "option_string", request->all_frames ? "n=-1" : "", NULL)) {
        return NULL;
    }
    // The copy has no profile. A broken one is ignored, as browsers do.
    if (vips.image_get_typeof(image, "icc-profile-data") && !vips.icc_transform(image, &changed, "srgb", "embedded", 1, NULL)) {
        image = changed;
    }
    return vips.colourspace(image, &changed, VIPS_INTERPRETATION_sRGB, NULL) ? NULL : changed;
}

static void *encode(VipsImage *image, const char *saver, size_t *size) {
    void *bytes;
    if (*saver) return vips.image_write_to_buffer(image, saver, &bytes, size, NULL) ? NULL : bytes;
    if (vips.image_get_bands(image) == 3 && vips.bandjoin_const1(image, &image, 255, NULL)) return NULL;
    return vips.image_write_to_memory(image, size);
}

void flux_vips_convert(const flux_image_request *request, void *input, flux_image_result *result) {
    size_t size = 0;
    VipsImage *image = thumbnail(request, input);
    void *bytes = image ? encode(image, request->saver, &size) : NULL;
    if (!bytes) return flux_image_fail(result, FLUX_IMAGE_FAILED, vips.error_buffer());
    if (size > sizeof result->bytes) return flux_image_fail(result, FLUX_IMAGE_FAILED, "the result is too large");
    memcpy(result->bytes, bytes, size);
    result->reply = (flux_image_reply){FLUX_IMAGE_DONE, vips.image_get_width(image), vips.image_get_page_height(image), size};
}
#endif
