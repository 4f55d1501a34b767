import FluxCore

/// People's calendar feeds, at most one each. Only the digest of a feed's secret is stored.
package struct CalendarFeeds: Sendable {
    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// Nil if the person has none.
    package func createdAt(of userID: UserID) async throws(StoreError) -> Timestamp? {
        try await database.run(Statement(Queries.createdAt, [.id(userID)])).first?.timestamp(0)
    }

    package func owner(of digest: [UInt8]) async throws(StoreError) -> UserID? {
        try await database.run(Statement(Queries.owner, [.bytes(digest)])).first?.id(0)
    }

    /// Replaces the person's feed.
    package func set(_ digest: [UInt8], of userID: UserID, by login: LoginID?, at now: Timestamp)
        async throws(StoreError)
    {
        _ = try await database.transaction([
            .lockUserRow(userID, requiring: login),
            Statement(Queries.set, [.id(userID), .bytes(digest), .timestamp(now)]),
        ])
    }

    package func remove(of userID: UserID) async throws(StoreError) {
        _ = try await database.run(Statement(Queries.remove, [.id(userID)]))
    }

    enum Queries {
        static let createdAt = PreparedQuery(
            "calendarFeeds.createdAt", "SELECT created_at FROM calendar_feeds WHERE user_id = $1", [.int8])
        static let owner = PreparedQuery(
            "calendarFeeds.owner", "SELECT user_id FROM calendar_feeds WHERE digest = $1", [.bytea])
        static let set = PreparedQuery(
            "calendarFeeds.set",
            """
            INSERT INTO calendar_feeds (user_id, digest, created_at) VALUES ($1, $2, $3)
            ON CONFLICT (user_id) DO UPDATE SET digest = $2, created_at = $3
            """, [.int8, .bytea, .timestamptz], repeatable: true)
        static let remove = PreparedQuery(
            "calendarFeeds.remove", "DELETE FROM calendar_feeds WHERE user_id = $1", [.int8], repeatable: true)
    }
}
