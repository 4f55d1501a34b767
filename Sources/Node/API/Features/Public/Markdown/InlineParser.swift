import FluxCore

/// Parses the Markdown within a block in linear time, by the rules of the web client's `inline.ts`. What is not closed stays text.
struct InlineParser {
    /// Marks, or a bracket, that wait for their counterpart. Each is a text token until it comes, the first at `place`.
    private struct Opener {
        let mark: Unicode.Scalar
        let place: Int
        var count: Int
    }

    /// Beyond it the oldest opener stays text.
    private static let openerLimit = 64
    private static let urlLimit = 2_048
    private static let shrug = #"¯\_(ツ)_/¯"#

    private let source: MarkdownSource
    private var position = 0
    /// Where the text begins that has no token yet.
    private var textStart = 0
    private var tokens: [MarkdownToken] = []
    private var openers: [Opener] = []
    /// Runs of backticks of these lengths have no counterpart further on.
    private var unclosedCode: Set<Int> = []

    static func parse(_ bytes: [UInt8]) -> [MarkdownToken] {
        var parser = InlineParser(source: MarkdownSource(bytes: bytes))
        while parser.position < bytes.count {
            if !parser.readConstruct() { parser.position += 1 }
        }
        parser.endText(at: bytes.count)
        return parser.tokens
    }

    private init(source: MarkdownSource) { self.source = source }

    /// False if nothing special begins here.
    private mutating func readConstruct() -> Bool {
        switch source.character(position) {
        case "\\": return readEscape()
        case "*", "_", "~", "|": return readMarks()
        case "`": return readCode()
        case "<": return readAngled()
        case "h", "H": return readURL()
        case "]": return readLinkEnd()
        case "[":
            endText(at: position)
            position += 1
            textStart = position
            wait("[", count: 1)
            return true
        case "\u{C2}" where source.has(Self.shrug, at: position):
            position += Self.shrug.utf8.count
            return true
        default: return false
        }
    }

    private mutating func readEscape() -> Bool {
        let next = source[position + 1]
        guard (0x21...0x7E).contains(next), !next.isAlphanumeric else { return false }
        endText(at: position)
        textStart = position + 1
        position += 2
        return true
    }

    // MARK: Emphasis

    private mutating func readMarks() -> Bool {
        let (start, byte, mark) = (position, source[position], source.character(position))
        position = source.end(from: start) { $0 == byte }
        var count = position - start
        let (before, after) = (source[start - 1], source[position])
        let (followsWord, precedesWord) = (MarkdownSource.isInWord(before), MarkdownSource.isInWord(after))
        guard mark == "~" || mark == "|" ? count == 2 : count <= 3 else { return true }
        // `a_snake_word` and `2*3*4` are words.
        if mark == "_", followsWord, precedesWord { return true }
        if count == 1, before.isDigit, after.isDigit { return true }
        // A single mark touches its text. A double one may have space around it.
        let closes =
            !MarkdownSource.isSpace(before) || count > 1 && openers.contains { $0.mark == mark && $0.count > 1 }
        let opens = !MarkdownSource.isSpace(after) || count > 1
        endText(at: start)
        textStart = position
        while count > 0, closes, !(mark == "_" && precedesWord), let opener = takeOpener(mark, count: count) {
            count -= close(opener, with: count)
        }
        if count > 0, opens, !(mark == "_" && followsWord) { wait(mark, count: count) } else { textStart -= count }
        return true
    }

    /// Returns how many of the closing marks it has used.
    private mutating func close(_ opener: Opener, with count: Int) -> Int {
        var opener = opener
        let used = min(2, count, opener.count)
        let element: MarkdownToken.Element =
            switch opener.mark {
            case "~": .strikethrough
            case "|": .spoiler
            case "*" where used == 2: .strong
            case "_" where used == 2: .underline
            default: .emphasis
            }
        opener.count -= used
        tokens[opener.place + opener.count] = .open(element)
        if used == 2 { tokens[opener.place + opener.count + 1] = .text("") }
        if opener.count > 0 { openers.append(opener) }
        tokens.append(.close(element))
        return used
    }

    private mutating func wait(_ mark: Unicode.Scalar, count: Int) {
        if openers.count == Self.openerLimit { openers.removeFirst() }
        openers.append(Opener(mark: mark, place: tokens.count, count: count))
        tokens += repeatElement(.text(String(mark)), count: count)
    }

    /// The opener with as many marks, or else the nearest. Those after it stay text, so elements never overlap.
    private mutating func takeOpener(_ mark: Unicode.Scalar, count: Int) -> Opener? {
        guard
            let index = openers.lastIndex(where: { $0.mark == mark && $0.count == count })
                ?? openers.lastIndex(where: { $0.mark == mark })
        else { return nil }
        defer { openers.removeSubrange(index...) }
        return openers[index]
    }

    private func isWaiting(_ mark: Unicode.Scalar) -> Bool { openers.contains { $0.mark == mark } }

    // MARK: Code, mentions, emoji and times

    private mutating func readCode() -> Bool {
        let start = position
        position = source.end(from: start) { $0 == 0x60 }
        let count = position - start
        guard count <= 2, !unclosedCode.contains(count) else { return true }
        var end = position
        while let close = source.find("`", in: end..<source.count) {
            end = source.end(from: close) { $0 == 0x60 }
            guard end - close == count else { continue }
            let code = source.text(position..<close)
            let trimmed = code.withoutSpaceAround
            return put(.code(trimmed.isEmpty ? code : trimmed), start..<end)
        }
        unclosedCode.insert(count)
        return true
    }

