import FluxCore

/// What a channel has of some messages of a later import.
package struct KnownHistory: Sendable {
    /// By the import's ids. The bridge's copy of a message has another id.
    package private(set) var stored: [MessageID: Message] = [:]
    /// The `Emoji.key` of the stored messages' reactions.
    package private(set) var emojis: [MessageID: Set<String>] = [:]
    package private(set) var retention = Retention()
    /// As `HistoryAdditions.reserved`.
    package private(set) var reserved = MessageID(0)
    /// Deleted here, or left to the bridge.
    private var excluded: Set<MessageID> = []

    package init() {}

    /// Whether an import leaves it alone. Of the bridge's copies it takes only those that the check finds damaged.
    package func excludes(_ id: MessageID, isDamaged: Bool) -> Bool {
        excluded.contains(id) && !(isDamaged && stored[id] != nil)
    }

    /// Takes two round trips, however many channels the places have.
    package static func read(at places: [Mentions.Place], of guild: GuildID, in database: Database)
        async throws(StoreError) -> [ChannelID: KnownHistory]
    {
        let local = try await localIDs(of: places, in: database)
        let moved = zip(places, local).map { Mentions.Place(channelID: $0.channelID, messageID: $1) }
        let rows = try await database.lookUp([
            Statement(channels, [.ids(Array(Set(places.map(\.channelID)))), .id(guild)]),
            Statement(exclusions, parameters(places) + [.id(guild)]),
            Statement(messages, parameters(moved) + MessageSpans.range(of: local)),
            MessageReactions.counting(at: moved, viewer: UserID(0)),
        ])
        var known: [ChannelID: KnownHistory] = [:]
        for row in rows[0] {
            var one = KnownHistory()
            one.reserved = try row.optionalID(1) ?? MessageID(0)
            if try row.bool(2) { one.retention = try Retentions.columns.read(row, from: 3) }
            known[try row.id(0)] = one
        }
        for row in rows[1] {
            let place = try Mentions.Place.read(row)
            known[place.channelID]?.excluded.insert(place.messageID)
        }
        let found = Dictionary(grouping: try await MessageColumns.decodeAll(rows[2], guildID: guild), by: \.message.id)
        let counts = try MessageReactions.counts(rows[3])
        for (place, id) in zip(places, local) {
            let message = found[id]?.first { $0.message.channelID == place.channelID }?.message
            known[place.channelID]?.stored[place.messageID] = message
            known[place.channelID]?.emojis[place.messageID] = counts[id].map { Set($0.map(\.emoji.key)) }
        }
        return known
    }

    /// For each of Discord's messages its id here, which differs only if the bridge has carried it.
    package static func localIDs(of places: [Mentions.Place], in database: Database) async throws(StoreError)
        -> [MessageID]
    {
        guard !places.isEmpty else { return [] }
        return try await database.lookUp(Statement(bridged, parameters(places))).list { try $0.id(0) }
    }

    private static func parameters(_ places: [Mentions.Place]) -> [SQLValue] {
        [.ids(places.map(\.channelID)), .ids(places.map(\.messageID))]
    }

    private static let bridged = PreparedQuery(
        "knownHistory.bridged",
        """
        SELECT coalesce((SELECT abs(local_id) FROM bridged_messages WHERE channel_id = channel AND remote_id = id LIMIT 1), id)
        FROM unnest($1, $2) WITH ORDINALITY AS asked (channel, id, position) ORDER BY position
        """, [.int8Array, .int8Array])

    private static let channels = PreparedQuery(
        "knownHistory.channels",
        """
        SELECT asked.channel, \(HistoryAdditions.reservedID(in: "asked.channel")), policy.is_set IS NOT NULL, \(Retentions.columns)
        FROM unnest($1) AS asked (channel) LEFT JOIN LATERAL (
            SELECT true AS is_set, * \(Retentions.inForce(in: "asked.channel", of: "$2"))) policy ON true
        """, [.int8Array, .int8])

    private static let exclusions = PreparedQuery(
        "knownHistory.exclusions",
        """
        SELECT channel, id FROM unnest($1, $2) AS asked (channel, id)
        WHERE EXISTS (SELECT FROM imported_ids i WHERE guild_id = $3 AND kind = 3 AND i.id = asked.id OFFSET 0)
            OR EXISTS (SELECT FROM bridged_messages WHERE channel_id = channel AND remote_id = asked.id OFFSET 0)
            OR id > (SELECT start_id FROM bridged_channels WHERE channel_id = channel)
        """, [.int8Array, .int8Array, .int8])

    private static let messages = PreparedQuery(
        "knownHistory.messages",
        """
        SELECT \(MessageColumns.columns) FROM unnest($1, $2) AS asked (channel, wanted) CROSS JOIN LATERAL (
            SELECT * FROM messages WHERE channel_id = channel AND id = wanted AND id BETWEEN $3 AND $4 LIMIT 1) m
        WHERE m.deleted_seq IS NULL
        """, [.int8Array, .int8Array, .int8, .int8])
}
