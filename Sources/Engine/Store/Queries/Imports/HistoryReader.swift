import FluxCore

/// Reads a channel's messages in the form that ``HistoryWriter`` writes.
public struct HistoryReader: Sendable {
    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// The next 500 messages, oldest first.
    public func page(of channel: Channel, after last: MessageID) async throws(StoreError) -> [ImportedMessage] {
        var page: [ImportedMessage] = []
        var places: [MessageID: Int] = [:]
        for row in try await database.run(Statement(Self.messages, [.id(channel.id), .id(last)])) {
            let message = try MessageColumns.read(row, guildID: channel.guildID).message
            places[message.id] = page.count
            page.append(ImportedMessage(message, pinnedAt: try row.optionalTimestamp("pinned_at")))
        }
        guard let newest = page.last?.message.id else { return [] }
        for row in try await database.run(Statement(Self.reactions, [.id(channel.id), .id(last), .id(newest)])) {
            guard let place = places[try row.id(0)], var emoji = Emoji(key: try row.text(1)) else { continue }
            emoji.animated = try row.bool(2)
            page[place].reactions.append(ReactionSet(emoji: emoji, userIDs: try row.ids(3)))
        }
        return page
    }

    /// The guilds that have this id or name.
    public func guilds(called name: String) async throws(StoreError) -> [GuildID] {
        try await database.run(Statement(Self.guilds, [.text(name)])).first?.ids(0) ?? []
    }

    private static let guilds = PreparedQuery(
        "past.guilds",
        "SELECT ARRAY(SELECT id FROM guilds WHERE $1 IN (name, id::text) AND deleted_at IS NULL ORDER BY id LIMIT 20)",
        [.text])

    static let messages = PreparedQuery(
        "past.messages",
        """
        SELECT \(MessageColumns.columns), m.pinned_at FROM messages m
        WHERE m.channel_id = $1 AND m.id > $2 AND m.deleted_seq IS NULL ORDER BY m.id LIMIT 500
        """, [.int8, .int8])

    private static let reactions = PreparedQuery(
        "past.reactions",
        """
        SELECT message_id, emoji, bool_or(emoji_animated), array_agg(user_id ORDER BY user_id) FROM reactions
        WHERE channel_id = $1 AND message_id > $2 AND message_id <= $3 GROUP BY 1, 2 ORDER BY 1, min(seq)
        """, [.int8, .int8, .int8])
}
