/// The text of the messages that the load is made of: it carries when the message was due, so that whoever receives it on the
/// same machine, another process too, can tell how long it took.
enum MessageText {
    private static let start = "flux-bench "
    private static let editStart = "flux-bench edit: "
    private static let filler = "the quick brown fox jumps over the lazy dog "

    /// A text of so many characters, or a little more where the moment alone needs them.
    static func make(due: UInt64, size: Int) -> String {
        var text = "\(start)\(due) "
        while text.utf8.count < size { text += filler.prefix(size - text.utf8.count) }
        return text
    }

    /// The text of an edit. Counts go by whom a message mentioned when it was sent (protocol 9.2), which the history no longer
    /// shows. So the text keeps their ids, for the audit of any process.
    static func edit(of first: [UInt64], mentioning now: Mentions) -> String {
        editStart + first.map { "\($0) " }.joined() + "now" + now.text
    }

    /// Whom an edited message mentioned when it was sent; nil for another text.
    static func firstMentions(_ text: String) -> Mentions? {
        guard text.hasPrefix(editStart) else { return nil }
        return Mentions(users: text.dropFirst(editStart.count).split(separator: " ").compactMap { UInt64($0) })
    }

    /// The moment in such a text, in nanoseconds of the monotonic clock.
    static func due(_ text: String) -> UInt64? {
        guard text.utf8.starts(with: start.utf8) else { return nil }
        let number = text.utf8.dropFirst(start.utf8.count).prefix { (0x30...0x39).contains($0) }
        return UInt64(Substring(number))
    }
}
