import FluxCore

/// The remains of a deleted account: an id, which messages name, under a name that says so.
extension User {
    /// People's names have no capitals and no spaces, so nobody can have one that begins so.
    private static let deletedName = "Deleted User "

    /// Whether the person has deleted the account.
    package var isDeleted: Bool { !isBot && username.hasPrefix(Self.deletedName) }

    /// The account without anything that its person has said of themselves.
    package func deleted(number: Int) -> User {
        User(id: id, username: Self.deletedName + String(number), discriminator: discriminator, createdAt: createdAt)
    }
}
