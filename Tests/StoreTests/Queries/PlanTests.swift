import FluxCore
import Testing

@testable import FluxStore

/// Hot queries go through an index whatever the size of the table: none reads a whole table, and none sorts a whole
/// channel to return one page.
struct PlanTests {
    /// Every query that runs per request or per session, and the lanes' own.
    private static let hot: [PreparedQuery] = [
        Messages.Queries.before, Messages.Queries.from, Messages.Queries.batch, Messages.Queries.sequences,
        Messages.Queries.sizes, Messages.Queries.stored, ChannelEvents.Queries.after, Channels.Queries.batch,
        Channels.Queries.place, Channels.Queries.tail, Channels.Queries.nonces,
        MessageReactions.Queries.counts, MessageReactions.Queries.users, MessageReactions.Queries.all,
        MessageReactions.Queries.standing, MessageReactions.Queries.userIDs,
        Channels.VoidQueries.sinceFirst, GuildPart.voids.query, Pins.Queries.list,
        ReadStates.Queries.count, Users.Queries.batch,
        Users.Queries.named,
        Accounts.Queries.byUsername, Accounts.Queries.byEmail, Logins.Queries.rotate, Logins.Queries.ended,
        Logins.Queries.current, Memberships.Queries.guildIDs, Memberships.Queries.guildsForward,
        GuildPart.channels.query,
        GuildPart.guild.query, GuildPart.members.query, Outbox.Queries.pending, Outbox.Queries.pendingForKey,
        Relationships.Queries.list, DirectMessages.Queries.list, Bans.Queries.forward,
        Applications.Queries.token, PerformedCommands.Queries.find, OAuthTokens.Queries.access,
        OAuthTokens.Queries.family, OAuthTokens.Queries.rotate, OAuthTokens.Queries.trim,
        OAuthTokens.Queries.grant,
    ]

    @Test func noHotQueryReadsAWholeTable() async throws {
        try await withDatabase { database in
            try await fill(database)
            for query in Self.hot {
                let plan = try await plan(of: query, in: database)
                // Partitions for the coming weeks are empty, and there are more of them as the calendar goes on. They cost nothing to read.
                let empty = /_future |_p\d+ .*cost=0\.00\.\.0\.0\d\b/
                let fewRows = /on message_span_limit\b/
                let scans = plan.filter { $0.contains("Seq Scan") && !$0.contains(empty) && !$0.contains(fewRows) }
                #expect(scans.isEmpty, "\(query.name):\n\(plan.joined(separator: "\n"))")
            }
        }
    }

    @Test func aPageOfHistoryComesInTheOrderOfTheIndex() async throws {
        try await withDatabase { database in
            try await fill(database)
            let pages = [true, false].flatMap { isAscending in
                [86, nil].map { PageQueries.scan(isAscending: isAscending, in: $0) }
            }
            for query in pages + [
                Messages.Queries.before, Messages.Queries.from, Channels.Queries.tail, HistoryReader.messages,
            ] {
                let plan = try await plan(of: query, in: database, asLookUp: true)
                #expect(!plan.contains { $0.contains("Sort") }, "\(query.name):\n\(plan.joined(separator: "\n"))")
            }
        }
    }

    @Test func aPageOfOldMessagesEndsAtItsLimit() async throws {
        try await withDatabase { database in
            let plan = try await plan(of: OldMessages.Queries.page, in: database, asLookUp: true)
            #expect(plan[0].hasPrefix("Limit") && plan[1].contains("Nested Loop"), "\(plan.joined(separator: "\n"))")
        }
    }

    /// A vacuum makes the primary key look cheaper only until the table grows.
    @Test func aBadgeReadsOnlyTheMentionsOfItsChannel() async throws {
        try await withDatabase { database in
            let script = [
                "INSERT INTO mentions SELECT n % 20000, n % 500, n, 1 FROM generate_series(1, 100000) n",
                "ANALYZE mentions",
            ]
            for (index, sql) in script.enumerated() {
                try await database.run(Statement(PreparedQuery("mentions.fill.\(index)", sql)))
            }
            for query in [
                ReadStates.Queries.count, ReadStateRequest.query, BadgeSources.query,
            ] {
                let plan = try await plan(of: query, in: database, asLookUp: true).joined(separator: "\n")
                #expect(plan.contains("mentions_pkey") && !plan.contains("mentions_recent"), "\(query.name):\n\(plan)")
            }
        }
    }

