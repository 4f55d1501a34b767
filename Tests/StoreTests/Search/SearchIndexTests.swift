import FluxCore
import Testing

@testable import FluxStore

/// Every channel that is behind is marked or queued, and the vocabulary has every word, whatever a node remembers.
struct SearchIndexTests {
    private let channel = ChannelID(10)

    @Test func aMarkStaysUntilItsWriterHasCommitted() async throws {
        try await withChannels { database, index in
            try await database.run(write(101, "first"))
            let (written, signal) = AsyncStream<Void>.makeStream()
            let mayCommit = Locked(false)
            async let writer: Void = database.transaction { transaction throws(StoreError) in
                defer { signal.finish() }
                try transaction.run(write(102, "second"))
                signal.finish()
                while !mayCommit.withLock({ $0 }) { try transaction.run(statement("SELECT pg_sleep(0.01)")) }
            }
            for await _ in written {}
            try await catchUp(index)
            mayCommit.withLock { $0 = true }
            try await writer
            #expect(try await texts("SELECT channel_id::text FROM search_marks", database) == ["10"])
            try await catchUp(index)
            #expect(try await words(database) == ["first", "second"])
            #expect(try await index.queued(after: 0).isEmpty)
        }
    }

    /// With more marks than channels in its scope, a search looks each up.
    @Test(arguments: [0, 5], [false, true])
    func aSearchAsksOnlyWhatIsMarkedOrQueued(others: Int, isQueued: Bool) async throws {
        try await withChannels { database, index in
            try await database.transaction([
                write(101, "unmarked", in: 11), statement("DELETE FROM search_marks"), write(102, "channel"),
                write(103, "thread", in: 12),
                statement("INSERT INTO search_marks (channel_id) SELECT generate_series(1, \(others))"),
            ])
            if isQueued { try await index.queueMarked() }
            var scope = ReadableChannels([channel, ChannelID(11)])
            scope.parents = [channel]
            #expect(try await index.catchUp(scope) == .complete)
            #expect(try await words(database) == ["channel", "thread", "title"])
        }
    }

    @Test func aChannelThatReturnsIsIndexed() async throws {
        try await withChannels { database, index in
            try await database.transaction([
                write(101, "late"), statement("UPDATE channels SET deleted_at = now() WHERE id = 10"),
            ])
            try await catchUp(index)
            #expect(try await words(database) == [])
            try await database.run(statement("UPDATE channels SET deleted_at = NULL"))
            try await catchUp(index)
            #expect(try await words(database) == ["late"])
        }
    }

    @Test func aRemovedChannelKeepsNoEntries() async throws {
        try await withChannels { database, index in
            let (removed, entries) = (ChannelID(11), "SELECT message_id::text FROM search_entries")
            try await database.run(write(101, "early", in: 11))
            try await catchUp(index)
            try await database.run(write(102, "late", in: 11))
            let waiting = try await index.behind(among: [removed])
            #expect(waiting.count == 1)
            try await database.run(statement("DELETE FROM channels WHERE id = 11"))
            #expect(try await index.step(waiting).isEmpty)
            #expect(try await texts(entries, database) == ["101"])
            #expect(try await index.purge(among: [removed]) == [removed])
            #expect(try await index.purge(among: [removed]).isEmpty)
            #expect(try await texts(entries, database) == [])
        }
    }

    @Test func aDroppedWordReturnsWithItsNextMessage() async throws {
        try await withChannels { database, index in
            for id in 101...103 {
                try await database.run(write(id, "paddling"))
                try await catchUp(index)
                let sql = "SELECT word FROM search_words WHERE stems @@ 'paddl'::tsquery"
                #expect(try await texts(sql, database) == ["paddling"])
                try await database.run(statement("DELETE FROM search_entries"))
                _ = try await index.forgetRemoved()
                #expect(try await words(database) == [])
            }
        }
    }

