import FluxCore

/// Work that any node does now and then and that nobody waits for. Each call does a bounded piece and says how much; a
/// full piece means that there is more. Two nodes at once do no harm.
public struct Maintenance: Sendable {
    /// Rows that one call removes.
    public static let pieceSize = 5_000
    /// How long a channel's log is kept: 7 days, in seconds.
    public static let logSeconds: Int64 = 7 * 86_400
    /// How long the row of a login is kept after it has ended: as long as its access tokens live, with room.
    public static let endedLoginSeconds: Int64 = 86_400
    /// How long it is remembered which commands were performed: far longer than an edge repeats one, in seconds.
    public static let performedCommandSeconds: Int64 = 600

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// Makes the partitions that messages of the next weeks will need. Makes none while a backup holds the tables.
    @discardableResult
    public func extendPartitions(at now: Timestamp) async throws(StoreError) -> Int {
        do throws(StoreError) {
            return try await count(Queries.extend, [.id(.lowest(atMilliseconds: now.milliseconds))])
        } catch {
            guard error.isLockConflict else { throw error }
            return 0
        }
    }

    /// Replaces one or two empty partitions that ended before `moment` by a new one, which frees their space. Returns how many; 0 also
    /// while a backup runs.
    public func mergeEmptyPartitions(before moment: Timestamp) async throws(StoreError) -> Int {
        try await count(Queries.merge, [.id(.lowest(atMilliseconds: moment.milliseconds))])
    }

    /// Removes log entries that were committed before `moment`.
    public func purgeLog(before moment: Timestamp) async throws(StoreError) -> Int {
        try await count(Queries.purgeLog, [.timestamp(moment), .int(Self.pieceSize)])
    }

    /// Removes tombstones of messages that were deleted before `moment`.
    public func purgeTombstones(before moment: Timestamp) async throws(StoreError) -> Int {
        try await count(Queries.purgeTombstones, [.timestamp(moment), .int(Self.pieceSize)])
    }

    /// Removes refresh tokens that are out of date.
    public func purgeTokens(at now: Timestamp) async throws(StoreError) -> Int {
        try await count(Queries.purgeTokens, [.timestamp(now), .int(Self.pieceSize)])
    }

    /// Removes logins that ended before `moment`.
    public func purgeLogins(endedBefore moment: Timestamp) async throws(StoreError) -> Int {
        try await count(Queries.purgeLogins, [.timestamp(moment), .int(Self.pieceSize)])
    }

    /// Forgets which commands were performed before `moment`.
    public func purgePerformedCommands(before moment: Timestamp) async throws(StoreError) -> Int {
        try await count(Queries.purgePerformedCommands, [.timestamp(moment), .int(Self.pieceSize)])
    }

    /// Forgets time-outs of absent people that are over.
    public func purgeTimeOuts(at now: Timestamp) async throws(StoreError) -> Int {
        try await count(Queries.purgeTimeOuts, [.timestamp(now), .int(Self.pieceSize)])
    }

    /// Removes a piece of what deleted guilds and channels have left behind; 0 when nothing is left.
    public func purgeDeleted() async throws(StoreError) -> Int {
        var removed = try await Threads(database).deleteOrphans()
        guard removed == 0 else { return removed }
        for rows in [DeletedRows.ofChannels, .ofGuilds] { removed += try await rows.purge(in: database) }
        return removed
    }

    /// Removes what was written for a channel or guild after its purge, or what an older build's purge has left. It pauses between pieces.
    public func sweepOrphans() async throws {
        for rows in [DeletedRows.ofChannels, .ofGuilds] { try await rows.sweep(in: database) }
        try await OrphanedEntries(database).sweep()
    }

    /// Those of the guilds that have been deleted.
    package func deleted(among guilds: [GuildID]) async throws(StoreError) -> [GuildID] {
        guilds.isEmpty
            ? [] : try await database.run(Statement(Queries.deletedGuilds, [.ids(guilds)])).first?.ids(0) ?? []
    }

    private func count(_ query: PreparedQuery, _ parameters: [SQLValue]) async throws(StoreError) -> Int {
        try await database.run(Statement(query, parameters)).first?.integer(0) ?? 0
    }

