/// The custom emoji in a text: `<:name:id>` and `<a:name:id>`, outside code and not escaped. Finding them takes one pass.
public struct ScannedEmoji: Sendable {
    private struct Tag {
        let range: Range<Int>
        /// With both colons.
        let name: Range<Int>
        let id: EmojiID
    }

    private let text: String
    private var tags: [Tag] = []

    public init(scanning text: String) {
        self.text = text
        guard text.contains(byte: UInt8(ascii: "<")) else { return }
        let bytes = Array(text.utf8)
        let code = CodeSpans(bytes)
        var index = 0
        while index < bytes.count {
            if bytes[index] == UInt8(ascii: "<"), let tag = Self.tag(at: index, in: bytes) { tags.append(tag) }
            switch bytes[index] {
            case UInt8(ascii: "\\"): index += 2
            case UInt8(ascii: "`"): index = code.end(ofRunAt: index)
            default: index += 1
            }
        }
    }

    public var ids: Set<EmojiID> { Set(tags.lazy.map(\.id)) }

    /// The text with `:name:` in place of these emoji, as Discord shows those that their sender may not use.
    public func text(without denied: Set<EmojiID>) -> String {
        guard !denied.isEmpty else { return text }
        let bytes = Array(text.utf8)
        var (result, position) = ([UInt8](), 0)
        for tag in tags where denied.contains(tag.id) {
            result += bytes[position..<tag.range.lowerBound]
            // Otherwise `<<:name:id>id>` would become a tag again.
            if result.last == UInt8(ascii: "<") || result.suffix(2).elementsEqual("<a".utf8) {
                result.append(UInt8(ascii: " "))
            }
            result += bytes[tag.name]
            position = tag.range.upperBound
        }
        return String(decoding: result + bytes[position...], as: UTF8.self)
    }

    private static func tag(at start: Int, in bytes: [UInt8]) -> Tag? {
        var rest = bytes[(start + 1)...]
        func take(_ character: Unicode.Scalar) -> Bool {
            guard rest.first == UInt8(ascii: character) else { return false }
            rest.removeFirst()
            return true
        }
        _ = take("a")
        let nameStart = rest.startIndex
        guard take(":") else { return nil }
        rest = rest.drop { $0 < 0x80 && Unicode.Scalar($0).classes.contains(.word) }
        guard take(":") else { return nil }
        let digits = rest.prefix { $0 >= UInt8(ascii: "0") && $0 <= UInt8(ascii: "9") }
        rest = rest[digits.endIndex...]
        guard take(">"), let id = Int64(String(decoding: digits, as: UTF8.self)) else { return nil }
        return Tag(range: start..<rest.startIndex, name: nameStart..<digits.startIndex, id: EmojiID(UInt64(id)))
    }
}
