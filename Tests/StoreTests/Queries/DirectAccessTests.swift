import FluxCore
import Testing

@testable import FluxStore

/// The facts of a DM's admission. Guilds are read only where one may be closed, and each cause must be noticed by itself.
struct DirectAccessTests {
    private let pair = DirectAccess.Pair(sender: Snowflake(1), recipient: Snowflake(2))

    /// The recipient is in guilds 1 to 100, and the sender in 100 and 101.
    private let people = [
        """
        INSERT INTO users (id, username, discriminator, is_bot, created_at)
        SELECT n, 'person' || n, '0', false, now() FROM generate_series(1, 3) n
        """,
        "INSERT INTO guilds (id, owner_id, name, created_at) SELECT n, 3, 'g', now() FROM generate_series(1, 101) n",
        "INSERT INTO members (guild_id, user_id, joined_at) SELECT n, 2, now() FROM generate_series(1, 100) n",
        "INSERT INTO members (guild_id, user_id, joined_at) VALUES (100, 1, now()), (101, 1, now())",
    ]

    private func run(_ script: [String], named name: String, in database: Database) async throws {
        for (index, sql) in script.enumerated() {
            try await database.run(Statement(PreparedQuery("directAccess.\(name).\(index)", sql)))
        }
    }

    @Test func guildsAreReadOnlyIfOneMayBeClosed() async throws {
        let pause = "UPDATE guilds SET dms_disabled_until = now() + interval"
        let cases: [(change: String, mutual: [UInt64], paused: [UInt64])] = [
            (#"INSERT INTO user_settings VALUES (2, '{"theme":"dark"}')"#, [], []),
            (#"INSERT INTO user_settings VALUES (2, '{"restricted_guilds":["7"]}')"#, [100], []),
            (#"INSERT INTO user_settings VALUES (2, '{"default_guilds_restricted":true}')"#, [100], []),
            ("\(pause) '1 hour' WHERE id = 100", [100], [100]),
            ("\(pause) '1 hour' WHERE id = 7", [100], [7]),
            ("\(pause) '1 hour' WHERE id = 101", [], []),
            ("\(pause) '-1 hour' WHERE id = 100", [], []),
            ("\(pause) '1 hour', deleted_at = now() WHERE id = 100", [], []),
            ("UPDATE members SET pending = true WHERE user_id = 1", [100], [100]),
            ("UPDATE members SET pending = true WHERE user_id = 2", [], []),
        ]
        let reset = [
            "DELETE FROM user_settings", "UPDATE guilds SET dms_disabled_until = NULL, deleted_at = NULL",
            "UPDATE members SET pending = false",
        ]
        try await withDatabase { database in
            try await run(people, named: "people", in: database)
            for (index, (change, mutual, paused)) in cases.enumerated() {
                try await run(reset + [change], named: "case\(index)", in: database)
                let access = try #require(try await DirectAccessReads(database).find([pair], at: .now())[pair])
                #expect(access.mutualGuilds.map(\.rawValue) == mutual, "\(change)")
                #expect(access.pausedGuilds.map(\.rawValue) == paused, "\(change)")
            }
        }
    }

    /// Planning costs several times as much as the query.
    @Test func aLoneMessageIsNotPlannedAnew() async throws {
        try await withDatabase(connections: 1) { database in
            try await run(people, named: "people", in: database)
            for _ in 1...10 { _ = try await DirectAccessReads(database).find([pair], at: .now()) }
            let count = PreparedQuery(
                "directAccess.plans",
                "SELECT generic_plans FROM pg_prepared_statements WHERE name = 'directAccess.find'")
            let reuses: [Int64] = try await database.run(Statement(count)).map { try $0.integer(0) }
            #expect(reuses == [10])
        }
    }
}
