import FluxCore

/// A piece of parsed Markdown. A text is a flat list of these, in which every `open` has its `close`, so no reader recurses.
enum MarkdownToken: Equatable {
    enum Element: Equatable {
        case paragraph, quote, subtext, item
        case heading(level: Int)
        /// Without a start it has bullets.
        case list(start: Int?)
        case strong, emphasis, underline, strikethrough, spoiler
        /// The URL begins with `http://` or `https://`.
        case link(String)
    }

    case open(Element)
    case close(Element)
    case text(String)
    case code(String)
    case codeBlock(String)
    /// A link that shows its own address.
    case url(String)
    case user(UserID)
    case role(RoleID)
    case channel(ChannelID)
    case emoji(name: String, id: EmojiID, isAnimated: Bool)
    /// The style is one of Discord's letters.
    case time(Timestamp, style: String)
}

/// Text in UTF-8 that can be read beyond its ends, where it is blank. Parsers cut it only between characters.
struct MarkdownSource {
    let bytes: [UInt8]

    var count: Int { bytes.count }

    subscript(index: Int) -> UInt8 { bytes.indices.contains(index) ? bytes[index] : 0x20 }

    /// The byte as a character, for comparisons with ASCII.
    func character(_ index: Int) -> Unicode.Scalar { Unicode.Scalar(self[index]) }

    func text(_ range: Range<Int>) -> String { String(decoding: bytes[range], as: UTF8.self) }

    func has(_ prefix: String, at index: Int) -> Bool {
        index < count && bytes[index] == prefix.utf8.first && bytes[index...].starts(with: prefix.utf8)
    }

    /// The end of the run that begins at `index`, which is at most `limit` long.
    func end(from index: Int, limit: Int = .max, while belongs: (UInt8) -> Bool) -> Int {
        var end = index
        while end < count, end - index < limit, belongs(bytes[end]) { end += 1 }
        return end
    }

    func find(_ text: String, in range: Range<Int>) -> Int? { range.first { has(text, at: $0) } }

    static func isSpace(_ byte: UInt8) -> Bool { byte <= 0x20 }
    /// Everything beyond ASCII counts as a letter.
    static func isInWord(_ byte: UInt8) -> Bool { byte.isAlphanumeric || byte == 0x5F || byte >= 0x80 }
}
