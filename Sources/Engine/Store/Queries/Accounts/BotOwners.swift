import FluxCore

/// Reads who is responsible for a bot.
package struct BotOwners: Sendable {
    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// Nil if the bot has no application or owns itself, and while its owner is locked.
    package func activeOwner(of botID: UserID) async throws(StoreError) -> UserID? {
        try await database.run(Statement(Self.activeOwner, [.id(botID)])).first?.id(0)
    }

    private static let activeOwner = PreparedQuery(
        "botOwners.activeOwner",
        """
        SELECT owner_id FROM applications a
        WHERE id = $1 AND owner_id <> id AND NOT EXISTS (SELECT FROM account_locks l WHERE l.user_id = a.owner_id)
        """, [.int8])
}
