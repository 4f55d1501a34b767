/// YAML as it was meant, before it is parsed: plain spaces and quotation marks in the place of those that web pages and word
/// processors make of them, and quotes around `*:8080` and IPv6 addresses, which YAML takes for references, lists and sections. Every
/// line stays where it was.
enum YAMLNormalizer {
    static func text(_ yaml: String) -> String {
        yaml.withoutInvisibleMarks.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
            .map(line).joined(separator: "\n")
    }

    private static func line(_ line: Substring) -> String {
        var result = ""
        var rest = line
        // Where a value or an item of a list may begin.
        var isAtStart = true
        let isOneText = isListWithoutBrackets(line)
        while let character = rest.first {
            if isAtStart {
                if character == "#" { return result + rest }
                if let token = quoted(&rest, orAddress: !isOneText) {
                    result += token
                    isAtStart = false
                    continue
                }
            }
            // Tabs stay: where YAML allows none, the reader says so.
            result.append(character.isWhitespace && character != "\t" ? " " : character)
            isAtStart = character.isWhitespace || character == "," || isAtStart && ["[", "{"].contains(character)
            rest.removeFirst()
        }
        return result
    }

    /// Whether a line is `key: a, b`. YAML reads that as one text, which quotes around a part of it would break.
    private static func isListWithoutBrackets(_ line: Substring) -> Bool {
        let code = line.prefix { $0 != "#" }.trimmed
        return code.contains(": ") && code.dropLast().contains(",") && !code.contains { "[]{}".contains($0) }
    }

    /// Takes a quoted text or an address from the beginning, in the form that YAML reads as one value; nil for anything else.
    private static func quoted(_ rest: inout Substring, orAddress: Bool) -> String? {
        switch rest.first {
        case "\""?, "'"?: return plainlyQuoted(&rest)
        case let mark? where QuotationMarks.double.contains(mark): return curlyQuoted(&rest, QuotationMarks.double)
        case let mark? where QuotationMarks.single.contains(mark): return curlyQuoted(&rest, QuotationMarks.single)
        default: return orAddress ? address(&rest) : nil
        }
    }

    /// Text already in quotes stays as it is, up to the end of the line if the quotes are not closed there.
    private static func plainlyQuoted(_ rest: inout Substring) -> String {
        let mark = rest.removeFirst()
        var text = String(mark)
        while let character = rest.popFirst() {
            text.append(character)
            if character == mark { break }
            if character == "\\", mark == "\"", let escaped = rest.popFirst() { text.append(escaped) }
        }
        return text
    }

    private static func curlyQuoted(_ rest: inout Substring, _ marks: Set<Character>) -> String? {
        let content = rest.dropFirst()
        let end = content.indices.first { index in
            guard marks.contains(content[index]) else { return false }
            let next = content[content.index(after: index)...].first
            return next.map { $0.isWhitespace || [",", "]", "}", ":"].contains($0) } ?? true
        }
        guard let end else { return nil }
        rest = content[content.index(after: end)...]
        return "\"" + content[..<end].map { ["\"", "\\"].contains($0) ? "\\\($0)" : String($0) }.joined() + "\""
    }

    private static func address(_ rest: inout Substring) -> String? {
        let hasBrackets = rest.first == "["
        let token = rest.prefix { !$0.isWhitespace && ![",", "{", "}"].contains($0) && (hasBrackets || $0 != "]") }
        let isAddress =
            hasBrackets || rest.first == "*"
            ? Endpoint(String(token)) != nil
            : token.contains("::") && token.allSatisfy { $0.isHexDigit || [":", ".", "/"].contains($0) }
        guard isAddress else { return nil }
        rest = rest[token.endIndex...]
        return "\"\(token)\""
    }
}
