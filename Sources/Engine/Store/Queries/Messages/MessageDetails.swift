import FluxCore

/// What messages show besides their own rows.
package struct MessageDetails: Sendable {
    /// The most reactions of one message that `reactors` holds.
    package static let reactorLimit = 1_000

    /// False if the messages and their quotes exceed the budget of bytes. The rest is incomplete then.
    package var fits = true
    /// The messages that are replied to, without deleted ones.
    package var quotes: [MessageID: Message] = [:]
    /// Authors and mentioned users whom the caller had not cached. One who is named only in a message's extras may be missing.
    package var users: [User] = []
    package var reactions: [MessageID: [ReactionCount]] = [:]
    /// Who has reacted, by `Emoji.key`. Only read without a viewer.
    package var reactors: [MessageID: [String: Set<UserID>]] = [:]
    package var tallies: [MessageID: PollTally] = [:]
    /// A moment before the read.
    package let readAt = ContinuousClock.now

    package init() {}

    /// Takes the quotes and users from the first two parts, and returns the rows of the other messages.
    @discardableResult
    mutating func add(_ parts: UnionRows, guildID: GuildID?, isCached: (UserID) -> Bool) throws(StoreError) -> [Row] {
        var others: [Row] = []
        for row in parts[0].rows {
            if try row.bool(.position(parts[1].start - 1)) {
                let quote = try MessageColumns.read(row, from: parts[0].start, guildID: guildID).message
                quotes[quote.id] = quote
            } else {
                others.append(row)
            }
        }
        let (rows, start) = parts[1]
        for row in rows where !isCached(try row.id(.position(start))) {
            users.append(try User.columns.read(row, from: start))
        }
        return others
    }
}

extension Messages {
    /// Reads the details of messages of one channel in one round trip. It makes none if only users are missing.
    /// - Parameters:
    ///   - reacted: those that may have reactions.
    ///   - viewer: whose reactions and votes are marked. Without one, `reactors` is read instead of `tallies`.
    package func details(
        of page: [Message], reacted: [MessageID] = [], viewer: UserID? = nil, bytes: Int = .max,
        isCached: @escaping @Sendable (UserID) -> Bool
    ) async throws(StoreError) -> MessageDetails {
        var details = MessageDetails()
        let room = bytes == .max ? bytes : page.reduce(bytes) { $0 - Self.size(of: $1) }
        let targets = page.compactMap(\.quotedID)
        let polls: [MessageID] = viewer == nil ? [] : page.compactMap { $0.poll == nil ? nil : $0.id }
        details.fits = room >= 0
        guard details.fits, targets.count + reacted.count + polls.count > 0, let first = page.first else {
            return details
        }

        let (channel, guildID) = (SQLValue.id(first.channelID), first.guildID)
        let missing = Array(page.accounts.filter { !isCached($0) })
        var reads: [(statement: Statement, add: @Sendable (Rows, inout MessageDetails) throws(StoreError) -> Void)] = []
        func read(
            _ statement: Statement, _ add: @escaping @Sendable (Rows, inout MessageDetails) throws(StoreError) -> Void
        ) {
            reads.append((statement, add))
        }
        if targets.count + missing.count > 0 {
            read(Statement(PageQueries.quotes, [channel, .ids(targets), .ids(missing), .int(room)])) {
                rows, details throws(StoreError) in
                let parts = try UnionRows(rows, of: PageQueries.quoteParts)
                try details.add(parts, guildID: guildID, isCached: isCached)
                details.fits = try parts[2].rows.first?.bool(.position(parts[2].start)) == true
            }
        }
        if !reacted.isEmpty {
            read(MessageReactions.counting(reacted, in: first.channelID, viewer: viewer ?? UserID(0))) {
                rows, details throws(StoreError) in
                details.reactions = try MessageReactions.counts(rows)
            }
        }
        if !reacted.isEmpty, viewer == nil {
            read(
                Statement(MessageReactions.Queries.userIDs, [.ids(reacted), channel] + MessageSpans.range(of: reacted))
            ) { rows, details throws(StoreError) in
                details.reactors = try MessageReactions.userIDs(rows)
            }
        }
        if !polls.isEmpty {
            read(Statement(Polls.Queries.tallies, [channel, .ids(polls), .id(viewer)])) {
                rows, details throws(StoreError) in
                details.tallies = try Polls.tallies(rows)
            }
        }
        for (rows, read) in zip(try await database.lookUp(reads.map { $0.statement }), reads) {
            details = try await rows.decoded { [details] rows throws(StoreError) in
                var details = details
                try read.add(rows, &details)
                return details
            }
        }
        return details
    }
}

extension Message {
    /// The message that a reply shows.
    package var quotedID: MessageID? { kind == .reply ? reference?.messageID : nil }
}

extension [Message] {
    /// The accounts that the messages show. A webhook has none.
    package var accounts: Set<UserID> {
        var ids = Set<UserID>(minimumCapacity: count)
        for message in self {
            if message.face == nil { ids.insert(message.authorID) }
            for id in message.mentions { ids.insert(id) }
            for id in message.copiedUsers { ids.insert(id) }
        }
        return ids
    }
}
