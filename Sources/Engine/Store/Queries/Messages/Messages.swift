import FluxCore

/// History: committed messages without the deleted ones.
public struct Messages: Sendable {
    /// Which page of a channel's history is asked for (protocol 5.5).
    public enum Page: Sendable, Equatable {
        /// The newest ones.
        case newest
        /// The newest ones below an id.
        case before(MessageID)
        /// The oldest ones above an id.
        case after(MessageID)
        /// Half of the limit, rounded down, below the id, and the rest from it on.
        case around(MessageID)

        /// The index scans that make up the page, the newer one first. Only an ascending one includes its cursor.
        func scans(limit: Int) -> [Scan] {
            let limit = max(0, min(limit, Messages.pageLimit))
            switch self {
            case .newest: return [(false, .maximum, limit)]
            case .before(let id): return [(false, id, limit)]
            // The cursor may be 2^63 − 1, above which there is nothing.
            case .after(let id): return id < .maximum ? [(true, Snowflake(id.rawValue + 1), limit)] : [(true, id, 0)]
            case .around(let id): return [(true, id, limit - limit / 2), (false, id, limit / 2)]
            }
        }
    }

    typealias Scan = (isAscending: Bool, cursor: MessageID, limit: Int)

    /// The most messages that one call returns.
    public static let pageLimit = 100

    /// The bytes of messages that an actor puts into one reply, besides the last one (protocol 3.7).
    public static let pageBytes = 1 << 20

    let database: Database

    public init(_ database: Database) { self.database = database }

    /// The votes on these messages.
    public var polls: Polls { Polls(database) }

    /// A page of at most `limit` messages (held to 0…`pageLimit`), newest first in every case.
    public func history(
        _ page: Page, in channelID: ChannelID, guildID: GuildID?, limit: Int
    ) async throws(StoreError) -> [Message] {
        let statements = page.scans(limit: limit).map {
            Statement($0.isAscending ? Queries.from : Queries.before, [.id(channelID), .id($0.cursor), .int($0.limit)])
        }
        var messages: [Message] = []
        for rows in try await database.lookUp(statements) { messages += try await standing(rows, guildID: guildID) }
        return messages.sorted { $0.id > $1.id }
    }

    /// About the bytes that a message adds to a page: its text, embeds and components.
    public static func size(of message: Message) -> Int {
        message.content.utf8.count + (MessageExtras.encode(message)?.count ?? 0)
    }

    /// `size(of:)` of stored messages, without reading them.
    public func sizes(of ids: [MessageID], in channelID: ChannelID) async throws(StoreError) -> [MessageID: Int] {
        guard !ids.isEmpty else { return [:] }
        return try await database.lookUp(
            Statement(Queries.sizes, [.id(channelID), .ids(ids)] + MessageSpans.range(of: ids))
        )
        .byID { try $0.integer(1) }
    }

    /// One message, or nil if there is none or it was deleted.
    public func find(
        _ id: MessageID, in channelID: ChannelID, guildID: GuildID?
    ) async throws(StoreError) -> Message? {
        try await batch([id], in: channelID, guildID: guildID).first
    }

    /// One message or its tombstone; nil if there never was one, or its tombstone has been purged.
    public func stored(
        _ id: MessageID, in channelID: ChannelID, guildID: GuildID?
    ) async throws(StoreError) -> StoredMessage? {
        let rows = try await database.lookUp(Statement(Queries.stored, [.id(channelID), .id(id)]))
        return try MessageColumns.readAll(rows, guildID: guildID).first
    }

    /// Those of `ids` that stand, newest first; at most `pageLimit` ids count.
    public func batch(
        _ ids: [MessageID], in channelID: ChannelID, guildID: GuildID?
    ) async throws(StoreError) -> [Message] {
        let rows = try await database.lookUp(
            Statement(Queries.batch, [.id(channelID), .ids(ids.prefix(Self.pageLimit))] + MessageSpans.range(of: ids)))
        return try await standing(rows, guildID: guildID)
    }

    /// The numbers of messages, each in its channel; those that do not exist are missing in the answer. Deleted ones keep
    /// theirs. At most `pageLimit` count.
    public func sequences(
        of messages: [(channelID: ChannelID, messageID: MessageID)]
    ) async throws(StoreError) -> [MessageID: SequenceNumber] {
        let asked = messages.prefix(Self.pageLimit)
        let rows = try await database.lookUp(
            Statement(
                Queries.sequences,
                [.ids(asked.map(\.channelID)), .ids(asked.map(\.messageID))]
                    + MessageSpans.range(of: asked.map(\.messageID))))
        return try rows.byID { try $0.int(1) }
    }

    private func standing(_ rows: Rows, guildID: GuildID?) async throws(StoreError) -> [Message] {
        try await MessageColumns.decodeAll(rows, guildID: guildID).map(\.message)
    }

    enum Queries {
        static let before = PreparedQuery(
            "messages.before", "SELECT \(MessageColumns.columns) \(scan(isAscending: false))", [.int8, .int8, .int4])
        static let from = PreparedQuery(
            "messages.from", "SELECT \(MessageColumns.columns) \(scan(isAscending: true))", [.int8, .int8, .int4])

        /// The $3 messages of channel $1 next to the cursor $2.
        static func scan(isAscending: Bool, within range: String = MessageSpans.bound(in: "$1")) -> String {
            """
            FROM messages m WHERE channel_id = $1 AND id \(isAscending ? ">=" : "<") $2 AND \(range)
                AND deleted_seq IS NULL ORDER BY id \(isAscending ? "ASC" : "DESC") LIMIT $3
            """
        }

        static let sizes = PreparedQuery(
            "messages.sizes",
            """
            SELECT id, octet_length(content) + coalesce(octet_length(extras), 0) FROM \(named)
            """, [.int8, .int8Array, .int8, .int8])

        /// The messages $2 of channel $1, each read from its own partition.
        private static let named = """
            (SELECT DISTINCT unnest($2) AS wanted) asked CROSS JOIN LATERAL (
                SELECT * FROM messages WHERE channel_id = $1 AND id = asked.wanted AND id BETWEEN $3 AND $4 LIMIT 1) m
            """

        static let sequences = PreparedQuery(
            "messages.sequences",
            """
            SELECT asked.id, m.seq FROM unnest($1, $2) AS asked (channel_id, id) CROSS JOIN LATERAL (
                SELECT seq FROM messages WHERE channel_id = asked.channel_id AND id = asked.id AND id BETWEEN $3 AND $4 LIMIT 1) m
            """, [.int8Array, .int8Array, .int8, .int8])

        static let stored = PreparedQuery(
            "messages.stored",
            "SELECT \(MessageColumns.columns) FROM messages m WHERE m.channel_id = $1 AND m.id = $2",
            [.int8, .int8])

        static let batch = PreparedQuery(
            "messages.batch",
            "SELECT \(MessageColumns.columns) FROM \(named) WHERE m.deleted_seq IS NULL ORDER BY m.id DESC",
            [.int8, .int8Array, .int8, .int8])
    }
}
