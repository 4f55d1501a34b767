import FluxCore
import FluxStore

/// Writes messages as REST shows them: with their authors, mentions, reactions as the viewer sees them, and what they
/// answer (protocol 6.5). What is not in memory comes from Postgres in one round trip.
struct MessageRenderer: Sendable {
    let users: UserCache
    let messages: Messages
    let mediaBase: MediaBase

    /// The bodies of `page`, in its order. Nil if they exceed `bytes`.
    /// - Parameter reacted: those that may have reactions.
    func render(
        _ page: [Message], for viewer: UserID, reacted: [MessageID], bytes: Int = .max
    ) async throws(APIError) -> [[UInt8]]? {
        let details = try? await messages.details(
            of: page, reacted: reacted, viewer: viewer, bytes: bytes, isCached: users.contains)
        // A stored reply is acknowledged even if its quote cannot be read.
        guard details != nil || reacted.isEmpty && page.allSatisfy({ $0.poll == nil }) else { throw .notCommitted }
        return details?.fits == false ? nil : try await render(page, with: details ?? MessageDetails())
    }

    func render(_ page: [Message], with details: MessageDetails) async throws(APIError) -> [[UInt8]] {
        guard let people = try? await people(in: page, details) else { throw .notCommitted }
        return page.map { message in
            var writer = JSONWriter(capacity: 700 + message.content.utf8.count)
            write(
                message, to: &writer, people, reactions: details.reactions[message.id] ?? [],
                tally: details.tallies[message.id], referenced: quote(of: message, details, people))
            return writer.bytes
        }
    }

    func write(
        _ message: Message, to writer: inout JSONWriter, _ people: [UserID: User], reactions: [ReactionCount],
        tally: PollTally?, referenced: Message.Referenced
    ) {
        var message = message.renewingUsers(from: people)
        // An imported poll has final results and no votes.
        if let poll = Poll(message.poll), let tally = tally ?? (poll.isClosed ? nil : PollTally()) {
            message.poll = poll.showing(tally)
        }
        message.write(
            to: &writer, author: people[message.authorID] ?? .deleted(message.authorID),
            mentions: message.mentions.compactMap { people[$0] }, reactions: reactions, referenced: referenced,
            mediaBase: mediaBase)
    }

    /// The messages as the cache keeps them for all readers. Nil if they exceed one reply.
    func encode(_ page: [Message], reacted: [MessageID]) async throws(APIError) -> [CachedMessage]? {
        do {
            let details = try await messages.details(
                of: page, reacted: reacted, bytes: Messages.pageBytes, isCached: users.contains)
            guard details.fits else { return nil }
            let people = try await people(in: page, details)
            return page.map { message in
                let (counts, reactors) = (details.reactions[message.id] ?? [], details.reactors[message.id])
                return CachedMessage(
                    message,
                    body: message.encoded(
                        with: people, referenced: quote(of: message, details, people), mediaBase: mediaBase),
                    reactions: counts.map { ($0, reactors?[$0.emoji.key] ?? []) })
            }
        } catch { throw .notCommitted }
    }

    /// Returns the message that each reply on the page refers to. Messages that are not replies are left out.
    func quotes(in page: [Message]) async throws(StoreError) -> [MessageID: Message.Referenced] {
        let replies = page.filter { $0.quotedID != nil }
        let details = try await messages.details(of: replies, isCached: users.contains)
        let people = try await people(in: [], details)
        return replies.reduce(into: [:]) { $0[$1.id] = quote(of: $1, details, people) }
    }

    private func quote(of message: Message, _ details: MessageDetails, _ people: [UserID: User]) -> Message.Referenced {
        guard let id = message.quotedID else { return .absent }
        return details.quotes[id].map { .message($0.encoded(with: people, mediaBase: mediaBase)) } ?? .deleted
    }

    private func people(in page: [Message], _ details: MessageDetails) async throws(StoreError) -> [UserID: User] {
        users.remember(details.users, asOf: details.readAt)
        return try await users.users(page.accounts.union(Array(details.quotes.values).accounts))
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
        var writer = JSONWriter(capacity: 700 + content.utf8.count)
        renewingUsers(from: people).write(
            to: &writer, author: people[authorID] ?? .deleted(authorID), mentions: mentions.compactMap { people[$0] },
            reactions: reactions, referenced: referenced, guildEvent: guildEvent, mediaBase: mediaBase)
        return writer.bytes
    }
}

extension User {
    /// The face of an account that is gone.
    static func deleted(_ id: UserID) -> User { User(id: id, username: "deleted_user", createdAt: id.timestamp) }
}
