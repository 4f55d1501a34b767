import Foundation

/// Splits text into the words that search compares. Stored entries depend on these rules: a change needs a rebuilt index.
enum SearchWords {
    /// Bytes after which the rest of a word is ignored.
    static let wordLimit = 64

    struct Word: Equatable {
        /// Holds no ASCII but letters, digits, `+` and `#`, so it needs no escaping in a quoted `tsvector` or `tsquery`.
        var text: String
        /// In scripts without spaces each character is a word. This is that character with the next, which is far rarer.
        var pair: String?
        /// In lower case, with the accents and apostrophes that stemmers go by. Nil for what has no forms, such as numbers.
        var spelling: String?
        /// The pieces between its apostrophes: `eau` finds `l'eau`.
        var parts: [Word] = []
    }

    private enum Kind { case letter, apostrophe, unspaced, emoji, ignored, separator }
    private typealias Scalars = ArraySlice<(scalar: Unicode.Scalar, kind: Kind)>

    static func split(_ text: String) -> [Word] {
        var scalars: [Scalars.Element] = []
        scalars.reserveCapacity(text.utf8.count)
        for scalar in lowercased(text).unicodeScalars {
            let kind = Self.kind(of: scalar)
            if kind != .ignored { scalars.append((scalar, kind)) }
        }
        var rest = scalars[...]
        var words: [Word] = []
        var buffer: [UInt8] = []
        while let (scalar, kind) = rest.first {
            if kind == .letter {
                let word = takeWord(from: &rest, buffer: &buffer)
                if !word.text.isEmpty { words.append(word) }
                continue
            }
            rest = rest.dropFirst()
            guard kind == .unspaced || kind == .emoji else { continue }
            words.append(Word(text: String(scalar)))
            if kind == .unspaced, let next = rest.first, next.kind == .unspaced {
                words[words.count - 1].pair = String(scalar) + String(next.scalar)
            }
        }
        return words
    }

    private static func takeWord(from rest: inout Scalars, buffer bytes: inout [UInt8]) -> Word {
        bytes.removeAll(keepingCapacity: true)
        while let (scalar, kind) = rest.first,
            kind == .letter || kind == .apostrophe && rest.dropFirst().first?.kind == .letter
        {
            // Accents take room that folding gives back.
            if bytes.count < 4 * wordLimit { UTF8.encode(kind == .letter ? scalar : "'") { bytes.append($0) } }
            rest = rest.dropFirst()
        }
        let spelling = String(decoding: bytes, as: UTF8.self)
        // C, C++ and C# are three words. Longer ones stay whole without their signs, as in "Notepad++" or "issue#7".
        if spelling.utf8.count == 1, spelling.first?.isLetter == true {
            for signs in ["++", "#"] where rest.lazy.map(\.scalar).starts(with: signs.unicodeScalars) {
                return Word(text: spelling + signs)
            }
        }
        var whole = word(spelled: spelling)
        if bytes.contains(UInt8(ascii: "'")) {
            whole.parts = spelling.unicodeScalars.split(separator: "'").map { word(spelled: String($0)) }
                .filter { !$0.text.isEmpty }
        }
        return whole
    }

    private static func word(spelled spelling: String) -> Word {
        let hasForms = spelling.utf8.count <= wordLimit && !spelling.utf8.contains { $0 >= 0x30 && $0 <= 0x39 }
        return Word(text: fold(spelling), spelling: hasForms ? spelling : nil)
    }

    /// Removes differences of case and width.
    private static func lowercased(_ text: String) -> String {
        guard text.utf8.allSatisfy({ $0 < 0x80 }) else {
            return text.decomposedStringWithCompatibilityMapping.lowercased().precomposedStringWithCanonicalMapping
        }
        return String(decoding: text.utf8.map { $0 >= 0x41 && $0 <= 0x5A ? $0 | 0x20 : $0 }, as: UTF8.self)
    }

    /// Removes the accents and apostrophes of a spelling or a stem.
    static func fold(_ spelling: String) -> String {
        if spelling.utf8.allSatisfy({ $0 < 0x80 }) {
            if spelling.utf8.count <= wordLimit, !spelling.utf8.contains(UInt8(ascii: "'")) { return spelling }
            return String(decoding: spelling.utf8.filter { $0 != UInt8(ascii: "'") }.prefix(wordLimit), as: UTF8.self)
        }
        var folded = ""
        for scalar in spelling.decomposedStringWithCanonicalMapping.unicodeScalars where folded.utf8.count < wordLimit {
            switch scalar {
            case "\u{300}"..."\u{36F}", "'": break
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
        if scalar == "'" || scalar == "’" || scalar == "ʼ" { return .apostrophe }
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
