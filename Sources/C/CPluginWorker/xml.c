// XML to Lua values, with libxml2. Its callbacks write JSON, because a Lua error must not jump over its frames.
#include <ctype.h>
#include <libxml/HTMLparser.h>
#include <libxml/parser.h>
#include <stdio.h>
#include <string.h>

#include "internal.h"

/// An element takes two levels of JSON.
#define DEPTH_LIMIT (JSON_DECODING_DEPTH / 2 - 1)

typedef struct {
    xmlParserCtxtPtr parser;
    span unread;
    bool is_in_cdata;
    int depth;
    /// Where the text of each open element begins in `flux_plugin_text`.
    size_t text_starts[DEPTH_LIMIT];
    bool has_sibling;
    char problem[200];
} document;

static void add(const char *text) { flux_buffer_add_text(&flux_plugin_json, text); }

static void add_string(const xmlChar *text) {
    flux_json_add_string(&flux_plugin_json, (span){(const char *)text, (size_t)xmlStrlen(text)});
}

static bool starts_with(span text, const char *start) { return strncmp(text.bytes, start, strlen(start)) == 0; }

static span skip(span text, size_t count) { return (span){text.bytes + count, text.size - count}; }

/// Takes one of HTML's entities, or else only the `&`, and returns its character.
static unsigned take_entity(span *text) {
    char name[12] = "";
    size_t size = 0;
    *text = skip(*text, 1);
    for (; size < sizeof name - 1 && isalnum((unsigned char)text->bytes[size]); size++) name[size] = text->bytes[size];
    const htmlEntityDesc *known = text->bytes[size] == ';' ? htmlEntityLookup((const xmlChar *)name) : NULL;
    if (known) *text = skip(*text, size + 1);
    return known ? known->value : '&';
}

/// Repairs what feeds often get wrong: HTML's entities, a stray `&` and control characters. Any other entity stays text.
///
/// libxml2 asks for a few kilobytes at a time, so ending the input here bounds its time.
static int read_input(void *context, char *bytes, int capacity) {
    document *self = context;
    if (*self->problem || flux_limits_is_time_up()) return 0;
    int size = 0;
    for (span *text = &self->unread; text->size && size + 16 < capacity;) {
        unsigned char byte = (unsigned char)*text->bytes;
        if (byte == '<' && starts_with(*text, "<![CDATA[")) self->is_in_cdata = true;
        if (byte == ']' && starts_with(*text, "]]>")) self->is_in_cdata = false;
        if (byte == '&' && !self->is_in_cdata && !starts_with(*text, "&#")) {
            size += snprintf(bytes + size, 16, "&#%u;", take_entity(text));
        } else {
            bytes[size++] = byte >= ' ' || byte == '\n' || byte == '\r' || byte == '\t' ? (char)byte : ' ';
            *text = skip(*text, 1);
        }
    }
    return size;
}

static void start_element(void *context, const xmlChar *name, const xmlChar **attributes) {
    document *self = context;
    if (self->depth == DEPTH_LIMIT) strcpy(self->problem, "the XML is nested too deeply");
    if (*self->problem) return;
    self->text_starts[self->depth++] = flux_plugin_text.size;
    add(self->has_sibling ? ",{\"name\":" : "{\"name\":");
    add_string(name);
    add(",\"attributes\":{");
    for (int index = 0; attributes && attributes[index]; index++) {
        if (index) add(index % 2 ? ":" : ",");
        add_string(attributes[index]);
    }
    add("},\"children\":[");
    self->has_sibling = false;
}

static void end_element(void *context, const xmlChar *name) {
    document *self = context;
    if (*self->problem || !self->depth) return;
    size_t start = self->text_starts[--self->depth];
    add("],\"text\":");
    flux_json_add_string(&flux_plugin_json, (span){flux_plugin_text.bytes + start, flux_plugin_text.size - start});
    add("}");
    self->has_sibling = true;
}

static void add_text(void *context, const xmlChar *text, int size) { flux_buffer_add(&flux_plugin_text, text, (size_t)size); }

static void note_error(void *context, const char *format, ...) {
    document *self = context;
    const xmlError *error = xmlCtxtGetLastError(self->parser);
    if (*self->problem || !error || error->level != XML_ERR_FATAL || !error->message) return;
    snprintf(self->problem, sizeof self->problem, "invalid XML in line %d: %.*s", error->line, (int)strcspn(error->message, "\n"),
             error->message);
}

static bool parse(document *self) {
    // The first version of SAX knows no namespaces, so names keep their prefixes.
    xmlSAXHandler callbacks = {.startElement = start_element, .endElement = end_element, .characters = add_text,
                               .ignorableWhitespace = add_text, .error = note_error, .initialized = 1};
    self->parser = xmlCreateIOParserCtxt(&callbacks, self, read_input, NULL, self, XML_CHAR_ENCODING_NONE);
    if (!self->parser) return false;
    xmlCtxtUseOptions(self->parser, XML_PARSE_NOENT | XML_PARSE_NONET | XML_PARSE_IGNORE_ENC);
    bool is_well_formed = xmlParseDocument(self->parser) == 0;
    xmlFreeDoc(self->parser->myDoc);
    xmlFreeParserCtxt(self->parser);
    return is_well_formed && !*self->problem;
}

void flux_xml_decode(lua_State *lua, span text) {
    while (text.size && isspace((unsigned char)*text.bytes)) text = skip(text, 1);
    document self = {.unread = text};
    flux_buffer_clear(&flux_plugin_json);
    flux_buffer_clear(&flux_plugin_text);
    flux_limits_defer_stop();
    bool is_parsed = parse(&self);
    flux_limits_allow_stop();
    if (!is_parsed) flux_plugin_raise(lua, "%s", *self.problem ? self.problem : "invalid XML");
    if (flux_plugin_json.has_overflowed || flux_plugin_text.has_overflowed) flux_plugin_raise(lua, "the XML is too large");
    flux_json_decode(lua, (span){flux_plugin_json.bytes, flux_plugin_json.size});
}
