import FluxCore

/// The messages of one bridged channel that lack a file, by their ids on Discord. A row goes with its message and with the bridge.
package struct BridgeRetries: Sendable {
    private let channel: SQLValue
    private let database: Database

    package init(in channel: ChannelID, _ database: Database) {
        self.channel = .id(channel)
        self.database = database
    }

    /// It is due in 10 s. One that waits already keeps its time.
    package func add(_ id: MessageID) async throws(StoreError) {
        try await database.run(Statement(Self.insert, [channel, .id(id)]))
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

    private static let insert = PreparedQuery(
        "bridgeRetries.insert",
        """
        INSERT INTO bridge_retries SELECT channel_id, $2, now() + interval '10 seconds', interval '10 seconds'
        FROM bridged_channels WHERE channel_id = $1 ON CONFLICT DO NOTHING
        """, [.int8, .int8], repeatable: true)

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
