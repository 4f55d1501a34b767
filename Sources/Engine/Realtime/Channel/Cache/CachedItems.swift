import FluxCore

/// The messages whose text an encoding contains.
package struct CachedTexts: Sendable {
    private let message: MessageID?
    private let quoted: MessageID?

    package init(_ message: Message? = nil) {
        self.message = message?.id
        quoted = message?.kind == .reply ? message?.reference?.messageID : nil
    }

    func contains(where matches: (MessageID) -> Bool) -> Bool {
        message.map(matches) == true || quoted.map(matches) == true
    }
}

/// An entry of a channel's log, encoded.
package struct CachedEvent: Sendable {
    package let seq: SequenceNumber
    package let epoch: Epoch
    /// Nil for a void.
    package let kind: EventKind?
    package let body: [UInt8]
    let shown: CachedTexts
    /// The member that it shows, as they were then.
    let member: (id: UserID, body: [UInt8]?)?

    package init(
        seq: SequenceNumber, epoch: Epoch, kind: EventKind?, body: [UInt8], showing message: Message? = nil,
        member: (id: UserID, body: [UInt8]?)? = nil
    ) {
        (self.seq, self.epoch, self.kind, self.body) = (seq, epoch, kind, body)
        (shown, self.member) = (CachedTexts(message), member)
    }

    var bytes: Int { body.capacity + 256 }
}

/// A message of the newest page, encoded for every reader.
package struct CachedMessage: Sendable {
    /// The most reactions of a message whose people are kept.
    static let reactionLimit = 1_000

    package typealias Reaction = (count: ReactionCount, users: Set<UserID>)

    package let id: MessageID
    /// Without reactions.
    package let body: [UInt8]
    package let reactions: [Reaction]
    let shown: CachedTexts
    /// The message itself if it has to be rendered for each reader: it has a poll, or too many reactions. An array keeps the value small.
    let personal: [Message]

    package init(_ message: Message, body: [UInt8], reactions: [Reaction]) {
        (id, self.body, self.reactions, shown) = (message.id, body, reactions, CachedTexts(message))
        personal = message.poll != nil || !Self.keepsPeople(of: reactions.map(\.count)) ? [message] : []
    }

    static func keepsPeople(of counts: [ReactionCount]) -> Bool { counts.reduce(0) { $0 + $1.count } <= reactionLimit }

    var bytes: Int { reactions.reduce(body.capacity * (1 + personal.count) + 256) { $0 + 128 + 16 * $1.users.count } }

    func write(to writer: inout JSONWriter, for reader: UserID) {
        guard !reactions.isEmpty else { return writer.raw(body) }
        writer.beginObject()
        writer.rawMembers(Array(body.dropFirst().dropLast()))
        writer.key("reactions")
        writer.beginArray()
        for (count, users) in reactions {
            ReactionCount(emoji: count.emoji, count: count.count, me: users.contains(reader)).write(to: &writer)
        }
        writer.endArray()
        writer.endObject()
    }
}
