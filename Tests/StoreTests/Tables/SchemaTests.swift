import FluxCore
import Foundation
import Logging
import Testing

@testable import FluxStore

/// Holds `schema.sql` and `Table.all` against a migrated database. `FLUX_RECORD_SCHEMA=1` writes the file.
struct SchemaTests {
    @Test func theFileShowsTodaysSchema() async throws {
        let file = URL(fileURLWithPath: #filePath + "/../../../../docs/internals/schema.sql").standardized
        try await withDatabase { database in
            let text = try await schema(of: database)
            if ProcessInfo.processInfo.environment["FLUX_RECORD_SCHEMA"] != nil {
                try text.write(to: file, atomically: true, encoding: .utf8)
            }
            let recorded = try String(contentsOf: file, encoding: .utf8)
            let changes = Array(text.split(separator: "\n").difference(from: recorded.split(separator: "\n")))
            #expect(changes.isEmpty, "Run \(Self.command)")

            #expect(try await Maintenance(database).extendPartitions(at: .now().adding(seconds: 200 * 86_400)) > 0)
            let isSameLater = try await schema(of: database) == text
            #expect(isSameLater)
        }
    }

    @Test func everyTableIsDeclaredOnce() async throws {
        try await withDatabase { database in
            let tables = try await texts("SELECT relname::text FROM pg_class c WHERE \(Self.isTable)", in: database)
            #expect(Array(tables.sorted().difference(from: Table.all.map(\.name).sorted())) == [])
        }
    }

    @Test func everyTableSaysWhatARestoreCarriesOver() {
        #expect(Table.all.filter { $0.restore == nil }.map(\.name) == [], "Give each a RestoreRule")
    }

    @Test func everyRestoreRuleRunsAndChangesNothingBetweenEqualDatabases() async throws {
        try await withDatabase(connections: 1) { replaced in
            try await withDatabase(connections: 1) { restored in
                let outcome = try await RestoredAccess(restored, logger: Logger(label: "test"))
                    .carryOver(from: replaced, onlyLogouts: false)
                #expect(outcome.changes.isEmpty && outcome.gap == nil)
            }
        }
    }

    @Test func theDeclarationsFitTheCatalogue() async throws {
        try await withDatabase { database in
            for (index, table) in Table.all.enumerated() {
                let facts = try #require(try await database.run(Statement(Self.facts, [.text(table.name)])).first)
                let (columns, indexed) = (try facts.texts("columns"), try facts.texts("indexed"))
                let (parents, deleters) = (try facts.texts("parents"), try facts.texts("deleters"))
                let name = Comment(rawValue: table.name)
                let namesGuild = columns.contains { ["guild_id", "channel_id", "thread_id"].contains($0) }
                let namesAccount = columns.contains { ["user_id", "creator_id", "login_id"].contains($0) }
                #expect(!namesGuild || table.guild != nil || Self.ofConversations.contains(table.name), name)
                #expect(!namesAccount || table.account != nil, name)

                for path in [\Table.guild, \Table.account] {
                    switch table[keyPath: path] {
                    case .purge(let column): #expect(indexed.contains(column), name)
                    case .sweep(let column): #expect(indexed.contains(column) && path == \Table.guild, name)
                    case .run: #expect(path == \Table.account, name)
                    case .trigger(let function): #expect(deleters.contains(function), name)
                    case .cascade:
                        #expect(Table.all.contains { parents.contains($0.name) && $0[keyPath: path] != nil }, name)
                    case .code, .expire, .keep, nil: break
                    }
                }
                // Otherwise the parent's purge would delete all these rows at once.
                if case .purge = table.guild {
                    #expect(!Table.all.prefix(index).contains { parents.contains($0.name) }, name)
                }

                var (pictures, isExpression) = ([String](), false)
                if case .pictures(let declared) = table.files { pictures = declared.sorted() }
                if case .expression = table.files { isExpression = true }
                #expect(try facts.texts("shown").sorted() == pictures, name)
                #expect(try facts.texts("triggers").contains("follow_pictures") == !pictures.isEmpty, name)
                #expect(try facts.texts("triggers").contains("follow_emojis") == isExpression, name)
            }
        }
    }

    @Test func aDeletedAccountLosesItsRowsWithThreeTriggers() async throws {
        let rows = [
            "administrators (user_id)": "id", "account_locks (user_id, reason)": "id, ''",
            "file_quotas (user_id, bytes)": "id, 1", "server_notices (user_id, id, text)": "id, id, ''",
            "account_origins (user_id)": "id", "guild_creators (user_id)": "id",
            "notes (user_id, other_id, note)": "id, 9, ''",
            "scheduled_messages (id, user_id, channel_id, send_at, body)": "id, id, 9, now(), ''",
            "pending_reminders (user_id, subject_id, kind, scope_id, due_at, due)": "id, 9, 0, 9, now(), now()",
            "home_logins (user_id, hash, issuer)": "id, int8send(id), ''",
            "remote_logins (user_id, hash, token, origin, login_id)": "id, int8send(id), '', '', id",
            "plugin_posts (user_id, guild_id, channel_id, bot_id, created_at)": "id, 9, 9, 9, now()",
            "overwrites (target_id, guild_id, channel_id, target_kind, allow_bits, deny_bits)": "id, 9, 9, 1, 0, 0",
        ]
        try await withDatabase { database in
            _ = try await texts(
                "INSERT INTO users (id, is_bot, username, discriminator, created_at) SELECT n, false, 'u' || n, '0', now() FROM generate_series(1, 2) n",
                in: database)
            for (table, values) in rows {
                _ = try await texts("INSERT INTO \(table) SELECT \(values) FROM users WHERE id < 3", in: database)
            }
            try await database.run(.updateUser(User(id: UserID(1), username: "Deleted User 7")))
            try await database.run(.forgetPerson(UserID(1)))
            for words in rows.keys.map({ $0.split { " (,)".contains($0) } }) {
                let column = words.contains("user_id") ? "user_id" : "target_id"
                let left = try await texts("SELECT \(column)::text FROM \(words[0]) WHERE \(column) > 0", in: database)
                #expect(left == ["2"], "\(words[0])")
            }
            #expect(try await texts("SELECT is_username_reserved('u1')::text", in: database) == ["true"])
            let triggers = try await texts(
                "SELECT tgname::text FROM pg_trigger WHERE pg_get_triggerdef(oid) ~ 'is_deleted_person|ON public.applications .*forget_'",
                in: database)
            #expect(triggers.count == 3)
        }
    }

    @Test func aCopyEndsEveryKindOfToken() async throws {
        let kept = [
            // People chose them, or other services issued them.
            "passwords", "second_factors", "registrations", "plugin_secrets", "push_subscriptions", "bridges",
            "bridged_channels", "bridge_remains", "moves",
            // They let nobody in, or `ClusterStore.succeed` ends them.
            "former_identities", "plugins", "guild_templates", "join_tokens",
        ]
        let ended = IssuedTokens.tables + IssuedTokens.updates.map(\.0) + IssuedTokens.sealed.map(\.table)
        try await withDatabase { database in
            let holders = try await texts(
                """
                SELECT DISTINCT relname::text FROM pg_class c JOIN pg_attribute ON attrelid = c.oid
                WHERE \(Self.isTable) AND attname ~ '(^|_)(hash|digest|token|secret|ticket|code)$'
                """, in: database)
            #expect(Set(holders).subtracting(ended + kept) == [], "Add them to IssuedTokens")
        }
    }

    @Test func aSampleDrawsFromEveryTableThatExists() async throws {
        try await withDatabase { database in
            _ = try await texts("INSERT INTO soundboard_sounds VALUES (7, 1, 1, 'gong', 1)", in: database)
            #expect(try await FilesInUse(database).all() == ["emojis/7"])
            #expect(try await FilesInUse(database).sample(5) == ["emojis/7"])
            _ = try await texts("DROP TABLE soundboard_sounds", in: database)
            #expect(try await FilesInUse(database).all() == [])
        }
    }

    private func texts(_ sql: String, in database: Database) async throws -> [String] {
        try await database.run(Statement(PreparedQuery("schema.\(sql.hashValue)", sql))).map { try $0.text(0) }
    }

    private func schema(of database: Database) async throws -> String {
        var parts = [
            """
            -- The schema after migration \(Migration.all.count), without partitions. Nodes run the migrations, and compare their indexes and triggers with this file.
            -- The comments come from Table+All.swift. Do not edit this file, but run: \(Self.command)
            """
        ]
        for row in try await database.run(Statement(Self.definitions)) {
            let name = try row.optionalText("table_name")
            var lines: [String] = []
            if let table = Table.all.first(where: { $0.name == name }) {
                if let rule = table.guild { lines.append("-- guild deletion: \(rule)") }
                if let rule = table.account { lines.append("-- account deletion: \(rule)") }
                if let files = table.files { lines.append("-- files: \(files)") }
                lines.append("-- export: \(table.export)")
            }
            lines = lines.map { $0.replacing("\\'", with: "'") }
            parts.append((lines + [try row.text("definition")]).joined(separator: "\n"))
        }
        return parts.joined(separator: "\n\n") + "\n"
    }

    private static let command = "FLUX_RECORD_SCHEMA=1 scripts/test --filter SchemaTests"
    /// Their channels are DMs.
    private static let ofConversations = ["dm_members", "dm_pairs", "message_requests"]
    private static let isTable =
        "c.relnamespace = 'public'::regnamespace AND c.relkind IN ('r', 'p') AND NOT c.relispartition"

    private static let facts = PreparedQuery(
        "schema.facts",
        #"""
        SELECT ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0) AS columns,
            ARRAY(SELECT pg_get_indexdef(indexrelid, 1, true) FROM pg_index WHERE indrelid = c.oid) AS indexed,
            ARRAY(SELECT confrelid::regclass::text FROM pg_constraint WHERE conrelid = c.oid AND confdeltype = 'c') AS parents,
            ARRAY(SELECT tgfoid::regproc::text FROM pg_trigger WHERE tgrelid = c.oid) AS triggers,
            ARRAY(SELECT proname::text FROM pg_proc WHERE pronamespace = c.relnamespace AND oid IN (SELECT tgfoid FROM pg_trigger)
                AND prosrc ~ ('DELETE FROM ' || relname || '\M')) AS deleters,
            ARRAY(SELECT (regexp_matches(prosrc, 'FROM ' || relname || '(?: \w)? WHERE (?:\w\.)?(\w+)', 'g'))[1]
                FROM pg_proc WHERE proname = 'is_picture_shown') AS shown
        FROM pg_class c WHERE c.oid = to_regclass($1)
        """#, [.text])

    // It asks the catalogue, because pg_dump's output changes between minor versions.
    private static let definitions = PreparedQuery(
        "schema.definitions",
        #"""
        SELECT table_name, replace(definition, ' public.', ' ') AS definition FROM (
            SELECT 1, relname::text, concat('CREATE ', CASE relpersistence WHEN 'u' THEN 'UNLOGGED ' END, 'TABLE ', relname, E' (\n',
                (SELECT string_agg(concat('    ', quote_ident(attname), ' ', format_type(atttypid, atttypmod),
                    (SELECT ' COLLATE ' || quote_ident(collname) FROM pg_collation WHERE oid = attcollation AND collname <> 'default'),
                    CASE WHEN attnotnull THEN ' NOT NULL' END,
                    CASE attidentity WHEN 'a' THEN ' GENERATED ALWAYS AS IDENTITY' WHEN 'd' THEN ' GENERATED BY DEFAULT AS IDENTITY' END,
                    (SELECT format(CASE attgenerated WHEN '' THEN ' DEFAULT %s' ELSE ' GENERATED ALWAYS AS (%s) STORED' END,
                        pg_get_expr(adbin, adrelid)) FROM pg_attrdef WHERE adrelid = c.oid AND adnum = attnum)), E',\n' ORDER BY attnum)
                    FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped),
                (SELECT string_agg(format(E',\n    CONSTRAINT %I %s', conname, pg_get_constraintdef(oid, true)), '' ORDER BY conname)
                    FROM pg_constraint WHERE conrelid = c.oid AND conparentid = 0 AND contype NOT IN ('n', 't')),
                E'\n)', ' PARTITION BY ' || pg_get_partkeydef(c.oid), ' WITH (' || array_to_string(reloptions, ', ') || ')', ';',
                (SELECT string_agg(E'\n' || pg_get_indexdef(indexrelid, 0, true) || ';', '' ORDER BY indexrelid::regclass::text COLLATE "C")
                    FROM pg_index WHERE indrelid = c.oid AND indexrelid NOT IN (SELECT conindid FROM pg_constraint WHERE conrelid = c.oid)),
                (SELECT string_agg(E'\n' || pg_get_triggerdef(oid, true) || ';', '' ORDER BY tgname)
                    FROM pg_trigger WHERE tgrelid = c.oid AND NOT tgisinternal))
            FROM pg_class c WHERE \#(isTable)
            UNION ALL SELECT 2, NULL, format(E'CREATE VIEW %I AS\n%s', viewname, definition)
            FROM pg_views WHERE schemaname = 'public'
            UNION ALL SELECT 3, NULL, rtrim(pg_get_functiondef(oid), E'\n') || ';' FROM pg_proc WHERE pronamespace = 'public'::regnamespace
        ) AS parts (kind, table_name, definition) ORDER BY kind, table_name COLLATE "C", parts.definition COLLATE "C"
        """#)
}
