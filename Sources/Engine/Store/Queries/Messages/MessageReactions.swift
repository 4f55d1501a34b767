import FluxCore

/// One emoji on a message and everybody who put it there.
public struct ReactionSet: Sendable, Equatable {
    public var emoji: Emoji
    /// Ascending.
    public var userIDs: [UserID]

    public init(emoji: Emoji, userIDs: [UserID]) {
        self.emoji = emoji
        self.userIDs = userIDs
    }
}

/// Reads of reactions.
public struct MessageReactions: Sendable {
    /// The most messages or people that one call speaks of.
    public static let pageLimit = 100
    /// The most reactions of one message that an owner holds.
    public static let setLimit = 100_000

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// The counts on each of at most `pageLimit` messages, in the order in which the emoji came, and whether `viewer` is
    /// among them. Messages without reactions are missing in the answer.
    public func counts(
        of messageIDs: [MessageID], in channelID: ChannelID, viewer: UserID
    ) async throws(StoreError) -> [MessageID: [ReactionCount]] {
        guard !messageIDs.isEmpty else { return [:] }
        let asked = Array(Set(messageIDs.prefix(Self.pageLimit)))
        return try Self.counts(await database.lookUp(Self.counting(asked, in: channelID, viewer: viewer)))
    }

    static func counting(_ ids: [MessageID], in channelID: ChannelID, viewer: UserID) -> Statement {
        Statement(Queries.counts, [.ids(ids), .id(viewer), .id(channelID)] + MessageSpans.range(of: ids))
    }

    /// The same for messages of several channels.
    static func counting(at places: [Mentions.Place], viewer: UserID) -> Statement {
        let ids = places.map(\.messageID)
        return Statement(
            Queries.countsAtPlaces,
            [.ids(ids), .id(viewer), .ids(places.map(\.channelID))] + MessageSpans.range(of: ids))
    }

    /// The same for the first messages of posts.
    package func counts(ofPosts ids: [ChannelID], viewer: UserID) async throws(StoreError) -> [MessageID:
        [ReactionCount]]
    {
        try Self.counts(await database.lookUp(Statement(Queries.countsOfPosts, [.ids(ids), .id(viewer)])))
    }

    static func counts(_ rows: some Sequence<Row>, from start: Int = 0) throws(StoreError) -> [MessageID:
        [ReactionCount]]
    {
        var counts: [MessageID: [ReactionCount]] = [:]
        for row in rows {
            let (id, count) = try countColumns.read(row, from: start)
            counts[id, default: []].append(count)
        }
        return counts
    }

    static let countColumns = Columns<(MessageID, ReactionCount)> { row in
        let id: MessageID = row["c.message_id"]
        let emoji = Self.emoji(row["c.emoji"], animated: row["c.emoji_animated"])
        return (id, ReactionCount(emoji: emoji, count: row["c.count"], me: row["c.me"]))
    }

    /// Who put one emoji (`Emoji.key`) on a message: ids above `after`, ascending.
    public func users(
        of messageID: MessageID, in channelID: ChannelID, emoji: String, after: UserID = Snowflake(0), limit: Int
    ) async throws(StoreError) -> [User] {
        let rows = try await database.run(
            Statement(
                Queries.users,
                [
                    .id(channelID), .id(messageID), .text(emoji), .id(after),
                    .int(max(0, min(limit, Self.pageLimit))),
                ]))
        return try rows.map(User.columns.read)
    }

    /// Who has reacted to each message, by `Emoji.key`.
    static func userIDs(_ rows: Rows) throws(StoreError) -> [MessageID: [String: Set<UserID>]] {
        var found: [MessageID: [String: Set<UserID>]] = [:]
        for row in rows {
            let (id, key) = (try row.id(0), emoji(try row.text(1), animated: false).key)
            found[id, default: [:]][key, default: []].formUnion(try row.ids(2))
        }
        return found
    }

    /// Every reaction of one message, in the order in which the emoji came; of more than `limit` the first ones.
    public func all(of messageID: MessageID, in channelID: ChannelID, limit: Int = setLimit) async throws(StoreError)
        -> [ReactionSet]
    {
        let rows = try await database.run(
            Statement(Queries.all, [.id(channelID), .id(messageID), .int(limit)]))
        var sets: [(first: Int64, set: ReactionSet)] = []
        for row in rows {
            let emoji = Self.emoji(try row.text(0), animated: try row.bool(1))
            let seq = try row.int(3)
            // Rows come by emoji and user, so those of one emoji are neighbours.
            if let last = sets.indices.last, sets[last].set.emoji.key == emoji.key {
                sets[last].set.userIDs.append(try row.id(2))
                sets[last].first = min(sets[last].first, seq)
            } else {
                sets.append((seq, ReactionSet(emoji: emoji, userIDs: [try row.id(2)])))
            }
        }
        return sets.sorted { $0.first < $1.first }.map(\.set)
    }

