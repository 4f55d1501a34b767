/// Turns the words that the exporter has made of mentions and emoji back into their markup.
struct ExportedText {
    private var markup: [[UInt8]: String] = [:]
    /// The lengths of the words, longest first.
    private var lengths: [Int] = []

    /// Adds `@Ada`, `#general` or `:wave:`. A word with two meanings stays a word.
    mutating func add(_ word: String, as meaning: String) {
        let key = Array(word.utf8)
        markup[key] = markup[key, default: meaning] == meaning ? meaning : word
        if !lengths.contains(key.count) { lengths = (lengths + [key.count]).sorted(by: >) }
    }

    /// Replaces whole words outside of code and links.
    func restore(_ text: String) -> String {
        guard !markup.isEmpty, text.utf8.contains(where: Self.isSign) else { return text }
        let bytes = Array(text.utf8)
        var restored: [UInt8] = []
        var (index, isCode, isLink) = (0, false, false)
        while index < bytes.count {
            let byte = bytes[index]
            if byte == UInt8(ascii: "`"), restored.last != byte { isCode.toggle() }
            isLink = byte > 0x20 && (isLink || bytes[index...].starts(with: "://".utf8))
            if !isCode, !isLink, Self.isSign(byte), let (length, meaning) = word(at: index, in: bytes) {
                restored += meaning.utf8
                index += length
            } else {
                restored.append(byte)
                index += 1
            }
        }
        return String(decoding: restored, as: UTF8.self)
    }

    private func word(at start: Int, in bytes: [UInt8]) -> (length: Int, meaning: String)? {
        let isEmoji = bytes[start] == UInt8(ascii: ":")
        let before = bytes[..<start].reversed()
        let isMarkup = before.starts(with: "<".utf8) || before.starts(with: "a<".utf8)
        guard !isMarkup, isEmoji || !Self.isInWord(before.first) else { return nil }
        for length in lengths where start + length <= bytes.count {
            guard let meaning = markup[Array(bytes[start..<start + length])] else { continue }
            if isEmoji || !Self.isInWord(bytes[(start + length)...].first) { return (length, meaning) }
        }
        return nil
    }

    private static func isSign(_ byte: UInt8) -> Bool {
        byte == UInt8(ascii: "@") || byte == UInt8(ascii: "#") || byte == UInt8(ascii: ":")
    }

    private static func isInWord(_ byte: UInt8?) -> Bool {
        guard let byte, byte < 0x80 else { return false }
        let character = Character(Unicode.Scalar(byte))
        return character.isLetter || character.isNumber || character == "-"
    }
}
