import Foundation

/// Splits text into the words that search compares. Stored entries depend on these rules: a change needs a rebuilt index.
enum SearchWords {
    /// Bytes after which the rest of a word is ignored.
    static let wordLimit = 64
    /// The most words that also count as one, if hyphens or dots stand between them.
    static let joinedLimit = 4

    struct Word: Equatable, Sendable {
        /// Holds no ASCII but letters, digits, `+` and `#`, so it needs no escaping in a quoted `tsvector` or `tsquery`.
        var text: String
        /// `text` without the differences that `SearchFolding.plain` removes.
        var plain: String
        /// Its UTF-16 offsets in the text.
        var range: Range<Int>
        /// In scripts without spaces each character is a word. This is that character with the next, which is far rarer.
        var pair: String?
        /// In lower case, with the accents and apostrophes that stemmers go by. Nil for what has no forms, such as numbers.
        var spelling: String?
        /// The pieces between its apostrophes: `eau` finds `l'eau`.
        var parts: [Word] = []
        /// Its runs of letters and of digits, each cut at its changes of case: `iPhone15` has `[[i, phone], [15]]`. Empty for one piece.
        var runs: [[Word]] = []
        /// What it makes with the words that hyphens or dots tie to it: the first word of `Wi-Fi` has `wifi`.
        var joined: [Word] = []

        /// It as it is typed without `ä`, `ö`, `ü`, `ø` and `å`. Nil if it has none of them.
        var withDigraphs: Word? {
            guard spelling != plain else { return nil }
            return spelling.flatMap(SearchFolding.withDigraphs).map { spelling in
                let text = SearchFolding.withoutAccents(spelling)
                return Word(text: text, plain: SearchFolding.plain(text), range: range, spelling: spelling)
            }
        }

        /// The other words by which it is found. Those inside an identifier are each piece, each two pieces that follow each other,
        /// and each run.
        var pieces: [Word] {
            var pieces = joined
            for run in runs {
                let pairs = run.count > 2 ? zip(run, run.dropFirst()).map { Word(joining: [$0, $1]) } : []
                pieces += run + pairs + (run.count > 1 && runs.count > 1 ? [Word(joining: run)] : [])
            }
            if !pieces.isEmpty || !parts.isEmpty { pieces += (pieces + parts).compactMap(\.withDigraphs) }
            if let withDigraphs { pieces.append(withDigraphs) }
            return pieces
        }
    }

    private enum Kind { case letter, apostrophe, unspaced, emoji, ignored, separator }

    private struct Letter {
        let scalar: Unicode.Scalar
        let kind: Kind
        let wasCapital: Bool
        let range: Range<Int>

        var isDigit: Bool {
            scalar.isASCII ? scalar <= "9" && scalar >= "0" : scalar.properties.numericType == .decimal
        }
    }

    static func split(_ text: String) -> [Word] {
        var rest = letters(of: text)[...]
        var words: [Word] = []
        // The first of the last words that are tied to each other. Links have many, which nobody types as one.
        var (tied, isInLink) = (0, false)
        while let first = rest.first {
            if first.kind == .letter {
                let word = takeWord(from: &rest)
                if !word.text.isEmpty { words.append(word) }
                if !isInLink, word.spelling != nil, beginsWithTie(rest) {
                    rest = rest.dropFirst()
                } else {
                    if words.count > tied + 1 { join(&words, from: tied) }
                    tied = words.count
                }
                continue
            }
            if first.scalar == ":", rest.lazy.map(\.scalar).starts(with: "://".unicodeScalars) { isInLink = true }
            if first.scalar == " " || first.scalar == "\n" { isInLink = false }
            rest = rest.dropFirst()
            guard first.kind == .unspaced || first.kind == .emoji else { continue }
            var word = Word(text: String(first.scalar), plain: String(first.scalar), range: first.range)
            if first.kind == .unspaced, let next = rest.first, next.kind == .unspaced {
                word.pair = word.text + String(next.scalar)
            }
            words.append(word)
            tied = words.count
        }
        return words
    }

    private static func beginsWithTie(_ letters: ArraySlice<Letter>) -> Bool {
        guard let sign = letters.first?.scalar, sign == "-" || sign == "." || sign == "\u{2010}" else { return false }
        return letters.dropFirst().first?.kind == .letter
    }

    /// Joins the last words, and each two of them that follow each other: `E-Mail-Adresse` has `email`.
    private static func join(_ words: inout [Word], from start: Int) {
        let tied = Array(words[start...])
        guard tied.count <= joinedLimit else { return }
        words[start].joined = [Word(joining: tied)]
        guard tied.count > 2 else { return }
        for (offset, pair) in zip(tied, tied.dropFirst()).enumerated() {
            words[start + offset].joined.append(Word(joining: [pair.0, pair.1]))
        }
    }

    /// The words that percent signs hide in links. Each has the range of its whole link.
    static func encodedWords(in text: String) -> [Word] {
        guard text.utf8.contains(UInt8(ascii: "%")) else { return [] }
        return text.split(whereSeparator: \.isWhitespace).flatMap { link -> [Word] in
            guard link.contains("%"), link.contains("/"), let decoded = link.removingPercentEncoding else { return [] }
            let range = link.startIndex.utf16Offset(in: text)..<link.endIndex.utf16Offset(in: text)
            let visible = Set(split(String(link)).map(\.text))
            return split(decoded).filter { $0.spelling == nil || !visible.contains($0.text) }.map { word in
                var word = word
                word.range = range
                return word
            }
        }
    }

