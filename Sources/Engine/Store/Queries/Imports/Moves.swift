import FluxCore

/// The moves by bot token that the nodes run.
package struct Moves: Sendable {
    package enum State: String, Sendable {
        case running, done, failed
        /// Its node is still to remove what it has written.
        case cancelled
    }

    package struct Move: Sendable {
        package let guild: GuildID
        package let user: UserID
        package let state: State
        package let name: String
        /// Nil unless it is running.
        package let token: String?
        package let readsReactors: Bool
        /// Nil for the whole guild.
        package let channels: [ChannelID]?
        package let progress: JSON
        /// It is done, and its check is to run again.
        package let isChecking: Bool
    }

    /// A move or a bridge that needs a node.
    package struct Work: Sendable, Hashable {
        package let guild: GuildID
        package let isBridge: Bool
        /// Another one means that the work begins again.
        package let revision: Int64
    }

    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// Empty unless `node` owns slot 0, whose owner does all of it.
    package func work(for node: UInt16) async throws(StoreError) -> Set<Work> {
        Set(
            try await database.run(Statement(Queries.work, [.int(node)])).map { row throws(StoreError) in
                Work(guild: try row.id(0), isBridge: try row.bool(1), revision: try row.int(2))
            })
    }

    package func find(_ guild: GuildID) async throws(StoreError) -> Move? { try await read(Queries.find, guild).first }

    package func list(of user: UserID) async throws(StoreError) -> [Move] { try await read(Queries.list, user) }

    private func read(_ query: PreparedQuery, _ id: Snowflake) async throws(StoreError) -> [Move] {
        try await database.run(Statement(query, [.id(id)])).map(Self.columns.read)
    }

    /// Starts a move, or starts the person's own again. Returns false while somebody else's runs.
    /// - Parameter problems: those of the finished move that this one replaces, and will not meet again.
    package func start(
        _ guild: GuildID, named name: String, by user: UserID, token: String, readsReactors: Bool,
        channels: [ChannelID]?, keeping problems: [JSON] = []
    ) async throws(StoreError) -> Bool {
        let progress: JSON = ["problems": .array(problems)]
        let values: [SQLValue] = [
            .id(guild), .id(user), .int(Int64.random(in: 1 ... .max)), .bool(readsReactors), .text(name),
            .secret(token, in: .moveToken),
            channels.map { .ids($0) } ?? .null, .json(progress.encoded()),
        ]
        return try await database.run(Statement(Queries.start, values)).affectedCount > 0
    }

    /// Asks for the check of a guild that has a manifest. Returns false without one, and while a move of it is unfinished.
    package func startCheck(of guild: GuildID, named name: String, by user: UserID) async throws(StoreError) -> Bool {
        let values: [SQLValue] = [.id(guild), .id(user), .int(Int64.random(in: 1 ... .max)), .text(name)]
        return try await database.run(Statement(Queries.startCheck, values)).affectedCount > 0
    }

    /// Does nothing if the move has been dismissed or started again.
    package func finishCheck(_ progress: JSON, of work: Work) async throws(StoreError) {
        try await database.run(
            Statement(Queries.finishCheck, [.id(work.guild), .int(work.revision), .json(progress.encoded())]))
    }

    /// Forgets the token at once. Returns false if the person has no such move.
    package func cancel(_ guild: GuildID, of user: UserID) async throws(StoreError) -> Bool {
        try await database.run(Statement(Queries.cancel, [.id(guild), .id(user)])).affectedCount > 0
    }

    /// Does nothing, and returns false, if the move has been cancelled or started again.
    package func report(_ progress: JSON, as state: State, of work: Work) async throws(StoreError) -> Bool {
        try await database.run(
            Statement(
                Queries.report,
                [.id(work.guild), .int(work.revision), .text(state.rawValue), .json(progress.encoded())])
        ).affectedCount > 0
    }

    package func delete(_ work: Work) async throws(StoreError) {
        try await database.run(Statement(Queries.delete, [.id(work.guild), .int(work.revision)]))
    }

    static let columns = Columns<Move> { row in
        Move(
            guild: row["guild_id"], user: row["user_id"], state: row["state"], name: row["name"],
            token: row.secret("token", .moveToken), readsReactors: row["reads_reactors"], channels: row["channels"],
            progress: row["progress"], isChecking: row["(is_checking AND state = 'done')"])
    }

    enum Queries {
        static let work = PreparedQuery(
            "moves.work",
            """
            SELECT * FROM (SELECT guild_id, false, revision FROM moves WHERE state IN ('running', 'cancelled') OR is_checking
                UNION ALL SELECT guild_id, true, revision FROM bridges b
                WHERE (SELECT deleted_at IS NULL FROM guilds WHERE id = b.guild_id)) work
            WHERE EXISTS (SELECT FROM leases WHERE slot = 0 AND node = $1)
            """, [.int2])

        private static let select = "SELECT \(columns) FROM moves"
        static let find = PreparedQuery("moves.find", "\(select) WHERE guild_id = $1", [.int8])
        /// Problems and differences name private channels, so a former owner no longer gets them.
        static let list = PreparedQuery(
            "moves.list",
            """
            \(select) WHERE user_id = $1 AND state <> 'cancelled'
                AND NOT EXISTS (SELECT FROM guilds g WHERE g.id = moves.guild_id AND g.owner_id <> $1)
            ORDER BY guild_id LIMIT 200
            """, [.int8])

        static let start = PreparedQuery(
            "moves.start",
            """
            INSERT INTO moves AS m VALUES ($1, $2, $3, $4, 'running', $5, $6, $7, '{}')
            ON CONFLICT (guild_id) DO UPDATE SET user_id = $2, revision = $3, state = 'running', name = $5, token = $6, is_checking = false,
                reads_reactors = $4 OR m.state = 'running' AND m.reads_reactors,
                channels = CASE WHEN m.state <> 'running' OR m.channels IS NOT NULL THEN $7 END,
                progress = CASE WHEN m.state IN ('running', 'failed') THEN m.progress ELSE $8 END
            WHERE m.state <> 'running' OR m.user_id = $2
            """, [.int8, .int8, .int8, .bool, .text, .text, .int8Array, .json])

        static let startCheck = PreparedQuery(
            "moves.startCheck",
            """
            INSERT INTO moves AS m SELECT $1, $2, $3, false, 'done', $4, NULL, NULL, '{"step": "finishing", "share": 1}', true
            WHERE EXISTS (SELECT FROM moved_channels WHERE guild_id = $1) AND NOT (SELECT is_adding FROM imports WHERE guild_id = $1)
            ON CONFLICT (guild_id) DO UPDATE SET user_id = $2, revision = $3, state = 'done', channels = NULL, is_checking = true,
                progress = CASE m.state WHEN 'done' THEN m.progress ELSE excluded.progress END
            WHERE m.state IN ('done', 'cancelled')
            """, [.int8, .int8, .int8, .text])

        static let finishCheck = PreparedQuery(
            "moves.finishCheck",
            "UPDATE moves SET is_checking = false, progress = $3 WHERE guild_id = $1 AND revision = $2 AND state = 'done'",
            [.int8, .int8, .json], repeatable: true)

        static let cancel = PreparedQuery(
            "moves.cancel",
            "UPDATE moves SET state = 'cancelled', token = NULL, revision = ~revision WHERE guild_id = $1 AND user_id = $2 AND state <> 'cancelled'",
            [.int8, .int8])

        static let report = PreparedQuery(
            "moves.report",
            """
            UPDATE moves SET state = $3, progress = $4, token = CASE $3 WHEN 'running' THEN token END
            WHERE guild_id = $1 AND revision = $2 AND state = 'running'
            """, [.int8, .int8, .text, .json], repeatable: true)

        static let delete = PreparedQuery(
            "moves.delete", "DELETE FROM moves WHERE guild_id = $1 AND revision = $2", [.int8, .int8], repeatable: true)
    }
}

extension Moves.State: ColumnValue { static let sample = done }
