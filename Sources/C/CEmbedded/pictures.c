#include "embedded.h"

#include <string.h>

#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char aylin[] = {
#embed "pictures/aylin.png"
};
static const unsigned char bea[] = {
#embed "pictures/bea.png"
};
static const unsigned char default_avatar_0[] = {
#embed "pictures/default_avatar_0.png"
};
static const unsigned char default_avatar_1[] = {
#embed "pictures/default_avatar_1.png"
};
static const unsigned char default_avatar_2[] = {
#embed "pictures/default_avatar_2.png"
};
static const unsigned char default_avatar_3[] = {
#embed "pictures/default_avatar_3.png"
};
static const unsigned char default_avatar_4[] = {
#embed "pictures/default_avatar_4.png"
};
static const unsigned char default_avatar_5[] = {
#embed "pictures/default_avatar_5.png"
};
static const unsigned char greta[] = {
#embed "pictures/greta.png"
};
static const unsigned char hut[] = {
#embed "pictures/hut.png"
};
static const unsigned char hut_badge[] = {
#embed "pictures/hut_badge.png"
};
static const unsigned char jonas[] = {
#embed "pictures/jonas.png"
};
static const unsigned char kettle[] = {
#embed "pictures/kettle.png"
};
static const unsigned char lake[] = {
#embed "pictures/lake.png"
};
static const unsigned char lin[] = {
#embed "pictures/lin.png"
};
static const unsigned char maren[] = {
#embed "pictures/maren.png"
};
static const unsigned char marmot[] = {
#embed "pictures/marmot.png"
};
static const unsigned char morning[] = {
#embed "pictures/morning.png"
};
static const unsigned char nia[] = {
#embed "pictures/nia.png"
};
static const unsigned char oskar[] = {
#embed "pictures/oskar.png"
};
static const unsigned char piotr[] = {
#embed "pictures/piotr.png"
};
static const unsigned char press_badge[] = {
#embed "pictures/press_badge.png"
};
static const unsigned char ravi[] = {
#embed "pictures/ravi.png"
};
static const unsigned char route[] = {
#embed "pictures/route.png"
};
static const unsigned char sofia[] = {
#embed "pictures/sofia.png"
};
static const unsigned char stars[] = {
#embed "pictures/stars.png"
};
static const unsigned char sunset[] = {
#embed "pictures/sunset.png"
};
static const unsigned char tom[] = {
#embed "pictures/tom.png"
};
static const unsigned char week[] = {
#embed "pictures/week.png"
};
static const unsigned char yusuf[] = {
#embed "pictures/yusuf.png"
};

#define PICTURE(name) {#name, {name, sizeof name}}

static const struct {
    const char *name;
    struct flux_bytes file;
} pictures[] = {
    PICTURE(aylin), PICTURE(bea), PICTURE(default_avatar_0), PICTURE(default_avatar_1), PICTURE(default_avatar_2),
    PICTURE(default_avatar_3), PICTURE(default_avatar_4), PICTURE(default_avatar_5), PICTURE(greta), PICTURE(hut),
    PICTURE(hut_badge), PICTURE(jonas), PICTURE(kettle), PICTURE(lake), PICTURE(lin), PICTURE(maren), PICTURE(marmot),
    PICTURE(morning), PICTURE(nia), PICTURE(oskar), PICTURE(piotr), PICTURE(press_badge), PICTURE(ravi), PICTURE(route),
    PICTURE(sofia), PICTURE(stars), PICTURE(sunset), PICTURE(tom), PICTURE(week), PICTURE(yusuf),
};

struct flux_bytes flux_picture(const char *name) {
    for (size_t i = 0; i < sizeof pictures / sizeof *pictures; i++)
        if (strcmp(pictures[i].name, name) == 0) return pictures[i].file;
    return (struct flux_bytes){0};
}