    /// Removes differences of case and width.
    private static func letters(of text: String) -> [Letter] {
        var letters: [Letter] = []
        letters.reserveCapacity(text.utf8.count)
        var range = 0..<0
        func append(_ scalar: Unicode.Scalar, wasCapital: Bool) {
            let kind = kind(of: scalar)
            if kind != .ignored {
                letters.append(Letter(scalar: scalar, kind: kind, wasCapital: wasCapital, range: range))
            }
        }
        func append(ascii byte: UInt8) {
            let isCapital = byte >= 0x41 && byte <= 0x5A
            append(Unicode.Scalar(isCapital ? byte | 0x20 : byte), wasCapital: isCapital)
        }
        if text.utf8.allSatisfy({ $0 < 0x80 }) {
            for byte in text.utf8 {
                range = range.upperBound..<range.upperBound + 1
                append(ascii: byte)
            }
            return letters
        }
        for character in text {
            range = range.upperBound..<range.upperBound + character.utf16.count
            let scalars = character.unicodeScalars
            if let byte = character.asciiValue {
                append(ascii: byte)
            } else if scalars.count == 1, let scalar = scalars.first, !scalar.properties.changesWhenNFKCCaseFolded {
                append(scalar, wasCapital: false)
            } else {
                let lower = String(character).decomposedStringWithCompatibilityMapping.lowercased()
                for (index, scalar) in lower.precomposedStringWithCanonicalMapping.unicodeScalars.enumerated() {
                    append(scalar, wasCapital: index == 0 && character.isUppercase)
                }
            }
        }
        return letters
    }

    private static func takeWord(from rest: inout ArraySlice<Letter>) -> Word {
        var end = rest.startIndex
        while end < rest.endIndex,
            rest[end].kind == .letter || rest[end].kind == .apostrophe && rest[(end + 1)...].first?.kind == .letter
        { end += 1 }
        let letters = rest[..<end]
        rest = rest[end...]
        var whole = word(of: letters)
        // C, C++ and C# are three words. Longer ones stay whole without their signs, as in "Notepad++" or "issue#7".
        if letters.count == 1, whole.spelling?.utf8.count == 1 {
            for signs in ["++", "#"] where rest.lazy.map(\.scalar).starts(with: signs.unicodeScalars) {
                let range = whole.range.lowerBound..<rest[end + signs.count - 1].range.upperBound
                return Word(text: whole.text + signs, plain: whole.text + signs, range: range)
            }
        }
        // Accents take room that folding gives back.
        let kept = letters.prefix(4 * wordLimit)
        if kept.contains(where: { $0.kind == .apostrophe }) {
            whole.parts = kept.split { $0.kind == .apostrophe }.map(word).filter { !$0.text.isEmpty }
        }
        whole.runs = runs(of: kept)
        return whole
    }

    /// Empty for hashes and keys, whose many short pieces mean nothing.
    private static func runs(of letters: ArraySlice<Letter>) -> [[Word]] {
        var runs: [[Word]] = []
        var run: [Word] = []
        var start = letters.startIndex
        for index in letters.indices.dropFirst() {
            let (before, letter) = (letters[index - 1], letters[index])
            let endsRun = before.isDigit != letter.isDigit
            // "XMLParser" is cut before its P, but "URLs" is not cut.
            let beginsWord =
                letter.wasCapital
                && (!before.wasCapital
                    || letters[(index + 1)...].prefix(2).count(where: {
                        !$0.wasCapital && !$0.isDigit && $0.kind == .letter
                    }) == 2)
            guard endsRun || beginsWord && before.kind == .letter else { continue }
            run.append(word(of: letters[start..<index]))
            start = index
            if endsRun { (runs, run) = (runs + [run], []) }
        }
        guard start > letters.startIndex else { return [] }
        runs.append(run + [word(of: letters[start...])])
        let pieces = runs.joined()
        let isReadable = pieces.count <= 4 || pieces.count * 3 <= letters.count
        return isReadable && !pieces.contains(where: \.text.isEmpty) ? runs : []
    }

    private static func word(of letters: ArraySlice<Letter>) -> Word {
        let range = (letters.first?.range.lowerBound ?? 0)..<(letters.last?.range.upperBound ?? 0)
        // Most words have nothing to fold.
        if letters.count <= wordLimit, letters.allSatisfy({ $0.scalar >= "a" && $0.scalar <= "z" }) {
            let text = String(decoding: letters.map { UInt8(ascii: $0.scalar) }, as: UTF8.self)
            return Word(text: text, plain: text, range: range, spelling: text)
        }
        var bytes: [UInt8] = []
        for letter in letters where bytes.count < 4 * wordLimit {
            UTF8.encode(letter.kind == .letter ? letter.scalar : "'") { bytes.append($0) }
        }
        let spelling = String(decoding: bytes, as: UTF8.self)
        let text = SearchFolding.withoutAccents(spelling)
        let hasForms = bytes.count <= wordLimit && !letters.contains(where: \.isDigit)
        return Word(text: text, plain: SearchFolding.plain(text), range: range, spelling: hasForms ? spelling : nil)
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

extension SearchWords.Word {
    /// The word that these make when they are written together.
    init(joining words: [Self]) {
        let text = SearchFolding.withoutAccents(words.map(\.text).joined())
        let hasForms = words.allSatisfy { $0.spelling != nil } && text.utf8.count < SearchWords.wordLimit
        self.init(
            text: text, plain: SearchFolding.plain(text),
            range: (words.first?.range.lowerBound ?? 0)..<(words.last?.range.upperBound ?? 0),
            spelling: hasForms ? words.compactMap(\.spelling).joined() : nil)
    }
}
