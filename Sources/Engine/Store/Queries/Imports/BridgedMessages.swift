import FluxCore

/// The two ids of each message that the bridge has carried in one channel.
package struct BridgedMessages: Sendable {
    package struct Pair: Sendable, Equatable {
        package let remote: MessageID
        package let local: MessageID
        /// Whether it was written here.
        package let isOutgoing: Bool
        /// This copy on Discord is replaced by another, so its deletion means nothing here. `local_id` is then stored negated.
        package let isWithdrawn: Bool
    }

    private let channelID: ChannelID
    private let database: Database
    private var channel: SQLValue { .id(channelID) }

    package init(in channel: ChannelID, _ database: Database) {
        channelID = channel
        self.database = database
    }

    /// By their ids on Discord.
    package func find(remote ids: [MessageID]) async throws(StoreError) -> [MessageID: Pair] {
        guard !ids.isEmpty else { return [:] }
        return Dictionary(try await pairs(Self.byRemote, .ids(ids)).map { ($0.remote, $0) }) { first, _ in first }
    }

    /// Discord's messages that stand here, by their ids there. An imported one has kept its id, and the bridge's copy has another.
    /// - Parameter ids: at most `Messages.pageLimit`.
    package func messages(remote ids: [MessageID], guild: GuildID) async throws(StoreError) -> [MessageID: Message] {
        let pairs = try await find(remote: ids)
        let remote = Dictionary(ids.map { (pairs[$0]?.local ?? $0, $0) }) { first, _ in first }
        let messages = try await Messages(database).batch(remote.keys.sorted(), in: channelID, guildID: guild)
        return Dictionary(messages.map { (remote[$0.id] ?? $0.id, $0) }) { first, _ in first }
    }

    /// Never a withdrawn one.
    package func find(local id: MessageID) async throws(StoreError) -> Pair? {
        try await pairs(Self.byLocal, .id(id)).first
    }

    /// Withdraws the copies of later messages that have reached Discord before this one. They count as not sent again.
    package func withdraw(aheadOf id: MessageID) async throws(StoreError) {
        try await database.run(Statement(Self.withdrawAhead, [channel, .id(id)]))
    }

    package func withdrawn(local id: MessageID) async throws(StoreError) -> [Pair] {
        try await pairs(Self.withdrawnByLocal, .id(id))
    }

    /// The newest whose messages still stand here, oldest first.
    package func newest(_ count: Int) async throws(StoreError) -> [Pair] {
        try await pairs(Self.newest, .int(count)).reversed()
    }

    /// Notes the placeholders that the bridge has replaced by their claimants, so that those claims can be undone.
    package func noteClaims(in remote: MessageID, author: UserID?, mentions: [UserID]) async throws(StoreError) {
        try await database.run(Statement(Self.noteClaims, [channel, .id(remote), .id(author), .ids(mentions)]))
    }

    private func pairs(_ query: PreparedQuery, _ value: SQLValue) async throws(StoreError) -> [Pair] {
        try await database.run(Statement(query, [channel, value])).map { row throws(StoreError) in
            Pair(
                remote: try row.id(0), local: try row.id(1), isOutgoing: try row.bool(2), isWithdrawn: try row.bool(3))
        }
    }

    private static let select =
        "SELECT remote_id, abs(local_id) AS local, is_outgoing, local_id < 0 AS is_withdrawn FROM bridged_messages WHERE channel_id = $1"
    private static let byRemote = PreparedQuery(
        "bridgedMessages.byRemote", "\(select) AND remote_id = ANY ($2)", [.int8, .int8Array])
    private static let byLocal = PreparedQuery(
        "bridgedMessages.byLocal", "\(select) AND local_id = $2", [.int8, .int8])
    private static let withdrawnByLocal = PreparedQuery(
        "bridgedMessages.withdrawn", "\(select) AND local_id = -$2", [.int8, .int8])

    // `+ 0` keeps the planner from reading all earlier pairs by the primary key.
    private static let withdrawAhead = PreparedQuery(
        "bridgedMessages.withdraw",
        """
        UPDATE bridged_messages SET local_id = -local_id WHERE channel_id = $1 AND local_id > $2 AND is_outgoing
            AND remote_id + 0 < (SELECT remote_id FROM bridged_messages WHERE channel_id = $1 AND local_id = $2 LIMIT 1)
        """, [.int8, .int8], repeatable: true)

    private static let newest = PreparedQuery(
        "bridgedMessages.newest",
        """
        SELECT * FROM (\(select) AND local_id > 0 ORDER BY remote_id DESC LIMIT $2) b
        WHERE (SELECT deleted_seq IS NULL FROM messages WHERE channel_id = $1 AND id = b.local) ORDER BY remote_id DESC
        """, [.int8, .int4])

    private static let noteClaims = PreparedQuery(
        "bridgedMessages.noteClaims",
        """
        UPDATE messages SET former_author = $3, former_mentions = nullif($4, '{}') WHERE channel_id = $1
            AND id = coalesce((SELECT local_id FROM bridged_messages WHERE channel_id = $1 AND remote_id = $2), $2)
        """, [.int8, .int8, .int8, .int8Array], repeatable: true)
}
