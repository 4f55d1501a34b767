import FluxCore

/// Years of a large server's life, which Postgres generates from an outline: messages, reactions, threads, read states and the search
/// index. The same outline gives the same rows.
///
/// As with ``Provision``, no node may serve the database meanwhile.
package struct GeneratedHistory: Sendable {
    /// The messages of one channel, spread over a period.
    package struct Conversation: Sendable {
        let channelID: ChannelID
        let count: Int
        let period: ClosedRange<Timestamp>
        let authors: [UserID]
        let parentID: ChannelID?

        /// - Parameters:
        ///   - authors: if empty, the members who had joined the main guild by then. The earliest write the most.
        ///   - parentID: creates the channel, as a thread or post of this one.
        package init(
            in channelID: ChannelID, count: Int, period: ClosedRange<Timestamp>, authors: [UserID] = [],
            parentID: ChannelID? = nil
        ) {
            self.channelID = channelID
            self.count = count
            self.period = period
            self.authors = authors
            self.parentID = parentID
        }
    }

    private let seed: UInt64
    private let guildID: GuildID
    package var users: [User] = []
    /// Of all guilds. Users who are no members of the main guild are banned from it.
    package var members: [Member] = []
    /// They run once the users exist, and create the guilds and the channels that are no threads.
    package var statements: [Statement] = []
    /// They run last, so the members that they add have no part in the history.
    package var finalStatements: [Statement] = []
    package var conversations: [Conversation] = []
    package var texts: [String] = []
    package var titles: [String] = []
    /// Who has read all their channels and a tenth of the threads, and until when. Other members have read a few channels.
    package var readers: [(id: UserID, until: Timestamp)] = []
    /// Half of the members react to this channel's last message.
    package var rulesChannelID: ChannelID?

    /// - Parameter guildID: the main guild. The history begins at the time in its id.
    package init(seed: UInt64, guildID: GuildID) {
        self.seed = seed
        self.guildID = guildID
    }

    /// Writes everything in one transaction.
    package func write(to database: Database, progress: @escaping @Sendable (String) -> Void) async throws(StoreError) {
        let words = StemmedWords(of: (texts + titles + ["everyone"]).map { (MessageID(0), SearchTerms(texts: [$0])) })
        let stems = try await SearchStems(of: words.spellings, cache: .init(SearchWordCache()), in: database)
        let phrases = [
            Self.insert(texts, areTitles: false, stems), Self.insert(titles, areTitles: true, stems),
            SearchVocabulary.add(words.ids.map { ($0.key, $0.value) }, stems: stems, mayExist: true),
        ]
        let outline =
            [.approveAccounts, Provision.insert(users[...])] + statements + [Provision.insert(members[...])] + phrases
            + inputs
        try await database.transaction(timeout: Self.timeout) { transaction throws(StoreError) in
            progress("people, guilds and channels")
            try transaction.runScript(Array(Self.preparation.utf8))
            // No pipeline: Postgres reads nothing during a slow statement, and bytes that wait for
            // `unacknowledgedTimeout` end the connection.
            for statement in outline { try transaction.run(statement) }
            for step in Self.steps {
                progress(step.name)
                try transaction.runScript(Array(step.sql.utf8))
            }
            try transaction.run(PostSearch.index(conversations.map(\.channelID)))
            try transaction.run(SearchIndex.indexTitles(of: conversations.map(\.channelID)))
            try transaction.run(finalStatements)
            try DefaultGrants.revoke(in: transaction)
        }
    }

    /// Gives the planner what autovacuum would have given it over the years.
    package static func gatherStatistics(of database: Database) async throws(StoreError) {
        try await database.run(Statement(Queries.vacuum), timeout: Self.timeout)
    }

    private static let timeout = Duration.seconds(3_600)

    private var inputs: [Statement] {
        [
            Statement(Queries.server, [.int(Int64(bitPattern: seed)), .id(guildID), .id(rulesChannelID)]),
            Statement(Queries.readers, [.ids(readers.map(\.id)), .timestampArray(readers.map(\.until))]),
            Statement(
                Queries.conversations,
                [
                    .ids(conversations.map(\.channelID)), .intArray(conversations.map { Int64($0.count) }),
                    .timestampArray(conversations.map(\.period.lowerBound)),
                    .timestampArray(conversations.map(\.period.upperBound)),
                    .textArray(conversations.map { $0.authors.map(\.description).joined(separator: ",") }),
                    .ids(conversations.map { $0.parentID ?? ChannelID(0) }),
                ]),
        ]
    }

    /// Each text is split and stemmed once, however many messages have it.
    private static func insert(_ texts: [String], areTitles: Bool, _ stems: SearchStems) -> Statement {
        let vectors = texts.map { SearchTerms(texts: [$0]).vector(with: stems) }
        return Statement(Queries.texts, [.bool(areTitles), .textArray(texts), .bytesArray(vectors)])
    }

    private enum Queries {
        static let server = PreparedQuery(
            "demo.server", "INSERT INTO demo_server VALUES ($1, $2, $3)", [.int8, .int8, .int8])

        static let readers = PreparedQuery(
            "demo.readers",
            "INSERT INTO demo_readers SELECT id, pg_temp.id_at(until) FROM unnest($1, $2) AS r (id, until)",
            [.int8Array, .timestamptzArray])

        static let texts = PreparedQuery(
            "demo.texts",
            "INSERT INTO demo_texts SELECT $1, n, text, terms FROM unnest($2, $3) WITH ORDINALITY AS t (text, terms, n)",
            [.bool, .textArray, .tsvectorArray])

        static let conversations = PreparedQuery(
            "demo.conversations",
            """
            INSERT INTO demo_conversations
            SELECT n, hashint8extended(n, seed) >> 1, c.id, channel.guild_id, nullif(parent, 0), channel.kind = 15, size,
                sum(size) OVER (ORDER BY n) - size, pg_temp.id_at(since), pg_temp.id_at(until), string_to_array(authors, ',')::bigint[],
                array_to_tsvector(array_remove(ARRAY['#' || pg_temp.base36(c.id), '$' || pg_temp.base36(channel.guild_id)], NULL))
            FROM demo_server, unnest($1, $2, $3, $4, $5, $6) WITH ORDINALITY AS c (id, size, since, until, authors, parent, n)
            JOIN channels channel ON channel.id = coalesce(nullif(parent, 0), c.id)
            """, [.int8Array, .int8Array, .timestamptzArray, .timestamptzArray, .textArray, .int8Array])

        static let vacuum = PreparedQuery("demo.vacuum", "VACUUM ANALYZE")
    }
}
