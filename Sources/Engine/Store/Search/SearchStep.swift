import FluxCore

/// The changes that one step of indexing makes, gathered from the rows that it reads.
struct SearchStep {
    struct Key: Hashable {
        let channel: ChannelID
        let message: MessageID
    }

    /// Where an entry comes from.
    struct Origin {
        let author: UserID
        /// The message that it replies to.
        let target: MessageID?
        let guild: GuildID?
        let isImported: Bool
        /// Whether the message is indexed for the first time.
        let isNew: Bool
        /// Whether it is neither silent nor edited.
        let notifies: Bool
    }

    /// Bounds for long messages: terms of new and stale entries, and changed messages. A step that always timed out would stop the sweep.
    private static let termLimit = 30_000
    private static let changeLimit = 100

    /// The rows that each channel may contribute.
    let share: Int
    /// Nil removes an entry.
    private(set) var entries: [Key: SearchTerms?] = [:]
    private var cursors: [ChannelID: SearchIndex.Cursor] = [:]
    private var rowCounts: [ChannelID: Int] = [:]
    private var termCount = 0
    private(set) var origins: [Key: Origin] = [:]
    /// How far the stale entries of a channel were made again, where some may remain.
    private(set) var renewedUpTo: [ChannelID: MessageID] = [:]

    init(_ taken: [SearchIndex.Cursor], share: Int) {
        self.share = share
        for cursor in taken { cursors[cursor.channel] = cursor }
    }

    /// Whether the channel may have more new messages or log entries.
    func isFull(_ channel: ChannelID) -> Bool { rowCounts[channel, default: 0] >= share }

    func titleTerms(of channel: ChannelID) -> SearchTerms? { cursors[channel]?.titleTerms }

    var movedCursors: [SearchIndex.Cursor] {
        cursors.values.map { cursor in
            var moved = cursor
            moved.version += 1
            moved.isBuilt = cursor.isBuilt || !isFull(cursor.channel)
            return moved
        }
    }

    /// The words of the entries and the titles that it writes in some channels. A title has its thread's id for that of a message.
    func words(where isIncluded: (ChannelID) -> Bool = { _ in true }) -> StemmedWords {
        var texts: [(id: MessageID, terms: SearchTerms)] = []
        for case (let key, let terms?) in entries where isIncluded(key.channel) { texts.append((key.message, terms)) }
        for cursor in cursors.values where isIncluded(cursor.channel) {
            if let terms = cursor.titleTerms { texts.append((cursor.channel, terms)) }
        }
        return StemmedWords(of: texts)
    }

    /// Returns the indexed messages that have to be read again.
    mutating func apply(log: Rows) throws(StoreError) -> [Key] {
        for row in log {
            let (channel, seq) = (try row.id(0), try row.int(1))
            guard let cursor = cursors[channel] else { continue }
            guard entries.count < Self.changeLimit else {
                rowCounts[channel] = share
                continue
            }
            rowCounts[channel, default: 0] += 1
            cursors[channel]?.logSeq = max(cursor.logSeq, seq)
            let bulk = try row.optionalBytes(3).flatMap { try? JSON.parse($0) }?["ids"]?.arrayValue ?? []
            for case let id? in [try row.optionalID(2)] + bulk.map(\.snowflakeValue) where id <= cursor.message {
                entries.updateValue(nil, forKey: Key(channel: channel, message: id))
            }
        }
        return Array(entries.keys)
    }

    /// - Parameter messages: each channel's oldest first.
    mutating func apply(new messages: Rows) throws(StoreError) {
        for row in messages {
            let channel = try row.id("channel_id")
            guard termCount < Self.termLimit else {
                rowCounts[channel] = share
                continue
            }
            rowCounts[channel, default: 0] += 1
            let id = try index(row, isNew: true)
            cursors[channel]?.message = id
        }
    }

    /// - Parameter messages: those that an import or a claim has changed, each channel's oldest first.
    mutating func apply(stale messages: Rows) throws(StoreError) {
        var counts: [ChannelID: Int] = [:]
        for row in messages {
            let channel = try row.id("channel_id")
            if termCount < Self.termLimit {
                counts[channel, default: 0] += 1
                renewedUpTo[channel] = try index(row)
            } else {
                counts[channel] = share
                renewedUpTo[channel] = renewedUpTo[channel] ?? MessageID(0)
            }
        }
        for (channel, count) in counts {
            if count < share { renewedUpTo[channel] = nil } else { rowCounts[channel] = share }
        }
    }

    mutating func apply(changed messages: Rows) throws(StoreError) {
        for row in messages { _ = try index(row) }
    }

    /// - Parameter replies: an entry's key, and the author whom it replies to.
    mutating func apply(bots: Set<UserID>, replies: Rows) throws(StoreError) {
        for (key, origin) in origins where bots.contains(origin.author) { entries[key]??.add(.byBot) }
        for row in replies {
            let key = Key(channel: try row.id(0), message: try row.id(1))
            if let user = try row.optionalID(2) { entries[key]??.add(.repliesToUser(user)) }
        }
    }

    private mutating func index(_ row: Row, isNew: Bool = false) throws(StoreError) -> MessageID {
        let channel = try row.id("channel_id")
        let stored = try MessageColumns.read(row, guildID: cursors[channel]?.guild)
        if !stored.isDeleted, let terms = SearchTerms(stored.message) {
            let (key, message) = (Key(channel: channel, message: stored.message.id), stored.message)
            entries[key] = terms
            origins[key] = Origin(
                author: message.authorID, target: message.kind == .reply ? message.reference?.messageID : nil,
                guild: cursors[channel]?.guild, isImported: message.seq <= 0, isNew: isNew,
                notifies: message.flags & MessageLimits.silentFlag == 0 && message.editedAt == nil)
            termCount += terms.count
        }
        return stored.message.id
    }
}
