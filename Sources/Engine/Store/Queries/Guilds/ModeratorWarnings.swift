import FluxCore

/// Counts each moderator's deletions and bans in the transactions that make them, and queues a warning to the owner when they are many.
package struct ModeratorWarnings: Sendable {
    /// So many points within `windowSeconds` cause a warning.
    package static let threshold = 10
    package static let windowSeconds: Int64 = 600
    /// The least time between two warnings about one moderator.
    package static let pauseSeconds: Int64 = 3_600
    /// So many deleted messages of other people make a point.
    static let messagesPerPoint = 50

    /// An audit entry that counts.
    package struct Action: Sendable, Equatable {
        package let entryID: Snowflake
        package let points: Int
        /// A deleted channel or webhook that does not count if the log shows that the same account created it.
        package let unlessCreated: Snowflake?

        package init(entryID: Snowflake, points: Int, unlessCreated: Snowflake? = nil) {
            (self.entryID, self.points, self.unlessCreated) = (entryID, points, unlessCreated)
        }
    }

    /// A warning that waits to be sent.
    package struct Warning: Sendable {
        /// The entry with which the moderator reached the threshold.
        package let id: Snowflake
        package let ownerID: UserID
        package let guildName: String
    }

    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// Nil if it has been sent, if the guild is deleted, or if a bot or the moderator owns it.
    package func waiting(about userID: UserID, in guildID: GuildID) async throws(StoreError) -> Warning? {
        guard let row = try await database.run(Statement(Queries.waiting, [.id(guildID), .id(userID)])).first else {
            return nil
        }
        return Warning(id: try row.id(0), ownerID: try row.id(1), guildName: try row.text(2))
    }

    /// Forgets a piece of the moderators who have done nothing since a moment, and returns how many.
    package func purge(before moment: Timestamp) async throws(StoreError) -> Int {
        let oldest = Snowflake.lowest(atMilliseconds: moment.milliseconds)
        return try await database.run(Statement(Queries.purge, [.id(oldest)])).affectedCount
    }

    enum Queries {
        /// The difference between ids that are so far apart.
        private static func span(_ seconds: Int64) -> Int64 { (seconds * 1_000) << 22 }

        // An id is minted just before the entry of its creation, so the search for that reads few rows.
        static let count = PreparedQuery(
            "moderatorWarnings.count",
            """
            INSERT INTO moderator_warnings AS w (guild_id, user_id, points)
            SELECT $1, $2, (array_agg(entry_id ORDER BY entry_id DESC))[:\(threshold)]
            FROM unnest($3, $4, $5) AS action (entry_id, points, own_id), generate_series(1, action.points)
            WHERE own_id = 0 OR NOT EXISTS (
                SELECT FROM audit_entries e WHERE e.guild_id = $1 AND e.id BETWEEN own_id AND own_id + \(span(10))
                    AND e.action IN (\(AuditEntry.Action.channelCreate.rawValue), \(AuditEntry.Action.webhookCreate.rawValue))
                    AND e.user_id = $2 AND e.body ->> 'target_id' = own_id::text)
            HAVING count(*) > 0
            ON CONFLICT (guild_id, user_id) DO UPDATE SET points = (excluded.points || w.points)[:\(threshold)],
                warning_id = CASE WHEN w.due IS NOT NULL OR excluded.points[1] - w.warning_id < \(span(pauseSeconds)) THEN w.warning_id END
            """, [.int8, .int8, .int8Array, .int8Array, .int8Array])

        // Without a new point the last warning stays, or the old points would cause it again.
        static let countMessages = PreparedQuery(
            "moderatorWarnings.countMessages",
            """
            INSERT INTO moderator_warnings AS w (guild_id, user_id, points, messages)
            SELECT $1, $2, array_fill($3, ARRAY[$4 / \(messagesPerPoint)]), $4 % \(messagesPerPoint)
            FROM guilds WHERE id = $1 AND owner_id <> $2
            ON CONFLICT (guild_id, user_id) DO UPDATE SET messages = (w.messages + $4) % \(messagesPerPoint),
                points = (array_fill($3, ARRAY[(w.messages + $4) / \(messagesPerPoint)]) || w.points)[:\(threshold)],
                warning_id = CASE WHEN w.due IS NOT NULL OR w.messages + $4 < \(messagesPerPoint)
                    OR $3 - w.warning_id < \(span(pauseSeconds)) THEN w.warning_id END
            """, [.int8, .int8, .int8, .int4])

        static let queue = PreparedQuery(
            "moderatorWarnings.queue",
            """
            UPDATE moderator_warnings SET warning_id = points[1], due = now()
            WHERE guild_id = $1 AND user_id = $2 AND warning_id IS NULL AND points[1] - points[\(threshold)] <= \(span(windowSeconds))
            """, [.int8, .int8])

        static let waiting = PreparedQuery(
            "moderatorWarnings.waiting",
            """
            SELECT w.warning_id, g.owner_id, g.name FROM moderator_warnings w JOIN guilds g ON g.id = w.guild_id
            WHERE w.guild_id = $1 AND w.user_id = $2 AND w.due IS NOT NULL AND g.deleted_at IS NULL AND g.owner_id <> $2
                AND (SELECT NOT is_bot FROM users WHERE id = g.owner_id)
            """, [.int8, .int8])

        static let purge = PreparedQuery.purge(
            "moderator_warnings", key: "guild_id, user_id", where: "due IS NULL AND coalesce(points[1], 0) < $1",
            [.int8])
    }
}

extension DueTable {
    /// Its keys are the guild and the moderator.
    package static let moderatorWarnings = DueTable("moderator_warnings", keys: ["guild_id", "user_id"])
}

extension Statement {
    /// Counts the messages of a moderator's deletion, and queues the warning if they reach the threshold.
    static func countDeletedMessages(_ count: Int, of entry: AuditEntry) -> [Statement] {
        guard let userID = entry.userID else { return [] }
        let keys: [SQLValue] = [.id(entry.guildID), .id(userID)]
        return [
            Statement(ModeratorWarnings.Queries.countMessages, keys + [.id(entry.id), .int(count)]),
            Statement(ModeratorWarnings.Queries.queue, keys),
        ]
    }

    /// Counts one moderator's actions, and queues the warning if they reach the threshold.
    package static func countActions(_ actions: [ModeratorWarnings.Action], by userID: UserID, in guildID: GuildID)
        -> [Statement]
    {
        let keys: [SQLValue] = [.id(guildID), .id(userID)]
        let lists: [SQLValue] = [
            .ids(actions.map(\.entryID)), .intArray(actions.map { Int64($0.points) }),
            .ids(actions.map { $0.unlessCreated ?? Snowflake(0) }),
        ]
        return [
            Statement(ModeratorWarnings.Queries.count, keys + lists), Statement(ModeratorWarnings.Queries.queue, keys),
        ]
    }
}
