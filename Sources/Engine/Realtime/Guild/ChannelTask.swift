import FluxCluster
import FluxCommands
import FluxCore

/// Work that a guild gives to one of its channels after a commit. The guild's outbox holds it until it is stored (I11).
enum ChannelTask: WireCodable, Equatable {
    /// Flags the message at which a thread was started.
    case markStarter(MessageID)
    /// Posts the embed that tells moderators of a filtered message.
    case alert(about: UserID, in: ChannelID?, JSON)
    /// Posts the notice that the channel follows another one.
    case followed(FollowedChannel, by: UserID)
    /// Posts the message that somebody has joined.
    case announceJoin(UserID)
    /// Another task with its idempotency key.
    indirect case once(key: Snowflake, ChannelTask)

    func encode(to writer: inout WireWriter) {
        switch self {
        case .markStarter(let id): writer.variant(1, id)
        case .alert(let userID, let source, let embed): writer.variant(2, userID, source, embed)
        case .followed(let source, let userID): writer.variant(10, source, userID)
        case .announceJoin(let userID): writer.variant(3, userID)
        case .once(let key, let task): writer.variant(11, key, task)
        }
    }

    init(from reader: inout WireReader) throws(WireError) {
        let number = try reader.byte()
        if number == 11 {
            let (key, inner): (Snowflake, UInt8) = (try reader.value(), try reader.byte())
            self = .once(key: key, try Self(inner, from: &reader))
        } else {
            self = try Self(number, from: &reader)
        }
    }

    /// Reads any case but `once`, so that no input can nest.
    private init(_ number: UInt8, from reader: inout WireReader) throws(WireError) {
        switch number {
        case 1: self = .markStarter(try reader.value())
        case 2: self = .alert(about: try reader.value(), in: try reader.optional(), try reader.value())
        case 10: self = .followed(try reader.value(), by: try reader.value())
        case 3: self = .announceJoin(try reader.value())
        default: throw .unknownCase(UInt64(number))
        }
    }
}

extension ChannelActor {
    func run(_ errand: ChannelTask, key: UInt64 = 0) async throws {
        switch errand {
        case .once(let key, let task): try await run(task, key: key.rawValue)
        case .followed(let source, let userID): try await postFollowNotice(of: source, by: userID, key: key)
        case .markStarter(let id):
            try await withMessage(id) { channel, entry, message in
                var changed = message
                changed.flags |= ThreadDetails.starterFlag
                guard changed != message else { return try await channel.commitNothing() }
                try await channel.store(changed, over: message, in: entry, by: nil)
            }
        case .alert(let userID, let source, let embed): try await postAlert(embed, about: userID, in: source)
        case .announceJoin(let userID):
            guard let author = conversation.participant(userID) else { return }
            try await storeNotice(.joined, by: author, key: key)
        }
    }

    /// Posts a notice, and returns when it is stored.
    func storeNotice(_ kind: MessageKind, by author: ChatPerson, key: UInt64, fill: (inout Message) -> Void = { _ in })
        async throws
    {
        try await postNotice(kind, by: author, idempotencyKey: key, fill: fill)
        await settle()
        guard key == 0 || hasPostedNotice(by: author.user.id, idempotencyKey: key) else { throw APIError.notCommitted }
    }
}
