import FluxCore

/// The bot that sends the server's own direct messages. It has no application and no token, so nobody can act as it.
package struct SystemAccount: Sendable {
    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// Nil before its first message.
    package func find() async throws(StoreError) -> UserID? {
        try await database.run(Statement(Queries.find)).first?.id(0)
    }

    /// Makes the account with this id, unless there is one.
    package func findOrCreate(proposing id: UserID) async throws(StoreError) -> UserID {
        if let known = try await find() { return known }
        let user = User(id: id, username: "Flux", isBot: true, publicFlags: User.systemFlag)
        return try await database.transaction { transaction throws(StoreError) in
            let stored = try transaction.run(Statement(Queries.create, [.id(id)])).first?.id(0) ?? id
            if stored == id { try transaction.run(.insertUser(user)) }
            return stored
        }
    }

    /// Its messages among the last hundred of a conversation, newest first.
    package func recentMessages(in channel: ChannelID) async throws(StoreError) -> [(content: String, nonce: JSON?)] {
        try await database.run(Statement(Queries.recentMessages, [.id(channel)])).map { row throws(StoreError) in
            (try row.text(0), try row.optionalText(1).flatMap { try? JSON.parse(Array($0.utf8)) })
        }
    }

    enum Queries {
        static let find = PreparedQuery("systemAccount.find", "SELECT id FROM system_account")
        static let create = PreparedQuery(
            "systemAccount.create",
            "INSERT INTO system_account (id) VALUES ($1) ON CONFLICT (is_only) DO UPDATE SET is_only = true RETURNING id",
            [.int8])
        static let recentMessages = PreparedQuery(
            "systemAccount.recentMessages",
            """
            SELECT content, nonce FROM (SELECT id, author_id, content, nonce FROM messages WHERE channel_id = $1 AND \(MessageSpans.bound(in: "$1"))
                ORDER BY id DESC LIMIT 100) newest
            WHERE author_id = (SELECT id FROM system_account) ORDER BY id DESC
            """, [.int8])
    }
}
