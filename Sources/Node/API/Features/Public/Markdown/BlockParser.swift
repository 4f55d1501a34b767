import FluxCore

/// Parses Discord's Markdown in linear time, by the rules of the web client's `blocks.ts`.
struct BlockParser {
    private static let listDepthLimit = 8

    private let source: MarkdownSource
    private let allowsQuotes: Bool
    private var position = 0
    private var tokens: [MarkdownToken] = []
    /// The lines of the paragraph that is being read.
    private var paragraph: [ArraySlice<UInt8>] = []
    private var hasMoreFences = true

    static func parse(_ text: String) -> [MarkdownToken] { parse(Array(text.utf8), allowsQuotes: true) }

    private static func parse(_ bytes: [UInt8], allowsQuotes: Bool) -> [MarkdownToken] {
        var parser = BlockParser(source: MarkdownSource(bytes: bytes), allowsQuotes: allowsQuotes)
        while parser.position < bytes.count {
            if !parser.readQuote(), !parser.readHeading(), !parser.readList() { parser.readLine() }
        }
        parser.endParagraph()
        return parser.tokens
    }

    private var lineEnd: Int { source.end(from: position) { $0 != 0x0A } }

    /// The rest of the line from `start` on. Reading goes on with the next line.
    private mutating func takeLine(from start: Int) -> ArraySlice<UInt8> {
        let end = lineEnd
        position = end + 1
        return source.bytes[start..<end]
    }

    /// Where the text after a marker begins; nil without a space before it.
    private func content(after marker: Int) -> Int? {
        let start = source.end(from: marker) { $0 == 0x20 }
        return start > marker && !MarkdownSource.isSpace(source[start]) ? start : nil
    }

    private mutating func readQuote() -> Bool {
        guard allowsQuotes else { return false }
        var lines: [ArraySlice<UInt8>] = []
        if source.has(">>> ", at: position) {
            lines = [source.bytes[(position + 4)...]]
            position = source.count
        }
        while source.has("> ", at: position) { lines.append(takeLine(from: position + 2)) }
        guard !lines.isEmpty else { return false }
        put(.quote, Self.parse(Array(lines.joined(separator: [0x0A])), allowsQuotes: false))
        return true
    }

    private mutating func readHeading() -> Bool {
        let isSubtext = source.has("-#", at: position)
        let marker = isSubtext ? position + 2 : source.end(from: position, limit: 3) { $0 == UInt8(ascii: "#") }
        guard marker > position, let start = content(after: marker) else { return false }
        let element: MarkdownToken.Element = isSubtext ? .subtext : .heading(level: marker - position)
        let line = takeLine(from: start)
        put(element, InlineParser.parse(Array(line)))
        return true
    }

    private func listMarker() -> (indent: Int, number: Int?, content: Int)? {
        let start = source.end(from: position, limit: 40) { $0 == 0x20 }
        let end = source.end(from: start, limit: 9, while: \.isDigit)
        guard (end == start ? "-*+" : ".)").utf8.contains(source[end]), let content = content(after: end + 1)
        else { return nil }
        return (start - position, Int(source.text(start..<end)), content)
    }

    private mutating func readList() -> Bool {
        var lists: [(indent: Int, start: Int?)] = []
        func closeList(_ tokens: inout [MarkdownToken]) {
            if let list = lists.popLast() { tokens += [.close(.item), .close(.list(start: list.start))] }
        }
        while position < source.count, let marker = listMarker() {
            endParagraph()
            while lists.count > 1, marker.indent <= lists[lists.count - 2].indent { closeList(&tokens) }
            var opensList = true
            if let list = lists.last, marker.indent <= list.indent || lists.count == Self.listDepthLimit {
                opensList = (list.start == nil) != (marker.number == nil)
                if opensList { closeList(&tokens) } else { tokens.append(.close(.item)) }
            }
            if opensList {
                lists.append((marker.indent, marker.number))
                tokens.append(.open(.list(start: marker.number)))
            }
            var lines = [takeLine(from: marker.content)]
            while source.has("  ", at: position), listMarker() == nil, let start = content(after: position) {
                lines.append(takeLine(from: start))
            }
            tokens.append(.open(.item))
            tokens += InlineParser.parse(Array(lines.joined(separator: [0x0A])))
        }
        guard !lists.isEmpty else { return false }
        while !lists.isEmpty { closeList(&tokens) }
        return true
    }

    /// A line of text, in which a code block may begin.
    private mutating func readLine() {
        var fence = position
        while fence < source.count, source[fence] != 0x0A, !source.has("```", at: fence) { fence += 1 }
        guard hasMoreFences, source.has("```", at: fence) else { return addLine() }
        guard let end = source.find("```", in: fence + 3..<source.count) else {
            hasMoreFences = false
            return addLine()
        }
        var code = source.bytes[fence + 3..<end]
        guard !code.allSatisfy(MarkdownSource.isSpace) else { return addLine() }
        let language = code.prefix(30).prefix { $0.isAlphanumeric || "_+#.-".utf8.contains($0) }
        if source[language.endIndex] == 0x0A { code = code[language.endIndex...].drop { $0 == 0x0A } }
        while code.last == 0x0A { code.removeLast() }
        if fence > position { paragraph.append(source.bytes[position..<fence]) }
        endParagraph()
        tokens.append(.codeBlock(String(decoding: code, as: UTF8.self)))
        position = end + (source[end + 3] == 0x0A ? 4 : 3)
    }

    private mutating func addLine() {
        let line = takeLine(from: position)
        paragraph.append(line)
    }

    private mutating func put(_ element: MarkdownToken.Element, _ inside: [MarkdownToken]) {
        endParagraph()
        tokens += [.open(element)] + inside + [.close(element)]
    }

    private mutating func endParagraph() {
        var text = Array(paragraph.joined(separator: [0x0A]).drop { $0 == 0x0A })
        paragraph = []
        while text.last.map(MarkdownSource.isSpace) == true { text.removeLast() }
        if !text.isEmpty { put(.paragraph, InlineParser.parse(text)) }
    }
}
