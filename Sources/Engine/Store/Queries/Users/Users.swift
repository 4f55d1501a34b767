import FluxCore

/// Reads of accounts.
public struct Users: Sendable {
    /// The most accounts that one call returns.
    public static let batchLimit = 1_000

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// One account.
    public func find(_ id: UserID) async throws(StoreError) -> User? {
        try await batch([id])[id]
    }

    /// Accounts by their ids; those that do not exist are missing in the answer. Asked for in pieces of `batchLimit`.
    public func batch(_ ids: [UserID]) async throws(StoreError) -> [UserID: User] {
        var users: [UserID: User] = [:]
        users.reserveCapacity(ids.count)
        var start = 0
        while start < ids.count {
            let piece = ids[start..<min(start + Self.batchLimit, ids.count)]
            for user in try await database.run(Statement(Queries.batch, [.ids(piece)])).map(User.columns.read) {
                users[user.id] = user
            }
            start += Self.batchLimit
        }
        return users
    }

    /// The person of that name, in any case; never a bot.
    public func person(named username: String) async throws(StoreError) -> User? {
        guard let row = try await database.run(Statement(Queries.named, [.text(username.lowercased())])).first
        else { return nil }
        return try User.columns.read(row)
    }

    enum Queries {
        static let batch = PreparedQuery(
            "users.batch", "SELECT \(User.columns) FROM users u WHERE u.id = ANY (\(PreparedQuery.unsized("$1")))",
            [.int8Array])

        static let named = PreparedQuery(
            "users.named",
            "SELECT \(User.columns) FROM users u WHERE u.username = $1 AND NOT u.is_bot LIMIT 1", [.text])
    }
}

extension User {
    static let columns = Columns<User> { row in
        var user = User(
            id: row["u.id"], username: row["u.username"], discriminator: row["u.discriminator"],
            globalName: row["u.global_name"], avatar: row["u.avatar"], banner: row["u.banner"],
            accentColor: row["u.accent_color"], bio: row["u.bio"], pronouns: row["u.pronouns"], isBot: row["u.is_bot"],
            publicFlags: row["u.public_flags"], email: row["u.email"], locale: row["u.locale"],
            createdAt: row["u.created_at"])
        user.hasSecondFactor = row["u.mfa_enabled"]
        return user
    }
}
