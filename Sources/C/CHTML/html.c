#include "html.h"

#include <libxml/HTMLparser.h>
#include <string.h>
#include <time.h>

typedef struct {
    const unsigned char *next;
    size_t left;
    long long deadline;
} input;

static long long thread_milliseconds(void) {
    struct timespec now = {0, 0};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return now.tv_sec * 1000LL + now.tv_nsec / 1000000;
}

// The parser asks for about 4 KB at a time. `buffer` has room for `room` bytes, and no more are copied.
static int read_input(void *context, char *buffer, int room) {
    input *in = context;
    if (room <= 0 || in->left == 0 || thread_milliseconds() > in->deadline) return 0;
    size_t count = in->left < (size_t)room ? in->left : (size_t)room;
    memcpy(buffer, in->next, count);
    in->next += count;
    in->left -= count;
    return (int)count;
}

static const flux_html_handler *handler_of(void *parser) { return ((htmlParserCtxtPtr)parser)->_private; }

static void on_start(void *parser, const xmlChar *name, const xmlChar **attributes) {
    const flux_html_handler *handler = handler_of(parser);
    // The list ends with a null in the place of a name.
    size_t count = 0;
    while (attributes && attributes[2 * count]) count++;
    if (name) handler->start(handler->context, (const char *)name, (const char *const *)attributes, count);
}

static void on_end(void *parser, const xmlChar *name) {
    const flux_html_handler *handler = handler_of(parser);
    if (name) handler->end(handler->context, (const char *)name);
}

static void on_text(void *parser, const xmlChar *bytes, int count) {
    const flux_html_handler *handler = handler_of(parser);
    if (bytes && count > 0) handler->text(handler->context, bytes, (size_t)count);
}

// Without this, scripts would be passed as text.
static void on_script(void *parser, const xmlChar *bytes, int count) { (void)parser, (void)bytes, (void)count; }

void flux_html_parse(const unsigned char *bytes, size_t count, long milliseconds, flux_html_handler handler) {
    xmlInitParser();
    htmlParserCtxtPtr parser = htmlNewParserCtxt();
    if (!parser) return;
    // The parser owns this copy of the handlers. Its default ones would build the tree.
    *parser->sax = (htmlSAXHandler){
        .startElement = on_start, .endElement = on_end, .characters = on_text, .ignorableWhitespace = on_text,
        .cdataBlock = on_script,
    };
    parser->_private = &handler;
    input in = {bytes, count, thread_milliseconds() + milliseconds};
    int options = HTML_PARSE_NOERROR | HTML_PARSE_NOWARNING | HTML_PARSE_NONET | HTML_PARSE_IGNORE_ENC;
    xmlFreeDoc(htmlCtxtReadIO(parser, read_input, NULL, &in, NULL, "UTF-8", options));
    htmlFreeParserCtxt(parser);
}
