/// Rewrites texts in Slack's mrkdwn as Markdown, and notes whom they mention.
///
/// It works on bytes, because searching a `String` is quadratic in a row of flags, and joined labels can form a character of any length.
struct SlackText {
    /// Unicode scalar values of a text, as on Slack.
    static let limit = 40_000

    /// `@here` or `@everyone`, if a text has called the channel.
    private(set) var broadcast: String?
    /// Those who were mentioned by the id that they have here.
    private(set) var users: [UserID] = []

    /// A string or a number in mrkdwn.
    /// - Parameter hasEmphasis: false where Slack shows `*` and `~` as they are.
    mutating func markdown(_ json: JSON?, hasEmphasis: Bool = true) -> String? {
        guard let text = Self.bytes(of: json) else { return nil }
        let spans = CodeSpans(text)
        var output = Emphasis()
        var (index, codeEnd, isInLink) = (0, 0, false)
        while index < text.count {
            let (byte, isCode) = (text[index], index < codeEnd)
            if byte <= 0x20 { isInLink = false } else if text[index...].starts(with: "://".utf8) { isInLink = true }
            if byte == UInt8(ascii: "`"), !isCode { codeEnd = spans.end(ofRunAt: index) }
            if byte == UInt8(ascii: "<"),
                let end = text[(index + 1)...].firstIndex(where: { "<>".utf8.contains($0) }),
                text[end] == UInt8(ascii: ">"), let rewritten = bracketed(text[(index + 1)..<end], isCode: isCode)
            {
                output.bytes += rewritten.utf8
                index = end + 1
            } else if let (entity, sign) = Self.entity(at: text[index...]) {
                output.bytes.append(sign)
                index += entity
            } else {
                output.append(text, at: index, mayOpen: hasEmphasis && !isCode && !isInLink, mayClose: !isCode)
                index += 1
            }
        }
        return String(decoding: Self.withoutLanguages(output.doubled), as: UTF8.self)
    }

    /// Starts each code block of several lines on a new line. Slack's have no language, and Markdown would take a first word for one.
    private static func withoutLanguages(_ text: [UInt8]) -> [UInt8] {
        guard text.contains(UInt8(ascii: "`")) else { return text }
        let (fence, newline) = (Array("```".utf8), UInt8(ascii: "\n"))
        var (bytes, rest) = ([UInt8](), text[...])
        while let start = rest.firstRange(of: fence)?.upperBound, let end = rest[start...].firstRange(of: fence) {
            bytes += rest[..<start]
            if rest[start] != newline, rest[start..<end.lowerBound].contains(newline) { bytes.append(newline) }
            bytes += rest[start..<end.upperBound]
            rest = rest[end.upperBound...]
        }
        return bytes + rest
    }

    /// A string or a number that is shown as it is.
    static func plain(_ json: JSON?) -> String? { bytes(of: json).map { EmbedFitter.escaped(unescaped($0[...])) } }

    /// Notes a call of `here`, `channel` or `everyone`, and returns its text.
    mutating func call(_ range: String?) -> String {
        let mention = range == "here" ? "@here" : "@everyone"
        if broadcast != "@everyone" { broadcast = mention }
        return mention
    }

    /// Slack's own ids name nobody here, so they stay text.
    mutating func mention(_ user: String, label: String? = nil) -> String {
        guard let id = UserID(user) else { return "@" + EmbedFitter.escaped(label ?? user) }
        if users.count < 25, !users.contains(id) { users.append(id) }
        return "<@\(id)>"
    }

    /// What stands for `<target|label>`; nil if it stays as it is.
    private mutating func bracketed(_ inside: ArraySlice<UInt8>, isCode: Bool) -> String? {
        let parts = inside.split(separator: UInt8(ascii: "|"), maxSplits: 1)
        guard let first = parts.first else { return nil }
        let (target, name) = (Self.unescaped(first), Self.unescaped(first.dropFirst()))
        let label = parts.count == 2 ? Self.unescaped(parts[1]) : nil
        if isCode { return EmbedFitter.link(.string(target)).map { _ in label ?? target } }
        switch first.first {
        case UInt8(ascii: "!") where ["here", "channel", "everyone"].contains(where: name.hasSameBytes):
            return call(name)
        case UInt8(ascii: "!") where first.starts(with: "!date^".utf8):
            let digits = first.dropFirst("!date^".utf8.count).prefix { $0 != UInt8(ascii: "^") }
            return Int(Self.unescaped(digits)).map { "<t:\($0)>" } ?? label
        // A role's mention has Discord's form already.
        case UInt8(ascii: "@") where first.dropFirst().first != UInt8(ascii: "&"):
            return mention(
                name.utf8.first == UInt8(ascii: "!") ? Self.unescaped(first.dropFirst(2)) : name, label: label)
        case UInt8(ascii: "#"):
            return label.map { "#" + EmbedFitter.escaped($0) }
        default:
            guard let label else { return EmbedFitter.link(.string(target))?.stringValue }
            return EmbedFitter.markdownLink(EmbedFitter.escaped(label), to: .string(target))
        }
    }

    private static func bytes(of json: JSON?) -> [UInt8]? {
        if case .number? = json { return json?.encoded() }
        return json?.stringValue.map { Array(Substring($0.unicodeScalars.prefix(limit)).utf8) }
    }

    private static let entities = [
        ("&lt;", UInt8(ascii: "<")), ("&gt;", UInt8(ascii: ">")), ("&amp;", UInt8(ascii: "&")),
    ]

    private static func entity(at text: ArraySlice<UInt8>) -> (length: Int, sign: UInt8)? {
        guard text.first == UInt8(ascii: "&") else { return nil }
        return entities.first { text.starts(with: $0.0.utf8) }.map { ($0.0.utf8.count, $0.1) }
    }

    private static func unescaped(_ text: ArraySlice<UInt8>) -> String {
        var (bytes, rest) = ([UInt8](), text)
        while let byte = rest.first {
            let (length, sign) = entity(at: rest) ?? (1, byte)
            bytes.append(sign)
            rest = rest.dropFirst(length)
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}

/// Collects a text, and doubles the marks of `*bold*` and `~struck~`. A pair encloses whole words of one line.
private struct Emphasis {
    var bytes: [UInt8] = []
    /// The places in `bytes` of marks that wait for their partner, and of those that have one.
    private var open: [UInt8: Int] = [:]
    private var paired: [Int] = []

    mutating func append(_ text: [UInt8], at index: Int, mayOpen: Bool, mayClose: Bool) {
        let byte = text[index]
        defer { bytes.append(byte) }
        if byte == UInt8(ascii: "\n") { open = [:] }
        guard byte == UInt8(ascii: "*") || byte == UInt8(ascii: "~") else { return }
        let (before, after) = (text[..<index].last ?? 0x20, text[(index + 1)...].first ?? 0x20)
        // Doubled marks are Markdown already.
        guard before != byte, after != byte else { return }
        if mayClose, before > 0x20, !after.isAlphanumeric, let start = open.removeValue(forKey: byte) {
            paired += [start, bytes.count]
        } else if mayOpen, after > 0x20, !before.isAlphanumeric, open[byte] == nil {
            open[byte] = bytes.count
        }
    }

    var doubled: [UInt8] {
        var (doubled, start) = ([UInt8](), 0)
        for place in paired.sorted() {
            doubled += bytes[start...place]
            start = place
        }
        return doubled + bytes[start...]
    }
}
