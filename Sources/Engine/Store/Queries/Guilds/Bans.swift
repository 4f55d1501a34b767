import FluxCore

/// A ban with the account it keeps out.
public struct BannedUser: Sendable, Equatable {
    public var ban: Ban
    public var user: User
}

extension DueTable {
    package static let bans = DueTable("bans", keys: ["guild_id", "user_id"])
}

/// Reads of bans. The guild's owner asks here too: bans are not part of what it holds, they may be many.
public struct Bans: Sendable {
    /// The most bans that one call returns.
    public static let pageLimit = 1_000

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// A page of a guild's bans by growing user id: those above `after`, or the last ones below `before`.
    public func list(
        guildID: GuildID, before: UserID? = nil, after: UserID? = nil, limit: Int = pageLimit
    ) async throws(StoreError) -> [BannedUser] {
        let limit = max(0, min(limit, Self.pageLimit))
        let isBackward = before != nil && after == nil
        let rows = try await database.run(
            Statement(
                isBackward ? Queries.backward : Queries.forward,
                [.id(guildID), .id(after ?? Snowflake(0)), .id(before ?? .maximum), .int(limit)]))
        let bans = try rows.map(Self.columns.read)
        return isBackward ? bans.reversed() : bans
    }

    /// The bans with a text in a name or the reason, or as the user's id; the newest first.
    package func search(_ text: String, in guildID: GuildID, offset: Int, limit: Int) async throws(StoreError)
        -> [BannedUser]
    {
        let values: [SQLValue] = [.id(guildID), .text(text), .int(offset), .int(limit), .id(UserID(text))]
        return try await database.replanned(Statement(Queries.search, values)).map(Self.columns.read)
    }

    /// Nil if the user is banned for good, or not at all.
    package func expiry(of userID: UserID, in guildID: GuildID) async throws(StoreError) -> Timestamp? {
        try await database.run(Statement(Queries.expiry, [.id(guildID), .id(userID)])).first?.optionalTimestamp(0)
    }

    static let columns = Columns<BannedUser> { row in
        let ban = Ban(
            guildID: row["b.guild_id"], userID: row["b.user_id"], reason: row["b.reason"],
            createdAt: row["b.created_at"], expiresAt: row["b.expires_at"])
        return BannedUser(ban: ban, user: row.read(User.columns))
    }

    enum Queries {
        static let expiry = PreparedQuery(
            "bans.expiry", "SELECT expires_at FROM bans WHERE guild_id = $1 AND user_id = $2", [.int8, .int8])

        static let search = PreparedQuery(
            "bans.search",
            """
            SELECT \(columns) FROM (
                SELECT * FROM bans WHERE guild_id = $1 AND ($2 = '' OR user_id = $5 OR \(Folded.column("folded_reason", contains: "$2"))
                    OR user_id IN (
                        SELECT id FROM bans JOIN users ON id = user_id
                        WHERE guild_id = $1 AND \(Folded.indexedColumn("folded_names", contains: "$2"))))
                ORDER BY created_at DESC, user_id DESC OFFSET $3 LIMIT $4) b
            CROSS JOIN LATERAL (SELECT * FROM users WHERE id = b.user_id OFFSET 0) u
            ORDER BY b.created_at DESC, b.user_id DESC
            """, [.int8, .text, .int4, .int4, .int8])

        static let forward = PreparedQuery(
            "bans.forward",
            """
            SELECT \(columns) FROM bans b JOIN users u ON u.id = b.user_id
            WHERE b.guild_id = $1 AND b.user_id > $2 AND b.user_id < $3 ORDER BY b.user_id LIMIT $4
            """, [.int8, .int8, .int8, .int4])

        static let backward = PreparedQuery(
            "bans.backward",
            """
            SELECT \(columns) FROM bans b JOIN users u ON u.id = b.user_id
            WHERE b.guild_id = $1 AND b.user_id > $2 AND b.user_id < $3 ORDER BY b.user_id DESC LIMIT $4
            """, [.int8, .int8, .int8, .int4])
    }
}
