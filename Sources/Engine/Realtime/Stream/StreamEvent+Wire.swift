import FluxCluster
import FluxCore

// How streams cross from the owner's node to the others. The body crosses as the bytes that were encoded once.

extension StreamKey: WireCodable {
    public func encode(to writer: inout WireWriter) {
        writer.byte(kind.rawValue)
        writer.value(id)
    }

    public init(from reader: inout WireReader) throws(WireError) {
        let number = try reader.byte()
        guard let kind = Kind(rawValue: number) else { throw .unknownCase(UInt64(number)) }
        self.init(kind: kind, id: try reader.value())
    }
}

/// An event on its way to another node.
package struct WireStreamEvent: WireCodable, Equatable {
    package var event: StreamEvent

    package init(_ event: StreamEvent) { self.event = event }

    package func encode(to writer: inout WireWriter) {
        writer.record { fields in
            fields.value(event.position)
            fields.eventKind(event.kind)
            fields.byteArray(event.body)
            // An older node keeps its count of the stream, and gives an event that it cannot name to nobody.
            fields.value(fields.knows(event.kind) ? event.audience : .nobody)
            fields.unsigned(event.intents.rawValue)
            fields.optional(event.subject)
            fields.optional(event.mark)
            fields.optional(event.control)
            fields.optional(event.mentioned)
        }
    }

    package init(from reader: inout WireReader) throws(WireError) {
        event = try reader.record { fields throws(WireError) in
            let position = try fields.value(StreamPosition.self)
            let kind = try fields.eventKind()
            let body = try fields.byteArray()
            let audience = try fields.value(Audience.self)
            let intents = Intents(rawValue: try fields.unsigned())
            let subject = try fields.optional(UserID.self)
            let mark = try fields.optional(StreamMark.self)
            let control = try fields.optional(StreamControl.self)
            return StreamEvent(
                position: position, kind: kind, body: body, audience: audience, intents: intents, subject: subject,
                control: control, mark: mark,
                mentioned: try fields.optional(Mentioned.self))
        }
    }
}

extension Audience: WireCodable {
    public func encode(to writer: inout WireWriter) {
        switch self {
        case .everyone: writer.byte(1)
        case .viewers(let channel):
            writer.byte(2)
            writer.value(channel)
        case .onlyViewers(let channel, let other):
            // The owner names users instead while it knows of an older node. One that has just come tells all viewers.
            guard writer.version >= .v18 else { return writer.value(Audience.viewers(of: channel)) }
            writer.byte(6)
            writer.value(channel)
            writer.value(other)
        case .threadReaders(let users, let parent):
            writer.byte(5)
            writer.list(users)
            writer.value(parent)
        case .users(let users):
            writer.byte(3)
            writer.list(users)
        case .nobody: writer.byte(4)
        }
    }

    public init(from reader: inout WireReader) throws(WireError) {
        switch try reader.byte() {
        case 1: self = .everyone
        case 2: self = .viewers(of: try reader.value())
        case 3: self = .users(try reader.list())
        case 4: self = .nobody
        case 5:
            self = .threadReaders(try reader.list(), parent: try reader.value())
        case 6: self = .onlyViewers(of: try reader.value(), notOf: try reader.value())
        case let other: throw .unknownCase(UInt64(other))
        }
    }
}

extension ChannelHead: WireCodable {
    public func encode(to writer: inout WireWriter) {
        writer.value(channelID)
        writer.signed(sequence)
        writer.signed(epoch)
    }

    public init(from reader: inout WireReader) throws(WireError) {
        self.init(channelID: try reader.value(), sequence: try reader.signed(), epoch: try reader.signed())
    }
}

extension StreamMark: WireCodable {
    public func encode(to writer: inout WireWriter) {
        switch self {
        case .log(let head, let kind, let messageID):
            writer.byte(1)
            writer.value(head)
            writer.eventKind(kind)
            writer.optional(messageID)
        case .headAndVersion(let head, let version):
            writer.byte(3)
            writer.value(head)
            writer.unsigned(version)
        case .version(let version):
            writer.byte(2)
            writer.unsigned(version)
        }
    }

