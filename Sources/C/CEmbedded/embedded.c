#include "embedded.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

const char *const flux_html_entities = (const char *)(const unsigned char[]){
#embed "../../Node/API/Features/Previews/Resources/html_entities.txt" suffix(, 0)
};

const char *const flux_slack_emoji = (const char *)(const unsigned char[]){
#embed "../../Node/Data/Slack/Resources/slack_emoji.txt" suffix(, 0)
};

const char *const flux_preload_source = (const char *)(const unsigned char[]){
#embed "../../Node/BotRun/Preload/preload.c" suffix(, 0)
};
