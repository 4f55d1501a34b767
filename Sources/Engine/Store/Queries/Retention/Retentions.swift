import FluxCore

/// The stored retention policies, each with the progress of its pass over the messages.
package struct Retentions: Sendable {
    /// A policy that a node is working on.
    package struct Pass: Sendable {
        package let messages: ExpiredMessages
        /// The last message that was reached.
        package var cursor: OldMessages.Place?
        fileprivate let key: [SQLValue]
    }

    package static let due = DueTable("retentions", keys: ["guild_id", "channel_id"])

    private let database: Database

    package init(_ database: Database) { self.database = database }

    /// The policy of a channel or thread; with nil, that of the guild.
    package func inForce(in channel: ChannelID?, of guild: GuildID) async throws(StoreError) -> Retention? {
        try await database.run(Statement(Queries.inForce, [.id(guild), .id(channel)])).first.map(Self.columns.read)
    }

    /// The policy that a channel, or a thread's channel, has instead of the guild's.
    package func own(of channel: ChannelID, in guild: GuildID) async throws(StoreError) -> Retention? {
        try await database.run(Statement(Queries.own, [.id(guild), .id(channel)])).first.map(Self.columns.read)
    }

    /// Nil if the policy has been removed.
    package func pass(_ item: DueTable.Item) async throws(StoreError) -> Pass? {
        let key = item.keys.map { SQLValue.id($0) }
        guard let row = try await database.run(Statement(Queries.pass, key)).first else { return nil }
        return Pass(
            messages: ExpiredMessages(
                try Self.columns.read(row), in: item.keys[1], of: item.keys[0], at: database.purgeCutoff, database),
            cursor: (try row.id("after_channel"), try row.id("after_message")),
            key: key + [.timestamp(try row.timestamp("changed_at"))])
    }

    /// Stores the cursor and the time of the next step, unless the policy has changed meanwhile. Nil asks for no step.
    package func save(_ pass: Pass, dueIn seconds: Int?) async throws(StoreError) {
        try await database.run(
            Statement(Queries.save, pass.key + [.id(pass.cursor?.channel), .id(pass.cursor?.message), .int(seconds)]))
    }

    /// Sets or removes the policy of a channel, or with nil that of the guild. The pass that covers it starts over.
    package static func set(_ retention: Retention?, in channel: ChannelID?, of guild: GuildID) -> [Statement] {
        let key: [SQLValue] = [.id(guild), .id(channel ?? ChannelID(0))]
        guard let retention else { return [Statement(Queries.delete, key), Statement(Queries.restart, [.id(guild)])] }
        let values: [SQLValue] = [
            .int(retention.messageSeconds), .int(retention.fileSeconds), .bool(retention.keepsPinned),
        ]
        return [Statement(Queries.put, key + values)]
    }

    static let columns = Columns<Retention> { row in
        Retention(
            messageSeconds: row["message_seconds"], fileSeconds: row["file_seconds"], keepsPinned: row["keeps_pinned"])
    }

    /// The end of a SELECT that finds a channel's policy. Both parameters are SQL.
    static func inForce(in channel: String, of guild: String) -> String {
        """
        FROM retentions WHERE guild_id = \(guild)
            AND channel_id IN (0, (SELECT \(ExpiredMessages.policyChannel) FROM channels c WHERE c.id = \(channel)))
        ORDER BY channel_id DESC LIMIT 1
        """
    }

    enum Queries {
        private static let isGiven = "guild_id = $1 AND channel_id = $2"
        private static let startOver = "changed_at = DEFAULT, due = DEFAULT, after_channel = 0, after_message = 0"
        static let inForce = PreparedQuery(
            "retentions.inForce", "SELECT \(columns) \(Retentions.inForce(in: "$2", of: "$1"))", [.int8, .int8])
        static let own = PreparedQuery(
            "retentions.own",
            """
            SELECT \(columns) FROM retentions WHERE guild_id = $1
                AND channel_id = (SELECT \(ExpiredMessages.policyChannel) FROM channels c WHERE c.id = $2)
            """, [.int8, .int8])
        static let pass = PreparedQuery(
            "retentions.pass",
            "SELECT \(columns), after_channel, after_message, changed_at FROM retentions WHERE \(isGiven)",
            [.int8, .int8])
        static let save = PreparedQuery(
            "retentions.save",
            """
            UPDATE retentions SET after_channel = coalesce($4, 0), after_message = coalesce($5, 0), due = now() + $6 * interval '1 second'
            WHERE \(isGiven) AND changed_at = $3
            """, [.int8, .int8, .timestamptz, .int8, .int8, .int4], repeatable: true)
        static let put = PreparedQuery(
            "retentions.put",
            """
            INSERT INTO retentions VALUES ($1, $2, $3, $4, $5)
            ON CONFLICT (guild_id, channel_id) DO UPDATE SET (message_seconds, file_seconds, keeps_pinned) = ($3, $4, $5), \(startOver)
            """, [.int8, .int8, .int4, .int4, .bool])
        static let delete = PreparedQuery(
            "retentions.delete", "DELETE FROM retentions WHERE \(isGiven)", [.int8, .int8])
        static let restart = PreparedQuery(
            "retentions.restart", "UPDATE retentions SET \(startOver) WHERE guild_id = $1 AND channel_id = 0", [.int8])
    }
}
