import FluxCore

/// When people last used the server. A trigger records each login and token refresh, and every node records who is connected to it.
public struct LastSeen: Sendable {
    /// How often a node records its connections, in seconds.
    public static let intervalSeconds: Int64 = 15 * 60
    /// A record is renewed at every second interval, so it is up to three intervals old. Somebody is inactive only this much later.
    static let marginSeconds = 4 * intervalSeconds
    /// Longer than any prune looks back.
    private static let keptSeconds: Int64 = 31 * 86_400

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// Records that these users are here.
    public func record(_ userIDs: [UserID], at now: Timestamp) async throws(StoreError) {
        let recent = now.adding(seconds: -2 * Self.intervalSeconds)
        try await database.run(Statement(Queries.record, [.ids(userIDs), .timestamp(now), .timestamp(recent)]))
    }

    /// A page of the members who have neither joined nor been seen since `moment` and have no other roles than these, by growing id.
    public func inactiveMembers(
        of guildID: GuildID, since moment: Timestamp, withOnly roles: [RoleID], after: UserID, limit: Int
    ) async throws(StoreError) -> [UserID] {
        let seenBefore = moment.adding(seconds: -Self.marginSeconds)
        let values: [SQLValue] = [.id(guildID), .id(after), .timestamp(seenBefore), .int(limit), .ids(roles)]
        return try await database.replanned(Statement(Queries.inactive, values)).first?.ids(0) ?? []
    }

    /// Forgets the records that no prune needs, a piece at a time.
    public func purge(at now: Timestamp) async throws(StoreError) {
        try await database.purge(Queries.purge, [.timestamp(now.adding(seconds: -Self.keptSeconds))])
    }

    enum Queries {
        // In one order, so that two nodes cannot deadlock.
        static let record = PreparedQuery(
            "lastSeen.record",
            """
            INSERT INTO last_seen SELECT id, $2 FROM unnest($1) AS id
            WHERE NOT EXISTS (SELECT FROM last_seen WHERE user_id = id AND seen_at > $3) ORDER BY id
            ON CONFLICT (user_id) DO UPDATE SET seen_at = greatest(last_seen.seen_at, $2)
            """, [.int8Array, .timestamptz, .timestamptz], repeatable: true)

        // A member's row may still name a deleted role.
        static let inactive = PreparedQuery(
            "lastSeen.inactive",
            """
            SELECT ARRAY(
                SELECT m.user_id FROM members m WHERE m.guild_id = $1 AND m.user_id > $2 AND m.joined_at < $3
                    AND NOT m.roles && ARRAY(SELECT id FROM roles WHERE guild_id = $1 AND id <> ALL ($5))
                    AND NOT EXISTS (SELECT FROM last_seen WHERE user_id = m.user_id AND seen_at >= $3)
                ORDER BY m.user_id LIMIT $4)
            """, [.int8, .int8, .timestamptz, .int4, .int8Array])

        static let purge = PreparedQuery.purge("last_seen", key: "user_id", where: "seen_at < $1", [.timestamptz])
    }
}