    /// Which of these reactions in one channel are there.
    public func standing(of keys: [ReactionFold.Key], in channelID: ChannelID) async throws(StoreError)
        -> Set<ReactionFold.Key>
    {
        guard !keys.isEmpty else { return [] }
        let rows = try await database.lookUp(
            Statement(
                Queries.standing,
                [
                    .id(channelID), .ids(keys.map(\.messageID)), .ids(keys.map(\.userID)),
                    .textArray(keys.map(\.emoji)),
                ]))
        var standing: Set<ReactionFold.Key> = []
        for row in rows {
            standing.insert(
                ReactionFold.Key(
                    channelID: channelID, messageID: try row.id(0), userID: try row.id(1), emoji: try row.text(2)))
        }
        return standing
    }

    private static func emoji(_ key: String, animated: Bool) -> Emoji {
        // Only a custom emoji needs parsing. Checking any other would cost more than reading its row.
        var emoji = (key.utf8.contains(UInt8(ascii: ":")) ? Emoji(key: key) : nil) ?? Emoji(id: nil, name: key)
        emoji.animated = animated
        return emoji
    }

    enum Queries {
        /// The counts of the message `wanted.id`. The viewer is $2.
        private static func counts(in channel: String, within range: String) -> String {
            """
            SELECT message_id, emoji, emoji_animated, count, EXISTS (
                SELECT FROM reactions WHERE channel_id = c.channel_id AND message_id = c.message_id AND emoji = c.emoji
                    AND user_id = $2 AND \(range) OFFSET 0), seq
            FROM reaction_counts c
            WHERE channel_id = \(channel) AND message_id = wanted.id OFFSET 0
            """
        }

        static let counts = PreparedQuery.forEach(
            "reactions.counts", order: 6, [.int8, .int8, .int8, .int8],
            counts(in: "$3", within: "message_id BETWEEN $4 AND $5"))

        static let countsAtPlaces = PreparedQuery(
            "reactions.countsAtPlaces",
            """
            SELECT found.* FROM unnest($1, $3) AS wanted (id, channel) CROSS JOIN LATERAL (
                \(counts(in: "wanted.channel", within: "message_id BETWEEN $4 AND $5"))) found
            ORDER BY 1, 6
            """, [.int8Array, .int8, .int8Array, .int8, .int8])

        static let countsOfPosts = PreparedQuery.forEach(
            "reactions.countsOfPosts", order: 6, [.int8], counts(in: "wanted.id", within: "true"))

        static let userIDs = PreparedQuery.forEach(
            "reactions.userIDs", order: nil, [.int8, .int8, .int8],
            """
            SELECT message_id, emoji, array_agg(user_id) FROM (
                SELECT * FROM reactions WHERE channel_id = $2 AND message_id = wanted.id AND message_id BETWEEN $3 AND $4
                LIMIT \(MessageDetails.reactorLimit)) r
            GROUP BY message_id, emoji
            """)

        static let users = PreparedQuery(
            "reactions.users",
            """
            SELECT \(User.columns) FROM reactions r JOIN users u ON u.id = r.user_id
            WHERE r.channel_id = $1 AND r.message_id = $2 AND r.emoji = $3 AND r.user_id > $4
            ORDER BY r.user_id LIMIT $5
            """, [.int8, .int8, .text, .int8, .int4])

        static let standing = PreparedQuery(
            "reactions.standing",
            """
            SELECT asked.message_id, asked.user_id, asked.emoji
            FROM unnest($2, $3, $4) AS asked (message_id, user_id, emoji)
            CROSS JOIN LATERAL (
                SELECT FROM reactions WHERE channel_id = $1 AND message_id = asked.message_id
                    AND emoji = asked.emoji AND user_id = asked.user_id LIMIT 1) AS found
            """, [.int8, .int8Array, .int8Array, .textArray])

        static let all = PreparedQuery(
            "reactions.all",
            """
            SELECT emoji, emoji_animated, user_id, seq FROM reactions WHERE channel_id = $1 AND message_id = $2
            ORDER BY emoji, user_id LIMIT $3
            """, [.int8, .int8, .int4])
    }
}
