/// Removes Markdown from a text, in one pass.
///
/// It does not pair marks, because clients differ in how they do. A mark is removed wherever it could be one.
struct MarkdownRemover {
    private let text: [Letter]
    private let isThorough: Bool
    private var shown: [Letter] = []
    /// The targets of masked links. They follow the text, because a client shows one that it does not accept.
    private var targets: [Letter] = []
    private var followsMarkup = false
    private var isInCode = false

    /// Removes a masked link's title only up to this length.
    private static let titleLimit = 300

    /// The different ways to read a text without its Markdown; none if it has no Markdown.
    ///
    /// The first keeps escaped marks, a single `_` inside a word and the spaces inside code. The second drops those too.
    static func readings(of text: [Letter]) -> [[Letter]] {
        guard text.contains(where: { $0.isMark || $0.isLineMark }) else { return [] }
        var readings: [[Letter]] = []
        for isThorough in [false, true] {
            var remover = MarkdownRemover(text: text, isThorough: isThorough)
            let reading = remover.read()
            if reading != readings.last ?? text { readings.append(reading) }
        }
        return readings
    }

    private init(text: [Letter], isThorough: Bool) {
        self.text = text
        self.isThorough = isThorough
        shown.reserveCapacity(text.count)
    }

    private mutating func read() -> [Letter] {
        var index = 0
        while index < text.count {
            let letter = text[index]
            if let end = endOfLineMark(at: index) {
                index = end
            } else if let end = endOfTarget(at: index) {
                if let lineBreak = Letter("\n") { targets.append(lineBreak) }
                targets += text[index..<end].filter { !$0.isMark }
                followsMarkup = true
                index = end
            } else if letter.written == "\\", !isThorough, index + 1 < text.count, text[index + 1].isMark {
                show(text[index + 1])
                index += 2
            } else if letter.isMark, isThorough || !isInsideWord(underscoreAt: index) {
                index = isThorough && letter.written == "`" ? endOfCodeMark(at: index) : index + 1
                followsMarkup = true
            } else {
                show(letter)
                index += 1
            }
        }
        return shown + targets
    }

    private mutating func show(_ letter: Letter) {
        var letter = letter
        letter.followsMarkup = followsMarkup
        followsMarkup = false
        shown.append(letter)
    }

    private func has(_ scalar: Unicode.Scalar, at index: Int) -> Bool {
        index < text.count && text[index].written == scalar
    }

    private func isInsideWord(underscoreAt index: Int) -> Bool {
        has("_", at: index) && index > 0 && index + 1 < text.count
            && text[index - 1].classes.intersection(text[index + 1].classes).contains(.joining)
    }

    /// The mark of a quote, heading, subtext or list item, with its space.
    private func endOfLineMark(at index: Int) -> Int? {
        guard text[index].isLineMark, shown.last.map({ $0.written == "\n" }) ?? true else { return nil }
        let end = text[index...].prefix(3).prefix(while: \.isLineMark).endIndex
        return has(" ", at: end) ? end + 1 : nil
    }

    /// Clients trim code, so the spaces on the inner side of backticks go with them.
    private mutating func endOfCodeMark(at index: Int) -> Int {
        let end = text[index...].prefix { $0.written == "`" }.endIndex
        isInCode.toggle()
        if isInCode { return text[end...].prefix(while: \.isSpace).endIndex }
        while shown.last?.isSpace == true { shown.removeLast() }
        return end
    }

    /// `](https://address)`, with angle brackets or a title or neither. The search stops at the next `](`, so none overlap.
    private func endOfTarget(at index: Int) -> Int? {
        guard has("]", at: index), has("(", at: index + 1) else { return nil }
        var end = has("<", at: index + 2) ? index + 3 : index + 2
        guard text.endOfScheme(at: end) != nil else { return nil }
        var depth = 0
        while end < text.count, !text[end].isSpace {
            if has("]", at: end), has("(", at: end + 1) { return nil }
            if has("(", at: end) { depth += 1 }
            if has(")", at: end) { depth -= 1 }
            end += 1
            if depth < 0 { return end }
        }
        end = text[end...].prefix(while: \.isSpace).endIndex
        guard has("\"", at: end) else { return nil }
        end = text[(end + 1)...].prefix(Self.titleLimit).prefix { $0.written != "\"" }.endIndex
        return has("\"", at: end) && has(")", at: end + 1) ? end + 2 : nil
    }
}

extension Letter {
    fileprivate var isMark: Bool {
        switch written {
        case "*", "_", "~", "|", "`", "\\", "[", "]": true
        default: false
        }
    }

    fileprivate var isLineMark: Bool { written == ">" || written == "#" || written == "-" }
}
