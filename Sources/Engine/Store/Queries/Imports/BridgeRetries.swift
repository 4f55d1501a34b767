import FluxCore

/// The messages of one bridged channel that lack a file, by their ids on Discord. A row goes with its message.
/// When the channel leaves the bridge, the manifest takes the rest, so that a later move fetches their files.
package struct BridgeRetries: Sendable {
    private let channel: SQLValue
    private let database: Database

    package init(in channel: ChannelID, _ database: Database) {
        self.channel = .id(channel)
        self.database = database
    }

    /// It is due in 10 s. One that waits already keeps its time. Throws `.fenced` if the channel is no longer bridged.
    package func add(_ id: MessageID) async throws(StoreError) {
        guard try await database.run(Statement(Self.insert, [channel, .id(id)])).first != nil else { throw .fenced }
    }

    package func remove(_ id: MessageID) async throws(StoreError) {
        try await database.run(Statement(Self.delete, [channel, .id(id)]))
    }

    /// Gives out the one that has been due longest, and makes it due again after twice its last wait, or an hour at most.
    /// `isEmpty` says that the channel has none, due or not.
    package func takeDue() async throws(StoreError) -> (id: MessageID?, isEmpty: Bool) {
        guard let row = try await database.run(Statement(Self.take, [channel])).first else { return (nil, true) }
        return (try row.optionalID(0), try row.bool(1))
    }

    /// Lists the retries of a guild's other channels in the manifest, each as one missing file.
    /// Its transaction must have locked the bridge's row, which keeps `add` waiting.
    static func leaveToMoves(in guild: SQLValue, except kept: SQLValue) -> Statement {
        Statement(leave, [guild, kept])
    }

    private static let insert = PreparedQuery(
        "bridgeRetries.insert",
        """
        WITH bridged AS (
            SELECT channel_id FROM bridged_channels JOIN bridges USING (guild_id) WHERE channel_id = $1 FOR SHARE OF bridges
        ), added AS (
            INSERT INTO bridge_retries SELECT channel_id, $2, now() + interval '10 seconds', interval '10 seconds'
            FROM bridged ON CONFLICT DO NOTHING
        )
        SELECT * FROM bridged
        """, [.int8, .int8], repeatable: true)

    private static let leave = PreparedQuery(
        "bridgeRetries.leave",
        """
        INSERT INTO moved_messages AS m SELECT channel_id, remote_id, 1, 0, false, false
        FROM bridged_channels JOIN bridge_retries USING (channel_id) WHERE guild_id = $1 AND channel_id <> ALL ($2)
            AND (SELECT deleted_at IS NULL FROM channels WHERE id = channel_id)
        ON CONFLICT (channel_id, id) DO UPDATE SET files_read = greatest(m.files_read, m.files_stored + 1)
        """, [.int8, .int8Array], repeatable: true)

    private static let delete = PreparedQuery(
        "bridgeRetries.delete", "DELETE FROM bridge_retries WHERE channel_id = $1 AND remote_id = $2", [.int8, .int8],
        repeatable: true)

    private static let take = PreparedQuery(
        "bridgeRetries.take",
        """
        WITH taken AS (
            UPDATE bridge_retries SET backoff = least(backoff * 2, '1 hour'), due = now() + least(backoff * 2, '1 hour')
            WHERE channel_id = $1
                AND remote_id = (SELECT remote_id FROM bridge_retries WHERE channel_id = $1 AND due <= now() ORDER BY due LIMIT 1)
            RETURNING remote_id)
        SELECT (SELECT remote_id FROM taken), NOT EXISTS (SELECT FROM bridge_retries WHERE channel_id = $1)
        """, [.int8], repeatable: true)
}
