import FluxCore

/// What a later import changes of a message that is stored already. An edit made here, and a file that a moderator removed, stay so.
enum MessageRefresh: Equatable {
    case nothing
    /// Its files stay.
    case text
    case everything

    /// - Parameters:
    ///   - text: the new copy's, without links to missing files.
    ///   - files: those of the new copy that are at hand, as attachments and inside embeds.
    init(stored: Message, text: String, editedAt: Timestamp?, files: (listed: Int, inside: Int)) {
        let never = Timestamp(microseconds: .min)
        let (here, there) = (stored.editedAt ?? never, editedAt ?? never)
        let inside = stored.filesInside.count
        let gainsListed = files.listed > stored.attachments.count - inside && Self.endsWithLink(stored.content)
        let gainsInside = files.inside > 0 && inside == 0 && files.listed >= stored.attachments.count
        if here > there {
            self = .nothing
        } else if stored.hasExpiredFiles {
            self = there > here ? .text : .nothing
        } else if gainsListed || gainsInside || stored.isEmpty && (!text.isEmpty || files.listed > 0) {
            self = .everything
        } else if there > here || Self.emojiCount(text) > Self.emojiCount(stored.content) {
            self = stored.attachments.isEmpty ? .everything : .text
        } else {
            self = .nothing
        }
    }

    /// A missing file leaves its address or its name on a last line.
    private static func endsWithLink(_ content: String) -> Bool {
        let line = String(decoding: content.utf8.split(separator: 10).last.map(Array.init) ?? [], as: UTF8.self)
        return ExportFolder.isOnWeb(line) || line.hasPrefix("[") && line.hasSuffix("]")
    }

    private static func emojiCount(_ text: String) -> Int {
        text.utf8.split(separator: UInt8(ascii: "<"), omittingEmptySubsequences: false).dropFirst()
            .count { $0.starts(with: ":".utf8) || $0.starts(with: "a:".utf8) }
    }
}
