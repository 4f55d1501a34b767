import FluxCore
import FluxStore

/// Writes messages as REST shows them: with their authors, mentions, reactions as the viewer sees them, and what they
/// answer (protocol 6.5). Asks Postgres once per page for each kind of thing that is not at hand.
struct MessageRenderer: Sendable {
    let users: UserCache
    let messages: Messages
    let reactions: MessageReactions
    let mediaBase: MediaBase

    /// The bodies of `page`, in its order.
    /// - Parameter withoutReactions: those of which it is known that they have no reactions.
    /// - Throws: `.notCommitted` if Postgres cannot be asked.
    func render(
        _ page: [Message], for viewer: UserID, withoutReactions: Set<MessageID> = []
    ) async throws(APIError) -> [[UInt8]] {
        guard let first = page.first else { return [] }
        let referenced = await referenced(by: page)
        do {
            let people = try await users.users(page.accounts)
            let asked = page.map(\.id).filter { !withoutReactions.contains($0) }
            let counts =
                asked.isEmpty ? [:] : try await reactions.counts(of: asked, in: first.channelID, viewer: viewer)
            let tallies = try await messages.polls.tallies(
                of: page.filter { $0.poll != nil }.map(\.id), in: first.channelID, viewer: viewer)
            return page.map { message in
                var message = message
                // An imported poll has final results and no votes.
                if let poll = Poll(message.poll), let tally = tallies[message.id] ?? (poll.isClosed ? nil : PollTally())
                {
                    message.poll = poll.showing(tally)
                }
                return message.encoded(
                    with: people, reactions: counts[message.id] ?? [], referenced: referenced[message.id] ?? .absent,
                    mediaBase: mediaBase)
            }
        } catch { throw .notCommitted }
    }

    /// The messages as the cache keeps them for all readers.
    func encode(_ page: [Message], withoutReactions: Set<MessageID>) async throws(APIError) -> [CachedMessage] {
        guard let channelID = page.first?.channelID else { return [] }
        do {
            let quoted = try await quotes(in: page)
            let people = try await users.users(page.accounts)
            let asked = page.map(\.id).filter { !withoutReactions.contains($0) }
            let counts = try await reactions.counts(of: asked, in: channelID, viewer: Snowflake(0))
            let reactors = try await reactions.userIDs(
                of: counts.filter { CachedMessage.keepsPeople(of: $0.value) }.map(\.key), in: channelID)
            return page.map { message in
                CachedMessage(
                    message,
                    body: message.encoded(
                        with: people, referenced: quoted[message.id] ?? .absent, mediaBase: mediaBase),
                    reactions: (counts[message.id] ?? []).map { ($0, reactors[message.id]?[$0.emoji.key] ?? []) })
            }
        } catch { throw .notCommitted }
    }

    /// As `quotes`, but those that cannot be read count as deleted.
    func referenced(by page: [Message]) async -> [MessageID: Message.Referenced] {
        if let quoted = try? await quotes(in: page) { return quoted }
        return page.reduce(into: [:]) { if $1.reference != nil, $1.kind == .reply { $0[$1.id] = .deleted } }
    }

    /// Returns the message that each reply on the page refers to. Messages that are not replies are left out.
    func quotes(in page: [Message]) async throws(StoreError) -> [MessageID: Message.Referenced] {
        let replies = page.filter { $0.reference != nil && $0.kind == .reply }
        guard let first = replies.first else { return [:] }
        let targets = Set(replies.compactMap(\.reference?.messageID))
        let found = try await standing(targets, in: first.channelID, guildID: first.guildID)
        let people = try await users.users(found.accounts)
        var bodies: [MessageID: [UInt8]] = [:]
        for message in found { bodies[message.id] = message.encoded(with: people, mediaBase: mediaBase) }
        var referenced: [MessageID: Message.Referenced] = [:]
        for reply in replies {
            let body = reply.reference.flatMap { bodies[$0.messageID] }
            referenced[reply.id] = body.map { .message($0) } ?? .deleted
        }
        return referenced
    }

    /// Those of the messages that are not deleted. A page of the log can name more than one query takes.
    func standing(
        _ ids: Set<MessageID>, in channelID: ChannelID, guildID: GuildID?
    ) async throws(StoreError) -> [Message] {
        let ids = Array(ids)
        var found: [Message] = []
        for start in stride(from: 0, to: ids.count, by: Messages.pageLimit) {
            let piece = Array(ids[start...].prefix(Messages.pageLimit))
            found += try await messages.batch(piece, in: channelID, guildID: guildID)
        }
        return found
    }
}

extension Message {
    /// The message object, with every user in it taken from `people`.
    func encoded(
        with people: [UserID: User], reactions: [ReactionCount] = [], referenced: Referenced = .absent,
        guildEvent: GuildContext? = nil, mediaBase: MediaBase
    ) -> [UInt8] {
        var writer = JSONWriter()
        renewingUsers(from: people).write(
            to: &writer, author: people[authorID] ?? .deleted(authorID), mentions: mentions.compactMap { people[$0] },
            reactions: reactions, referenced: referenced, guildEvent: guildEvent, mediaBase: mediaBase)
        return writer.bytes
    }
}

extension [Message] {
    /// The accounts that the messages show. A webhook has none.
    var accounts: Set<UserID> {
        Set(lazy.filter { $0.face == nil }.map(\.authorID)).union(flatMap(\.mentions)).union(flatMap(\.copiedUsers))
    }
}

extension User {
    /// The face of an account that is gone.
    static func deleted(_ id: UserID) -> User { User(id: id, username: "deleted_user", createdAt: id.timestamp) }
}
