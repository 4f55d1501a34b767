import FluxCore

/// Reads of the channels' logs.
public struct ChannelEvents: Sendable {
    /// The most events of a page.
    public static let pageLimit = 500
    /// How far back it is looked for the last number that stands. An owner holds fewer events than this that are not
    /// committed, so that more cannot be taken back at once.
    public static let rollbackLimit = 10_000

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// The events after number `seq`, creates and others merged in their order, at most `limit` (held to
    /// 1…`pageLimit`).
    ///
    /// With the `epoch` of `seq` it is also found whether the client saw something that did not survive: the last number
    /// that stands is the greatest one up to `seq` that was committed in that epoch or an earlier one. A void does not stand:
    /// whoever saw what had its number may have lost its owner before the deletion came. All is read in one statement, and so
    /// from one state of the log.
    ///
    /// The page is cut after the event with which its stored JSON exceeds `bytes`.
    public func after(
        _ seq: SequenceNumber, epoch: Epoch?, in channelID: ChannelID, guildID: GuildID?, limit: Int,
        bytes: Int = .max
    ) async throws(StoreError) -> ChannelEventPage {
        let limit = max(1, min(limit, Self.pageLimit))
        let cursor: [SQLValue] = [.id(channelID), .int(max(0, seq)), .int(epoch)]
        let start = try await database.lookUp(Statement(Queries.start, cursor)).first?.int(0) ?? 0
        let rows = try await database.lookUp(
            Statement(Queries.after, cursor + [.int(limit), .int(Self.rollbackLimit), .int(bytes), .int(start)]))
        // The query is a left join to its one row of facts, so there is always a first row.
        guard let facts = rows.first else { throw .corrupt("no facts about channel \(channelID)") }
        let (standing, head, purged) = try Self.facts.read(facts)
        let (events, isCut) = try await rows.decoded { rows throws(StoreError) -> ([ChannelEvent], Bool) in
            var events: [ChannelEvent] = []
            events.reserveCapacity(rows.count)
            for row in rows {
                guard case (var event, let fits)? = try Self.columns.read(row) else { continue }
                guard fits else { return (events, true) }
                if case .created(var message) = event.body {
                    message.guildID = guildID
                    event.body = .created(message)
                }
                events.append(event)
            }
            return (events, false)
        }
        var page = ChannelEventPage(
            events: events, head: head, isTruncated: purged > standing, rolledBackTo: standing < seq ? standing : nil)
        page.isCut = isCut
        return page
    }

    private static let facts = Columns<(SequenceNumber, LogHead, SequenceNumber)> { row in
        (row["standing.seq"], row.read(LogHead.columns), row["coalesce(f.seq, 0)"])
    }

    static let columns = Columns { row in (row.read(facts), entry: row.readIfPresent(entry)).entry }
    private static let message = MessageColumns.columns(extras: "CASE WHEN \(Queries.fits) THEN m.extras END")

    private static let entry = Columns<(ChannelEvent, Bool)> { row in
        var event = ChannelEvent(seq: row["entry.seq"], epoch: row["entry.epoch"], body: .void)
        let (number, messageID): (Int64?, MessageID?) = (row["entry.kind"], row["entry.message_id"])
        let payload: [UInt8]? = row["CASE WHEN \(Queries.fits) THEN entry.payload END"]
        if let stored = row.readIfPresent(message) {
            event.body = .created(stored.message)
        } else if number != Int64(LoggedEntry.voidKind) {
            let kind = number.flatMap(UInt8.init(exactly:)).flatMap(EventKind.init(rawValue:))
            if kind == nil { row.fail(.corrupt("log entry of kind \(number ?? -1)")) }
            event.body = kind.map { .logged($0, messageID: messageID, payload: payload ?? []) } ?? .void
        }
        return (event, row[Queries.fits])
    }

    enum Queries {
        fileprivate static let fits = MessageColumns.fits(
            "octet_length(coalesce(entry.payload, m.extras))", within: "$6", order: "entry.seq")

        // A recent message that the client has. Ids grow with seq (I2), so `after` needs no partition before it.
        static let start = PreparedQuery(
            "channelEvents.start",
            """
            SELECT id FROM (
                SELECT id, seq, epoch FROM messages WHERE channel_id = $1 AND \(MessageSpans.bound(in: "$1"))
                ORDER BY id DESC LIMIT \(pageLimit)) m
            WHERE seq <= $2 AND epoch <= coalesce($3, epoch) LIMIT 1
            """, [.int8, .int8, .int8])

        private static let ofChannel = "channel_id = $1 AND id >= $7 AND \(MessageSpans.bound(in: "$1"))"

        // `standing` is the number up to which the client's copy stands: what it asked for where it named no epoch.
        // Each search runs down an index and stops at the first hit, which is the first row but after a rollback.
        static let after = PreparedQuery(
            "channelEvents.after",
            """
            WITH floor AS MATERIALIZED (
                SELECT max(last_message_id) AS last_message_id, max(seq) AS seq, max(epoch) AS epoch
                FROM channel_floors WHERE channel_id = $1
            ), standing AS MATERIALIZED (
                SELECT CASE WHEN $3::bigint IS NULL THEN $2 ELSE greatest(
                    (SELECT seq FROM (SELECT seq, epoch FROM messages WHERE \(ofChannel) AND seq <= $2
                        ORDER BY seq DESC LIMIT $5) m WHERE epoch <= $3 ORDER BY seq DESC LIMIT 1),
                    (SELECT seq FROM (SELECT seq, epoch, kind FROM channel_log WHERE channel_id = $1 AND seq <= $2
                        ORDER BY seq DESC LIMIT $5) l WHERE epoch <= $3 AND kind <> \(LoggedEntry.voidKind)
                        ORDER BY seq DESC LIMIT 1),
                    (SELECT least(seq, $2) FROM floor WHERE epoch <= $3),
                    0) END AS seq
            ), newest AS MATERIALIZED (
                SELECT id, seq, epoch FROM messages WHERE \(ofChannel) ORDER BY id DESC LIMIT 1
            ), logged AS MATERIALIZED (
                SELECT seq, epoch FROM channel_log WHERE channel_id = $1 ORDER BY seq DESC LIMIT 1
            )
            SELECT \(columns) FROM standing CROSS JOIN floor f LEFT JOIN newest ON true LEFT JOIN logged ON true
            LEFT JOIN LATERAL (
                (SELECT seq, epoch, NULL::smallint AS kind, id AS message_id, NULL::bytea AS payload FROM messages
                WHERE \(ofChannel) AND seq > standing.seq ORDER BY seq LIMIT $4)
                UNION ALL
                (SELECT seq, epoch, kind, message_id, payload FROM channel_log
                WHERE channel_id = $1 AND seq > standing.seq ORDER BY seq LIMIT $4)
                ORDER BY seq LIMIT $4
            ) entry ON true
            LEFT JOIN LATERAL (
                SELECT * FROM messages WHERE entry.kind IS NULL AND channel_id = $1 AND id = entry.message_id AND id >= $7
                LIMIT 1) m ON true
            ORDER BY entry.seq
            """, [.int8, .int8, .int8, .int4, .int4, .int8, .int8])
    }
}