    /// Postgres plans the first five calls, and later ones only if it expects that to pay.
    @Test func shortBatchesAreNotPlannedAnew() async throws {
        try await withDatabase { database in
            try await fill(database)
            let ids = [Snowflake(1)]
            let statements = [
                Statement(Users.Queries.batch, [.ids(ids)]), Settings.statement(of: ids),
                Outbox.statement(of: ids, kind: 3),
                Statement(ReadStates.MarkQueries.find, [.ids(ids), .ids(ids), .ids(ids)]),
            ]
            let count = PreparedQuery("plan.count", "SELECT max(custom_plans) FROM pg_prepared_statements")
            let answers = try await database.transaction((0..<20).flatMap { _ in statements } + [Statement(count)])
            let plans: [Int64] = try #require(answers.last).map { try $0.integer(0) }
            #expect(plans == [5])
        }
    }

    @Test func aReadOfMessagesKeepsItsPlanWhereverItRuns() async throws {
        try await withDatabase { database in
            let read = Statement(Pins.Queries.count, [.id(Snowflake(1))])
            let state = PreparedQuery(
                "plan.state",
                """
                SELECT custom_plans, current_setting('enable_seqscan') FROM pg_prepared_statements WHERE name = '\(read.query.name)'
                """)
            let answers = try await database.transaction([read, read, Statement(state)])
            let row = try #require(answers.last?.first)
            #expect(try answers.count == 3 && row.int(0) == 0 && row.text(1) == "on")
        }
    }

    /// The plan that is made without knowing the parameters, as a connection keeps it.
    private func plan(of query: PreparedQuery, in database: Database, asLookUp: Bool = false) async throws -> [String] {
        let types = query.parameterTypes.map { type -> String in
            let name = "\(type)"
            return name.hasSuffix("Array") ? "\(name.dropLast(5))[]" : name
        }
        let declaration = types.isEmpty ? "" : "(\(types.joined(separator: ", ")))"
        let nulls = types.isEmpty ? "" : "(\(types.map { _ in "NULL" }.joined(separator: ", ")))"
        let lines = try await database.transaction { transaction throws(StoreError) in
            try transaction.run(Statement(PreparedQuery("plan.mode", "SET LOCAL plan_cache_mode = force_generic_plan")))
            if asLookUp { try transaction.run(Statement(Database.lookUpSettings)) }
            try transaction.run(
                Statement(PreparedQuery("plan.prepare.\(query.name)", "PREPARE asked\(declaration) AS \(query.sql)")))
            let lines = try transaction.run(
                Statement(PreparedQuery("plan.explain.\(query.name)", "EXPLAIN EXECUTE asked\(nulls)")))
            // Here and not later: only this connection has prepared it.
            try transaction.run(Statement(PreparedQuery("plan.deallocate", "DEALLOCATE asked")))
            return lines
        }
        return try lines.map { try $0.text(0) }
    }

