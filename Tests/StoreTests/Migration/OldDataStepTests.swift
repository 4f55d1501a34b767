import FluxCore
import FluxTestSupport
import Testing

@testable import FluxStore

/// The step `old_data` repairs what a database of an earlier schema holds.
@Suite struct OldDataStepTests {
    private static let insertMessages = """
        INSERT INTO messages (channel_id, id, seq, epoch, author_id, flags, kind, tts, mention_everyone, mentions, mention_roles, content)
        """
    private static let insertReactions =
        "INSERT INTO reactions (channel_id, message_id, user_id, seq, emoji_animated, emoji)"

    /// Guild 1 has the channels 10 and 11, 12 is a DM, and an import has yet to create 13.
    private static let history = [
        "INSERT INTO guilds (id, owner_id, name, created_at) VALUES (1, 2, 'Club', now())",
        "INSERT INTO channels (id, kind, guild_id) VALUES (10, 0, 1), (11, 0, 1), (12, 1, NULL)",
        """
        \(insertMessages) VALUES (10, 101, 1, 1, 2, 0, 0, false, true, NULL, NULL, 'a'),
            (11, 102, 1, 1, 2, 0, 0, false, false, '{3}', '{4}', 'b'), (11, 103, 2, 1, 2, 0, 0, false, false, NULL, NULL, 'c'),
            (12, 104, 1, 1, 2, 0, 0, false, false, '{3}', NULL, 'd'), (12, 105, 2, 7, 2, 0, 0, false, false, NULL, NULL, 'e'),
            (13, 106, 1, 1, 2, 0, 0, false, true, NULL, NULL, 'f')
        """,
        "\(insertReactions) VALUES (10, 101, 2, 5, false, 'x'), (11, 102, 2, 6, false, 'x'), (11, 102, 3, 7, false, 'x'), (11, 102, 2, 8, true, 'y:9')",
    ]

    private static let derived = """
        SELECT concat_ws(' ', 'mention', target_id, channel_id, message_id) FROM mentions
        UNION ALL SELECT concat_ws(' ', 'count', message_id, emoji, count, seq, emoji_animated) FROM reaction_counts
        UNION ALL SELECT concat_ws(' ', 'head', channel_id, id, seq, epoch) FROM dm_heads
        """
    private static let complete = [
        "count 101 x 1 5 f", "count 102 x 2 6 f", "count 102 y:9 1 8 t", "head 12 105 2 7", "mention 0 13 106",
        "mention 1 10 101", "mention 3 11 102", "mention 4 11 102",
    ]

    @Test func theDerivedTablesAreFilled() async throws {
        try await migrate(from: 51, Self.history) { database in
            let rows = try await texts(Self.derived, database)
            #expect(rows == Self.complete)
        }
    }

    @Test func interruptedBackfillsAreFinished() async throws {
        let interrupted = [
            "\(Self.insertReactions) VALUES (11, 102, 4, 3, false, 'x'), (11, 103, 4, 4, false, 'x')",
            "DELETE FROM mentions WHERE channel_id >= 11", "DELETE FROM reaction_counts WHERE channel_id >= 11",
            "DELETE FROM dm_heads",
            // These leave negative counts.
            "DELETE FROM reactions WHERE user_id = 4",
            "INSERT INTO backfills (name, channel_id) VALUES ('mentions', 11), ('reaction_counts', 11), ('dm_heads', 11)",
            "DROP INDEX dm_pairs_high",
        ]
        try await migrate(from: 100, Self.history + interrupted) { database in
            let rows = try await texts(Self.derived, database)
            #expect(rows == Self.complete)
            #expect(try await texts("SELECT to_regclass('dm_pairs_high')::text", database) == ["dm_pairs_high"])
        }
    }