    private mutating func readAngled() -> Bool {
        let end = source.end(from: position + 1, limit: Self.urlLimit) {
            !MarkdownSource.isSpace($0) && $0 != 0x3C && $0 != 0x3E
        }
        guard source.character(end) == ">", let token = angled(position + 1..<end) else { return false }
        return put(token, position..<end + 1)
    }

    private func angled(_ range: Range<Int>) -> MarkdownToken? {
        if let url = url(range) { return .url(url) }
        func id(after prefix: String) -> Snowflake? {
            guard source.has(prefix, at: range.lowerBound) else { return nil }
            return Snowflake(source.text(range.lowerBound + prefix.utf8.count..<range.upperBound))
        }
        if let id = id(after: "@") ?? id(after: "@!") { return .user(id) }
        if let id = id(after: "@&") { return .role(id) }
        if let id = id(after: "#") { return .channel(id) }
        let parts = source.bytes[range].split(separator: 0x3A, maxSplits: 3, omittingEmptySubsequences: false)
            .map { String(decoding: $0, as: UTF8.self) }
        // Up to the year 9999.
        if parts.first == "t", (2...3).contains(parts.count), let seconds = Int64(parts[1]),
            (0...253_402_300_799).contains(seconds)
        {
            let style = parts.count == 3 && parts[2].utf8.count == 1 ? parts[2] : "f"
            return .time(Timestamp(milliseconds: seconds * 1_000), style: style)
        }
        guard parts.count == 3, parts[0] == "" || parts[0] == "a", (1...64).contains(parts[1].utf8.count),
            let id = Snowflake(parts[2])
        else { return nil }
        return .emoji(name: parts[1], id: id, isAnimated: parts[0] == "a")
    }

    // MARK: Links

    /// Whether `http://` or `https://` and a host begin here.
    private func isURL(at start: Int) -> Bool {
        guard source[start] | 0x20 == 0x68, source[start + 1] | 0x20 == 0x74, source[start + 2] | 0x20 == 0x74,
            source[start + 3] | 0x20 == 0x70
        else { return false }
        let colon = start + (source[start + 4] | 0x20 == 0x73 ? 5 : 4)
        return source.has("://", at: colon) && (MarkdownSource.isInWord(source[colon + 3]) || source[colon + 3] == 0x5B)
    }

    private func url(_ range: Range<Int>) -> String? {
        isURL(at: range.lowerBound) && (8...Self.urlLimit).contains(range.count) ? source.text(range) : nil
    }

    /// A bare URL, with its underscores and brackets but without the punctuation after it.
    private mutating func readURL() -> Bool {
        guard !source[position - 1].isAlphanumeric, isURL(at: position) else { return false }
        let isInLabel = isWaiting("[")
        var (end, brackets) = (position, 0)
        while !endsURL(end), !(isInLabel && source.has("](", at: end)) {
            brackets += source.character(end) == "(" ? 1 : source.character(end) == ")" ? -1 : 0
            end += 1
        }
        let whole = end
        while end > position {
            let last = source.character(end - 1)
            if last == ")", brackets < 0 {
                brackets += 1
            } else if !".,:;!?'\"]".unicodeScalars.contains(last), last == "[" || !isWaiting(last) {
                break
            }
            end -= 1
        }
        if let url = url(position..<end) { return put(.url(url), position..<end) }
        position = whole
        return true
    }

    /// Space, angles, backticks, and the punctuation of Chinese and Japanese, which has no space after it.
    private func endsURL(_ index: Int) -> Bool {
        switch (source[index], source[index + 1], source[index + 2]) {
        case (...0x20, _, _), (0x3C, _, _), (0x3E, _, _), (0x60, _, _), (0xE3, 0x80, _), (0xEF, 0xBC, ...0xA0): true
        default: false
        }
    }

    /// `](address)`: what stands since the bracket is a link.
    private mutating func readLinkEnd() -> Bool {
        guard source.has("](", at: position), isWaiting("["), source.character(position - 1) != "[",
            let (url, end) = destination(at: position + 2), let opener = takeOpener("[", count: 1)
        else { return false }
        tokens[opener.place] = .open(.link(url))
        return put(.close(.link(url)), position..<end)
    }

    /// `address)`, `<address>)` or `address "title")`.
    private func destination(at start: Int) -> (url: String, end: Int)? {
        var (end, depth) = (start, 0)
        while !MarkdownSource.isSpace(source[end]), source.character(end) != ")" || depth > 0 {
            // So that no text is searched twice.
            if source.has("](", at: end) { return nil }
            depth += source.character(end) == "(" ? 1 : source.character(end) == ")" ? -1 : 0
            end += 1
        }
        let isWrapped = end - start > 1 && source.character(start) == "<" && source.character(end - 1) == ">"
        guard let url = url(isWrapped ? start + 1..<end - 1 : start..<end) else { return nil }
        if source.has(" \"", at: end) { end = source.end(from: end + 2, limit: 300) { $0 != 0x22 } + 1 }
        return source.character(end) == ")" ? (url, end + 1) : nil
    }

    // MARK: Tokens

    private mutating func put(_ token: MarkdownToken, _ range: Range<Int>) -> Bool {
        endText(at: range.lowerBound)
        tokens.append(token)
        (position, textStart) = (range.upperBound, range.upperBound)
        return true
    }

    private mutating func endText(at end: Int) {
        if end > textStart { tokens.append(.text(source.text(textStart..<end))) }
        textStart = end
    }
}
