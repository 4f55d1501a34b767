import FluxCore

/// The progress of reading channels in a search's order until its page is certain. Positions are ids, negated for the newest first.
struct SearchWalk {
    /// Entries of all rounds. Words that are too rare to fill a page within them are cheap to find by the index.
    static let budget = 62_000
    /// The first round reads from every channel. With more of them the index is cheaper.
    static let channelLimit = 2_000

    private let needed: Int
    /// How far each channel that has more entries was read.
    private var reached: [ChannelID: Int64]
    private var spent = 0
    private(set) var hits: [(position: Int64, channel: ChannelID)] = []

    init(_ channels: [ChannelID], from start: Int64, needed: Int) {
        self.needed = needed
        reached = Dictionary(channels.map { ($0, start) }) { first, _ in first }
    }

    mutating func add(_ channels: [ChannelID], from start: Int64) {
        for channel in channels { reached[channel] = start }
    }

    /// The position beyond which no hit is needed; nil while there are too few.
    var pageEnd: Int64? { hits.count < needed ? nil : hits[needed - 1].position }

    /// The channels that may still hold a hit of the page.
    var open: [ChannelID: Int64] { pageEnd.map { end in reached.filter { $0.value < end } } ?? reached }

    var hasReadAll: Bool { reached.isEmpty }

    /// The entries to read from each open channel. Nil if the hits are too sparse to go on.
    mutating func nextDepth() -> Int? {
        let round = spent + 2_000
        guard spent + round <= Self.budget, (hits.count + 1) * Self.budget >= needed * spent else { return nil }
        spent += round
        return max(1, round / open.count)
    }

    /// - Parameter readings: for each channel its hits, and its last position unless it has ended.
    mutating func take(_ readings: [(channel: ChannelID, hits: [Int64], last: Int64?)]) {
        for reading in readings {
            reached[reading.channel] = reading.last
            hits += reading.hits.map { ($0, reading.channel) }
        }
        hits.sort { $0.position < $1.position }
    }
}

extension MessageSearch {
    /// Finds a page of common words without counting all their hits. Nil where the index is the better way.
    func walk(_ query: SearchQuery, _ match: Match, in scope: ReadableChannels) async throws(StoreError) -> Hits? {
        guard query.order != .relevance, query.isPinned == nil, scope.ids.count <= SearchWalk.channelLimit else {
            return nil
        }
        let isAscending = query.order == .oldest
        func position(_ id: MessageID) -> Int64 { Int64(clamping: id.rawValue) * (isAscending ? 1 : -1) }
        let (start, end) = isAscending ? (query.after, query.before) : (query.before, query.after)
        // One more hit shows that there is a next page.
        var walk = SearchWalk(scope.ids, from: position(start), needed: query.offset + query.limit + 1)
        func read(_ walk: inout SearchWalk) async throws(StoreError) -> Bool {
            while case let open = walk.open, !open.isEmpty {
                guard let depth = walk.nextDepth() else { return false }
                let parameters: [SQLValue] = [
                    .ids(Array(open.keys)), .intArray(open.values.map(abs)), .id(end), .int(depth),
                    .text(match.terms), .ids(match.titled.map(\.messageID)),
                ]
                var readings: [(channel: ChannelID, hits: [Int64], last: Int64?)] = []
                for row in try await run(isAscending ? Self.forward : Self.backward, parameters) {
                    readings.append((try row.id(0), try row.ids(1).map(position), try row.optionalID(2).map(position)))
                }
                walk.take(readings)
            }
            return true
        }
        guard try await read(&walk) else { return nil }
        if !scope.parents.isEmpty {
            // Of the other threads, only those that were active in the time of this page can change it.
            let last = walk.pageEnd.map { MessageID($0.magnitude) } ?? end
            let threads = try await threads(
                of: scope, from: min(start, last), to: max(start, last), limit: SearchWalk.channelLimit)
            walk.add(threads, from: position(start))
            guard threads.count < SearchWalk.channelLimit, try await read(&walk) else { return nil }
        }
        let page = walk.hits.dropFirst(query.offset).prefix(query.limit).map {
            Mentions.Place(channelID: $0.channel, messageID: MessageID($0.position.magnitude))
        }
        return Hits(
            total: walk.hits.count, isCounted: walk.hasReadAll && (scope.parents.isEmpty || walk.pageEnd == nil),
            page: page)
    }

    private static let forward = reading("search.forward", beyond: ">", order: "ASC", last: "max")
    private static let backward = reading("search.backward", beyond: "<", order: "DESC", last: "min")

    private static func reading(_ name: String, beyond: String, order: String, last: String) -> PreparedQuery {
        // The subquery parses the terms once, and not for each entry.
        PreparedQuery(
            name,
            """
            SELECT c.id, r.* FROM unnest($1, $2) AS c (id, reached) CROSS JOIN LATERAL (
                SELECT coalesce(array_agg(message_id)
                        FILTER (WHERE $5 IS NULL OR terms @@ (SELECT $5::tsquery) OR message_id = ANY ($6)), '{}'),
                    CASE WHEN count(*) = $4 THEN \(last)(message_id) END
                FROM (
                    SELECT message_id, terms FROM search_entries
                    WHERE channel_id = c.id AND message_id \(beyond) c.reached AND $3 \(beyond) message_id
                    ORDER BY message_id \(order) LIMIT $4) e) r
            """, [.int8Array, .int8Array, .int8, .int4, .text, .int8Array])
    }
}
