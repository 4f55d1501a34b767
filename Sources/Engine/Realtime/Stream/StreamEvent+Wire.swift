import FluxCluster
import FluxCommands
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
            fields.byte(event.kind.rawValue)
            fields.byteArray(event.body)
            fields.value(event.audience)
            fields.unsigned(event.intents.rawValue)
            fields.optional(event.subject)
            fields.optional(event.mark)
            fields.optional(event.control)
            fields.optional(event.mentioned)
            if !event.excluded.isEmpty || event.isSummarized { fields.list(event.excluded) }
            if event.isSummarized { fields.bool(true) }
        }
    }

    package init(from reader: inout WireReader) throws(WireError) {
        event = try reader.record { fields throws(WireError) in
            let position = try fields.value(StreamPosition.self)
            let kind: EventKind = try fields.numbered()
            let body = try fields.byteArray()
            let audience = try fields.value(Audience.self)
            let intents = Intents(rawValue: try fields.unsigned())
            let subject = try fields.optional(UserID.self)
            let mark = try fields.optional(StreamMark.self)
            let control = try fields.optional(StreamControl.self)
            let mentioned = try fields.optional(Mentioned.self)
            let excluded: [UserID] = fields.isAtEnd ? [] : try fields.list()
            let isSummarized = fields.isAtEnd ? false : try fields.bool()
            return StreamEvent(
                position: position, kind: kind, body: body, audience: audience, excluded: excluded, intents: intents,
                subject: subject, control: control, mark: mark, mentioned: mentioned, isSummarized: isSummarized)
        }
    }
}

extension Audience: WireCodable {
    enum Tag: UInt8, CaseIterable {
        case everyone = 1
        case viewers, users, nobody, threadReaders, onlyViewers
    }

    public func encode(to writer: inout WireWriter) {
        switch self {
        case .everyone: writer.byte(Tag.everyone.rawValue)
        case .viewers(let channel):
            writer.byte(Tag.viewers.rawValue)
            writer.value(channel)
        case .onlyViewers(let channel, let other):
            writer.byte(Tag.onlyViewers.rawValue)
            writer.value(channel)
            writer.value(other)
        case .threadReaders(let users, let parent):
            writer.byte(Tag.threadReaders.rawValue)
            writer.list(users)
            writer.value(parent)
        case .users(let users):
            writer.byte(Tag.users.rawValue)
            writer.list(users)
        case .nobody: writer.byte(Tag.nobody.rawValue)
        }
    }

    public init(from reader: inout WireReader) throws(WireError) {
        switch try reader.numbered() as Tag {
        case .everyone: self = .everyone
        case .viewers: self = .viewers(of: try reader.value())
        case .users: self = .users(try reader.list())
        case .nobody: self = .nobody
        case .threadReaders:
            self = .threadReaders(try reader.list(), parent: try reader.value())
        case .onlyViewers: self = .onlyViewers(of: try reader.value(), notOf: try reader.value())
        }
    }
}

extension ChannelHead: WireField {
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
    enum Tag: UInt8, CaseIterable {
        case log = 1
        case version, headAndVersion
    }

    public func encode(to writer: inout WireWriter) {
        switch self {
        case .log(let head, let kind, let messageID):
            writer.byte(Tag.log.rawValue)
            writer.value(head)
            writer.byte(kind.rawValue)
            writer.optional(messageID)
        case .headAndVersion(let head, let version):
            writer.byte(Tag.headAndVersion.rawValue)
            writer.value(head)
            writer.unsigned(version)
        case .version(let version):
            writer.byte(Tag.version.rawValue)
            writer.unsigned(version)
        }
    }

    public init(from reader: inout WireReader) throws(WireError) {
        switch try reader.numbered() as Tag {
        case .log:
            let head = try reader.value(ChannelHead.self)
            self = .log(head, try reader.numbered(), messageID: try reader.optional(MessageID.self))
        case .version: self = .version(try reader.unsigned())
        case .headAndVersion: self = .headAndVersion(try reader.value(), version: try reader.unsigned())
        }
    }
}

extension StreamControl: WireCodable {
    enum Tag: UInt8, CaseIterable {
        case memberRemoved = 2
        case streamEnded, guildJoined, loginEnded, credentialsRevoked, guildLeft, broken, forgotten, access
    }

    public func encode(to writer: inout WireWriter) {
        switch self {
        case .access(let changes): writer.variant(Tag.access, SharedAccessChanges(changes: changes))
        case .forgotten(let userIDs): writer.variant(Tag.forgotten, userIDs)
        case .memberRemoved(let userID): writer.variant(Tag.memberRemoved, userID)
        case .streamEnded: writer.variant(Tag.streamEnded)
        case .guildJoined(let guildID): writer.variant(Tag.guildJoined, guildID)
        case .loginEnded(let loginID): writer.variant(Tag.loginEnded, loginID)
        case .credentialsRevoked: writer.variant(Tag.credentialsRevoked)
        case .broken: writer.variant(Tag.broken)
        case .guildLeft(let guildID): writer.variant(Tag.guildLeft, guildID)
        }
    }

    public init(from reader: inout WireReader) throws(WireError) {
        switch try reader.numbered() as Tag {
        case .memberRemoved: self = .memberRemoved(try reader.value())
        case .streamEnded: self = .streamEnded
        case .guildJoined: self = .guildJoined(try reader.value())
        case .loginEnded: self = .loginEnded(try reader.value())
        case .credentialsRevoked: self = .credentialsRevoked
        case .guildLeft: self = .guildLeft(try reader.value())
        case .broken: self = .broken
        case .forgotten: self = .forgotten(try reader.list())
        case .access: self = .access(try reader.value(SharedAccessChanges.self).changes)
        }
    }
}
