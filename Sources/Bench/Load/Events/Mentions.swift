import FluxCore

/// Whom a message mentions. Provisioned guilds have no roles.
struct Mentions: Sendable, Equatable {
    var users: [UInt64] = []
    var everyone = false

    var isEmpty: Bool { !everyone && users.isEmpty }

    func contains(_ person: UInt64) -> Bool { everyone || users.contains(person) }

    /// The text that makes these mentions, to be appended to a message.
    var text: String { users.map { " <@\($0)>" }.joined() + (everyone ? " @everyone" : "") }
}

extension Mentions {
    init(in message: JSON) {
        users = message["mentions"]?.arrayValue?.compactMap { $0["id"]?.snowflakeValue?.rawValue } ?? []
        everyone = message["mention_everyone"]?.boolValue ?? false
    }
}
