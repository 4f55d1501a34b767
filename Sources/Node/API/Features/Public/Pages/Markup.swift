import FluxCore

/// HTML or XML in UTF-8. Only literals are markup: every interpolated text is escaped, for elements and quoted attributes alike.
/// Links to uploads are removed from it here too, so that no field of a page can be forgotten.
struct Markup: ExpressibleByStringInterpolation, StringInterpolationProtocol, Sendable {
    private(set) var bytes: [UInt8] = []

    init() {}
    init(stringLiteral literal: StaticString) { appendLiteral(literal) }
    init(stringInterpolation: Markup) { self = stringInterpolation }
    init(literalCapacity: Int, interpolationCount: Int) { bytes.reserveCapacity(literalCapacity) }

    init(_ parts: some Sequence<Markup>) {
        for part in parts { bytes += part.bytes }
    }

    /// The source, for a feed that carries HTML as text.
    var source: String { String(decoding: bytes, as: UTF8.self) }

    mutating func appendLiteral(_ literal: StaticString) { bytes += literal.description.utf8 }
    mutating func appendInterpolation(_ markup: Markup) { bytes += markup.bytes }
    mutating func appendInterpolation(_ number: Int) { bytes += String(number).utf8 }
    mutating func appendInterpolation(_ id: Snowflake) { bytes += id.description.utf8 }
    mutating func appendInterpolation(_ text: String) { append(text, lineBreak: "\n") }

    /// Appends text with a `br` for each line break.
    mutating func appendLines(_ text: String) { append(text, lineBreak: "<br/>") }

    /// Leaves out the characters that XML forbids.
    private mutating func append(_ text: String, lineBreak: String) {
        for byte in UploadLinks.replacing(in: text).utf8 {
            switch Unicode.Scalar(byte) {
            case "&": bytes += "&amp;".utf8
            case "<": bytes += "&lt;".utf8
            case ">": bytes += "&gt;".utf8
            case "\"": bytes += "&quot;".utf8
            case "'": bytes += "&#39;".utf8
            case "\n": bytes += lineBreak.utf8
            // The last byte of U+FFFE and U+FFFF.
            case "\u{BE}"..."\u{BF}" where bytes.suffix(2) == [0xEF, 0xBF]: bytes.removeLast(2)
            default: if byte >= 0x20 || byte == 0x09 { bytes.append(byte) }
            }
        }
    }

    static func += (left: inout Markup, right: Markup) { left.bytes += right.bytes }

    static func time(_ time: Timestamp) -> Markup {
        #"<time datetime="\#(time.secondText)">\#(time.minuteText)</time>"#
    }

    /// Structured data. It is not escaped like text, so it holds no `<` that could end the element.
    static func script(_ data: JSON) -> Markup {
        var markup: Markup = #"<script type="application/ld+json">"#
        for byte in UploadLinks.replacing(inStringsOf: data).encoded() {
            if byte == UInt8(ascii: "<") { markup.appendLiteral(#"\u003c"#) } else { markup.bytes.append(byte) }
        }
        markup += "</script>"
        return markup
    }

    /// A style sheet of our own.
    static func style(_ sheet: String) -> Markup {
        var markup: Markup = "<style>"
        markup.bytes += sheet.utf8
        markup += "</style>"
        return markup
    }
}

extension Timestamp {
    /// `2025-03-01T14:05:09Z`.
    var secondText: String { String(decoding: iso8601.utf8.prefix(19), as: UTF8.self) + "Z" }

    /// `2025-03-01 14:05 UTC`. A page without script cannot know its reader's zone.
    var minuteText: String {
        String(decoding: iso8601.utf8.prefix(16).map { $0 == UInt8(ascii: "T") ? 0x20 : $0 }, as: UTF8.self) + " UTC"
    }
}
