import FluxCore

/// The stored state of one guild's bridge.
package struct Bridges: Sendable {
    package struct Bridge: Sendable {
        package let token: String
        package let error: String?
        package let channels: [BridgedChannel]
    }

    package struct BridgedChannel: Sendable {
        package let id: ChannelID
        /// Discord's messages up to this one are left to imports.
        package let start: MessageID
        package let remoteCursor: MessageID
        package var localSeq: SequenceNumber
        /// The message that was being sent to Discord, and may have arrived.
        package var pending: MessageID?
        package var webhook: (id: WebhookID, token: String)?
        package let status: Status
    }

    /// How one channel is doing.
    package struct Status: Sendable, Equatable {
        /// What interrupts it now.
        package let error: String?
        /// The time of the oldest message or change that has not crossed yet.
        package let waitingSince: Timestamp?
        package let skipped: Skip?

        package init(error: String?, waitingSince: Timestamp?, skipped: Skip?) {
            (self.error, self.waitingSince, self.skipped) = (error, waitingSince, skipped)
        }
    }

    /// The last message or change that did not cross as it was.
    package struct Skip: Sendable, Equatable {
        package let text: String
        package let time: Timestamp

        package init(text: String, time: Timestamp) { (self.text, self.time) = (text, time) }
    }

    private let guild: SQLValue
    private let database: Database
    private let run = Int64.random(in: 1 ... .max)

    package init(of guild: GuildID, in database: Database) {
        self.guild = .id(guild)
        self.database = database
    }

    package func load() async throws(StoreError) -> Bridge? { try await load(after: Statement(Queries.find, [guild])) }

    /// Loads the bridge, and takes it over from every earlier run.
    package func takeOver() async throws(StoreError) -> Bridge? {
        try await load(after: Statement(Queries.takeOver, [guild, .int(run)]))
    }

    private func load(after head: Statement) async throws(StoreError) -> Bridge? {
        let answers = try await database.transaction([head, Statement(Queries.channels, [guild])])
        guard let row = answers[0].first else { return nil }
        let channels = try answers[1].map(Self.columns.read)
        return Bridge(
            token: try row.secretText(0, of: .bridgeToken), error: try row.optionalText(1), channels: channels)
    }

    /// Sets the token and the channels. A new channel begins at its heads, and the others go on.
    package func put(token: String, channels: [(id: ChannelID, remoteHead: MessageID, localHead: SequenceNumber)])
        async throws(StoreError)
    {
        let ids = SQLValue.ids(channels.map(\.id))
        try await database.transaction([
            Statement(Queries.put, [guild, .int(run), .secret(token, in: .bridgeToken)]),
            BridgeRetries.leaveToMoves(in: guild, except: ids),
            Statement(Queries.dropOthers, [guild, ids]),
            Statement(
                Queries.add, [guild, ids, .ids(channels.map(\.remoteHead)), .intArray(channels.map(\.localHead))]),
        ])
    }

    package func delete() async throws(StoreError) {
        try await database.transaction([
            Statement(Queries.lock, [guild]), BridgeRetries.leaveToMoves(in: guild, except: .intArray([])),
            Statement(Queries.delete, [guild]),
        ])
    }

    /// Stores the state of the way to Discord, with the pair of a message that has reached Discord. Throws `.fenced` if another run has taken over.
    package func saveOutgoing(_ channel: BridgedChannel, sent: (local: MessageID, remote: MessageID)? = nil)
        async throws(StoreError)
    {
        let state = Statement(
            Queries.save,
            [
                guild, .int(run), .id(channel.id), .int(channel.localSeq), .id(channel.pending),
                .id(channel.webhook?.id), .secret(channel.webhook?.token, in: .bridgeWebhook),
                .id(sent?.remote), .id(sent?.local),
            ])
        guard try await database.run(state).first != nil else { throw .fenced }
    }

    /// Stores how far Discord has been read. While a message is pending the cursor stays, because that is looked for behind it.
    /// Throws `.fenced` if another run has taken over.
    package func saveIncoming(_ cursor: MessageID, in channel: ChannelID) async throws(StoreError) {
        let statement = Statement(Queries.saveCursor, [guild, .int(run), .id(channel), .id(cursor)])
        guard try await database.run(statement).first != nil else { throw .fenced }
    }

    /// Throws `.fenced` if the channel is no longer bridged.
    package func remoteCursor(of channel: ChannelID) async throws(StoreError) -> MessageID {
        guard let row = try await database.run(Statement(Queries.cursor, [.id(channel)])).first else { throw .fenced }
        return try row.id(0)
    }

    package func save(_ status: Status, of channel: ChannelID) async throws(StoreError) {
        try await database.run(
            Statement(
                Queries.saveStatus,
                [
                    guild, .int(run), .id(channel), .text(status.error), .timestamp(status.waitingSince),
                    .text(status.skipped?.text), .timestamp(status.skipped?.time),
                ]))
    }

    /// The time of the oldest message or change that waits in any bridge.
    package static func waitingSince(in database: Database) async throws(StoreError) -> Timestamp? {
        try await database.run(Statement(Queries.waitingSince)).first?.optionalTimestamp(0)
    }

    /// Says why the whole bridge has stopped. Its channels count as waiting from now on.
    package func reportStop(_ error: String) async throws(StoreError) {
        try await report(error)
        try await database.run(Statement(Queries.wait, [guild, .int(run)]))
    }

    package func report(_ error: String?) async throws(StoreError) {
        try await database.run(Statement(Queries.report, [guild, .int(run), .text(error)]))
    }

    static let columns = Columns<BridgedChannel> { row in
        let (id, token): (WebhookID?, String?) = (row["webhook_id"], row.secret("webhook_token", .bridgeWebhook))
        let (skipped, time): (String?, Timestamp?) = (row["skipped"], row["skipped_at"])
        let status = Status(
            error: row["error"], waitingSince: row["waiting_since"],
            skipped: skipped.flatMap { text in time.map { Skip(text: text, time: $0) } })
        return BridgedChannel(
            id: row["b.channel_id"], start: row["start_id"], remoteCursor: row["remote_cursor"],
            localSeq: row["local_seq"], pending: row["pending_id"], webhook: id.map { ($0, token ?? "") },
            status: status)
    }

    enum Queries {
        private static let isCurrent = "EXISTS (SELECT FROM bridges WHERE guild_id = $1 AND run = $2 FOR SHARE)"

        static let find = PreparedQuery("bridges.find", "SELECT token, error FROM bridges WHERE guild_id = $1", [.int8])

        static let takeOver = PreparedQuery(
            "bridges.takeOver", "UPDATE bridges SET run = $2 WHERE guild_id = $1 RETURNING token, error",
            [.int8, .int8])

        static let channels = PreparedQuery(
            "bridges.channels",
            """
            SELECT \(columns)
            FROM bridged_channels b JOIN channels c ON c.id = b.channel_id AND c.deleted_at IS NULL WHERE b.guild_id = $1 ORDER BY b.channel_id
            """, [.int8])

        static let put = PreparedQuery(
            "bridges.put",
            """
            INSERT INTO bridges (guild_id, revision, token) VALUES ($1, $2, $3)
            ON CONFLICT (guild_id) DO UPDATE SET revision = $2, token = $3, error = NULL
            """, [.int8, .int8, .text])

        static let dropOthers = PreparedQuery(
            "bridges.dropOthers", "DELETE FROM bridged_channels WHERE guild_id = $1 AND channel_id <> ALL ($2)",
            [.int8, .int8Array])

        static let add = PreparedQuery(
            "bridges.add",
            """
            INSERT INTO bridged_channels (guild_id, channel_id, start_id, remote_cursor, local_seq)
            SELECT $1, id, head, head, seq FROM unnest($2, $3, $4) AS new (id, head, seq) ON CONFLICT DO NOTHING
            """, [.int8, .int8Array, .int8Array, .int8Array])

        static let lock = PreparedQuery(
            "bridges.lock", "SELECT 1 FROM bridges WHERE guild_id = $1 FOR UPDATE", [.int8], repeatable: true)

        static let delete = PreparedQuery(
            "bridges.delete", "DELETE FROM bridges WHERE guild_id = $1", [.int8], repeatable: true)

        static let save = PreparedQuery(
            "bridges.save",
            """
            WITH saved AS (
                UPDATE bridged_channels SET local_seq = $4, pending_id = $5, webhook_id = $6, webhook_token = $7
                WHERE channel_id = $3 AND \(isCurrent) RETURNING 1
            ), own AS (
                INSERT INTO imported_ids SELECT $1, 4, $6 FROM saved WHERE $6 IS NOT NULL ON CONFLICT DO NOTHING
            ), sent AS (
                INSERT INTO bridged_messages SELECT $3, $8, $9, true FROM saved WHERE $8 IS NOT NULL ON CONFLICT DO NOTHING
            )
            SELECT * FROM saved
            """, [.int8, .int8, .int8, .int8, .int8, .int8, .text, .int8, .int8], repeatable: true)

        static let saveCursor = PreparedQuery(
            "bridges.saveCursor",
            """
            UPDATE bridged_channels SET remote_cursor = CASE WHEN pending_id IS NULL THEN $4 ELSE remote_cursor END
            WHERE channel_id = $3 AND \(isCurrent) RETURNING 1
            """, [.int8, .int8, .int8, .int8], repeatable: true)

        static let cursor = PreparedQuery(
            "bridges.cursor", "SELECT remote_cursor FROM bridged_channels WHERE channel_id = $1", [.int8])

        static let saveStatus = PreparedQuery(
            "bridges.saveStatus",
            """
            UPDATE bridged_channels SET error = $4, waiting_since = $5, skipped = $6, skipped_at = $7
            WHERE channel_id = $3 AND \(isCurrent)
            """, [.int8, .int8, .int8, .text, .timestamptz, .text, .timestamptz], repeatable: true)

        static let wait = PreparedQuery(
            "bridges.wait",
            "UPDATE bridged_channels SET waiting_since = now() WHERE guild_id = $1 AND waiting_since IS NULL AND \(isCurrent)",
            [.int8, .int8], repeatable: true)

        static let waitingSince = PreparedQuery(
            "bridges.waitingSince",
            """
            SELECT min(waiting_since) FROM bridged_channels
            WHERE (SELECT deleted_at IS NULL FROM channels WHERE id = channel_id)
            """)

        static let report = PreparedQuery(
            "bridges.report", "UPDATE bridges SET error = $3 WHERE guild_id = $1 AND run = $2", [.int8, .int8, .text],
            repeatable: true)
    }
}