    public init(from reader: inout WireReader) throws(WireError) {
        switch try reader.byte() {
        case 1:
            let head = try reader.value(ChannelHead.self)
            self = .log(head, try reader.eventKind(), messageID: try reader.optional(MessageID.self))
        case 2: self = .version(try reader.unsigned())
        case 3: self = .headAndVersion(try reader.value(), version: try reader.unsigned())
        case let other: throw .unknownCase(UInt64(other))
        }
    }
}

extension StreamControl: WireCodable {
    public func encode(to writer: inout WireWriter) {
        switch self {
        case .access(let changes):
            writer.byte(10)
            writer.value(SharedAccessChanges(changes: changes))
        case .forgotten(let userIDs):
            writer.byte(9)
            writer.list(userIDs)
        case .memberRemoved(let userID):
            writer.byte(2)
            writer.value(userID)
        case .streamEnded: writer.byte(3)
        case .guildJoined(let guildID):
            writer.byte(4)
            writer.value(guildID)
        case .loginEnded(let loginID):
            writer.byte(5)
            writer.value(loginID)
        case .credentialsRevoked: writer.byte(6)
        case .broken: writer.byte(8)
        case .guildLeft(let guildID):
            writer.byte(7)
            writer.value(guildID)
        }
    }

    public init(from reader: inout WireReader) throws(WireError) {
        switch try reader.byte() {
        case 2: self = .memberRemoved(try reader.value())
        case 3: self = .streamEnded
        case 4: self = .guildJoined(try reader.value())
        case 5: self = .loginEnded(try reader.value())
        case 6: self = .credentialsRevoked
        case 7: self = .guildLeft(try reader.value())
        case 8: self = .broken
        case 9: self = .forgotten(try reader.list())
        case 10: self = .access(try reader.value(SharedAccessChanges.self).changes)
        case let other: throw .unknownCase(UInt64(other))
        }
    }
}

/// Changes of access on the wire. Members with the same change name the first of them, so a view is encoded and decoded once.
private struct SharedAccessChanges: WireCodable {
    var changes: [AccessChange] = []

    init(changes: [AccessChange]) { self.changes = changes }

    func encode(to writer: inout WireWriter) {
        var firsts: [ChannelVisibility: [Int]] = [:]
        writer.list(changes.map(\.userID))
        for (index, change) in changes.enumerated() {
            let first = firsts[change.visibility]?.first {
                changes[$0].hidden == change.hidden && changes[$0].revealed == change.revealed
            }
            writer.signed(first ?? index)
            guard first == nil else { continue }
            firsts[change.visibility, default: []].append(index)
            writer.value(change)
        }
    }

    init(from reader: inout WireReader) throws(WireError) {
        for userID in try reader.list(of: UserID.self) {
            let first: Int = try reader.signed()
            guard (0...changes.count).contains(first) else { throw .malformed("no such change of access") }
            var change = first < changes.count ? changes[first] : try reader.value(AccessChange.self)
            change.userID = userID
            changes.append(change)
        }
    }
}

extension AccessChange: WireCodable {
    public func encode(to writer: inout WireWriter) {
        writer.value(userID)
        writer.visibility(visibility)
        // These are handed out whatever their audience, so an older node gets none that it cannot name.
        for events in [revealed, hidden] {
            let known = events.filter { writer.knows($0.kind) }
            writer.list(known.map(WireStreamEvent.init))
        }
    }

    public init(from reader: inout WireReader) throws(WireError) {
        let userID = try reader.value(UserID.self)
        let visibility = try reader.visibility()
        let revealed = try reader.list(of: WireStreamEvent.self).map(\.event)
        let hidden = try reader.list(of: WireStreamEvent.self).map(\.event)
        self.init(userID: userID, visibility: visibility, revealed: revealed, hidden: hidden)
    }
}
