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
    /// Posts the notice that a message of the author has become a post.
    case messageMoved(to: ChannelID, author: UserID, by: UserID)
    /// Another task with its idempotency key.
    indirect case once(key: Snowflake, ChannelTask)

    enum Tag: UInt8, CaseIterable {
        case markStarter = 1
        case alert, announceJoin
        case followed = 10
        case once
        case messageMoved = 20
    }

    func encode(to writer: inout WireWriter) {
        switch self {
        case .markStarter(let id): writer.variant(Tag.markStarter, id)
        case .alert(let userID, let source, let embed): writer.variant(Tag.alert, userID, source, embed)
        case .followed(let source, let userID): writer.variant(Tag.followed, source, userID)
        case .announceJoin(let userID): writer.variant(Tag.announceJoin, userID)
        case .messageMoved(let postID, let authorID, let userID):
            writer.variant(Tag.messageMoved, postID, authorID, userID)
        case .once(let key, let task): writer.variant(Tag.once, key, task)
        }
    }

    init(from reader: inout WireReader) throws(WireError) {
        try self.init(from: &reader, isNested: false)
    }

    private init(from reader: inout WireReader, isNested: Bool) throws(WireError) {
        switch try reader.numbered() as Tag {
        case .once:
            // No input may nest deeper.
            guard !isNested else { throw .unknownCase(UInt64(Tag.once.rawValue)) }
            self = .once(key: try reader.value(), try Self(from: &reader, isNested: true))
        case .markStarter: self = .markStarter(try reader.value())
        case .alert: self = .alert(about: try reader.value(), in: try reader.optional(), try reader.value())
        case .followed: self = .followed(try reader.value(), by: try reader.value())
        case .announceJoin: self = .announceJoin(try reader.value())
        case .messageMoved:
            self = .messageMoved(to: try reader.value(), author: try reader.value(), by: try reader.value())
        }
    }
}

extension ChannelActor {
    func run(_ task: ChannelTask, key: UInt64 = 0) async throws {
        switch task {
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
        case .messageMoved(let postID, let authorID, let userID):
            try await postMoveNotice(naming: postID, for: authorID, by: userID, key: key)
        case .announceJoin(let userID):
            guard let author = conversation.participant(userID) else { return }
            try await storeNotice(.joined, by: author, key: key)
        }
    }

    /// Posts a notice, and returns when it is stored.
    func storeNotice(
        _ kind: MessageKind, by author: ChatPerson, mentions: [User] = [], key: UInt64,
        fill: (inout Message) -> Void = { _ in }
    )
        async throws
    {
        try await postNotice(kind, by: author, mentions: mentions, idempotencyKey: key, fill: fill)
        await settle()
        guard key == 0 || hasPostedNotice(by: author.user.id, idempotencyKey: key) else { throw APIError.notCommitted }
    }
}
