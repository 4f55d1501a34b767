import FluxCore

/// Reads the messages of a guild's channels in the form that ``HistoryWriter`` writes.
///
/// A page spans channels, because most threads are short, and each statement pays for every partition.
public struct HistoryReader: Sendable {
    private static let pageSize = 500

    private let database: Database
    private let guildID: GuildID
    /// Those that are not read to their end. The first is read up to `last`.
    private var unread: ArraySlice<ChannelID>
    private var last = MessageID(0)
    private var page: ArraySlice<ImportedMessage> = []

    /// - Parameter channels: in the order in which they are asked for.
    public init(of channels: [ChannelID], in guildID: GuildID, _ database: Database) {
        (self.database, self.guildID, unread) = (database, guildID, channels[...])
    }

    /// The channel's next messages, oldest first. After its last ones it returns none, and the next channel may be asked for.
    public mutating func next(in channel: ChannelID) async throws(StoreError) -> [ImportedMessage] {
        if page.isEmpty, unread.first == channel { try await readPage() }
        let messages = Array(page.prefix { $0.message.channelID == channel })
        page = page.dropFirst(messages.count)
        return messages
    }

    private mutating func readPage() async throws(StoreError) {
        let asked = unread.prefix(Self.pageSize)
        var messages: [ImportedMessage] = []
        for row in try await database.lookUp(Statement(Self.messages, [.ids(asked), .id(last)])) {
            let message = try MessageColumns.read(row, guildID: guildID).message
            messages.append(ImportedMessage(message, pinnedAt: try row.optionalTimestamp("pinned_at")))
        }
        page = try await addingReactions(to: messages)[...]
        if page.count == Self.pageSize, let end = page.last?.message {
            (unread, last) = (unread.drop { $0 != end.channelID }, end.id)
        } else {
            (unread, last) = (unread.dropFirst(asked.count), MessageID(0))
        }
    }

    private func addingReactions(to messages: [ImportedMessage]) async throws(StoreError) -> [ImportedMessage] {
        var messages = messages
        var places: [ChannelID: [MessageID: Int]] = [:]
        for (place, one) in messages.enumerated() {
            places[one.message.channelID, default: [:]][one.message.id] = place
        }
        let ranges: [SQLValue] = [
            .ids(places.keys), .ids(places.values.compactMap { $0.keys.min() }),
            .ids(places.values.compactMap { $0.keys.max() }),
        ]
        for row in try await database.lookUp(Statement(Self.reactions, ranges)) {
            let (channel, message): (ChannelID, MessageID) = (try row.id(0), try row.id(1))
            guard let place = places[channel]?[message], var emoji = Emoji(key: try row.text(2)) else { continue }
            emoji.animated = try row.bool(3)
            messages[place].reactions.append(ReactionSet(emoji: emoji, userIDs: try row.ids(4)))
        }
        return messages
    }

    // A lateral join is a nested loop, which keeps both orders. An outer ORDER BY would read all the channels for each page.
    static let messages = PreparedQuery(
        "past.messages",
        """
        SELECT \(MessageColumns.columns), m.pinned_at FROM unnest($1) AS c (id), LATERAL (
            SELECT * FROM messages WHERE channel_id = c.id AND id > CASE c.id WHEN $1[1] THEN $2 ELSE 0 END
                AND deleted_seq IS NULL AND \(MessageSpans.bound(in: "c.id")) ORDER BY id LIMIT \(pageSize)) m
        LIMIT \(pageSize)
        """, [.int8Array, .int8])

    private static let reactions = PreparedQuery(
        "past.reactions",
        """
        SELECT c.id, r.* FROM unnest($1, $2, $3) AS c (id, first_id, last_id), LATERAL (
            SELECT message_id, emoji, bool_or(emoji_animated), array_agg(user_id ORDER BY user_id), min(seq) AS seq FROM reactions
            WHERE channel_id = c.id AND message_id BETWEEN c.first_id AND c.last_id GROUP BY 1, 2) r
        ORDER BY r.seq
        """, [.int8Array, .int8Array, .int8Array])
}
