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

    /// Takes in the rows of `query`.
    fileprivate mutating func add(_ rows: Rows, guildID: GuildID?, isCached: (UserID) -> Bool) throws(StoreError) {
        let parts = try UnionRows(rows, of: Self.parts)
        for row in parts[0].rows {
            let quote = try MessageColumns.read(row, from: parts[0].start, guildID: guildID).message
            quotes[quote.id] = quote
        }
        let (rows, start) = parts[1]
        for row in rows where !isCached(try row.id(.position(start))) {
            users.append(try User.columns.read(row, from: start))
        }
        fits = try parts[2].rows.first?.bool(.position(parts[2].start)) == true
    }

    /// The messages $2 of channel $1 if they fit into $4 bytes, their users, and the users $3.
    fileprivate static let query = PreparedQuery(
        "messages.quotes",
        """
        WITH quotes AS (SELECT * FROM messages_by_id($1, nullif($2, '{}'))),
        summary AS (SELECT coalesce(sum(octet_length(content) + coalesce(octet_length(extras), 0)), 0) <= $4 AS fits FROM quotes)
        \(UnionRows.sql(parts, typedBy: "quotes m, users u, summary s"))
        """, [.int8, .int8Array, .int8Array, .int8])

    private static let parts: [UnionRows.Part] = [
        .init(columns: MessageColumns.columns.names, source: "FROM quotes m WHERE (SELECT fits FROM summary)"),
        .init(
            columns: User.columns.names,
            source: "FROM users u WHERE u.id = ANY (ARRAY(SELECT unnest(author_id || mentions) FROM quotes) || $3)"),
        .init(columns: ["s.fits"], source: "FROM summary s"),
    ]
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
            read(Statement(MessageDetails.query, [channel, .ids(targets), .ids(missing), .int(room)])) {
                rows, details throws(StoreError) in
                try details.add(rows, guildID: guildID, isCached: isCached)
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

    /// Adds the accounts that it shows. A webhook has none.
    func addAccounts(to ids: inout Set<UserID>) {
        if face == nil { ids.insert(authorID) }
        for id in mentions { ids.insert(id) }
        for id in copiedUsers { ids.insert(id) }
    }
}

extension [Message] {
    /// The accounts that the messages show.
    package var accounts: Set<UserID> {
        var ids = Set<UserID>(minimumCapacity: count)
        for message in self { message.addAccounts(to: &ids) }
        return ids
    }
}