    enum Queries {
        static let extend = PreparedQuery(
            "maintenance.extendPartitions", "SELECT extend_message_partitions($1)", [.int8], repeatable: true)

        static let merge = PreparedQuery("maintenance.mergePartitions", "SELECT merge_empty_partitions($1)", [.int8])

        // The statement that purges rows also notes them in channel_floors, so that no number is ever reused.
        static let raiseFloors = """
            INSERT INTO channel_floors AS f (channel_id, seq, epoch, last_message_id)
                SELECT channel_id, max(seq), max(epoch), max(id) FROM gone GROUP BY channel_id ORDER BY channel_id
                ON CONFLICT (channel_id) DO UPDATE SET seq = greatest(f.seq, excluded.seq),
                    epoch = greatest(f.epoch, excluded.epoch),
                    last_message_id = greatest(f.last_message_id, excluded.last_message_id)
            """

        static let purgeLog = PreparedQuery(
            "maintenance.purgeLog",
            """
            WITH gone AS (
                DELETE FROM channel_log WHERE (channel_id, seq) IN (
                    SELECT channel_id, seq FROM channel_log WHERE created_at < $1 ORDER BY created_at LIMIT $2
                    FOR UPDATE SKIP LOCKED)
                RETURNING channel_id, seq, epoch, 0::bigint AS id
            ), noted AS (\(raiseFloors))
            SELECT count(*) FROM gone
            """, [.timestamptz, .int4])

        static let purgeTombstones = PreparedQuery(
            "maintenance.purgeTombstones",
            """
            WITH gone AS (
                DELETE FROM messages WHERE (channel_id, id) IN (
                    SELECT channel_id, id FROM messages WHERE deleted_at < $1 AND deleted_at IS NOT NULL
                    ORDER BY deleted_at LIMIT $2 FOR UPDATE SKIP LOCKED)
                RETURNING channel_id, seq, epoch, id
            ), noted AS (\(raiseFloors))
            SELECT count(*) FROM gone
            """, [.timestamptz, .int4])

        static let purgeTokens = PreparedQuery(
            "maintenance.purgeTokens",
            """
            WITH gone AS (
                DELETE FROM refresh_tokens WHERE hash IN (
                    SELECT hash FROM refresh_tokens WHERE expires_at < $1 ORDER BY expires_at LIMIT $2
                    FOR UPDATE SKIP LOCKED)
                RETURNING 1
            )
            SELECT count(*) FROM gone
            """, [.timestamptz, .int4])

        static let purgeLogins = PreparedQuery(
            "maintenance.purgeLogins",
            """
            WITH gone AS (
                DELETE FROM logins WHERE id IN (
                    SELECT id FROM logins WHERE ended_at < $1 AND ended_at IS NOT NULL ORDER BY ended_at LIMIT $2
                    FOR UPDATE SKIP LOCKED)
                RETURNING 1
            )
            SELECT count(*) FROM gone
            """, [.timestamptz, .int4])

        static let purgePerformedCommands = PreparedQuery(
            "maintenance.purgePerformedCommands",
            """
            WITH gone AS (
                DELETE FROM performed_commands WHERE (target_key, idempotency_key) IN (
                    SELECT target_key, idempotency_key FROM performed_commands WHERE performed_at < $1
                    ORDER BY performed_at LIMIT $2 FOR UPDATE SKIP LOCKED)
                RETURNING 1
            )
            SELECT count(*) FROM gone
            """, [.timestamptz, .int4])

        static let purgeTimeOuts = PreparedQuery(
            "maintenance.purgeTimeOuts",
            """
            WITH gone AS (
                DELETE FROM time_outs WHERE (guild_id, user_id) IN (
                    SELECT guild_id, user_id FROM time_outs WHERE ends_at < $1 ORDER BY ends_at LIMIT $2
                    FOR UPDATE SKIP LOCKED)
                RETURNING 1
            )
            SELECT count(*) FROM gone
            """, [.timestamptz, .int4])

        static let deletedGuilds = PreparedQuery(
            "maintenance.deletedGuilds",
            "SELECT ARRAY(SELECT unnest($1) EXCEPT SELECT id FROM guilds WHERE id = ANY ($1) AND deleted_at IS NULL)",
            [.int8Array])
    }
}
