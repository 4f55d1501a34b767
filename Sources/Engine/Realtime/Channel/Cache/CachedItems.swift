import FluxCommands
import FluxCore
import FluxStore

/// The messages whose text an encoding contains.
package struct CachedTexts: Sendable {
    private let message: MessageID?
    private let quoted: MessageID?

    package init(_ message: Message? = nil) {
        self.message = message?.id
        quoted = message?.quotedID
    }

    func contains(where matches: (MessageID) -> Bool) -> Bool {
        message.map(matches) == true || quoted.map(matches) == true
    }
}

/// An entry of a channel's log, encoded. A class, because every catch-up copies up to hundreds.
package final class CachedEvent: Sendable {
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
package final class CachedMessage: Sendable {
    package typealias Reaction = (count: ReactionCount, users: Set<UserID>)

    package let id: MessageID
    /// Without reactions.
    package let body: [UInt8]
    package let reactions: [Reaction]
    let shown: CachedTexts
    /// The message itself if it has to be rendered for each reader: it is a copy, or has a poll or too many reactions. An array keeps the value small.
    let personal: [Message]
    /// With reactions, for a reader who made none of them.
    private let common: [UInt8]

    package init(_ message: Message, body: [UInt8], reactions: [Reaction]) {
        (id, self.body, self.reactions, shown) = (message.id, body, reactions, CachedTexts(message))
        let count = reactions.reduce(0) { $0 + $1.count.count }
        personal = message.isCopy || message.poll != nil || count > MessageDetails.reactorLimit ? [message] : []
        common = Self.encode(body, reactions, for: nil)
    }

    var bytes: Int {
        reactions.reduce(body.capacity * (1 + personal.count) + (reactions.isEmpty ? 0 : common.capacity) + 256) {
            $0 + 128 + 16 * $1.users.count
        }
    }

    func hasReaction(of reader: UserID) -> Bool { reactions.contains { $0.users.contains(reader) } }

    func write(to writer: inout JSONWriter, for reader: UserID) {
        writer.raw(hasReaction(of: reader) ? Self.encode(body, reactions, for: reader) : common)
    }

    private static func encode(_ body: [UInt8], _ reactions: [Reaction], for reader: UserID?) -> [UInt8] {
        guard !reactions.isEmpty else { return body }
        var writer = JSONWriter(capacity: body.count + 16 + 200 * reactions.count)
        writer.beginObject()
        writer.rawMembers(Array(body.dropFirst().dropLast()))
        writer.key("reactions")
        writer.beginArray()
        for (count, users) in reactions {
            ReactionCount(emoji: count.emoji, count: count.count, me: reader.map(users.contains) ?? false).write(
                to: &writer)
        }
        writer.endArray()
        writer.endObject()
        return writer.bytes
    }
}

extension [CachedMessage] {
    /// The messages as a JSON array. - Parameter personal: the bodies of those that were rendered for this reader.
    func encoded(for reader: UserID, personal: [[UInt8]] = []) -> [UInt8] {
        var rendered = personal[...]
        var json = JSONWriter(capacity: reduce(2) { $0 + $1.body.count + 16 + 200 * $1.reactions.count })
        json.list(of: self) { message, json in
            if !message.personal.isEmpty, let body = rendered.popFirst() {
                json.raw(body)
            } else {
                message.write(to: &json, for: reader)
            }
        }
        return json.bytes
    }
}

/// The newest page, as everybody sees it who has no reaction on it.
final class CachedPage: Sendable {
    /// What a reader asks for.
    struct Form: Hashable {
        let limit: Int
        let takesGzip: Bool
    }

    let form: Form
    let reply: CommandReply
    let reactors: Set<UserID>
    /// Names these bytes to the nodes that keep a copy. No other page may have it, also of another owner, and it is never 0.
    let version: UInt64

    init(_ page: [CachedMessage], _ form: Form, reply: CommandReply, version: UInt64) {
        (self.form, self.reply, self.version) = (form, reply, version)
        reactors = Set(page.lazy.flatMap(\.reactions).flatMap(\.users))
    }

    var bytes: Int { reply.body.capacity + 16 * reactors.count + 256 }
}