    /// With many outdated entries the whole index is emptied.
    @Test(arguments: [3, 20_000])
    func outdatedChannelsAreIndexedAnew(entries: Int) async throws {
        let index = [
            "INSERT INTO search_entries SELECT 11, n, 'old' FROM generate_series(1, \(entries)) n UNION ALL SELECT 10, 101, 'a'::tsvector",
            """
            INSERT INTO search_cursors (channel_id, message_id, log_seq, version, is_built, renew_up_to)
            VALUES (10, 101, 0, 1, true, 0), (11, 103, 0, 1, true, 102)
            """,
            "DELETE FROM search_queue",
        ]
        try await migrate(from: 100, Self.history + index) { database in
            let search = SearchIndex(database)
            var waiting = try await search.behind(among: search.queued(after: 0).map(\.channel))
            // 12 was never indexed, and no later write would mark it.
            let expected: [UInt64] = entries == 3 ? [11, 12] : [10, 11, 12]
            #expect(waiting.map(\.channel.rawValue).sorted() == expected)
            while !waiting.isEmpty { waiting = try await search.step(waiting) }
            let sql = "SELECT concat_ws(' ', message_id, terms @@ 'old') FROM search_entries WHERE channel_id < 12"
            #expect(try await texts(sql, database) == ["101 f", "102 f", "103 f"])
        }
    }

    @Test func whatDeletionsHaveLeftIsRemoved() async throws {
        let gone = UserID(1_587_936_132_006_416_384)
        let guilds: [Int64] = [1, 1_587_936_132_006_416_385, .max]
        let left = [
            "INSERT INTO guilds (id, owner_id, name, created_at) SELECT id, 2, 'Club', now() FROM unnest(ARRAY\(guilds)) id",
            """
            INSERT INTO users (id, is_bot, username, discriminator, created_at)
            VALUES (2, false, 'ada', '0', now()), (\(gone), false, 'Deleted User 7', '0', now())
            """,
            "INSERT INTO members (guild_id, user_id, joined_at) SELECT g.id, u.id, now() FROM guilds g, users u",
            "INSERT INTO identities SELECT 'provider', id, id FROM users",
            "INSERT INTO roles (guild_id, id, permissions, position, name) VALUES (1, 21, 0, 1, ''), (1, 23, 0, 2, '')",
            """
            INSERT INTO emojis (guild_id, id, animated, name, roles)
            VALUES (1, 31, false, 'a', '{23,22,21}'), (1, 32, false, 'b', '{22}'), (1, 33, false, 'c', '{21}')
            """,
        ]
        try await migrate(from: 100, left) { database in
            let emojis = try await texts("SELECT name || roles::text FROM emojis", database)
            #expect(emojis == ["a{23,21}", "b{}", "c{21}"])
            #expect(try await texts("SELECT subject FROM identities", database) == ["2"])
            // The tag of `GuildNotice.userChanged`, and the id as a varint.
            let payload: [UInt8] = [1, 128, 160, 128, 146, 251, 239, 222, 132, 22]
            for guild in guilds {
                let notices = try await Outbox(database).pending(for: GuildID(UInt64(guild)), kind: 1)
                #expect(notices.map(\.payload) == [payload])
            }
        }
    }

    /// Runs the statements at an earlier schema, migrates, and hands the database to `check`.
    private func migrate(from step: Int, _ statements: [String], check: (Database) async throws -> Void) async throws {
        let test = try await TestPostgres.shared.emptyDatabase()
        defer { test.drop() }
        let database = try test.open(connections: 2)
        do {
            let earlier = Migrator(migrations: Array(Migration.all.prefix(step)))
            _ = try await earlier.migrate(database, logger: TestDatabase.silence)
            for (index, sql) in statements.enumerated() {
                try await database.run(Statement(PreparedQuery("earlier.\(index)", sql)))
            }
            _ = try await Migrator().migrate(database, logger: TestDatabase.silence)
            try await check(database)
        } catch {
            await database.close()
            throw error
        }
        await database.close()
    }

    private func texts(_ sql: String, _ database: Database) async throws -> [String] {
        let rows = try await database.run(Statement(PreparedQuery("oldData.\(sql.hashValue)", sql)))
        return try rows.map { try $0.text(0) }.sorted()
    }
}
