import FluxCore
import FluxStore

/// The remains of a deleted account: an id, which messages name, under a name that says so.
extension User {
    /// People's names have no capitals and no spaces, so nobody can have one that begins so.
    private static let deletedName = "Deleted User "

    /// Whether the person has deleted the account.
    package var isDeleted: Bool { !isBot && username.hasPrefix(Self.deletedName) }

    /// The account without anything that its person has said of themselves.
    func deleted(number: Int) -> User {
        User(id: id, username: Self.deletedName + String(number), discriminator: discriminator, createdAt: createdAt)
    }
}

extension UserSettings {
    /// Those of somebody who is gone: takes no messages and no requests.
    /// - Parameter guilds: those that the person is in, until they have let them go.
    static func closed(to guilds: [GuildID]) -> UserSettings {
        UserSettings(
            JSONObject([
                .init(key: "default_guilds_restricted", value: true),
                .init(key: "restricted_guilds", value: .array(guilds.map { JSON($0) })),
                .init(key: "friend_source_flags", value: ["all": false]),
            ]))
    }
}
