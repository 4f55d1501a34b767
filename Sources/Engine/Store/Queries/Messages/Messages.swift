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
    }

    /// The most messages that one call returns.
    public static let pageLimit = 100

    /// The bytes of messages that an actor puts into one reply, besides the last one (protocol 3.7).
    public static let pageBytes = 1 << 20

    /// A page of history that was read within a budget of bytes.
    public struct Listing: Sendable {
        /// Newest first.
        public var ids: [MessageID]
        /// The messages of `ids`; nil if they exceed the budget.
        public var messages: [Message]?

        public init(ids: [MessageID], messages: [Message]?) {
            self.ids = ids
            self.messages = messages
        }
    }

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// The votes on these messages.
    public var polls: Polls { Polls(database) }

    /// A page of at most `limit` messages (held to 0…`pageLimit`), newest first in every case.
    public func history(
        _ page: Page, in channelID: ChannelID, guildID: GuildID?, limit: Int
    ) async throws(StoreError) -> [Message] {
        try await listing(page, in: channelID, guildID: guildID, limit: limit, bytes: .max).messages ?? []
    }

    /// As `history`, but only the ids if the messages' embeds and components have more than `bytes`.
    public func listing(
        _ page: Page, in channelID: ChannelID, guildID: GuildID?, limit: Int, bytes: Int
    ) async throws(StoreError) -> Listing {
        let limit = max(0, min(limit, Self.pageLimit))
        func statement(_ query: PreparedQuery, _ id: MessageID, _ limit: Int) -> Statement {
            Statement(query, [.id(channelID), .id(id), .int(limit), .int(bytes)])
        }
        var ascending: Rows?
        var descending: Rows?
        switch page {
        case .newest: descending = try await database.lookUp(statement(Queries.before, .maximum, limit))
        case .before(let id): descending = try await database.lookUp(statement(Queries.before, id, limit))
        case .after(let id):
            // The cursor may be 2^63 − 1, above which there is nothing.
            guard id < .maximum else { break }
            ascending = try await database.lookUp(statement(Queries.from, Snowflake(id.rawValue + 1), limit))
        case .around(let id):
            let answers = try await database.lookUp([
                statement(Queries.from, id, limit - limit / 2), statement(Queries.before, id, limit / 2),
            ])
            (ascending, descending) = (answers[0], answers[1])
        }
        var messages: [Message] = []
        var isWhole = true
        for (rows, isAscending) in [(ascending, true), (descending, false)] {
            guard let rows else { continue }
            if let last = rows.last, try !last.bool("fits") { isWhole = false }
            let read = try await standing(rows, guildID: guildID)
            messages += isAscending ? read.reversed() : read
        }
        return Listing(ids: messages.map(\.id), messages: isWhole ? messages : nil)
    }

    /// About the bytes that a message adds to a page: its text, embeds and components.
    public static func size(of message: Message) -> Int {
        message.content.utf8.count + (MessageExtras.encode(message)?.count ?? 0)
    }

    /// `size(of:)` of stored messages, without reading them.
    public func sizes(of ids: [MessageID], in channelID: ChannelID) async throws(StoreError) -> [MessageID: Int] {
        try await database.lookUp(Statement(Queries.sizes, [.id(channelID), .ids(ids)] + MessageSpans.range(of: ids)))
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
        static let before = page("messages.before", where: "id < $2", order: "id DESC")
        static let from = page("messages.from", where: "id >= $2", order: "id")

        /// Rows beyond the budget come without their extras. The last column tells which fit.
        private static func page(_ name: String, where condition: String, order: String) -> PreparedQuery {
            let fits = MessageColumns.fits("octet_length(m.extras)", within: "$4", order: "m.\(order)")
            return PreparedQuery(
                name,
                """
                SELECT \(MessageColumns.columns(extras: "CASE WHEN \(fits) THEN m.extras END")), \(fits) AS fits FROM (
                    SELECT * FROM messages WHERE channel_id = $1 AND \(condition) AND \(MessageSpans.bound(in: "$1")) AND deleted_seq IS NULL
                    ORDER BY \(order) LIMIT $3
                ) m ORDER BY m.\(order)
                """, [.int8, .int8, .int4, .int8])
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