    /// Enough rows that reading a whole table is never the cheapest, spread as in use, with statistics.
    private func fill(_ database: Database) async throws {
        let script = [
            """
            INSERT INTO users (id, username, discriminator, is_bot, email, created_at)
            SELECT n, 'person' || n, '0', false, n || '@example.org', now() FROM generate_series(1, 20000) n
            """,
            "INSERT INTO verified_emails SELECT id, email FROM users",
            "INSERT INTO passwords SELECT n, 'hash', now() FROM generate_series(1, 20000) n",
            "INSERT INTO guilds (id, owner_id, name, created_at) SELECT n, 1, 'g', now() FROM generate_series(1, 5000) n",
            "INSERT INTO channels (id, guild_id, kind) SELECT n, n % 5000 + 1, 0 FROM generate_series(1, 20000) n",
            """
            INSERT INTO members (guild_id, user_id, joined_at) SELECT n % 5000 + 1, n % 19997 + 1, now()
            FROM generate_series(1, 100000) n ON CONFLICT DO NOTHING
            """,
            """
            INSERT INTO messages (channel_id, id, seq, epoch, author_id, flags, kind, tts, mention_everyone, content,
                mentions)
            SELECT n % 500 + 1, (n % 4 - 2 + 87)::bigint << 54 | n, n / 500 + 1, 1, 1, 0, 0, false, false, 'text',
                CASE WHEN n % 50 = 0 THEN ARRAY[1::bigint] END
            FROM generate_series(1, 100000) n
            """,
            """
            INSERT INTO channel_log (channel_id, seq, epoch, message_id, created_at, kind, payload)
            SELECT n % 500 + 1, n / 500 + 1000, 1, 1, now(), 21, '' FROM generate_series(1, 50000) n
            """,
            """
            INSERT INTO reactions (channel_id, message_id, user_id, seq, emoji_animated, emoji)
            SELECT n % 500 + 1, (n % 4 - 2 + 87)::bigint << 54 | n, n, 1, false, 'x' FROM generate_series(1, 50000) n
            """,
            "INSERT INTO performed_commands SELECT n % 500, n, now(), 200, '' FROM generate_series(1, 20000) n",
            "INSERT INTO threads (id, created_at, changed_at) SELECT n, now(), now() FROM generate_series(1, 2000) n",
            "INSERT INTO thread_members SELECT n % 2000 + 1, n, now(), false FROM generate_series(1, 20000) n",
            """
            INSERT INTO posts (id, forum_id, last_message_id, is_pinned, tags)
            SELECT n, n % 100 + 1, n, false, '{}' FROM generate_series(1, 2000) n
            """,
            "INSERT INTO channel_floors SELECT n, 1, 1, 1 FROM generate_series(1, 10000) n",
            """
            INSERT INTO read_states (user_id, channel_id, last_message_id) SELECT n % 1000 + 1, n, 1
            FROM generate_series(1, 50000) n
            """,
            "INSERT INTO dm_members SELECT n % 1000 + 1, n, n % 2 = 0, 1 FROM generate_series(1, 20000) n",
            "INSERT INTO dm_heads SELECT n, n, 1, 1 FROM generate_series(1, 20000) n",
            "INSERT INTO bans SELECT n % 100, n, 1, now() FROM generate_series(1, 20000) n",
            """
            INSERT INTO invites (code, guild_id, channel_id, max_age, max_uses, created_at)
            SELECT 'c' || n, n % 5000 + 1, n, 0, 0, now() FROM generate_series(1, 20000) n
            """,
            """
            INSERT INTO relationships (user_id, other_id, kind, since, own_version, own_want, own_dismissed, own_blocks,
                peer_version, peer_want, peer_dismissed, peer_blocks)
            SELECT n % 1000 + 1, n, 1, now(), 1, 1, 0, false, 1, 1, 0, false FROM generate_series(1, 20000) n
            """,
            "INSERT INTO outbox SELECT n, 3, n % 1024, n, now(), '' FROM generate_series(1, 20000) n",
            """
            INSERT INTO logins (id, user_id, created_at, last_used_at, ended_at)
            SELECT n, n % 1000 + 1, now(), now(), CASE WHEN n % 3 = 0 THEN now() - n * interval '1 minute' END
            FROM generate_series(1, 20000) n
            """,
            """
            INSERT INTO refresh_tokens SELECT int8send(n), n, now(), now(), NULL FROM generate_series(1, 20000) n
            """,
            "INSERT INTO bot_tokens SELECT n, int8send(n), now() FROM generate_series(1, 20000) n",
            "INSERT INTO account_locks SELECT n, '' FROM generate_series(1, 5000) n",
            "INSERT INTO applications (id, owner_id, name, created_at) SELECT n, n, 'a', now() FROM generate_series(1, 5000) n",
            "INSERT INTO oauth_grants SELECT n, n % 5000 + 1, '{}' FROM generate_series(1, 20000) n",
            """
            INSERT INTO oauth_tokens (access_hash, family_hash, user_id, application_id, access_scopes, access_expires_at, expires_at)
            SELECT int8send(n), int8send(-n), n, n % 5000 + 1, '{}', now(), now() FROM generate_series(1, 20000) n
            """,
            "ANALYZE",
        ]
        for (index, sql) in script.enumerated() {
            try await database.run(Statement(PreparedQuery("fill.\(index)", sql)), timeout: .seconds(600))
        }
    }
}
