import Foundation

/// Splits text into the words that search compares. Stored entries depend on these rules: a change needs a rebuilt index.
enum SearchWords {
    /// Bytes after which the rest of a word is ignored.
    static let wordLimit = 64

    struct Word: Equatable {
        /// Holds no ASCII but letters and digits, so it needs no escaping in a `tsvector` or a `tsquery`.
        var text: String
        /// In scripts without spaces each character is a word. This is that character with the next, which is far rarer.
        var pair: String?
    }

    private enum Kind { case letter, unspaced, emoji, ignored, separator }

    static func split(_ text: String) -> [Word] {
        var words: [Word] = []
        var letters = ""
        var previous = Kind.separator
        for scalar in fold(text).unicodeScalars {
            let kind = kind(of: scalar)
            if kind == .ignored { continue }
            defer { previous = kind }
            if kind == .letter {
                if letters.utf8.count < wordLimit { letters.unicodeScalars.append(scalar) }
                continue
            }
            if !letters.isEmpty { words.append(Word(text: letters)) }
            letters = ""
            if kind == .unspaced, previous == .unspaced, let last = words.indices.last {
                words[last].pair = words[last].text + String(scalar)
            }
            if kind != .separator { words.append(Word(text: String(scalar))) }
        }
        if !letters.isEmpty { words.append(Word(text: letters)) }
        return words
    }

    /// Removes differences of case, width and accents.
    private static func fold(_ text: String) -> String {
        if text.utf8.allSatisfy({ $0 < 0x80 }) {
            return String(decoding: text.utf8.map { $0 >= 0x41 && $0 <= 0x5A ? $0 | 0x20 : $0 }, as: UTF8.self)
        }
        var folded = ""
        for scalar in text.decomposedStringWithCompatibilityMapping.lowercased().unicodeScalars {
            switch scalar {
            case "\u{300}"..."\u{36F}": break
            case "ß": folded += "ss"
            case "ς": folded += "σ"
            case "ı": folded += "i"
            default: folded.unicodeScalars.append(scalar)
            }
        }
        return folded.precomposedStringWithCanonicalMapping
    }

    private static func kind(of scalar: Unicode.Scalar) -> Kind {
        let value = scalar.value
        if value < 0x80 {
            return value >= 0x61 && value <= 0x7A || value >= 0x30 && value <= 0x39 ? .letter : .separator
        }
        let properties = scalar.properties
        if properties.isDefaultIgnorableCodePoint || properties.isEmojiModifier { return .ignored }
        if properties.isEmoji { return .emoji }
        guard properties.isIDContinue, value != 0x30FB else { return .separator }
        switch value {
        // Thai, Lao, Myanmar, Khmer, kana and Hangul. Korean has spaces, but joins particles to its nouns.
        case 0xE00...0xEFF, 0x1000...0x109F, 0x1100...0x11FF, 0x1780...0x17FF, 0x3005...0x31FF, 0xAC00...0xD7FF:
            return .unspaced
        default: return properties.isIdeographic ? .unspaced : .letter
        }
    }
}