    /// The long messages take several pieces.
    @Test func aRecheckLeavesNothingForSearchesToDo() async throws {
        try await withChannels { database, index in
            let text = "Wi-Fi" + String(repeating: " ", count: 3_900)
            try await database.transaction((101...220).map { write($0, text) })
            try await catchUp(index)
            try await database.transaction([
                statement("UPDATE search_entries SET terms = ts_delete(terms, 'wifi')"),
                statement("UPDATE search_cursors SET recheck_up_to = message_id"),
            ])
            let lacking = "SELECT message_id::text FROM search_entries WHERE NOT terms @@ 'wifi'::tsquery ORDER BY 1"
            #expect(try await index.recheck())
            let left = try await texts(lacking, database)
            #expect(left.first == "101" && left.last != "220")
            #expect(try await index.behind(among: [channel]).isEmpty)
            while try await index.recheck() {}
            #expect(try await texts(lacking, database) == [])
        }
    }

    @Test(arguments: [0, 3, 20, 5_000])
    func postgresReadsABinaryVectorAsItsTextForm(count: Int) async throws {
        let terms = [
            "a", "ab", "b", "\u{E9}", "e\u{301}", "\u{65E5}", "+tag", "eighteens", "eighteen", "eighteenb", "eighteena",
        ]
        var (vector, text) = (TextVector(tags: ["~en", "+tag", "~en"]), "~en +tag ~en")
        for number in 0..<count {
            // The short vectors repeat positions, and the long one has more than Postgres keeps.
            let (term, weight) = (terms[number * 5 % terms.count], number % 4)
            let position = count < 100 ? 1 + number % 2 : 16_000 - number
            vector.append(term, at: position, weight: UInt16(weight))
            text += " '\(term)':\(position)\(["D", "C", "B", "A"][weight])"
        }
        let query = PreparedQuery(
            "index.vector", "SELECT ($1)[1]::text, $2::tsvector::text, ($1)[1] = $2::tsvector", [.tsvectorArray, .text])
        try await withDatabase { database in
            let row = try #require(
                try await database.run(Statement(query, [.bytesArray([vector.bytes]), .text(text)])).first)
            #expect(try row.bool(2))
            #expect(try Array(row.text(0).utf8) == Array(row.text(1).utf8))
        }
    }

    /// Two channels, and a thread of the first. Nothing is queued.
    private func withChannels(_ body: (Database, SearchIndex) async throws -> Void) async throws {
        try await withDatabase { database in
            try await database.transaction([
                statement(
                    """
                    INSERT INTO channels (id, guild_id, parent_id, kind, name)
                    VALUES (10, 1, NULL, 0, 'one'), (11, 1, NULL, 0, 'two'), (12, 1, 10, 11, 'title')
                    """), statement("DELETE FROM search_queue"),
            ])
            try await body(database, SearchIndex(database))
        }
    }

    /// Does what the owner of slot 0 does.
    private func catchUp(_ index: SearchIndex) async throws {
        try await index.queueMarked()
        let queued = try await index.queued(after: 0)
        var waiting = try await index.behind(among: queued.map(\.channel))
        while !waiting.isEmpty { waiting = try await index.step(waiting) }
        try await index.dequeue(queued.map(\.id))
    }

    private func write(_ id: Int, _ text: String, in channel: Int = 10) -> Statement {
        statement(
            """
            INSERT INTO messages (channel_id, id, seq, epoch, author_id, flags, kind, tts, mention_everyone, content)
            VALUES (\(channel), \(id), \(id), 1, 1, 0, 0, false, false, '\(text)')
            """)
    }

    private func statement(_ sql: String) -> Statement { Statement(PreparedQuery("index.\(sql.hashValue)", sql)) }

    private func words(_ database: Database) async throws -> [String] {
        try await texts("SELECT word FROM search_words ORDER BY 1", database)
    }

    private func texts(_ sql: String, _ database: Database) async throws -> [String] {
        try await database.run(statement(sql)).map { try $0.text(0) }
    }
}
