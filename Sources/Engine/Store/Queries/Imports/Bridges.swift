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
        package var remoteCursor: MessageID
        package var localSeq: SequenceNumber
        /// The message that was being sent to Discord, and may have arrived.
        package var pending: MessageID?
        package var webhook: (id: WebhookID, token: String)?
        package var error: String?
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
            Statement(Queries.dropOthers, [guild, ids]),
            Statement(
                Queries.add, [guild, ids, .ids(channels.map(\.remoteHead)), .intArray(channels.map(\.localHead))]),
        ])
    }

    package func delete() async throws(StoreError) { try await database.run(Statement(Queries.delete, [guild])) }

    /// Stores a channel's state, with the pair of a message that has reached Discord. Throws `.fenced` if another run has taken over.
    package func save(_ channel: BridgedChannel, sent: (local: MessageID, remote: MessageID)? = nil)
        async throws(StoreError)
    {
        let state = Statement(
            Queries.save,
            [
                guild, .int(run), .id(channel.id), .id(channel.remoteCursor), .int(channel.localSeq),
                .id(channel.pending),
                .id(channel.webhook?.id), .secret(channel.webhook?.token, in: .bridgeWebhook), .text(channel.error),
                .id(sent?.remote),
                .id(sent?.local),
            ])
        guard try await database.run(state).first != nil else { throw .fenced }
    }

    package func report(_ error: String?) async throws(StoreError) {
        try await database.run(Statement(Queries.report, [guild, .int(run), .text(error)]))
    }

    static let columns = Columns<BridgedChannel> { row in
        let (id, token): (WebhookID?, String?) = (row["webhook_id"], row.secret("webhook_token", .bridgeWebhook))
        return BridgedChannel(
            id: row["b.channel_id"], start: row["start_id"], remoteCursor: row["remote_cursor"],
            localSeq: row["local_seq"], pending: row["pending_id"], webhook: id.map { ($0, token ?? "") },
            error: row["error"])
    }

    enum Queries {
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

        static let delete = PreparedQuery(
            "bridges.delete", "DELETE FROM bridges WHERE guild_id = $1", [.int8], repeatable: true)

        static let save = PreparedQuery(
            "bridges.save",
            """
            WITH saved AS (
                UPDATE bridged_channels SET remote_cursor = $4, local_seq = $5, pending_id = $6, webhook_id = $7,
                    webhook_token = $8, error = $9
                WHERE channel_id = $3 AND EXISTS (SELECT FROM bridges WHERE guild_id = $1 AND run = $2 FOR SHARE) RETURNING 1
            ), own AS (
                INSERT INTO imported_ids SELECT $1, 4, $7 FROM saved WHERE $7 IS NOT NULL ON CONFLICT DO NOTHING
            ), sent AS (
                INSERT INTO bridged_messages SELECT $3, $10, $11, true FROM saved WHERE $10 IS NOT NULL ON CONFLICT DO NOTHING
            )
            SELECT * FROM saved
            """, [.int8, .int8, .int8, .int8, .int8, .int8, .int8, .text, .text, .int8, .int8], repeatable: true)

        static let report = PreparedQuery(
            "bridges.report", "UPDATE bridges SET error = $3 WHERE guild_id = $1 AND run = $2", [.int8, .int8, .text],
            repeatable: true)
    }
}
