import FluxCore
import FluxStore

/// Writes a stored page of history as one JSON array. Each user is encoded once, however many messages show them.
extension MessageRenderer {
    /// Nil if one of its users has to be read from Postgres.
    func renderFromCache(_ page: HistoryPage) -> [UInt8]? {
        let accounts = page.accounts
        let people = users.encoded(accounts)
        return people.users.count == accounts.count ? render(page, people) : nil
    }

    nonisolated(nonsending) func render(_ page: HistoryPage) async throws(APIError) -> [UInt8] {
        if let body = renderFromCache(page) { return body }
        guard let found = try? await users.users(page.accounts) else { throw .notCommitted }
        var people = users.encoded(Set(found.keys))
        for user in found.values where people.objects[user.id] == nil { people.add(user) }
        return render(page, people)
    }

    private func render(_ page: HistoryPage, _ people: EncodedUsers) -> [UInt8] {
        var writer = JSONWriter(capacity: 1_024 * page.messages.count)
        writer.list(of: page.messages) { message, writer in
            switch message {
            case .text(let text): people.write(text, to: &writer, reactions: page.reactions[text.id] ?? [])
            case .other(let message):
                write(
                    message, to: &writer, people.users, reactions: page.reactions[message.id] ?? [],
                    tally: page.tallies[message.id],
                    referenced: message.quotedID.map { quote(page.quotes[$0], people) } ?? .absent)
            }
        }
        return writer.bytes
    }

    private func quote(_ message: PageMessage?, _ people: EncodedUsers) -> Message.Referenced {
        switch message {
        case nil: return .deleted
        case .other(let message): return .message(message.encoded(with: people.users, mediaBase: mediaBase))
        case .text(let text):
            var writer = JSONWriter(capacity: 1_024)
            people.write(text, to: &writer, reactions: [])
            return .message(writer.bytes)
        }
    }
}

/// Users, each with their user object.
struct EncodedUsers {
    private(set) var users: [UserID: User]
    private(set) var objects: [UserID: [UInt8]]

    init(capacity: Int) { (users, objects) = (.init(minimumCapacity: capacity), .init(minimumCapacity: capacity)) }

    /// Returns the user object, which it encodes unless the caller has it.
    @discardableResult
    mutating func add(_ user: User, encoded: [UInt8]? = nil) -> [UInt8] {
        let object = encoded ?? JSONWriter.encode(user.write)
        (users[user.id], objects[user.id]) = (user, object)
        return object
    }

    fileprivate func write(_ text: TextMessage, to writer: inout JSONWriter, reactions: [ReactionCount]) {
        let author = objects[text.authorID] ?? JSONWriter.encode(User.deleted(text.authorID).write)
        text.write(to: &writer, author: author, users: objects, reactions: reactions)
    }
}
