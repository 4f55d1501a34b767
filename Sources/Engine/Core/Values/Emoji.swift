/// An emoji as it stands in a reaction: one of Unicode, or a custom one of a guild (protocol 6.5).
public struct Emoji: Hashable, Sendable {
    /// Nil for an emoji of Unicode.
    public let id: EmojiID?
    /// The name of a custom emoji, or the emoji itself as keyboards write it, however its sender did.
    public let name: String
    public var animated: Bool

    public init(id: EmojiID?, name: String, animated: Bool = false) {
        self.id = id
        self.name = id == nil ? UnicodeEmoji.qualified(name) : name
        self.animated = animated
    }

    /// Whether it is an emoji of Unicode for which clients have a picture.
    public var isStandard: Bool { id == nil && UnicodeEmoji.exists(name) }

    /// The text that tells kinds of reactions apart: `name:id` of a custom emoji, else the emoji itself.
    public var key: String {
        if let id { "\(name):\(id)" } else { name }
    }

    /// Reads a path segment that was percent-decoded once: `name:id`, `a:name:id`, or an emoji of Unicode.
    /// Nil for anything that is neither, such as words, or text of more than one emoji's length.
    public init?(pathSegment segment: String) {
        if segment.utf8.contains(UInt8(ascii: ":")) {
            self.init(customReference: segment)
        } else {
            guard segment.utf8.count <= UnicodeEmoji.byteLimit else { return nil }
            self.init(id: nil, name: segment)
            guard UnicodeEmoji.isPlausible(name) else { return nil }
        }
    }

    /// Reads `key` as it was stored.
    public init?(key: String) {
        self.init(pathSegment: key)
    }

    private init?(customReference text: String) {
        var parts = text.split(separator: ":", omittingEmptySubsequences: false)
        var animated = false
        if parts.count == 3, parts[0] == "a" || parts[0].isEmpty {
            animated = parts[0] == "a"
            parts.removeFirst()
        }
        guard parts.count == 2, let id = EmojiID(String(parts[1])), Self.isName(parts[0]) else { return nil }
        self.init(id: id, name: String(parts[0]), animated: animated)
    }

    /// 1 to 32 letters, digits and underscores, as names of custom emoji are.
    public static func isName(_ text: some StringProtocol) -> Bool {
        (1...32).contains(text.utf8.count) && text.utf8.allSatisfy { $0.isAlphanumeric || $0.isOne(of: "_") }
    }

    /// Writes the emoji object of a reaction.
    public func write(to writer: inout JSONWriter) {
        writer.beginObject()
        writer.field("id", id)
        writer.field("name", name)
        if animated { writer.field("animated", true) }
        writer.endObject()
    }
}
